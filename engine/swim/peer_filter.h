#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "engine/base/address.h"
#include "engine/base/phrase.h"
#include "engine/wire/message.h"

namespace swimscope::swim {

/// Keeps a node from exchanging membership with another cluster. This is an extension to
/// memberlist, whose delegates do not see the sender of a packet and run only after the reply to a
/// push/pull. Called on the thread that drives the node, and must not call back into the node.
class PeerFilter {
public:
    virtual ~PeerFilter() = default;

    /// Returns false to ignore the pings of members, which carry the sender's name.
    virtual bool isAnsweringProbes() const = 0;
    /// Returns true if the node may accept alive, suspect and dead messages from `peer`, and may
    /// piggyback broadcasts on packets to it.
    virtual bool canGossipWith(const base::Endpoint& peer) const = 0;
    /// Returns true if an alive message from `source` may add the node `name` at `address`.
    virtual bool canAddNode(const base::Endpoint& source, std::string_view name,
                            const base::Endpoint& address) const = 0;
    /// Returns true if a UDP user message may be passed to the application.
    virtual bool canDeliver(const base::Endpoint& source, base::BytesView message) const = 0;
    /// Returns the reason to refuse an inbound push/pull, or nullopt to reply and merge.
    virtual std::optional<base::Phrase> checkPushPull(std::span<const wire::PushNodeState> rows,
                                                      base::BytesView userState) const = 0;

    /// Reports a ping from `source` whose sender has identified itself by name and address.
    virtual void handlePing(const base::Endpoint& source, std::string_view name,
                            const base::Endpoint& advertised) = 0;
    /// Reports that the ack for the node's current probe came from `source`.
    virtual void handleAck(const base::Endpoint& source) = 0;
};

}  // namespace swimscope::swim
