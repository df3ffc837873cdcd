#pragma once

#include <QList>
#include <QWidget>

#include "gui/lab/map/painting/message_glyph.h"

class QToolButton;

namespace swimscope::gui {

/// Row of toggle buttons that show or hide each kind of message.
class SpaceTimeFilter final : public QWidget {
    Q_OBJECT

public:
    explicit SpaceTimeFilter(QWidget* parent = nullptr);

Q_SIGNALS:
    void visibilityChanged(swimscope::gui::MessageStyle style, bool visible);

private:
    void updateIcons();

    QList<QToolButton*> m_buttons;
};

}  // namespace swimscope::gui
