#include "gui/lab/picture/caption_label.h"

#include <QBoxLayout>
#include <QFontInfo>
#include <QLabel>
#include <QRegularExpression>
#include <algorithm>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr char kCaptionProperty[] = "isCaption";
/// The size of the workspace in multiples of the font size, which is 21 pixels at 1280x720.
constexpr QSizeF kWorkspaceInEms(61, 33);

}  // namespace

QLabel* makeCaptionLabel(QWidget* parent, const QString& objectName) {
    QLabel* label = makeParagraph(parent, objectName);
    markAsCaption(*label);
    label->setAlignment(Qt::AlignHCenter | Qt::AlignTop);
    return label;
}

void setCaptionText(QLabel& label, const QString& text) {
    // The browser course has the same pattern in views.js.
    static const QRegularExpression apiName(
        QStringLiteral(R"(\b(?!HashiCorp)((?:[A-Z][a-z]+){2,})\b)"));
    const QString code = QStringLiteral(R"(<span style="font-family: '%1'">\1</span>)")
                             .arg(fontForRole(FontRole::Mono).family());
    label.setTextFormat(Qt::RichText);
    label.setText(QStringLiteral(R"(<span style="white-space: pre-wrap">%1</span>)")
                      .arg(text.toHtmlEscaped().replace(apiName, code)));
}

QLayout* makeCaptionRow(QLabel& label) {
    const auto limitWidth = [&label] {
        // An x is a tenth wider than the average character of English text.
        constexpr int kLineLength = 68;
        label.setMaximumWidth(label.fontMetrics().horizontalAdvance(QString(kLineLength, u'x')));
    };
    limitWidth();
    onWidgetEvents(label, {QEvent::FontChange}, limitWidth);
    return makeRowLayout(nullptr, {Stretch{}, {&label, 1000}, Stretch{}});
}

void markAsCaption(QWidget& widget) {
    widget.setProperty(kCaptionProperty, true);
}

int scaleCaptions(QWidget& workspace) {
    QFont font = fontForRole(FontRole::Title);
    font.setWeight(QFont::Normal);
    const double pixels = std::min(workspace.width() / kWorkspaceInEms.width(),
                                   workspace.height() / kWorkspaceInEms.height());
    font.setPointSizeF(font.pointSizeF() * std::max(1.0, pixels / QFontInfo(font).pixelSize()));
    for (QWidget* widget : workspace.findChildren<QWidget*>()) {
        if (widget->property(kCaptionProperty).toBool()) {
            widget->setFont(font);
        }
    }
    return QFontMetrics(font).lineSpacing();
}

}  // namespace swimscope::gui
