#include "gui/views/type_scale.h"

#include <QApplication>
#include <QFontDatabase>
#include <QFontMetrics>
#include <algorithm>
#include <utility>

namespace swimscope::gui {
namespace {

constexpr double kBodySize = 13;
constexpr double kLeastPoints = 10;
constexpr int kTightLetters = 16;
/// A longer name may be cut, and keeps as many with the sign that it is; the last one of a sentence
/// may keep fewer.
constexpr int kNameLetters = 12;
constexpr int kLeastLetters = 4;
/// Scripts without blanks begin here, and what stands between their letters may be a name.
constexpr char16_t kFirstIdeograph = 0x2E80;

/// Names, addresses and keys are long and more than letters; punctuation may follow them.
bool isName(QStringView word) {
    return word.size() > kNameLetters &&
           std::any_of(word.begin() + 1, word.end() - 1, [](QChar c) { return !c.isLetter(); });
}

/// The words of a sentence, with whatever stands between them as words of their own.
QStringList wordsOf(const QString& text) {
    const auto kindOf = [](QChar c) {
        return c.isSpace() ? 0 : c.unicode() < kFirstIdeograph ? 1 : 2;
    };
    QStringList words;
    for (qsizetype at = 0, end = 0; at < text.size(); at = end) {
        while (end < text.size() && kindOf(text[end]) == kindOf(text[at])) {
            ++end;
        }
        words << text.mid(at, end - at);
    }
    return words;
}

QFont fontOfSize(double size, QFont::Weight weight) {
    QFont font = QApplication::font();
    font.setPointSizeF(font.pointSizeF() * size / kBodySize);
    font.setWeight(weight);
    return font;
}

QFont monoFont() {
    QFont font = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    font.setPointSizeF(QApplication::font().pointSizeF() * 12.5 / kBodySize);
    return font;
}

}  // namespace

QFont typeFont(TypeRole role) {
    switch (role) {
        case TypeRole::Body:
            return fontOfSize(13, QFont::Normal);
        case TypeRole::BodyStrong:
            return fontOfSize(13, QFont::Medium);
        case TypeRole::Small:
            return fontOfSize(12, QFont::Normal);
        case TypeRole::SmallStrong:
            return fontOfSize(12, QFont::DemiBold);
        case TypeRole::Tiny:
            return fontOfSize(11, QFont::Normal);
        case TypeRole::TinyStrong:
            return fontOfSize(11, QFont::DemiBold);
        case TypeRole::Heading:
            return fontOfSize(13, QFont::DemiBold);
        case TypeRole::Title:
            return fontOfSize(15, QFont::DemiBold);
        case TypeRole::Page:
            return fontOfSize(20, QFont::DemiBold);
        case TypeRole::Poster:
            return fontOfSize(44, QFont::DemiBold);
        case TypeRole::Mono:
            return monoFont();
    }
    return QApplication::font();
}

void applyBodyFont() {
    QFont font = QApplication::font();
    if (font.pointSizeF() < kLeastPoints) {
        font.setPointSizeF(kLeastPoints);
        QApplication::setFont(font);
    }
}

QString elideMiddle(const QString& text, const QFont& font, int width) {
    const QFontMetrics metrics(font);
    const qsizetype dot = text.indexOf(QLatin1Char('.'));
    const QString last = text.mid(text.lastIndexOf(QLatin1Char('.')) + 1);
    // What ends in a number is told apart by that, whatever dots it has.
    const bool hasDomain =
        dot > 0 && text.front().isLetter() && !text.contains(QLatin1Char(' ')) &&
        std::all_of(last.begin(), last.end(), [](QChar c) { return c.isLetter(); });
    if (!hasDomain || metrics.horizontalAdvance(text) <= width) {
        return metrics.elidedText(text, Qt::ElideMiddle, width);
    }
    // Hosts of one kind are told apart by the number at their end.
    const bool isTight = width < kTightLetters * metrics.averageCharWidth();
    const QString host = text.left(dot) + QChar(0x2026);
    return metrics.horizontalAdvance(host) <= width
               ? metrics.elidedText(text, Qt::ElideRight, width)
               : metrics.elidedText(host, isTight ? Qt::ElideLeft : Qt::ElideMiddle, width);
}

QString elideText(const QString& text, const QFont& font, int width) {
    const QFontMetrics metrics(font);
    if (metrics.horizontalAdvance(text) <= width) {
        return text;
    }
    QStringList words = wordsOf(text);
    if (words.size() < 2) {
        return elideMiddle(text, font, width);
    }
    auto names = std::count_if(words.begin(), words.end(), &isName);
    if (names == 0) {
        return metrics.elidedText(text, Qt::ElideRight, width);
    }
    int left = width;
    for (const QString& word : std::as_const(words)) {
        left -= isName(word) ? 0 : metrics.horizontalAdvance(word);
    }
    // The first ones tell whom a sentence is about, and the end yields to them.
    for (QString& word : words) {
        if (isName(word)) {
            const int least =
                (names > 1 ? kNameLetters : kLeastLetters) * metrics.averageCharWidth();
            // NOLINTNEXTLINE(clang-analyzer-core.DivideZero): names includes this word.
            word = elideMiddle(word, font, std::max(left / static_cast<int>(names), least));
            left -= metrics.horizontalAdvance(word);
            --names;
        }
    }
    // The cut may directly follow the ellipsis of a name.
    return metrics.elidedText(words.join(QString()), Qt::ElideRight, width)
        .replace(QString(2, QChar(0x2026)), QChar(0x2026));
}

}  // namespace swimscope::gui
