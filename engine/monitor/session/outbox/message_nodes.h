#pragma once

#include <string>
#include <vector>

#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/session/outbox/recipient_tracker.h"
#include "engine/node/app_protocols/event.h"
#include "engine/node/swim/node.h"

/// Looks up the senders and recipients of messages in the local node's member list.
namespace swimscope::session {

/// Returns the name of the only live peer that `message` can come from, or an empty string. A
/// packet comes from the peer's gossip port. A TCP connection comes from an ephemeral port, so the
/// peer must be the only one on its host.
std::string findSenderName(const swim::Node& node, const swim::MessageReceived& message);

/// Like findSenderName(), but strict enough for a confirmation: the local node and nodes that are
/// listed as dead or left also count as possible senders.
std::string findOnlyNodeAt(const swim::Node& node, const base::Endpoint& source,
                           swim::MessageTransport via);
/// Returns the only node that has the source address of a packet, or an empty string.
std::string findOnlyNodeAt(const diagnosis::ClusterStatus& status, const base::Endpoint& source);

/// Describes a message for all live peers. The result refers to `bytes`.
GossipedMessage describeGossipedMessage(const swim::Node& node, swim::CommandId id,
                                        events::Delivery delivery, base::BytesView bytes);

/// Returns the nodes that should reply to `query`: the named nodes or, without names, the live
/// Serf agents. Listed nodes whose tags do not match are excluded.
std::vector<std::string> findQueryRecipients(const swim::Node& node,
                                             const app_protocols::UserQuery& query);

}  // namespace swimscope::session
