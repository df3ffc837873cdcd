#pragma once

#include <QMenu>

namespace swimscope::gui {

class PlayerDriver;

/// The actions of the free lab on the selected node or packet. The menu is filled when it opens.
class ActionMenu final : public QMenu {
    Q_OBJECT

public:
    ActionMenu(PlayerDriver& driver, QWidget* parent);

private:
    void rebuild();

    PlayerDriver& m_driver;
};

}  // namespace swimscope::gui
