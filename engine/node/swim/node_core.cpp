#include "engine/node/swim/node_core.h"

#include <utility>

#include "engine/common/io/contact_policy.h"
#include "engine/node/swim/limits.h"
#include "engine/node/swim/reply_address.h"

namespace swimscope::swim {

NodeCore::NodeCore(Options nodeOptions, wire::Security nodeSecurity, Delegate& nodeDelegate,
                   std::uint64_t seed, std::shared_ptr<SharedPools> pools)
    : options(std::move(nodeOptions)),
      security(std::move(nodeSecurity)),
      table(pools ? std::move(pools) : std::make_shared<SharedPools>()),
      delegate(nodeDelegate),
      random(seed),
      awareness(options.awarenessMaxMultiplier),
      buffers(table.pools()->buffers) {
    // Peers compare raw address bytes, so always advertise an IPv4 address in its 4-byte form, not
    // as IPv4-mapped IPv6.
    options.advertise.ip = options.advertise.ip.unmapped();
    security.protocolVersion = options.versions.pCur;
}

bool NodeCore::hasLivePeers() const {
    const bool isSelfLive = self != MemberTable::kNone && (table.state(self) == State::Alive ||
                                                           table.state(self) == State::Suspect);
    return table.liveCount() > (isSelfLive ? 1u : 0u);
}

base::Bytes NodeCore::loadLocalMeta() {
    base::Bytes meta = delegate.nodeMeta(wire::kMaxMeta);
    if (meta.size() > wire::kMaxMeta) {
        emitError(options.advertise,
                  base::phrase("local node metadata truncated from {0} to {1} bytes", meta.size(),
                               wire::kMaxMeta));
        meta.resize(wire::kMaxMeta);
    }
    return meta;
}

void NodeCore::emitRejection(const base::Endpoint& from, base::LocalizedText reason) {
    ++counters.rejected;
    emitError(from, std::move(reason));
}

void NodeCore::emitError(const base::Endpoint& peer, base::LocalizedText reason) {
    const std::string& text = reason.text();
    emit(PeerInputRejected{peer, text.size() <= kMaxReasonBytes
                                     ? std::move(reason)
                                     : base::verbatim(base::truncateText(text, kMaxReasonBytes))});
}

void NodeCore::emitSuccess(CommandId id, base::LocalizedText text,
                           std::optional<base::Duration> elapsed) {
    emit(CommandResult{id, /*final=*/true, /*ok=*/true, std::move(text), elapsed});
}

void NodeCore::emitFailure(CommandId id, base::Error cause, base::LocalizedText text,
                           std::optional<base::Duration> elapsed) {
    if (text.empty()) {
        text = cause.text;
    }
    emit(CommandResult{.id = id,
                       .ok = false,
                       .text = std::move(text),
                       .elapsed = elapsed,
                       .cause = std::move(cause)});
}

void NodeCore::emitSendFailure(CommandId id, std::string_view node, base::Error cause) {
    const base::Phrase text = base::phrase("Cannot send to {0}: {1}", node, cause.text);
    emitFailure(id, std::move(cause), text);
}

void NodeCore::applyHealthDelta(std::int64_t delta) {
    if (awareness.applyDelta(delta)) {
        emit(HealthChanged{awareness.score()});
    }
}

bool NodeCore::canContact(const base::Endpoint& to) const {
    const auto& contacts = options.contacts;
    if (!contacts) {
        return true;
    }
    // A Serf relay message names any address, so the allow list applies to more than members.
    const bool needsResponse = hasUnsafeName || !options.allowed.allows(to.ip);
    return contacts->canContact(to) && (!needsResponse || contacts->isResponder(to));
}

bool NodeCore::isEligiblePeer(Slot row) const {
    if (table.state(row) != State::Alive || row == self) {
        return false;
    }
    return isSendable(destinationAddress(table.identity(row))) && canContactRow(row) &&
           canGossipToRow(row);
}

void NodeCore::recordName(std::string_view name) {
    if (options.contacts && io::hasControlCharacters(name)) {
        hasUnsafeName = true;
    }
}

void NodeCore::recordResponder() {
    if (options.contacts) {
        options.contacts->addResponder(source);
    }
}

std::optional<base::Endpoint> NodeCore::resolveTarget(
    CommandId id, std::string_view node, const std::optional<base::Endpoint>& requested) {
    const Slot row = table.find(node);
    if (row == MemberTable::kNone && !requested) {
        emitFailure(id, {base::phrase("Unknown node: {0}", node), base::ErrorCode::UnknownNode});
        return std::nullopt;
    }
    const base::Endpoint to = requested ? base::Endpoint{requested->ip.unmapped(), requested->port}
                                        : destinationAddress(table.identity(row));
    if (!isSendable(to)) {
        emitFailure(id, {base::phrase("{0} advertises an invalid address", node),
                         base::ErrorCode::Unreachable});
        return std::nullopt;
    }
    recordName(node);
    if (!canContact(to)) {
        emitSendFailure(id, node,
                        {io::ContactPolicy::describeRefusal(to), base::ErrorCode::Rejected});
        return std::nullopt;
    }
    return to;
}

base::Duration NodeCore::randomStagger(base::Duration interval) {
    return base::Duration(
        static_cast<std::int64_t>(random.nextBelow(static_cast<std::uint64_t>(interval.count()))));
}

}  // namespace swimscope::swim
