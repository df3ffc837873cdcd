#pragma once

#include <QWidget>

#include "gui/lab/map/painting/message_glyph.h"

namespace swimscope::gui {

/// Legend of the message glyphs on the map. If the labels do not fit, it shows only the glyphs,
/// with the labels as tooltips.
class MessageLegend final : public QWidget {
    Q_OBJECT

public:
    explicit MessageLegend(QWidget* parent = nullptr);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    bool showsLabels() const;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    int entryWidth(int entry, bool labels) const;
    int totalWidth(bool labels) const;
    void updateAccessibleText();
};

}  // namespace swimscope::gui
