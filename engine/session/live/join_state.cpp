#include "engine/session/live/join_state.h"

#include <utility>

namespace swimscope::session {

std::optional<events::ConnectionState> JoinStateTracker::update(base::Instant now,
                                                                const JoinInputs& inputs) {
    events::ConnectionState next;
    next.mode = events::AccessMode::Join;
    next.kind = classify(now, inputs);
    next.since = m_initialized && next.kind == m_state.kind ? m_state.since : now;
    next.listedBy = inputs.listedBy;
    next.observerCount = inputs.observers;
    if (next.kind != Kind::Leaving && next.kind != Kind::Left) {
        m_isOutside = next.kind == Kind::Connecting || next.kind == Kind::Refused;
    }
    next.text = describe(next.kind, inputs);
    if (m_initialized && next == m_state) {
        return std::nullopt;
    }
    m_initialized = true;
    m_state = next;
    return next;
}

JoinStateTracker::Kind JoinStateTracker::classify(base::Instant now, const JoinInputs& inputs) {
    if (inputs.left) {
        return Kind::Left;
    }
    if (inputs.leaving) {
        return Kind::Leaving;
    }
    // Without a network, peers that are still marked alive cannot be reached.
    if (!inputs.online) {
        return Kind::Offline;
    }
    if (inputs.livePeers == 0 && (inputs.inboundBlocked || inputs.refusal)) {
        // If peers list the local node, it has joined, even if it rejects those peers itself.
        return !inputs.inboundBlocked && inputs.listedBy > 0 ? Kind::Joined : Kind::Refused;
    }
    if (inputs.livePeers == 0) {
        m_unlistedSince.reset();
        return inputs.checkingInbound            ? Kind::Joining
               : m_wasListed || !inputs.hasSeeds ? Kind::Alone
               : inputs.observers > 0            ? Kind::Joining
                                                 : Kind::Connecting;
    }
    // A suspected node is still a member.
    if (inputs.listedBy > 0 || (m_wasListed && inputs.suspectedBy > 0 && !inputs.unrefutable &&
                                inputs.markedDeadBy == 0)) {
        m_wasListed = true;
        m_unlistedSince.reset();
        return Kind::Joined;
    }
    if (inputs.nameTaken) {
        return Kind::Refused;
    }
    if (inputs.observers == 0) {
        // Peers that cannot be polled may still list the local node.
        return m_wasListed ? Kind::Joined : Kind::Joining;
    }
    m_unlistedSince = m_unlistedSince.value_or(now);
    const bool awaitsReap = inputs.conflictAddress ||
                            inputs.markedDeadBy + inputs.suspectedBy > 0 || inputs.unrefutable;
    const base::Duration timeout = awaitsReap ? kNameConflictTimeout : kRefusalTimeout;
    return now >= *m_unlistedSince + timeout ? Kind::Refused : Kind::Joining;
}

base::Phrase JoinStateTracker::describe(Kind kind, const JoinInputs& inputs) const {
    switch (kind) {
        case Kind::Connecting:
            return base::phrase("No member has answered yet. They are asked again and again.");
        case Kind::Joining:
            if (inputs.checkingInbound) {
                return base::phrase(
                    "Members answer, and are asked to ping this computer before we join.");
            }
            if (inputs.unrefutable) {
                return base::phrase(
                    "We were accused at the highest incarnation there is, which nobody can refute. "
                    "We are in again once the others have forgotten us, which takes about a "
                    "minute; under another name we are in at once.");
            }
            if (inputs.markedDeadBy > 0 && !inputs.conflictAddress) {
                return base::phrase(
                    "{0} of {1} members hold us dead. We are in again once they have heard that we "
                    "live, or have forgotten us, which takes about a minute.",
                    inputs.markedDeadBy, inputs.observers);
            }
            return inputs.conflictAddress
                       ? base::phrase(
                             "Members still hold our name for {0}. They forget it about "
                             "a minute after it has gone there, and then we are in.",
                             inputs.conflictAddress->toString())
                       : base::phrase("Members answer. Nobody lists us yet.");
        case Kind::Joined:
            if (inputs.refusal && inputs.livePeers == 0) {
                return base::phrase("{0} of {1} members list us as alive, and we take in none: {2}",
                                    inputs.listedBy, inputs.observers, *inputs.refusal);
            }
            return inputs.observers == 0
                       ? base::phrase("We are a member. Whether others list us is not measured.")
                       : base::phrase("{0} of {1} list us as alive.", inputs.listedBy,
                                      base::counted(inputs.observers, "{0} member that was read",
                                                    "{0} members that were read"));
        case Kind::Refused:
            if (inputs.inboundBlocked) {
                return base::phrase(
                    "Members cannot ping this computer by UDP and would accuse us all the time, so "
                    "we only read. We join by ourselves once they can; joining once more joins all "
                    "the same.");
            }
            if (inputs.refusal) {
                return *inputs.refusal;
            }
            if (inputs.conflictAddress) {
                return base::phrase("The name {0} is taken by {1}. Join under another name.",
                                    inputs.name, inputs.conflictAddress->toString());
            }
            if (inputs.product == "Consul") {
                return base::phrase(
                    "Consul rejects the local node. Check its tags: a node with a role tag needs "
                    "a matching dc tag, and the WAN pool admits only servers.");
            }
            if (inputs.product == "Nomad") {
                return base::phrase(
                    "Members answer, and none lists us: {0} takes in only its own servers and "
                    "agents. Read this cluster without joining it.",
                    inputs.product);
            }
            return base::phrase(
                "Members answer, and none lists us: an allow list, another protocol version or a "
                "rule of theirs keeps us out. Read this cluster without joining it.");
        case Kind::Alone:
            if (inputs.onlyColocatedPeers) {
                return base::phrase(
                    "Nobody beyond this computer is alive for us. The seeds and the last known "
                    "members are asked again until one answers.");
            }
            return inputs.hasSeeds
                       ? base::phrase(
                             "Nobody else is alive for us. The seeds and the last known "
                             "members are asked again until one answers.")
                       : base::phrase("Nobody else is here. Others join at {0}.", inputs.address);
        case Kind::Offline:
            return base::phrase(
                "This computer has no network. We join again by ourselves when it has one.");
        case Kind::Leaving:
            return base::phrase("The others are told that we go.");
        case Kind::Left:
            return m_isOutside ? base::phrase("We were no member, so there was nobody to tell.")
                   : inputs.leaveUnacked
                       ? base::phrase(
                             "Nobody has answered our goodbye: the others may see us "
                             "fail.")
                       : base::phrase("The others know that we have left.");
        case Kind::Observing:
            break;
    }
    return base::phrase("Nothing is announced to the cluster.");
}

}  // namespace swimscope::session
