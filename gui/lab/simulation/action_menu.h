#pragma once

#include <QMenu>
#include <functional>

#include "engine/sim/cluster/fault.h"

namespace swimscope::gui {

class PlayerDriver;

/// The actions of the free lab on the selected node or packet. The menu is filled when it opens.
class ActionMenu final : public QMenu {
    Q_OBJECT

public:
    ActionMenu(PlayerDriver& driver, QWidget* parent);

private:
    void rebuild();
    void addProcessActions(sim::HostId host);
    void addNetworkActions(sim::HostId host);
    void addMessageActions(sim::HostId host);
    void addFault(QMenu& menu, const sim::Fault& fault);
    /// Adds a submenu with one action for each node other than `host`.
    void addPeerMenu(const QString& title, sim::HostId host,
                     const std::function<sim::Fault(sim::HostId peer)>& makeFault);

    PlayerDriver& m_driver;
};

}  // namespace swimscope::gui
