#pragma once

#include <QLabel>

#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {

/// Plain-text label that also wraps inside a word, so that a long name is neither clipped nor
/// elided and never widens its parent. The text is not selectable; the context menu copies it.
class WrappingLabel final : public QLabel {
    Q_OBJECT

public:
    WrappingLabel(QWidget* parent, const QString& objectName, FontRole role = FontRole::Body,
                  const char* tone = nullptr);

    int heightForWidth(int width) const override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
};

}  // namespace swimscope::gui
