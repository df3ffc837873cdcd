#include "gui/widgets/style/type_scale.h"

#include <QApplication>
#include <QFontDatabase>
#include <QFontMetrics>
#include <algorithm>

namespace swimscope::gui {
namespace {

constexpr double kBodySize = 13;
constexpr double kMinPointSize = 10;
constexpr int kTightLetters = 16;
/// First code point of the scripts that are written without spaces, such as Chinese.
constexpr char16_t kFirstIdeograph = 0x2E80;

bool isSingleWord(const QString& text) {
    return std::ranges::none_of(
        text, [](QChar c) { return c.isSpace() || c == u'"' || c.unicode() >= kFirstIdeograph; });
}

/// Returns true if the part before the first dot identifies the node, as in "web.example.com" and
/// "ip-10-0-3-7.ec2.internal.dc1", but not in "prod.eu-west.web-0001".
bool startsWithHostName(const QString& text) {
    const qsizetype dot = text.indexOf(u'.');
    if (dot <= 0 || !text.front().isLetter() || !isSingleWord(text)) {
        return false;
    }
    const auto countDigits = [](const QString& part) {
        return std::ranges::count_if(part, [](QChar c) { return c.isDigit(); });
    };
    const auto lastDigits = countDigits(text.section(u'.', -1));
    return lastDigits == 0 || countDigits(text.left(dot)) > lastDigits;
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
    if (metrics.horizontalAdvance(text) <= width) {
        return text;
    }
    if (!startsWithHostName(text)) {
        return metrics.elidedText(text, Qt::ElideMiddle, width);
    }
    // Host names such as web-01 and web-02 differ only at the end, so keep the end when space is
    // tight.
    const bool isTight = width < kTightLetters * metrics.averageCharWidth();
    const QString host = text.section(u'.', 0, 0) + QChar(0x2026);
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
    return isSingleWord(text) ? elideMiddle(text, font, width)
                              : metrics.elidedText(text, Qt::ElideRight, width);
}

}  // namespace swimscope::gui
