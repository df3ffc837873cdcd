#pragma once

#include <QString>

class QLabel;
class QLayout;
class QWidget;

namespace swimscope::gui {

/// Creates a centered paragraph for the text below the picture.
QLabel* makeCaptionLabel(QWidget* parent, const QString& objectName);
/// Shows plain `text`, with API names such as NotifyMsg in code style.
void setCaptionText(QLabel& label, const QString& text);
/// Returns a row that centers `label` and limits its lines to about 75 characters.
QLayout* makeCaptionRow(QLabel& label);
/// Makes scaleCaptions() also set the font of `widget`.
void markAsCaption(QWidget& widget);
/// Scales the captions in `workspace` with its size, as the picture scales its labels. Returns the
/// height of one line in pixels.
int scaleCaptions(QWidget& workspace);

}  // namespace swimscope::gui
