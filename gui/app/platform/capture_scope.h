#pragma once

#include <QString>
#include <span>

#include "engine/common/base/address.h"
#include "engine/common/platform/local_networks.h"

namespace swimscope::gui {

/// Returns the number of `nodes` whose whole traffic a capture on this host sees. These are the
/// nodes on loopback, on an address of this host, behind a bridge of containers, and the only host
/// behind a veth device. Several hosts behind one veth device can reach each other without it.
int countCapturableNodes(std::span<const base::Endpoint> nodes,
                         std::span<const platform::LocalNetwork> networks);

/// Returns the shell command that writes the gossip of a node's host to a file. `nodes` must not be
/// empty.
QString formatTcpdumpCommand(std::span<const base::Endpoint> nodes);

}  // namespace swimscope::gui
