#include "gui/lab/picture/caption_label.h"

#include <QFontInfo>
#include <QLabel>
#include <algorithm>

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
