#pragma once

#include <QAbstractButton>
#include <optional>

#include "gui/models/timeline/timeline_tiles.h"

namespace swimscope::gui {

/// A summary tile of the Timeline, with a title, a large value and a line of detail.
class TileButton final : public QAbstractButton {
    Q_OBJECT

public:
    TileButton(const QString& objectName, QWidget* parent);
    /// Shows `tile`, or hides the button if there is none.
    void setTile(const std::optional<TimelineTile>& tile);
    const TimelineTile& tile() const { return m_tile; }
    /// Reduces the padding and the size of the value, for low windows.
    void setCompact(bool compact);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QFont valueFont() const;

    TimelineTile m_tile;
    bool m_isCompact = false;
};

}  // namespace swimscope::gui
