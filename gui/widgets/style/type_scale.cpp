#include "gui/widgets/style/type_scale.h"

#include <QApplication>
#include <QFontDatabase>
#include <QFontMetrics>
#include <QTextLayout>
#include <algorithm>
#include <utility>

namespace swimscope::gui {
namespace {

constexpr double kBodySize = 13;
constexpr double kMinPointSize = 10;
constexpr int kTightLetters = 16;
/// Minimum lengths of elided names in characters, including the ellipsis. The last name in a
/// sentence may be shortened to kMinNameLetters, and all other names to kNameLetters.
constexpr int kNameLetters = 12;
constexpr int kMinNameLetters = 4;
/// First code point of the scripts that are written without spaces, such as Chinese. In such text,
/// a sequence of lower code points (Latin letters, for example) is treated as a separate word,
/// because it may be a node name.
constexpr char16_t kFirstIdeograph = 0x2E80;

/// Returns whether a token is probably a name, address or key. Such a token is long and contains a
/// non-letter. The first and last characters are ignored because they may be punctuation.
bool looksLikeIdentifier(QStringView token) {
    const bool isJson = token.contains(QLatin1String("\":"));
    return !isJson && token.size() > kNameLetters &&
           std::any_of(token.begin() + 1, token.end() - 1, [](QChar c) { return !c.isLetter(); });
}

/// Splits text into words and separators, so that joining the tokens restores the text.
QStringList tokenize(const QString& text) {
    const auto charClass = [](QChar c) {
        if (c.isSpace()) {
            return 0;
        }
        if (c.unicode() < kFirstIdeograph) {
            return 1;
        }
        return 2;
    };
    QStringList tokens;
    for (qsizetype at = 0, end = 0; at < text.size(); at = end) {
        while (end < text.size() && charClass(text[end]) == charClass(text[at])) {
            ++end;
        }
        tokens << text.mid(at, end - at);
    }
    return tokens;
}

/// Returns the width for the last name in a sentence of `width` pixels, of which the other words
/// leave `available`.
int lastNameWidth(const QFontMetrics& metrics, int available, int width) {
    if (available >= kMinNameLetters * metrics.averageCharWidth()) {
        return available;
    }
    // The end of the sentence is cut off in any case, so the name stays readable.
    constexpr double kNameShare = 0.25;
    return std::max(kNameLetters * metrics.averageCharWidth(), qRound(width * kNameShare));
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

QFont fontForRole(FontRole role) {
    switch (role) {
        case FontRole::Body:
            return fontOfSize(13, QFont::Normal);
        case FontRole::BodyStrong:
            return fontOfSize(13, QFont::Medium);
        case FontRole::Small:
            return fontOfSize(12, QFont::Normal);
        case FontRole::SmallStrong:
            return fontOfSize(12, QFont::DemiBold);
        case FontRole::Tiny:
            return fontOfSize(11, QFont::Normal);
        case FontRole::TinyStrong:
            return fontOfSize(11, QFont::DemiBold);
        case FontRole::Heading:
            return fontOfSize(13, QFont::DemiBold);
        case FontRole::Title:
            return fontOfSize(15, QFont::DemiBold);
        case FontRole::Page:
            return fontOfSize(20, QFont::DemiBold);
        case FontRole::Mono:
            return monoFont();
    }
    return QApplication::font();
}

void applyBodyFont() {
    QFont font = QApplication::font();
    if (font.pointSizeF() < kMinPointSize) {
        font.setPointSizeF(kMinPointSize);
        QApplication::setFont(font);
    }
}

QString elideMiddle(const QString& text, const QFont& font, int width) {
    const QFontMetrics metrics(font);
    const qsizetype dot = text.indexOf(QLatin1Char('.'));
    const QString last = text.mid(text.lastIndexOf(QLatin1Char('.')) + 1);
    // Treat the text as a hostname with a domain only if the part after the last dot consists of
    // letters. A trailing number identifies the node and must not be dropped as a domain.
    const bool hasInnerDot = dot > 0 && dot < text.size() - 1;
    const bool isDottedName =
        hasInnerDot && text.front().isLetter() && !text.contains(QLatin1Char(' '));
    const bool hasDomain =
        isDottedName && std::all_of(last.begin(), last.end(), [](QChar c) { return c.isLetter(); });
    if (!hasDomain || metrics.horizontalAdvance(text) <= width) {
        return metrics.elidedText(text, Qt::ElideMiddle, width);
    }
    // Host names such as web-01 and web-02 differ only at the end, so keep the end when space is
    // tight.
    const bool isTight = width < kTightLetters * metrics.averageCharWidth();
    const QString host = text.left(dot) + QChar(0x2026);
    if (metrics.horizontalAdvance(host) <= width) {
        return metrics.elidedText(text, Qt::ElideRight, width);
    }
    return metrics.elidedText(host, isTight ? Qt::ElideLeft : Qt::ElideMiddle, width);
}

QString elideText(const QString& text, const QFont& font, int width) {
    const QFontMetrics metrics(font);
    if (metrics.horizontalAdvance(text) <= width) {
        return text;
    }
    QStringList tokens = tokenize(text);
    if (tokens.size() < 2) {
        return elideMiddle(text, font, width);
    }
    auto names = std::count_if(tokens.begin(), tokens.end(), &looksLikeIdentifier);
    if (names == 0) {
        return metrics.elidedText(text, Qt::ElideRight, width);
    }
    // The widths of the tokens are rounded. Without a reserve, the end of a name could be cut off.
    int left = width - static_cast<int>(tokens.size());
    for (const QString& token : std::as_const(tokens)) {
        left -= looksLikeIdentifier(token) ? 0 : metrics.horizontalAdvance(token);
    }
    // The first names in a sentence identify its subject. Keep at least kNameLetters characters of
    // them, even if the end of the sentence must then be cut off.
    for (QString& token : tokens) {
        if (looksLikeIdentifier(token)) {
            const int minimum = kNameLetters * metrics.averageCharWidth();
            const int nameWidth = names > 1 ? std::max(left / static_cast<int>(names), minimum)
                                            : lastNameWidth(metrics, left, width);
            token = elideMiddle(token, font, nameWidth);
            left -= metrics.horizontalAdvance(token);
            --names;
        }
    }
    // If the sentence is cut right after an elided name, merge the two adjacent ellipses.
    return metrics.elidedText(tokens.join(QString()), Qt::ElideRight, width)
        .replace(QString(2, QChar(0x2026)), QChar(0x2026));
}

QString breakLongWords(const QString& text, const QFont& font, int width) {
    QStringList words = text.split(QLatin1Char(' '));
    for (QString& word : words) {
        QTextLayout layout(word, font);
        QTextOption option;
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        layout.setTextOption(option);
        QStringList lines;
        layout.beginLayout();
        for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
            line.setLineWidth(width);
            lines << word.mid(line.textStart(), line.textLength());
        }
        layout.endLayout();
        word = lines.join(QLatin1Char('\n'));
    }
    return words.join(QLatin1Char(' '));
}

}  // namespace swimscope::gui
