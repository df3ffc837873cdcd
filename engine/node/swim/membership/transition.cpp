#include "engine/node/swim/membership/transition.h"

namespace swimscope::swim {

namespace {

bool isReclaimable(const MemberRef& known, const TransitionContext& localNode) {
    if (known.state == State::Left) {
        return true;
    }
    return known.state == State::Dead && localNode.deadNodeReclaimTime > base::Duration{} &&
           localNode.now - known.since > localNode.deadNodeReclaimTime;
}

bool isOwnAnnouncement(const MemberRef& known, const AliveUpdate& update) {
    const auto versions = known.identity->versions().bytes();
    return update.incarnation == known.incarnation &&
           base::equal(update.meta, known.identity->meta()) && base::equal(update.vsn, versions);
}

}  // namespace

AliveAction evaluateAlive(const MemberRef* known, const AliveUpdate& update,
                          const TransitionContext& localNode) {
    const bool local = update.node == localNode.name;
    if (local && localNode.hasLeft) {
        return AliveAction::Ignore;
    }
    if (known == nullptr) {
        return AliveAction::Insert;
    }
    bool takeover = false;
    if (!update.addr.equalsBytes(known->identity->ipBytes()) ||
        update.port != known->identity->port()) {
        if (!isReclaimable(*known, localNode)) {
            return AliveAction::Conflict;
        }
        takeover = true;
    }
    if (!local && !takeover && update.incarnation <= known->incarnation) {
        return AliveAction::Ignore;
    }
    if (local && update.incarnation < known->incarnation) {
        return AliveAction::Ignore;
    }
    if (local && !update.bootstrap) {
        return isOwnAnnouncement(*known, update) ? AliveAction::Ignore : AliveAction::Refute;
    }
    return AliveAction::Apply;
}

bool areVersionsValid(base::BytesView vsn) {
    if (vsn.empty()) {
        return true;
    }
    constexpr std::size_t kVersionFields = 6;
    if (vsn.size() != kVersionFields) {
        return false;
    }
    const std::uint8_t pMin = vsn[0];
    const std::uint8_t pMax = vsn[1];
    return pMin != 0 && pMax != 0 && pMin <= pMax;
}

Versions parseVersions(base::BytesView vsn) {
    if (vsn.size() < 6) {
        return {};
    }
    return {vsn[0], vsn[1], vsn[2], vsn[3], vsn[4], vsn[5]};
}

SuspectAction evaluateSuspect(const MemberRef* known, std::uint32_t incarnation,
                              bool underSuspicion, const TransitionContext& localNode) {
    if (known == nullptr || incarnation < known->incarnation) {
        return SuspectAction::Ignore;
    }
    if (underSuspicion) {
        return SuspectAction::Confirm;
    }
    if (known->state != State::Alive) {
        return SuspectAction::Ignore;
    }
    return known->name() == localNode.name ? SuspectAction::Refute : SuspectAction::Apply;
}

DeadAction evaluateDead(const MemberRef* known, std::uint32_t incarnation, std::string_view from,
                        const TransitionContext& localNode) {
    if (known == nullptr || incarnation < known->incarnation) {
        return DeadAction::Ignore;
    }
    if (known->state == State::Dead || known->state == State::Left) {
        return DeadAction::Ignore;
    }
    if (known->name() == localNode.name && !localNode.hasLeft) {
        return DeadAction::Refute;
    }
    return from == known->name() ? DeadAction::Leave : DeadAction::Die;
}

std::uint32_t refutationIncarnation(std::uint32_t current, std::uint32_t accusedIncarnation) {
    const std::uint32_t next = current + 1;
    return accusedIncarnation >= next ? accusedIncarnation + 1 : next;
}

}  // namespace swimscope::swim
