#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "engine/common/base/address.h"
#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/node/wire/message.h"

namespace swimscope::swim {

/// Keeps a node from exchanging membership with another cluster. This is an extension to
/// memberlist, whose delegates do not see the sender of a packet and run only after the reply to a
/// push/pull. Called on the thread that drives the node, and must not call back into the node.
class PeerFilter {
public:
    virtual ~PeerFilter() = default;

    /// Reports the time of an input, before the node handles that input.
    virtual void setTime(base::Instant now) = 0;
    /// Returns true if each push/pull that the node starts carries only its own entry and
    /// Delegate::ownState(). A leave then merges no reply, and carries no other membership update.
    virtual bool withholdsMemberList() const = 0;
    /// Returns false to ignore the pings of members, which carry the sender's address.
    virtual bool isAnsweringProbes() const = 0;
    /// Returns true if the node may accept alive, suspect and dead messages from `peer`.
    virtual bool acceptsGossipFrom(const base::Endpoint& peer) const = 0;
    /// Returns true if the node may send broadcasts, indirect probes and periodic push/pulls to
    /// `peer`. Broadcasts stay queued while no peer qualifies.
    virtual bool canGossipTo(const base::Endpoint& peer) const = 0;
    /// Returns true if an alive message from `source` may add an unknown node at `address`.
    virtual bool canAddNode(const base::Endpoint& source, const base::Endpoint& address) const = 0;
    /// Returns true if a UDP user message may be passed to the application.
    virtual bool canDeliver(const base::Endpoint& source, base::BytesView message) const = 0;
    /// Like canDeliver(), for a TCP user message. Its source port identifies no node.
    virtual bool canDeliverReliable(const base::IpAddress& source,
                                    base::BytesView message) const = 0;
    /// Returns the reason to refuse an inbound push/pull, or nullopt to reply and merge.
    virtual std::optional<base::Phrase> checkRequest(const base::IpAddress& source,
                                                     std::span<const wire::PushNodeState> rows,
                                                     base::BytesView userState) = 0;
    /// Returns the reason to discard the reply of `peer` to a push/pull, or nullopt to merge it.
    /// Called only if withholdsMemberList() applied to the request.
    virtual std::optional<base::Phrase> checkReply(const base::Endpoint& peer,
                                                   std::span<const wire::PushNodeState> rows,
                                                   base::BytesView userState) = 0;

    /// Reports a ping from `source` whose sender has identified itself by name and address.
    virtual void handlePing(const base::Endpoint& source, std::string_view name,
                            const base::Endpoint& advertised) = 0;
    /// Reports that the ack for a direct ping to the member at `target` came from `source`.
    virtual void handleAck(const base::Endpoint& source, const base::Endpoint& target) = 0;
};

}  // namespace swimscope::swim
