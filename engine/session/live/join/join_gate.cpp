#include "engine/session/live/join/join_gate.h"

#include <algorithm>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

base::Phrase describeNameInUse(const std::string& name, const base::Endpoint& owner) {
    return base::phrase("The name {0} is in use by the node at {1}. Join with a different name.",
                        name, owner.toString());
}

JoinGate::JoinGate(const SessionConfig& config, ClusterFilter& filter, JoinActions& actions)
    : m_config(config),
      m_filter(filter),
      m_actions(actions),
      m_nameCheck(config.settings.name,
                  config.hasDefaultName ||
                      config.settings.acceptedRisks.contains(events::JoinRisk::Kind::NameReuse)) {}

void JoinGate::awaitSeeds(bool allowsMerge) {
    m_firstViewDeadline = base::Instant::max();
    if (!allowsMerge) {
        m_seedClusters = SeedClusterCheck(m_config.settings.seeds);
    }
}

void JoinGate::repeatChecks() {
    if (m_isOpen || !m_facts.view) {
        return;
    }
    m_firstViewDeadline = base::Instant::max();
    m_ownerDeadline.reset();
    m_actions.emplace_back(PollNow{});
}

void JoinGate::limitWait(base::Instant deadline) {
    if (m_firstViewDeadline) {
        m_firstViewDeadline = std::min(*m_firstViewDeadline, deadline);
    }
}

bool JoinGate::canBeSeed(const base::Endpoint& address) const {
    const auto canInclude = [&address](const std::vector<std::string>& seeds) {
        return containsAddress(seeds, address) || SeedClusterCheck(seeds).hasHostName();
    };
    return canInclude(m_config.settings.seeds) ||
           std::ranges::any_of(m_commands, [&](const WaitingCommand& command) {
               return canInclude(command.join.seeds);
           });
}

void JoinGate::handleView(base::Instant now, const poller::MemberViewRef& view,
                          const std::optional<base::Endpoint>& owner, bool hasLivePeers) {
    if (!m_isOpen || !m_commands.empty()) {
        if (const auto queryLTime = m_nameCheck.checkView(now, *view)) {
            m_actions.emplace_back(LookUpName{view->address, *queryLTime});
        }
    }
    for (WaitingCommand& command : std::exchange(m_commands, {})) {
        if (!checkCommand(now, command, view, owner, hasLivePeers)) {
            m_commands.push_back(std::move(command));
        }
    }
    if (m_isOpen || view->observer == m_config.settings.name) {
        return;
    }
    m_seedClusters.handleView(now, *view, m_config.settings.name);
    if (m_firstViewDeadline && m_filter.isForeign(*view)) {
        // The session has been a member before. Wait for that cluster, or for its replacement.
        m_firstViewDeadline = base::Instant::max();
        return;
    }
    // A later list may come from another cluster, which the merge check reports.
    if (m_firstViewDeadline) {
        m_firstViewDeadline.reset();
        useView(now, view);
    }
    if (owner && !m_ownerDeadline) {
        // The entry may be left over from an earlier local node. Fetch from its address explicitly,
        // because a poll round contacts each name only once and might reach only the local node.
        m_ownerDeadline = now + kPreJoinPollTimeout;
        m_actions.emplace_back(poller::PollerCommand(poller::FetchMembers{owner->toString()}));
    }
}

void JoinGate::useView(base::Instant now, const poller::MemberViewRef& view) {
    m_facts.view = view;
    m_facts.ackFormat = app_protocols::PayloadFormat::Empty;
    if (!usesSerfProtocol(m_config.settings.app) &&
        isUnknownProgram(*view, m_config.settings.name)) {
        m_ackDeadline = now + kInboundCheckTimeout;
        m_actions.emplace_back(poller::PollerCommand(poller::SampleGossip{}));
    }
}

void JoinGate::handleFailure(const poller::FetchFailed& failure) {
    for (WaitingCommand& command : m_commands) {
        if (containsAddress(command.join.seeds, failure.address)) {
            command.failure = base::phrase("{0}: {1}", failure.address.toString(), failure.reason);
        }
    }
}

void JoinGate::handleAck(base::BytesView payload) {
    if (m_ackDeadline) {
        m_facts.ackFormat = app_protocols::detectPayloadFormat(payload);
        stopAckSampling();
    }
}

void JoinGate::stopAckSampling() {
    m_ackDeadline.reset();
    m_actions.emplace_back(poller::PollerCommand(poller::SampleGossip{-1}));
}

bool JoinGate::isChecking(base::Instant now) const {
    const bool awaitsNameLookup = m_nameCheck.isBlockingJoin() && !m_nameCheck.describeRisk(now);
    // An empty optional compares less than any time.
    const bool awaitsResponse = now < m_firstViewDeadline || now < m_ownerDeadline || m_ackDeadline;
    return awaitsResponse || awaitsNameLookup || m_seedClusters.isAwaitingSeeds(now);
}

void JoinGate::updatePlan(base::Instant now, const base::Endpoint& advertised, bool isUdpBlocked) {
    if (m_ackDeadline && now >= *m_ackDeadline) {
        stopAckSampling();
    }
    m_plan.reset();
    const bool hasCommand = std::ranges::any_of(m_commands, &WaitingCommand::hasView);
    const bool hasFirstJoin = !m_isOpen && (m_facts.view || m_firstViewDeadline);
    const bool needsPlan = hasCommand || hasFirstJoin || isUdpBlocked;
    if (!needsPlan || isChecking(now)) {
        return;
    }
    m_facts.address = advertised;
    m_facts.nameRisk = m_nameCheck.describeRisk(now);
    m_facts.mergesClusters = !m_isOpen && m_seedClusters.hasMultipleClusters();
    m_facts.isUdpBlocked = isUdpBlocked;
    PlannedJoin planned = planJoin(m_config, m_facts);
    if (!planned.plan.needsConsent()) {
        m_setup = std::move(planned.setup);
        m_isProgramUnknown =
            m_facts.view && planned.plan.hasRisk(events::JoinRisk::Kind::UnknownProgram);
    }
    m_plan = std::move(planned.plan);
}

const events::JoinPlan* JoinGate::pendingPlan() const {
    if (m_refused) {
        return &m_refused->plan;
    }
    const bool isWaiting = !m_isOpen || m_facts.isUdpBlocked;
    return isWaiting && m_plan && m_plan->needsConsent() ? &*m_plan : nullptr;
}

bool JoinGate::tryOpen() {
    const bool hasNoSeeds = !m_facts.view && !m_firstViewDeadline;
    const bool isPlanApproved = m_plan && !m_plan->needsConsent();
    if (!m_isOpen && (hasNoSeeds || isPlanApproved)) {
        m_isOpen = true;
        m_refused.reset();
        m_filter.activate();
        reportRisks();
    }
    return m_isOpen;
}

void JoinGate::reportRisks() {
    using Kind = events::JoinRisk::Kind;
    using Severity = events::SessionNotice::Severity;
    if (!m_plan) {
        return;
    }
    for (const events::JoinRisk& risk : m_plan->risks) {
        if (risk.kind == Kind::Application) {
            m_actions.emplace_back(events::SessionNotice{Severity::Warning, risk.text});
        } else if (risk.kind == Kind::UnknownProgram) {
            m_actions.emplace_back(events::SessionNotice{Severity::Info, risk.text});
        }
    }
}

void JoinGate::addCommand(base::Instant now, swim::CommandId id, JoinCommand command) {
    m_refused.reset();
    if (m_isOpen && m_commands.empty()) {
        m_nameCheck.reset();
    }
    if (command.allowMerge) {
        m_seedClusters = {};
    }
    for (const std::string& seed : command.seeds) {
        m_actions.emplace_back(poller::PollerCommand(poller::FetchMembers{seed}));
    }
    SeedClusterCheck seedClusters(command.seeds);
    m_commands.push_back({id, std::move(command), now, std::move(seedClusters)});
}

bool JoinGate::checkCommand(base::Instant now, WaitingCommand& command,
                            const poller::MemberViewRef& view,
                            const std::optional<base::Endpoint>& owner, bool hasLivePeers) {
    const std::string& name = m_config.settings.name;
    // Any list may come from an address of a host name.
    if (!containsAddress(command.join.seeds, view->address) &&
        !command.seedClusters.hasHostName()) {
        return false;
    }
    if (owner) {
        m_actions.emplace_back(makeFailure(command.id, describeNameInUse(name, *owner)));
        return true;
    }
    if (view->observer == name) {
        return false;
    }
    command.seedClusters.handleView(now, *view, name);
    const bool merges =
        m_filter.isForeign(*view) || (!hasLivePeers && command.seedClusters.hasMultipleClusters());
    if (merges && !command.join.allowMerge) {
        m_actions.emplace_back(makeFailure(
            command.id,
            base::phrase("{0} belongs to a different cluster, and joining it would merge the two "
                         "clusters. To merge them, run \"join --merge {0}\".",
                         view->address.toString())));
        return true;
    }
    if (merges) {
        // The node cannot adapt to two clusters, so only the risks of the second one are used.
        events::JoinPlan plan = planJoin(m_config, {.view = view, .address = m_facts.address}).plan;
        if (plan.needsConsent()) {
            refuse(command, std::move(plan));
            return true;
        }
    }
    command.checkedSeeds.insert({view->address.ip.unmapped(), view->address.port});
    const bool isFirstView = !command.hasView;
    command.hasView = true;
    if (isFirstView && !hasLivePeers) {
        useView(now, view);
    }
    return false;
}

void JoinGate::resumeCommands(base::Instant now, bool hasLivePeers) {
    for (WaitingCommand& command : std::exchange(m_commands, {})) {
        if (!resumeCommand(now, command, hasLivePeers)) {
            m_commands.push_back(std::move(command));
        }
    }
}

bool JoinGate::resumeCommand(base::Instant now, WaitingCommand& command, bool hasLivePeers) {
    if (!command.hasView) {
        if (now <
            command.startedAt + (command.failure ? kPreJoinPollTimeout : kJoinCommandTimeout)) {
            return false;
        }
        const base::Phrase reason =
            command.failure.value_or(base::phrase("no other node has returned a member list"));
        m_actions.emplace_back(
            makeFailure(command.id, base::phrase("Cannot join any seed: {0}", reason)));
        return true;
    }
    if (!m_plan || command.seedClusters.isAwaitingSeeds(now)) {
        return false;
    }
    // Another seed of the cluster that the node is a member of adds no risk.
    if (m_plan->needsConsent() && (!hasLivePeers || m_facts.nameRisk)) {
        refuse(command, *m_plan);
        return true;
    }
    // The first join also waits for the check of inbound UDP.
    if (!m_isOpen) {
        return false;
    }
    if (!hasLivePeers) {
        reportRisks();
    }
    // A seed that has not responded in time may belong to another cluster.
    std::erase_if(command.join.seeds, [&command](const std::string& seed) {
        return !command.join.allowMerge &&
               !std::ranges::includes(command.checkedSeeds, seedAddresses({seed}));
    });
    m_actions.emplace_back(NodeCommand{
        swim::Join{std::move(command.join.seeds), command.join.allowMerge}, command.id});
    return true;
}

void JoinGate::refuse(WaitingCommand& command, events::JoinPlan plan) {
    m_actions.emplace_back(makeFailure(command.id, describeOpenRisks(plan)));
    m_refused = RefusedCommand{std::move(command.join), std::move(plan)};
}

std::optional<JoinCommand> JoinGate::takeRefusedCommand() {
    const auto refused = std::exchange(m_refused, std::nullopt);
    return refused ? std::optional(refused->join) : std::nullopt;
}

std::vector<swim::CommandId> JoinGate::cancelCommands() {
    std::vector<swim::CommandId> ids;
    for (const WaitingCommand& command : std::exchange(m_commands, {})) {
        ids.push_back(command.id);
    }
    return ids;
}

}  // namespace swimscope::session
