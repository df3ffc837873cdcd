#include "engine/monitor/session/live/mode_machine.h"

#include <algorithm>
#include <string_view>
#include <unordered_set>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/member_conversion.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::session {

using events::SessionNotice;

namespace {

/// Returns the address of a responding node that already uses this name. A Swimscope node does not
/// count, because it is assumed to be an earlier instance of the local node.
std::optional<base::Endpoint> findNameOwner(const std::string& name,
                                            const diagnosis::ClusterStatus& status) {
    const diagnosis::MemberStatus* member = status.find(name);
    if (!member || !member->wasEverListed()) {
        return std::nullopt;
    }
    const bool responds =
        member->verdict() == diagnosis::Verdict::Alive && !member->nodeVerdict().indirect;
    if (!responds || app_protocols::isSwimscope(*member->identity())) {
        return std::nullopt;
    }
    return member->address();
}

/// Returns the risks whose consent applies to one join only.
events::JoinRiskKinds listSingleJoinRisks() {
    using enum events::JoinRisk::Kind;
    return {Membership, TagEffect, Merge, InboundUdp, OtherCluster};
}

swim::Timing findClosestPreset(base::Duration probeTimeout) {
    if (probeTimeout < diagnosis::kMaxLocalProbeTimeout) {
        return swim::Timing::Local;
    }
    return probeTimeout < diagnosis::kMaxLanProbeTimeout ? swim::Timing::Lan : swim::Timing::Wan;
}

}  // namespace

base::Status ModeMachine::bind() {
    for (const diagnosis::SavedMember& member : m_config.context.history.members) {
        if (std::ranges::count(m_config.context.formerPeers, member.address.toString()) > 0 &&
            member.verdict == diagnosis::Verdict::Alive) {
            m_formerMembers->add(ListedNode{member.name, member.address, /*isLive=*/true});
        }
    }
    return m_config.settings.mode == AccessMode::Join ? createSupervisor() : base::Status();
}

void ModeMachine::start(base::Instant now) {
    if (!m_join) {
        reportObserving(now);
        return;
    }
    warnAboutTags();
    m_join->start(now, {});
}

void ModeMachine::warnAboutTags() {
    if (auto warning = describeTagRisk(m_config.settings)) {
        m_outbox.report(SessionNotice{SessionNotice::Severity::Warning, *std::move(warning),
                                      /*persistent=*/true});
    }
}

std::optional<AccessMode>* ModeMachine::nextMode() {
    if (auto* leaving = std::get_if<Leaving>(&m_state)) {
        return &leaving->next;
    }
    auto* draining = std::get_if<Draining>(&m_state);
    return draining ? &draining->next : nullptr;
}

AccessMode ModeMachine::selectedMode() const {
    if (const auto* leaving = std::get_if<Leaving>(&m_state); leaving && leaving->next) {
        return *leaving->next;
    }
    const auto* draining = std::get_if<Draining>(&m_state);
    return draining && draining->next ? *draining->next : m_config.settings.mode;
}

events::JoinRiskKinds ModeMachine::listInheritableRisks() const {
    events::JoinRiskKinds risks = m_config.settings.acceptedRisks;
    if (m_crashes.deadline()) {
        risks.erase(events::JoinRisk::Kind::MetaFormat);
        risks.erase(events::JoinRisk::Kind::FieldTypes);
    }
    return risks;
}

void ModeMachine::setMode(base::Instant now, swim::CommandId id, AccessMode mode,
                          JoinCommand request) {
    if (std::optional<AccessMode>* next = nextMode(); next && *next) {
        *next = mode;
        m_outbox.reply(id, true,
                       base::phrase("The mode will change after the local node has left"));
    } else if (std::holds_alternative<Leaving>(m_state)) {
        rejectAfterLeave(id);
    } else if (next || hasEnded()) {
        m_outbox.reply(
            id, false,
            base::phrase(
                "The session ended when the local node left. Reconnect to continue. To leave "
                "without ending the session, use \"mode observe-tcp\" instead of \"leave\"."));
    } else if (m_join && mode == AccessMode::Join) {
        m_join->retry(now);
        m_outbox.reply(id, true, base::phrase("Retrying the join through the seeds"));
    } else if (m_join) {
        m_settings.withdrawConsent(listSingleJoinRisks());
        m_state = Leaving{mode};
        m_join->leave(now, id);
    } else if (mode == m_config.settings.mode) {
        m_state = Observing{};
        m_outbox.reply(id, true, base::phrase("This mode is already active"));
    } else if (mode == AccessMode::Join) {
        const base::Status status = enterJoinMode(
            now, findNameOwner(m_config.settings.name, m_monitor.status()), std::move(request));
        m_outbox.reply(id, static_cast<bool>(status),
                       status ? base::phrase("Joining the cluster") : status.error().phrase());
    } else {
        enterObserveMode(now, mode);
        m_outbox.reply(id, true, base::phrase("Observing the cluster without joining"));
    }
}

void ModeMachine::join(base::Instant now, swim::CommandId id, JoinCommand command) {
    if (!m_join) {
        setMode(now, id, AccessMode::Join, std::move(command));
    } else if (std::holds_alternative<Joining>(m_state)) {
        m_join->join(now, id, std::move(command));
    } else {
        rejectAfterLeave(id);
    }
}

void ModeMachine::editMetadata(base::Instant now, swim::CommandId id, const MetadataEdit& edit) {
    if (!std::holds_alternative<Joining>(m_state)) {
        rejectAfterLeave(id);
        return;
    }
    const bool hadTagRisk = describeTagRisk(m_config.settings).has_value();
    m_join->editMetadata(now, id, edit);
    if (!hadTagRisk) {
        warnAboutTags();
    }
}

base::Status ModeMachine::checkRename(const std::string& name) const {
    if (isAdmitted()) {
        return base::Error{
            base::phrase("Cannot rename the local node: it is already a cluster member")};
    }
    if (const auto owner = findNameOwner(name, m_monitor.status())) {
        return base::Error{describeNameInUse(name, *owner)};
    }
    return checkName(name);
}

void ModeMachine::acceptPlan(base::Instant now, swim::CommandId id, LiveSettings settings) {
    if (settings.name != m_config.settings.name) {
        m_settings.setName(settings.name, /*isDefault=*/false);
    }
    m_settings.setPayloadsAndConsent(std::move(settings));
    m_join->acceptPlan(now, id);
}

void ModeMachine::leave(base::Instant now, swim::CommandId id) {
    if (!m_join) {
        m_outbox.reply(id, true,
                       base::phrase("Cannot leave: Swimscope has not joined the cluster"));
    } else if (std::holds_alternative<Joining>(m_state)) {
        m_state = Leaving{};
        m_monitor.close(now);
        m_join->leave(now, id);
    } else {
        rejectAfterLeave(id);
    }
}

void ModeMachine::rejectAfterLeave(swim::CommandId id) {
    m_outbox.reply(id, false,
                   hasLeft() ? base::phrase("The local node has already left")
                             : base::phrase("The local node is already leaving"));
}

void ModeMachine::finish(base::Instant now) {
    m_monitor.close(now);
    if (std::optional<AccessMode>* next = nextMode()) {
        next->reset();
    } else if (std::holds_alternative<Joining>(m_state)) {
        leave(now, kInternalIds);
    } else {
        m_state = Ended{};
    }
}

void ModeMachine::tick(base::Instant now) {
    // Only the name of another Swimscope instance that has left is ever taken over.
    const auto* observing = std::get_if<Observing>(&m_state);
    const auto* owner = observing && observing->waitsForName
                            ? m_monitor.status().find(m_config.settings.name)
                            : nullptr;
    if (owner && owner->runsSwimscope() && owner->verdict() == diagnosis::Verdict::Left) {
        (void)enterJoinMode(now, std::nullopt);
    }
    m_monitor.analyzer().apply(now,
                               diagnosis::InboundUdpChecked{!m_join || !m_join->isUdpBlocked()});
    if (m_join) {
        m_join->tick(now);
    }
}

void ModeMachine::handlePolls(base::Instant now, const std::vector<JoinInput>& inputs) {
    for (const JoinInput& input : inputs) {
        if (const auto* view = std::get_if<poller::MemberViewRef>(&input)) {
            m_crashes.handleView(now, **view, m_config.settings.name);
            updateObservedMembers(**view);
        } else if (const auto* failure = std::get_if<poller::FetchFailed>(&input)) {
            m_crashes.handleFailure(now, *failure);
        }
        if (m_join) {
            m_join->handleInput(now, input);
        }
    }
}

void ModeMachine::updateObservedMembers(const poller::MemberView& view) {
    if (!m_formerMembers->isEmpty() ||
        !m_monitor.poller().isAddressOf(m_config.settings.seeds, view.address)) {
        return;
    }
    const std::vector<ListedNode> peers = listPeers(view, m_config.settings.name);
    // A seed that has moved to another cluster still lists itself, so one shared node is not
    // enough.
    const bool isSameCluster = 2 * m_observedMembers.countShared(peers) > m_observedMembers.size();
    if (m_observedMembers.isEmpty() || isSameCluster) {
        m_observedMembers = {};
        m_observedMembers.add(selectIdentifyingNodes(peers));
    }
}

void ModeMachine::checkForCrashes(base::Instant now) {
    for (const base::Endpoint& peer : m_crashes.takeDuePolls(now)) {
        m_monitor.submitInternal(poller::FetchMembers{peer.toString()});
    }
    const std::vector<std::string> crashed = m_crashes.takeCrashedPeers(now, m_monitor.status());
    if (crashed.empty()) {
        return;
    }
    m_outbox.report(SessionNotice{
        SessionNotice::Severity::Error,
        base::phrase("The local node probably crashed {0}, which stopped listening within seconds "
                     "of a join or edit. Nodes that learn of it through gossip can crash too. "
                     "Swimscope switched to Observe mode and will not rejoin by itself. Check the "
                     "program's log for the cause.",
                     base::formatList(crashed)),
        /*persistent=*/true});
    // The next join shows its plan again, so that the user can correct the payloads.
    m_settings.withdrawConsent(events::listProgramRisks());
    setMode(now, kInternalIds, AccessMode::Observe);
}

std::optional<base::Instant> ModeMachine::deadline() const {
    if (const auto* draining = std::get_if<Draining>(&m_state)) {
        return draining->nextCheck;
    }
    if (!m_join || hasEnded()) {
        return std::nullopt;
    }
    if (m_join->result()) {
        return base::Instant{};
    }
    const auto node = m_join->deadline();
    const auto crashes =
        std::holds_alternative<Joining>(m_state) ? m_crashes.deadline() : std::nullopt;
    if (node && crashes) {
        return std::min(node, crashes);
    }
    return node ? node : crashes;
}

void ModeMachine::expire(base::Instant now) {
    if (!m_join || hasEnded()) {
        return;
    }
    if (auto* draining = std::get_if<Draining>(&m_state)) {
        draining->nextCheck = now + kExitPoll;
        if (!localNode() || localNode()->isFlushed() || now >= draining->deadline) {
            finishDraining(now, draining->next);
        }
        return;
    }
    if (std::holds_alternative<Joining>(m_state)) {
        checkForCrashes(now);
    }
    if (m_join->result()) {
        handleResult(now, *m_join->result());
    } else {
        m_join->expire(now);
    }
}

void ModeMachine::handleResult(base::Instant now, JoinSupervisor::Result result) {
    if (const auto* left = std::get_if<JoinSupervisor::Left>(&result)) {
        const std::optional<AccessMode> next = *nextMode();
        if (!next) {
            m_outbox.report(events::SessionEnded{left->summary});
        }
        m_state = Draining{next, now, now + kExitDrain};
    } else if (const auto* conflict = std::get_if<JoinSupervisor::NameConflict>(&result)) {
        resolveNameConflict(now, *conflict);
    } else if (const auto* failed = std::get_if<JoinSupervisor::Failed>(&result)) {
        m_outbox.notify(SessionNotice::Severity::Error,
                        base::phrase("Cannot join, observing instead: {0}", failed->reason));
        destroySupervisor(now);
        enterObserveMode(now, AccessMode::Observe);
    } else {
        m_outbox.notify(
            SessionNotice::Severity::Warning,
            base::phrase(
                "Only nodes of another cluster respond. Checking that cluster before joining it."));
        const JoinCommand request{m_join->request().seeds};
        destroySupervisor(now);
        // All consent was given for the previous cluster.
        m_settings.withdrawAllConsent();
        *m_formerMembers = std::get<JoinSupervisor::ClusterReplaced>(result).members;
        m_observedMembers = {};
        m_crashes = {};
        if (!enterJoinMode(now, std::nullopt, request, /*followsReplacement=*/true)) {
            enterObserveMode(now, AccessMode::Observe);
        }
    }
}

void ModeMachine::finishDraining(base::Instant now, std::optional<AccessMode> next) {
    if (!next) {
        // The supervisor remains, so that later commands fail with the reason.
        m_join->stop(now);
        m_state = Ended{};
        return;
    }
    destroySupervisor(now);
    enterObserveMode(now, std::min(*next, AccessMode::Observe));
    if (next == AccessMode::Join) {
        (void)enterJoinMode(now, findNameOwner(m_config.settings.name, m_monitor.status()));
    }
}

base::Status ModeMachine::createSupervisor() {
    auto created = std::make_unique<JoinSupervisor>(m_settings, m_environment, m_monitor, m_outbox,
                                                    m_crashes, m_formerMembers);
    base::Status status = created->prepare();
    if (status) {
        m_join = std::move(created);
        m_state = Joining{};
    }
    return status;
}

void ModeMachine::destroySupervisor(base::Instant now) {
    m_join->stop(now);
    m_join.reset();
    m_crashes.cancel();
}

base::Status ModeMachine::enterJoinMode(base::Instant now,
                                        const std::optional<base::Endpoint>& owner,
                                        JoinCommand request, bool followsReplacement) {
    const LiveSettings& settings = m_config.settings;
    if (settings.mode != AccessMode::Join && m_config.bind.port != 0) {
        // The poller has bound the configured port, so the local node takes an ephemeral port.
        m_settings.useEphemeralListenPort();
    }
    const swim::Timing measured = findClosestPreset(m_monitor.analyzer().probeTimeout());
    if (!settings.timing && measured != swim::Timing::Lan) {
        m_settings.setTiming(measured);
        m_outbox.notify(SessionNotice::Severity::Info,
                        base::phrase("A join will use the {0} timing preset, which matches the "
                                     "measured probe timeout of the nodes.",
                                     base::verbatim(timingName(measured))));
    }
    base::Status status = owner ? pickFreeName(*owner) : base::Status();
    if (status) {
        status = createSupervisor();
    }
    if (!status) {
        m_state = Observing{};
        m_outbox.notify(SessionNotice::Severity::Error,
                        base::phrase("Cannot join, observing instead: {0}", status.error().text));
        return status;
    }
    m_monitor.setMode(now, AccessMode::Join);
    warnAboutTags();
    if (request.seeds.empty()) {
        m_join->expectMembers(m_observedMembers);
    }
    m_join->start(now, std::move(request), followsReplacement);
    return status;
}

void ModeMachine::enterObserveMode(base::Instant now, AccessMode mode) {
    m_state = Observing{};
    m_monitor.setMode(now, mode);
    reportObserving(now);
}

void ModeMachine::reportObserving(base::Instant now) {
    const LiveSettings& settings = m_config.settings;
    m_outbox.report(events::SessionStarted{{},
                                           m_monitor.poller().address(),
                                           settings.app,
                                           settings.label,
                                           !settings.keys.empty(),
                                           findNonMemberPayloadLimits(settings),
                                           settings.seeds});
    m_monitor.probes().reportNewState(now);
}

/// Replaces the local node without sending a leave. A leave would remove the other node with that
/// name from the cluster and from Consul's catalog.
void ModeMachine::resolveNameConflict(base::Instant now, JoinSupervisor::NameConflict conflict) {
    m_join->stop(now);
    if (conflict.isClaimed) {
        const std::string free = findFreeName();
        m_outbox.report(SessionNotice{
            SessionNotice::Severity::Warning,
            base::phrase(
                "Name conflict: the agent at {1} also uses the name {0}. The local node is "
                "rejoining as {2}. Check that agent: if it has stopped gossiping, restart it "
                "about a minute after {0} is listed as failed.",
                m_config.settings.name, conflict.other.toString(), free),
            /*persistent=*/true});
        m_settings.setName(free, /*isDefault=*/true);
    } else if (const base::Status status = pickFreeName(conflict.other); !status) {
        m_outbox.notify(SessionNotice::Severity::Error,
                        base::phrase("Cannot join, observing instead: {0}", status.error().text));
        destroySupervisor(now);
        enterObserveMode(now, AccessMode::ObserveTcp);
        m_state = Observing{/*waitsForName=*/true};
        return;
    }
    m_join->restart(now);
}

base::Status ModeMachine::pickFreeName(const base::Endpoint& owner) {
    const std::string& name = m_config.settings.name;
    if (!m_config.hasDefaultName) {
        return base::Error{describeNameInUse(name, owner)};
    }
    // The join plan or the user can still replace the free name.
    m_outbox.notify(
        SessionNotice::Severity::Info,
        base::phrase("The name {0} is in use by the node at {1}. The local node will use another.",
                     name, owner.toString()));
    m_settings.setName(findFreeName(), /*isDefault=*/true);
    return {};
}

std::string ModeMachine::findFreeName() const {
    const auto isFree = [this](const std::string& candidate) {
        const diagnosis::MemberStatus* member = m_monitor.status().find(candidate);
        return !member || member->verdict() == diagnosis::Verdict::Left;
    };
    std::string free = defaultNodeName();
    for (int next = 2; free == m_config.settings.name || !isFree(free); ++next) {
        free = defaultNodeName() + "-" + std::to_string(next);
    }
    return free;
}

events::MemberListing ModeMachine::memberListing() const {
    events::MemberListing listing;
    std::unordered_set<std::string_view> listed;
    if (isAdmitted()) {
        listing.members = localNode()->node().members();
        for (const swim::Member& member : listing.members) {
            listed.insert(member.name());
        }
    }
    for (const diagnosis::MemberStatus& member : m_monitor.status().members) {
        const bool notAlive = member.verdict() != diagnosis::Verdict::Alive;
        if (!isAdmitted() || (notAlive && !listed.contains(member.name()))) {
            listing.members.push_back(diagnosis::toMember(member));
        }
    }
    return listing;
}

}  // namespace swimscope::session
