#include "engine/swim/claims.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "engine/base/memory.h"
#include "engine/swim/limits.h"
#include "engine/wire/message_codec.h"

namespace swimscope::swim {

namespace {

IdentityView identityOf(const AliveClaim& claim, const Versions& versions) {
    return {claim.node, {claim.addr, claim.port}, claim.meta, versions};
}

/// Of a name in a sentence.
constexpr std::size_t kMaxShownName = 80;
constexpr std::size_t kJoinsOfAPacket = 16;
/// Of one member: its identity, its row, and its place in the queue.
constexpr std::size_t kUsualHeapBytes = 96;

}  // namespace

LocalNode Claims::judge() const {
    return LocalNode{m_core.options.name, m_core.hasLeft, m_core.options.deadNodeReclaimTime,
                     m_core.now};
}

void Claims::expect(std::size_t members) {
    members = std::min(members, kMaxMembers);
    const std::size_t known = m_core.table.size();
    // Few new ones are taken in as they come, so that room grows by factors.
    if (members > 2 * known) {
        m_core.table.reserve(members + known);
        m_gossip.reserve(members + known);
        base::growHeap(members * kUsualHeapBytes);
        m_expected = members;
    }
}

void Claims::alive(Slot row, const AliveClaim& claim, const base::Endpoint& source, Ticket ticket) {
    const auto known = knownAt(row);
    const AliveVerdict verdict = judgeAlive(known ? &*known : nullptr, claim, judge());
    if (verdict == AliveVerdict::Ignore) {
        ++m_core.counters.duplicates;
        return;
    }
    if (!acceptableVersions(claim.vsn)) {
        return m_core.reject(
            source, base::sentence("alive about '{0}' with unusable versions ({1})", claim.node,
                                   base::toHex(claim.vsn)));
    }
    if (!affordable(claim, row, source) || vetoed(claim, source) ||
        !allowedIn(verdict, claim, source)) {
        return;
    }
    switch (verdict) {
        case AliveVerdict::Ignore:
            return;
        case AliveVerdict::Conflict:
            return m_core.emit(Conflict{m_core.table.member(row), {claim.addr, claim.port}});
        case AliveVerdict::Refute:
            endSuspicion(row);
            return refute(row, claim.incarnation, {});
        case AliveVerdict::Insert:
            // The new row is at incarnation 0, and only something higher is news about it.
            if (const Slot inserted = insertRow(claim, source);
                inserted != MemberTable::kNone &&
                (claim.incarnation > 0 || m_core.isSelf(claim.node))) {
                retell(inserted, claim, ticket);
                m_core.table.setState(inserted, State::Alive, m_core.now);
                tellJoined(inserted);
            }
            return;
        case AliveVerdict::Apply:
            return applyAlive(row, claim, ticket);
    }
}

bool Claims::affordable(const AliveClaim& claim, Slot row, const base::Endpoint& source) {
    if (claim.bootstrap) {
        return true;
    }
    const auto refused = [&](const base::Sentence& why) {
        m_core.reject(source, base::sentence("'{0}' was refused: {1}",
                                             base::clipped(claim.node, kMaxShownName), why));
        return false;
    };
    if (claim.node.size() > kMaxNameBytes) {
        return refused(base::sentence("its name is too long"));
    }
    if (claim.meta.size() > kMaxPeerMetaBytes) {
        return refused(base::sentence("its metadata is too long"));
    }
    const std::size_t before =
        row == MemberTable::kNone
            ? 0
            : m_core.table.identity(row).name().size() + m_core.table.identity(row).meta().size();
    const std::size_t after = claim.node.size() + claim.meta.size();
    if (after > before && m_core.table.wireSize() + after - before > kMaxTableBytes) {
        return refused(base::sentence("the table holds too many bytes"));
    }
    return true;
}

bool Claims::vetoed(const AliveClaim& claim, const base::Endpoint& source) {
    if (claim.bootstrap || !m_core.delegate.checksAlive()) {
        return false;
    }
    const PeerClaim peer{Identity::of(identityOf(claim, versionsFrom(claim.vsn))),
                         claim.incarnation, State::Alive};
    std::optional<base::Sentence> why;
    if (claim.vsn.size() < 6) {
        why = base::sentence("it announces no versions");
    } else if (auto veto = m_core.delegate.vetoAlive(peer)) {
        why = base::verbatim(*veto);
    }
    if (why) {
        m_core.reject(source, base::sentence("'{0}' was refused: {1}", claim.node, *why));
    }
    return why.has_value();
}

/// A new node, and one that moved, must be at an allowed address.
bool Claims::allowedIn(AliveVerdict verdict, const AliveClaim& claim,
                       const base::Endpoint& source) {
    if (!m_core.options.allowed.mustCheck() || m_core.options.allowed.allows(claim.addr)) {
        return true;
    }
    const Slot row =
        verdict == AliveVerdict::Insert ? MemberTable::kNone : m_core.table.find(claim.node);
    if (row != MemberTable::kNone &&
        m_core.table.identity(row).address().reaches({claim.addr, claim.port})) {
        return true;
    }
    m_core.reject(source, base::sentence("'{0}' was refused: {1} is not an allowed address",
                                         claim.node, claim.addr.toString()));
    return false;
}

Slot Claims::insertRow(const AliveClaim& claim, const base::Endpoint& source) {
    if (m_core.table.size() >= kMaxMembers) {
        m_core.reject(source, base::sentence("'{0}' was refused: the table is full", claim.node));
        return MemberTable::kNone;
    }
    const Slot row = m_core.table.insert(identityOf(claim, versionsFrom(claim.vsn)),
                                         /*incarnation=*/0, State::Dead, m_core.now, m_core.random);
    if (m_core.isSelf(claim.node)) {
        m_core.self = row;
    }
    return row;
}

void Claims::applyAlive(Slot row, const AliveClaim& claim, Ticket ticket) {
    const IdentityRef before = m_core.table.identityRef(row);
    const State stateBefore = m_core.table.state(row);
    const Versions versions = claim.vsn.empty() ? before->versions() : versionsFrom(claim.vsn);
    endSuspicion(row);
    m_core.table.setIdentity(row, identityOf(claim, versions));
    retell(row, claim, ticket);
    if (stateBefore != State::Alive) {
        m_core.table.setState(row, State::Alive, m_core.now);
    }
    if (stateBefore == State::Dead || stateBefore == State::Left) {
        return tellJoined(row);
    }
    if (stateBefore == State::Suspect) {
        m_core.emit(Refuted{m_core.table.member(row)});
    }
    if (!base::equal(before->meta(), m_core.table.identity(row).meta())) {
        m_core.emit(Updated{m_core.table.member(row), before});
    }
}

/// Takes the incarnation of a claim whose identity the row has, and passes the claim on.
void Claims::retell(Slot row, const AliveClaim& claim, Ticket ticket) {
    ++m_core.counters.aliveTaken;
    m_core.table.setIncarnation(row, claim.incarnation);
    const Identity& identity = m_core.table.identity(row);
    if (claim.vsn.empty()) {
        // Retold as it came.
        m_gossip.broadcast(Gossip::subjectOf(row),
                           wire::encoded(wire::Alive{claim.incarnation,
                                                     identity.name(),
                                                     identity.ipBytes(),
                                                     identity.port(),
                                                     identity.meta(),
                                                     {}}),
                           ticket);
    } else {
        m_gossip.broadcastAlive(row, ticket);
    }
}

void Claims::tellJoined(Slot row) {
    if (!m_core.options.bulkEvents || row == m_core.self) {
        return m_core.emit(Joined{m_core.table.member(row)});
    }
    if (m_core.events.empty() || !std::holds_alternative<Arrived>(m_core.events.back())) {
        Arrived arrived;
        base::reserveToFill(arrived.members,
                            std::max(std::exchange(m_expected, 0), kJoinsOfAPacket));
        m_core.emit(std::move(arrived));
    }
    std::get<Arrived>(m_core.events.back()).members.push_back(m_core.table.member(row));
}

std::optional<MemberView> Claims::knownAt(Slot row) const {
    return row == MemberTable::kNone ? std::nullopt : std::optional(m_core.table.view(row));
}

void Claims::suspect(std::uint32_t incarnation, std::string_view node, std::string_view from) {
    const Slot row = m_core.table.find(node);
    if (row != MemberTable::kNone && !usableAccuser(node, from)) {
        return;
    }
    const auto known = knownAt(row);
    const bool underSuspicion =
        known && known->state == State::Suspect && m_core.table.suspicion(row) != nullptr;
    switch (judgeSuspect(known ? &*known : nullptr, incarnation, underSuspicion, judge())) {
        case SuspectVerdict::Ignore:
            ++m_core.counters.duplicates;
            return;
        case SuspectVerdict::Confirm:
            return confirmSuspicion(row, incarnation, from);
        case SuspectVerdict::Refute:
            return refute(row, incarnation, from);
        case SuspectVerdict::Apply:
            return applySuspect(row, incarnation, from);
    }
}

bool Claims::usableAccuser(std::string_view node, std::string_view from) {
    if (from.size() <= kMaxNameBytes) {
        return true;
    }
    m_core.reject(m_core.source, base::sentence("accusation of '{0}' by a name of {1} bytes",
                                                base::clipped(node, kMaxShownName), from.size()));
    return false;
}

void Claims::confirmSuspicion(Slot row, std::uint32_t incarnation, std::string_view from) {
    Suspicion& suspicion = *m_core.table.suspicion(row);
    if (!suspicion.confirm(from, m_core.now)) {
        ++m_core.counters.duplicates;
        return;
    }
    ++m_core.counters.suspectTaken;
    m_core.timers.set({TimerKind::Suspicion, row}, suspicion.deadline());
    const std::string_view name = m_core.table.name(row);
    m_gossip.broadcast(Gossip::subjectOf(row),
                       wire::encoded(wire::Suspect{incarnation, name, from}));
    m_core.emit(SuspicionConfirmed{m_core.table.member(row), std::string(from),
                                   suspicion.confirmations(), suspicion.deadline()});
}

void Claims::applySuspect(Slot row, std::uint32_t incarnation, std::string_view from) {
    ++m_core.counters.suspectTaken;
    const std::string_view name = m_core.table.name(row);
    m_gossip.broadcast(Gossip::subjectOf(row),
                       wire::encoded(wire::Suspect{incarnation, name, from}));
    m_core.table.setIncarnation(row, incarnation);
    m_core.table.setState(row, State::Suspect, m_core.now);
    const std::size_t n = m_core.table.size();
    const base::Duration min =
        suspicionTimeout(m_core.options.suspicionMult, n, m_core.options.probeInterval);
    const Suspicion& suspicion = m_core.table.suspect(
        row, Suspicion(from, m_core.now, expectedConfirmations(m_core.options.suspicionMult, n),
                       min, m_core.options.suspicionMaxTimeoutMult * min));
    m_core.timers.set({TimerKind::Suspicion, row}, suspicion.deadline());
    m_core.emit(Suspected{m_core.table.member(row), std::string(from), suspicion.deadline()});
}

void Claims::dead(std::uint32_t incarnation, std::string_view node, std::string_view from,
                  Ticket ticket) {
    const Slot row = m_core.table.find(node);
    if (row != MemberTable::kNone && !usableAccuser(node, from)) {
        return;
    }
    const auto known = knownAt(row);
    const DeadVerdict verdict = judgeDead(known ? &*known : nullptr, incarnation, from, judge());
    if (verdict == DeadVerdict::Ignore) {
        ++m_core.counters.duplicates;
        return;
    }
    endSuspicion(row);
    if (verdict == DeadVerdict::Refute) {
        return refute(row, incarnation, from);
    }
    ++m_core.counters.deadTaken;
    const std::string_view name = m_core.table.name(row);
    m_gossip.broadcast(Gossip::subjectOf(row), wire::encoded(wire::Dead{incarnation, name, from}),
                       ticket);
    m_core.table.setIncarnation(row, incarnation);
    if (verdict == DeadVerdict::Leave) {
        m_core.table.setState(row, State::Left, m_core.now);
        return m_core.emit(Left{m_core.table.member(row)});
    }
    m_core.table.setState(row, State::Dead, m_core.now);
    m_core.emit(Died{m_core.table.member(row), std::string(from)});
}

void Claims::refute(Slot row, std::uint32_t accused, std::string_view accuser) {
    const std::uint32_t answer = refutingIncarnation(m_core.incarnation, accused);
    // Whoever has forgotten us takes us for new, but never at 0.
    m_core.incarnation = std::max<std::uint32_t>(answer, 1);
    m_core.table.setIncarnation(row, m_core.incarnation);
    ++m_core.counters.refutations;
    // What a push/pull told carries our own name as the accuser: nobody else said it.
    m_core.emit(SelfRefuted{answer, m_core.isSelf(accuser) ? std::string() : std::string(accuser)});
    m_core.applyHealth(+1);
    // memberlist queues it under the address and not the name: it replaces an older refutation, not
    // what is said about us.
    m_gossip.broadcast(Gossip::kOwnRefutation, m_gossip.aliveMessage(row));
}

void Claims::suspicionExpired(Slot row) {
    const Suspicion* suspicion = m_core.table.suspicion(row);
    if (suspicion == nullptr || m_core.table.state(row) != State::Suspect) {
        return;
    }
    if (suspicion->underwitnessed()) {
        ++m_core.counters.timeoutsDegraded;
    }
    const IdentityRef identity = m_core.table.identityRef(row);
    dead(m_core.table.incarnation(row), identity->name(), m_core.options.name);
}

void Claims::endSuspicion(Slot row) {
    if (m_core.table.endSuspicion(row)) {
        m_core.timers.cancel({TimerKind::Suspicion, row});
    }
}

void Claims::reap() {
    const auto gone = [this](Slot row) {
        const State state = m_core.table.state(row);
        return (state == State::Dead || state == State::Left) &&
               m_core.now - m_core.table.since(row) > m_core.options.gossipToTheDeadTime;
    };
    const auto removed = [this](Slot row) {
        endSuspicion(row);
        m_core.self = row == m_core.self ? MemberTable::kNone : m_core.self;
        m_gossip.forget(Gossip::subjectOf(row));
        m_core.emit(
            Reaped{std::string(m_core.table.name(row)), m_core.table.identity(row).address()});
    };
    m_core.table.reap(gone, removed);
}

void Claims::nameHeldBy(const base::Endpoint& holder) {
    if (holder == m_core.options.advertise) {
        if (std::exchange(m_nameHolder, std::nullopt)) {
            m_core.emit(NameTaken{});
        }
    } else if (m_nameHolder != holder) {
        m_nameHolder = holder;
        m_core.emit(NameTaken{holder});
    }
}

}  // namespace swimscope::swim
