#include "engine/monitor/session/live/join/join_state.h"

#include <utility>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

namespace {

base::Phrase describeJoining(const JoinStateInputs& inputs) {
    if (inputs.checkingInbound && !inputs.conflictAddress) {
        return base::phrase("Checking that nodes can ping this host before joining.");
    }
    if (!inputs.hasNode && !inputs.conflictAddress) {
        return base::phrase("Checking the cluster before joining.");
    }
    if (inputs.unrefutable) {
        return base::phrase(
            "The local node was suspected at the maximum incarnation, which cannot be "
            "refuted. It will rejoin after peers reap its entry (about a minute). Use a "
            "different name to join immediately.");
    }
    if (inputs.markedDeadBy > 0 && !inputs.conflictAddress) {
        return base::phrase(
            "The local node is marked dead by {0} of {1} nodes. It will rejoin when they "
            "receive its alive message or reap its entry (about a minute).",
            inputs.markedDeadBy, inputs.observers);
    }
    if (inputs.conflictAddress) {
        return base::phrase(
            "Peers still list the local node's name at {0}. The join will "
            "complete when they reap that entry, about a minute after the node at "
            "that address stops.",
            inputs.conflictAddress->toString());
    }
    return base::phrase("Waiting for peers to list the local node.");
}

base::Phrase describeJoined(const JoinStateInputs& inputs) {
    if (inputs.refusal && inputs.livePeers == 0) {
        return base::phrase(
            "{0} of {1} nodes list the local node as alive, but the local node rejects all "
            "of them. {2}",
            inputs.listedBy, inputs.observers, *inputs.refusal);
    }
    if (inputs.hasLostApplication && !inputs.isFounder) {
        return base::phrase("The local node's only remaining peers are other Swimscope nodes.");
    }
    if (inputs.observers == 0 && inputs.isFounder) {
        return base::phrase("Another node has joined the local node's cluster.");
    }
    if (inputs.observers == 0) {
        return base::phrase(
            "The local node has joined, but Swimscope cannot confirm that peers "
            "list it because their member lists are unavailable.");
    }
    return base::phrase("The local node is listed as alive by {0} of {1}.", inputs.listedBy,
                        base::counted(inputs.observers, "{0} polled node", "{0} polled nodes"));
}

base::Phrase describeRefused(const JoinStateInputs& inputs) {
    if (inputs.refusal) {
        return *inputs.refusal;
    }
    if (inputs.conflictAddress) {
        return base::phrase(
            "The name {0} is in use by the node at {1}. Join with a different name.", inputs.name,
            inputs.conflictAddress->toString());
    }
    if (!inputs.refusalAdvice.empty()) {
        return inputs.refusalAdvice;
    }
    return base::phrase(
        "Nodes respond, but none lists the local node as alive. Check their logs for the "
        "reason, or use Observe mode.");
}

base::Phrase describeAlone(const JoinStateInputs& inputs) {
    if (inputs.onlyColocatedPeers) {
        return base::phrase(
            "The local node has no gossip contact outside this host. It will rejoin "
            "automatically.");
    }
    if (!inputs.isFounder) {
        return base::phrase(
            "The local node has no gossip contact with its cluster. It will rejoin automatically.");
    }
    return base::phrase(
        "The local node is the only cluster member. Other nodes "
        "can join at {0}.",
        inputs.address);
}

}  // namespace

std::optional<events::ConnectionState> JoinStateTracker::update(base::Instant now,
                                                                const JoinStateInputs& inputs) {
    events::ConnectionState next;
    next.mode = events::AccessMode::Join;
    next.kind = classify(now, inputs);
    next.since = m_initialized && next.kind == m_state.kind ? m_state.since : now;
    next.listedBy = inputs.listedBy;
    next.observerCount = inputs.observers;
    if (next.kind == Kind::Refused) {
        next.plan = inputs.plan;
    }
    next.text = describe(next.kind, inputs);
    // The text contains the counts wherever they matter.
    const bool isRepeated =
        next.kind == m_state.kind && next.text == m_state.text && next.plan == m_state.plan;
    m_initialized = true;
    m_state = next;
    return isRepeated ? std::nullopt : std::optional(next);
}

JoinStateTracker::Kind JoinStateTracker::classify(base::Instant now,
                                                  const JoinStateInputs& inputs) {
    if (inputs.leaveSummary) {
        return Kind::Left;
    }
    if (inputs.leaving) {
        return Kind::Leaving;
    }
    if (inputs.hasFault) {
        m_unlistedSince.reset();
        return inputs.hasNode ? Kind::Frozen : Kind::Crashed;
    }
    // Without a network, peers that are still marked alive cannot be reached.
    if (!inputs.online) {
        return Kind::Offline;
    }
    if (inputs.livePeers == 0 && inputs.refusal) {
        // The local node may have no live peers because its own settings reject them. If the polled
        // member lists of those peers show the local node as alive, it still counts as joined.
        return !inputs.plan.needsConsent() && inputs.listedBy > 0 ? Kind::Joined : Kind::Refused;
    }
    const bool awaitsOldEntry = !inputs.hasNode && inputs.conflictAddress;
    if (inputs.livePeers == 0 && !awaitsOldEntry) {
        m_unlistedSince.reset();
        if (inputs.checkingInbound) {
            return Kind::Joining;
        }
        if (m_wasListed || inputs.isFounder) {
            return Kind::Alone;
        }
        return inputs.observers > 0 ? Kind::Joining : Kind::Connecting;
    }
    // The local node is joined if a peer lists it as alive. It also stays joined while it is only
    // suspected and can still refute.
    const bool isOnlySuspected = m_wasListed && inputs.suspectedBy > 0 && inputs.markedDeadBy == 0;
    if (inputs.listedBy > 0 || (isOnlySuspected && !inputs.unrefutable)) {
        m_wasListed = true;
        m_unlistedSince.reset();
        return Kind::Joined;
    }
    if (inputs.observers == 0) {
        // No peer could be polled, so there is no evidence that the local node was removed. A node
        // that was listed before stays joined.
        return m_wasListed || inputs.isFounder ? Kind::Joined : Kind::Joining;
    }
    m_unlistedSince = m_unlistedSince.value_or(now);
    const bool awaitsReap = inputs.conflictAddress ||
                            inputs.markedDeadBy + inputs.suspectedBy > 0 || inputs.unrefutable;
    const base::Duration timeout = awaitsReap ? kNameConflictTimeout : kRefusalTimeout;
    return now >= *m_unlistedSince + timeout ? Kind::Refused : Kind::Joining;
}

base::Phrase JoinStateTracker::describe(Kind kind, const JoinStateInputs& inputs) const {
    switch (kind) {
        case Kind::Connecting:
            return base::phrase("Contacting the seeds.");
        case Kind::Joining:
            return describeJoining(inputs);
        case Kind::Joined:
            return describeJoined(inputs);
        case Kind::Refused:
            return describeRefused(inputs);
        case Kind::Alone:
            return describeAlone(inputs);
        case Kind::Offline:
            return base::phrase(
                "This host has no network connection. The local node will rejoin when the network "
                "is restored.");
        case Kind::Leaving:
            return base::phrase("Sending the leave message to peers.");
        case Kind::Left:
            return *inputs.leaveSummary;
        case Kind::Crashed:
            return base::phrase(
                "The local node has crashed without a leave. Swimscope keeps observing its peers.");
        case Kind::Frozen:
            return base::phrase(
                "The local node is frozen and handles no packet. Swimscope keeps observing its "
                "peers.");
        case Kind::Observing:
        case Kind::Reconnecting:
            break;
    }
    return base::phrase("Swimscope is not a cluster member.");
}

}  // namespace swimscope::session
