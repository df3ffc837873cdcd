#include "engine/node/swim/membership/state_updater.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "engine/node/swim/limits.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::swim {

namespace {

IdentityView makeIdentityView(const AliveUpdate& update, const Versions& versions) {
    return {update.node, {update.addr, update.port}, update.meta, versions};
}

/// Maximum length of a node name in an error message.
constexpr std::size_t kMaxLoggedName = 80;

}  // namespace

TransitionContext StateUpdater::localContext() const {
    return TransitionContext{m_core.options.name, m_core.hasLeft,
                             m_core.options.deadNodeReclaimTime, m_core.now};
}

void StateUpdater::reserve(std::size_t members) {
    members = std::min(members, kMaxMembers);
    const std::size_t known = m_core.table.size();
    // Reserve memory only for large batches, so that small batches still benefit from the
    // containers' geometric growth.
    if (members > 2 * known) {
        m_core.table.reserve(members + known);
        m_gossip.reserve(members + known);
        m_expectedJoins = members;
    }
}

void StateUpdater::handleAlive(Slot row, const AliveUpdate& update, const base::Endpoint& source,
                               Ticket ticket) {
    const auto known = memberAt(row);
    const AliveAction verdict = evaluateAlive(known ? &*known : nullptr, update, localContext());
    if (verdict == AliveAction::Ignore) {
        ++m_core.counters.duplicates;
        return;
    }
    if (!areVersionsValid(update.vsn)) {
        m_core.emitRejection(
            source, base::phrase("alive message for \"{0}\" has invalid protocol versions ({1})",
                                 update.node, base::toHex(update.vsn)));
        return;
    }
    if (!checkSizeLimits(update, row, source) || isVetoed(update, source) ||
        !checkAddressAllowed(verdict, update, source)) {
        return;
    }
    switch (verdict) {
        case AliveAction::Ignore:
            return;
        case AliveAction::Conflict:
            m_core.emit(NodeNameConflict{m_core.table.member(row), {update.addr, update.port}});
            return;
        case AliveAction::Refute:
            endSuspicion(row);
            refute(row, update.incarnation, {});
            return;
        case AliveAction::Insert:
            // As in memberlist, an unknown node is first inserted as dead with incarnation 0. It
            // becomes alive only if the message has a higher incarnation or is about the local
            // node.
            if (const Slot inserted = insertRow(update, source);
                inserted != MemberTable::kNone &&
                (update.incarnation > 0 || m_core.isSelf(update.node))) {
                acceptAndRebroadcast(inserted, update, ticket);
                m_core.table.setState(inserted, State::Alive, m_core.now);
                emitJoined(inserted);
            }
            return;
        case AliveAction::Apply:
            applyAlive(row, update, ticket);
            return;
    }
}

bool StateUpdater::checkSizeLimits(const AliveUpdate& update, Slot row,
                                   const base::Endpoint& source) {
    if (update.bootstrap) {
        return true;
    }
    const auto refused = [&](const base::Phrase& reason) {
        m_core.emitRejection(source,
                             base::phrase("node \"{0}\" rejected: {1}",
                                          base::truncateText(update.node, kMaxLoggedName), reason));
        return false;
    };
    if (update.node.size() > kMaxNameBytes) {
        return refused(base::phrase("name too long"));
    }
    if (update.meta.size() > kMaxPeerMetaBytes) {
        return refused(base::phrase("metadata too large"));
    }
    const std::size_t before =
        row == MemberTable::kNone
            ? 0
            : m_core.table.identity(row).name().size() + m_core.table.identity(row).meta().size();
    const std::size_t after = update.node.size() + update.meta.size();
    if (after > before && m_core.table.wireSize() + after - before > kMaxTableBytes) {
        return refused(base::phrase("member list size limit exceeded"));
    }
    return true;
}

bool StateUpdater::isVetoed(const AliveUpdate& update, const base::Endpoint& source) {
    if (update.bootstrap || !m_core.options.vetoAlive) {
        return false;
    }
    const PeerInfo peer{Identity::create(makeIdentityView(update, parseVersions(update.vsn))),
                        update.incarnation, State::Alive};
    std::optional<base::Phrase> reason;
    if (update.vsn.size() < 6) {
        reason = base::phrase("missing protocol versions");
    } else if (auto veto = m_core.options.vetoAlive(peer)) {
        reason = base::verbatim(*veto);
    }
    if (reason) {
        m_core.emitRejection(source,
                             base::phrase("node \"{0}\" rejected: {1}", update.node, *reason));
    }
    return reason.has_value();
}

/// Checks the allow list for a new node or a node whose address changed.
bool StateUpdater::checkAddressAllowed(AliveAction verdict, const AliveUpdate& update,
                                       const base::Endpoint& source) {
    if (!m_core.options.allowed.isRestricted() || m_core.options.allowed.allows(update.addr)) {
        return true;
    }
    const Slot row =
        verdict == AliveAction::Insert ? MemberTable::kNone : m_core.table.find(update.node);
    if (row != MemberTable::kNone &&
        m_core.table.identity(row).address().isSameAddress({update.addr, update.port})) {
        return true;
    }
    m_core.emitRejection(source, base::phrase("node \"{0}\" rejected: {1} is not in the allowlist",
                                              update.node, update.addr.toString()));
    return false;
}

Slot StateUpdater::insertRow(const AliveUpdate& update, const base::Endpoint& source) {
    if (m_core.table.size() >= kMaxMembers) {
        m_core.emitRejection(
            source, base::phrase("node \"{0}\" rejected: the member list is full", update.node));
        return MemberTable::kNone;
    }
    m_core.recordName(update.node);
    const Slot row = m_core.table.insert(makeIdentityView(update, parseVersions(update.vsn)),
                                         /*incarnation=*/0, State::Dead, m_core.now, m_core.random);
    if (m_core.isSelf(update.node)) {
        m_core.self = row;
    }
    return row;
}

void StateUpdater::applyAlive(Slot row, const AliveUpdate& update, Ticket ticket) {
    const IdentityRef before = m_core.table.identityRef(row);
    const State stateBefore = m_core.table.state(row);
    const Versions versions = update.vsn.empty() ? before->versions() : parseVersions(update.vsn);
    endSuspicion(row);
    m_core.table.setIdentity(row, makeIdentityView(update, versions));
    acceptAndRebroadcast(row, update, ticket);
    if (stateBefore != State::Alive) {
        m_core.table.setState(row, State::Alive, m_core.now);
    }
    if (stateBefore == State::Dead || stateBefore == State::Left) {
        emitJoined(row);
        return;
    }
    if (stateBefore == State::Suspect) {
        m_core.emit(NodeRefuted{m_core.table.member(row)});
    }
    if (!base::equal(before->meta(), m_core.table.identity(row).meta())) {
        m_core.emit(NodeUpdated{m_core.table.member(row), before});
    }
}

/// Stores the incarnation and rebroadcasts the update. The caller must already have stored the
/// update's address and metadata in the row, because the broadcast is built from the row.
void StateUpdater::acceptAndRebroadcast(Slot row, const AliveUpdate& update, Ticket ticket) {
    ++m_core.counters.aliveApplied;
    m_core.table.setIncarnation(row, update.incarnation);
    const Identity& identity = m_core.table.identity(row);
    if (update.vsn.empty()) {
        // The update arrived without version bytes, so rebroadcast it without them.
        m_gossip.broadcast(Gossip::subjectForRow(row),
                           wire::encoded(wire::Alive{update.incarnation,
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

void StateUpdater::emitJoined(Slot row) {
    if (!m_core.options.bulkEvents || row == m_core.self) {
        m_core.emit(NodeJoined{m_core.table.member(row)});
        return;
    }
    if (m_core.events.empty() || !std::holds_alternative<NodeJoinBatch>(m_core.events.back())) {
        NodeJoinBatch batch;
        batch.members.reserve(std::exchange(m_expectedJoins, 0));
        m_core.emit(std::move(batch));
    }
    std::get<NodeJoinBatch>(m_core.events.back()).members.push_back(m_core.table.member(row));
}

std::optional<MemberRef> StateUpdater::memberAt(Slot row) const {
    return row == MemberTable::kNone ? std::nullopt : std::optional(m_core.table.view(row));
}

void StateUpdater::handleSuspect(std::uint32_t incarnation, std::string_view node,
                                 std::string_view from) {
    const Slot row = m_core.table.find(node);
    if (row != MemberTable::kNone && !checkSuspecterName(node, from)) {
        return;
    }
    const auto known = memberAt(row);
    const bool underSuspicion =
        known && known->state == State::Suspect && m_core.table.suspicion(row) != nullptr;
    switch (
        evaluateSuspect(known ? &*known : nullptr, incarnation, underSuspicion, localContext())) {
        case SuspectAction::Ignore:
            ++m_core.counters.duplicates;
            return;
        case SuspectAction::Confirm:
            confirmSuspicion(row, incarnation, from);
            return;
        case SuspectAction::Refute:
            refute(row, incarnation, from);
            return;
        case SuspectAction::Apply:
            applySuspect(row, incarnation, from);
            return;
    }
}

bool StateUpdater::checkSuspecterName(std::string_view node, std::string_view from) {
    if (from.size() <= kMaxNameBytes) {
        return true;
    }
    m_core.emitRejection(
        m_core.source,
        base::phrase(
            "suspect or dead message for \"{0}\" dropped: sender name too long ({1} bytes)",
            base::truncateText(node, kMaxLoggedName), from.size()));
    return false;
}

void StateUpdater::confirmSuspicion(Slot row, std::uint32_t incarnation, std::string_view from) {
    Suspicion& suspicion = *m_core.table.suspicion(row);
    if (!suspicion.confirm(from, m_core.now)) {
        ++m_core.counters.duplicates;
        return;
    }
    ++m_core.counters.suspectApplied;
    m_core.timers.set({TimerKind::Suspicion, row}, suspicion.deadline());
    const std::string_view name = m_core.table.name(row);
    m_gossip.broadcast(Gossip::subjectForRow(row),
                       wire::encoded(wire::Suspect{incarnation, name, from}));
    m_core.emit(SuspicionConfirmed{m_core.table.member(row), std::string(from),
                                   suspicion.confirmations(), suspicion.deadline()});
}

void StateUpdater::applySuspect(Slot row, std::uint32_t incarnation, std::string_view from) {
    ++m_core.counters.suspectApplied;
    const std::string_view name = m_core.table.name(row);
    m_gossip.broadcast(Gossip::subjectForRow(row),
                       wire::encoded(wire::Suspect{incarnation, name, from}));
    m_core.table.setIncarnation(row, incarnation);
    m_core.table.setState(row, State::Suspect, m_core.now);
    const std::size_t n = m_core.table.size();
    const base::Duration min =
        suspicionTimeout(m_core.options.suspicionMult, n, m_core.options.probeInterval);
    const Suspicion& suspicion = m_core.table.startSuspicion(
        row, Suspicion(from, m_core.now, expectedConfirmations(m_core.options.suspicionMult, n),
                       min, m_core.options.suspicionMaxTimeoutMult * min));
    m_core.timers.set({TimerKind::Suspicion, row}, suspicion.deadline());
    m_core.emit(NodeSuspected{m_core.table.member(row), std::string(from), suspicion.deadline()});
}

void StateUpdater::handleDead(std::uint32_t incarnation, std::string_view node,
                              std::string_view from, Ticket ticket) {
    const Slot row = m_core.table.find(node);
    if (row != MemberTable::kNone && !checkSuspecterName(node, from)) {
        return;
    }
    const auto known = memberAt(row);
    const DeadAction verdict =
        evaluateDead(known ? &*known : nullptr, incarnation, from, localContext());
    if (verdict == DeadAction::Ignore) {
        ++m_core.counters.duplicates;
        return;
    }
    endSuspicion(row);
    if (verdict == DeadAction::Refute) {
        refute(row, incarnation, from);
        return;
    }
    ++m_core.counters.deadApplied;
    const std::string_view name = m_core.table.name(row);
    m_gossip.broadcast(Gossip::subjectForRow(row),
                       wire::encoded(wire::Dead{incarnation, name, from}), ticket);
    m_core.table.setIncarnation(row, incarnation);
    if (verdict == DeadAction::Leave) {
        m_core.table.setState(row, State::Left, m_core.now);
        m_core.emit(NodeLeft{m_core.table.member(row)});
        return;
    }
    m_core.table.setState(row, State::Dead, m_core.now);
    m_core.emit(NodeDied{m_core.table.member(row), std::string(from)});
}

void StateUpdater::refute(Slot row, std::uint32_t accusedIncarnation, std::string_view suspecter) {
    const std::uint32_t nextIncarnation =
        refutationIncarnation(m_core.incarnation, accusedIncarnation);
    // Avoid incarnation 0 after a wraparound. A peer that has reaped this node inserts it as dead
    // with incarnation 0, and only a higher incarnation makes it alive again.
    m_core.incarnation = std::max<std::uint32_t>(nextIncarnation, 1);
    m_core.table.setIncarnation(row, m_core.incarnation);
    ++m_core.counters.refutations;
    // A suspect or dead entry in a push/pull is handled as a suspicion raised by the local node
    // itself. The real suspecter is unknown in that case, so the event names none.
    m_core.emit(SelfRefuted{nextIncarnation,
                            m_core.isSelf(suspecter) ? std::string() : std::string(suspecter)});
    m_core.applyHealthDelta(+1);
    // memberlist queues a refutation under the node's address, not its name. It therefore replaces
    // only an older refutation, not other broadcasts about this node.
    m_gossip.broadcast(Gossip::kRefutationSubject, m_gossip.aliveMessage(row));
}

void StateUpdater::handleSuspicionTimeout(Slot row) {
    const Suspicion* suspicion = m_core.table.suspicion(row);
    if (suspicion == nullptr || m_core.table.state(row) != State::Suspect) {
        return;
    }
    if (suspicion->isMissingConfirmations()) {
        ++m_core.counters.timeoutsDegraded;
    }
    const IdentityRef identity = m_core.table.identityRef(row);
    handleDead(m_core.table.incarnation(row), identity->name(), m_core.options.name);
}

void StateUpdater::endSuspicion(Slot row) {
    if (m_core.table.endSuspicion(row)) {
        m_core.timers.cancel({TimerKind::Suspicion, row});
    }
}

void StateUpdater::reap() {
    const auto isExpired = [this](Slot row) {
        const State state = m_core.table.state(row);
        return (state == State::Dead || state == State::Left) &&
               m_core.now - m_core.table.stateChangedAt(row) > m_core.options.gossipToTheDeadTime;
    };
    const auto removed = [this](Slot row) {
        endSuspicion(row);
        if (row == m_core.self) {
            m_core.self = MemberTable::kNone;
        }
        m_gossip.releaseSubject(Gossip::subjectForRow(row));
        m_core.emit(
            NodeReaped{std::string(m_core.table.name(row)), m_core.table.identity(row).address()});
    };
    m_core.table.reap(isExpired, removed);
}

void StateUpdater::updateNameConflict(const base::Endpoint& holder) {
    if (holder == m_core.options.advertise) {
        if (m_conflictingAddress) {
            m_conflictingAddress.reset();
            m_core.emit(NameTaken{});
        }
    } else if (m_conflictingAddress != holder) {
        m_conflictingAddress = holder;
        m_core.emit(NameTaken{holder});
    }
}

}  // namespace swimscope::swim
