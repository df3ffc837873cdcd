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
    label->setProperty(kCaptionProperty, true);
    label->setAlignment(Qt::AlignHCenter | Qt::AlignTop);
    return label;
}

int scaleCaptions(QWidget& workspace) {
    QFont font = fontForRole(FontRole::Title);
    font.setWeight(QFont::Normal);
    const double pixels = std::min(workspace.width() / kWorkspaceInEms.width(),
                                   workspace.height() / kWorkspaceInEms.height());
    font.setPointSizeF(font.pointSizeF() * std::max(1.0, pixels / QFontInfo(font).pixelSize()));
    for (QLabel* label : workspace.findChildren<QLabel*>()) {
        if (label->property(kCaptionProperty).toBool()) {
            label->setFont(font);
        }
    }
    return QFontMetrics(font).lineSpacing();
}

}  // namespace swimscope::gui
