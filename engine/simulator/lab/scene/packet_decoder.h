#pragma once

#include "engine/simulator/lab/scene/scene.h"
#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::lab {

/// Decodes a message that a running node is sending. Does not set `id`, `lostAt` and `key`.
Packet decodePacket(const sim::Cluster& cluster, const sim::MessageView& message);

/// Returns true if the packet is from, to or about `host`, or carries application data. Every
/// packet concerns kNoHost.
bool concernsNode(const Packet& packet, HostId host);

}  // namespace swimscope::lab
