#include "engine/session/live/join_state.h"

#include <utility>

namespace swimscope::session {

std::optional<observe::ContactState> JoinState::follow(base::Instant now, const JoinFacts& facts) {
    observe::ContactState next;
    next.level = observe::ContactLevel::Join;
    next.kind = kindOf(now, facts);
    next.since = m_known && next.kind == m_state.kind ? m_state.since : now;
    next.listedBy = facts.listedBy;
    next.of = facts.read;
    if (next.kind != Kind::Leaving && next.kind != Kind::Left) {
        m_isOutside = next.kind == Kind::Looking || next.kind == Kind::Refused;
    }
    next.text = words(next.kind, facts);
    if (m_known && next == m_state) {
        return std::nullopt;
    }
    m_known = true;
    m_state = next;
    return next;
}

JoinState::Kind JoinState::kindOf(base::Instant now, const JoinFacts& facts) {
    if (facts.left) {
        return Kind::Left;
    }
    if (facts.leaving) {
        return Kind::Leaving;
    }
    // Whom our node still holds alive it cannot ask.
    if (!facts.online) {
        return Kind::Offline;
    }
    if (facts.othersAlive == 0 && (facts.unreachable || facts.obstacle)) {
        // Whoever is listed is in, though our own node may not take them for members.
        return !facts.unreachable && facts.listedBy > 0 ? Kind::Joined : Kind::Refused;
    }
    if (facts.othersAlive == 0) {
        m_unlistedSince.reset();
        return facts.tried              ? Kind::Joining
               : m_wasIn || !facts.asks ? Kind::Alone
               : facts.read > 0         ? Kind::Joining
                                        : Kind::Looking;
    }
    // Whoever is suspected is a member still.
    if (facts.listedBy > 0 ||
        (m_wasIn && facts.suspectFor > 0 && !facts.unrefutable && facts.deadFor == 0)) {
        m_wasIn = true;
        m_unlistedSince.reset();
        return Kind::Joined;
    }
    if (facts.taken) {
        return Kind::Refused;
    }
    if (facts.read == 0) {
        // Whose tables cannot be read may list us all the same.
        return m_wasIn ? Kind::Joined : Kind::Joining;
    }
    m_unlistedSince = m_unlistedSince.value_or(now);
    const bool forget = facts.heldFor || facts.deadFor + facts.suspectFor > 0 || facts.unrefutable;
    const base::Duration patience = forget ? kNameIsTaken : kRefusedAfter;
    return now >= *m_unlistedSince + patience ? Kind::Refused : Kind::Joining;
}

base::Sentence JoinState::words(Kind kind, const JoinFacts& facts) const {
    switch (kind) {
        case Kind::Looking:
            return base::sentence("No member has answered yet. They are asked again and again.");
        case Kind::Joining:
            if (facts.tried) {
                return base::sentence(
                    "Members answer, and are asked to ping this computer before we join.");
            }
            if (facts.unrefutable) {
                return base::sentence(
                    "We were accused at the highest incarnation there is, which nobody can refute. "
                    "We are in again once the others have forgotten us, which takes about a "
                    "minute; under another name we are in at once.");
            }
            if (facts.deadFor > 0 && !facts.heldFor) {
                return base::sentence(
                    "{0} of {1} members hold us dead. We are in again once they have heard that we "
                    "live, or have forgotten us, which takes about a minute.",
                    facts.deadFor, facts.read);
            }
            return facts.heldFor ? base::sentence(
                                       "Members still hold our name for {0}. They forget it about "
                                       "a minute after it has gone there, and then we are in.",
                                       facts.heldFor->toString())
                                 : base::sentence("Members answer. Nobody lists us yet.");
        case Kind::Joined:
            if (facts.obstacle && facts.othersAlive == 0) {
                return base::sentence(
                    "{0} of {1} members list us as alive, and we take in none: {2}", facts.listedBy,
                    facts.read, *facts.obstacle);
            }
            return facts.read == 0
                       ? base::sentence("We are a member. Whether others list us is not measured.")
                       : base::sentence("{0} of {1} list us as alive.", facts.listedBy,
                                        base::counted(facts.read, "{0} member that was read",
                                                      "{0} members that were read"));
        case Kind::Refused:
            if (facts.unreachable) {
                return base::sentence(
                    "Members cannot ping this computer by UDP and would accuse us all the time, so "
                    "we only read. We join by ourselves once they can; joining once more joins all "
                    "the same.");
            }
            if (facts.obstacle) {
                return *facts.obstacle;
            }
            if (facts.heldFor) {
                return base::sentence("The name {0} is taken by {1}. Join under another name.",
                                      facts.name, facts.heldFor->toString());
            }
            if (facts.product == "Consul") {
                return base::sentence(
                    "Consul rejects the local node. Check its tags: a node with a role tag needs "
                    "a matching dc tag, and the WAN pool admits only servers.");
            }
            if (facts.product == "Nomad") {
                return base::sentence(
                    "Members answer, and none lists us: {0} takes in only its own servers and "
                    "agents. Read this cluster without joining it.",
                    facts.product);
            }
            return base::sentence(
                "Members answer, and none lists us: an allow list, another protocol version or a "
                "rule of theirs keeps us out. Read this cluster without joining it.");
        case Kind::Alone:
            if (facts.neighbours) {
                return base::sentence(
                    "Nobody beyond this computer is alive for us. The seeds and the last known "
                    "members are asked again until one answers.");
            }
            return facts.asks
                       ? base::sentence(
                             "Nobody else is alive for us. The seeds and the last known "
                             "members are asked again until one answers.")
                       : base::sentence("Nobody else is here. Others join at {0}.", facts.address);
        case Kind::Offline:
            return base::sentence(
                "This computer has no network. We join again by ourselves when it has one.");
        case Kind::Leaving:
            return base::sentence("The others are told that we go.");
        case Kind::Left:
            return m_isOutside ? base::sentence("We were no member, so there was nobody to tell.")
                   : facts.leftUnheard
                       ? base::sentence(
                             "Nobody has answered our goodbye: the others may see us "
                             "fail.")
                       : base::sentence("The others know that we have left.");
        case Kind::Reading:
            break;
    }
    return base::sentence("Nothing is announced to the cluster.");
}

}  // namespace swimscope::session
