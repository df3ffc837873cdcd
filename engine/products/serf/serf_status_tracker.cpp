#include "engine/products/serf/serf_status_tracker.h"

#include <algorithm>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/node/wire/limits.h"
#include "engine/products/serf/serf_rules.h"
#include "engine/products/serf/serf_state.h"

namespace swimscope::products {

namespace {

/// Minimum lag of a Serf Lamport clock, in ticks. A smaller lag is normal, because gossip may lose
/// a few events until the next push/pull.
constexpr std::uint64_t kSerfClockLag = 16;

bool isBehind(std::uint64_t clock, std::uint64_t target) {
    return target > clock && target - clock >= kSerfClockLag;
}

/// Records the clocks in which `peer` is behind `agent`, the sender of `view`. A peer that was
/// polled just before the agent would otherwise wait a whole rotation for its comparison.
void recordPeerLags(const poller::MemberView& view, const SerfStatusTracker::Agent& agent,
                    SerfStatusTracker::Agent& peer) {
    if (peer.polledAt + kSettleTime <= view.requestedAt) {
        return;
    }
    for (std::size_t i = 0; i < SerfStatusTracker::ClockCount; ++i) {
        if (!peer.lags[i] && isBehind(peer.clocks[i], agent.clocks[i])) {
            peer.lags[i] = {agent.clocks[i], view.observer, view.receivedAt};
        }
    }
}

}  // namespace

std::optional<SerfStatus> SerfStatusTracker::Lists::findStatus(std::string_view node) const {
    const auto at = std::partition_point(departed.begin(), departed.end(),
                                         [node](const auto& entry) { return entry.first < node; });
    if (at == departed.end() || at->first != node) {
        return std::nullopt;
    }
    return at->second;
}

void SerfStatusTracker::handleView(const poller::MemberView& view) {
    if (!view.hasCompleteState() || view.observer.empty() || !canTrack(m_agents, view.observer)) {
        return;
    }
    ++m_responseNumber;
    Agent& agent = m_agents[view.observer];
    agent.polledAt = view.requestedAt;
    for (std::size_t i = 0; i < ClockCount; ++i) {
        agent.clocks[i] = readSerfClock(*view.state, kSerfClocks[i]);
    }
    if (Member* self = findOrAddMember(view.observer)) {
        self->agent = &agent;
    }
    const HighestClocks highest = markLiveMembers(view, agent);
    updateClockLags(view, highest, agent);
    auto& [lists, agentCount] = *m_lists.emplace(readLists(view), 0).first;
    ++agentCount;
    releaseLists(agent);
    agent.lists = &lists;
}

SerfStatusTracker::Member* SerfStatusTracker::findOrAddMember(std::string_view name) {
    if (const auto known = m_members.find(name); known != m_members.end()) {
        return &known->second;
    }
    if (m_members.size() >= kMaxTracked) {
        return nullptr;
    }
    return &m_members[std::string(name)];
}

/// Also records the lags of the agent's live peers and returns their highest clocks. Other agents
/// are ignored, because they may belong to another pool with unrelated clocks.
SerfStatusTracker::HighestClocks SerfStatusTracker::markLiveMembers(const poller::MemberView& view,
                                                                    const Agent& agent) {
    HighestClocks highest{};
    for (const poller::ViewRow& row : view.rows) {
        if (!wire::isLiveState(row.state)) {
            continue;
        }
        Member* member = findOrAddMember(row.name());
        if (!member) {
            continue;
        }
        member->liveIn = m_responseNumber;
        if (Agent* peer = member->agent) {
            recordPeerLags(view, agent, *peer);
            for (std::size_t i = 0; i < ClockCount; ++i) {
                if (peer->clocks[i] > highest[i].value) {
                    highest[i] = {peer->clocks[i], row.name()};
                }
            }
        }
    }
    return highest;
}

void SerfStatusTracker::updateClockLags(const poller::MemberView& view,
                                        const HighestClocks& highest, Agent& agent) const {
    for (std::size_t i = 0; i < ClockCount; ++i) {
        std::optional<ClockLag>& lag = agent.lags[i];
        if (lag) {
            const Agent* peer = findAgent(lag->peer);
            // A restart of the whole cluster resets the clocks, which ends the lag.
            const bool peerHasTarget = peer && peer->clocks[i] >= lag->target;
            const bool hasCaughtUp = !isBehind(agent.clocks[i], lag->target);
            if (!peerHasTarget || hasCaughtUp || !view.find(lag->peer)) {
                lag.reset();
            }
        }
        if (!lag && isBehind(agent.clocks[i], highest[i].value)) {
            lag = {highest[i].value, std::string(highest[i].peer), view.receivedAt};
        }
    }
}

/// The state lists all members with a status time and names those that left. The others are alive
/// if the member list of the same response has them as live, and otherwise failed
/// (serf/delegate.go, LocalState).
SerfStatusTracker::Lists SerfStatusTracker::readLists(const poller::MemberView& view) {
    std::map<std::string_view, SerfStatus> departed;
    for (const poller::StateRecord record : view.state->records(kSerfLeftTable)) {
        const std::string_view name = record.key;
        departed.emplace(name, SerfStatus::Left);
        if (Member* member = findOrAddMember(name)) {
            member->leftIn = m_responseNumber;
        }
    }
    for (const poller::StateRecord record : view.state->records(kSerfStatusTable)) {
        const std::string_view name = record.key;
        const std::uint64_t ltime = record.version;
        Member* member = findOrAddMember(name);
        if (!member) {
            const poller::ViewRow* row = view.find(name);
            if (!row || !wire::isLiveState(row->state)) {
                departed.emplace(name, SerfStatus::Failed);
            }
        } else if (member->liveIn == m_responseNumber && member->leftIn != m_responseNumber) {
            if (ltime > member->statusTime) {
                member->statusTime = ltime;
                member->statusSince = view.receivedAt;
                member->isStatusChecked = false;
                member->intent.reset();
            }
        } else {
            if (member->intent) {
                member->intent->agents.erase(view.observer);
            }
            // A member that is listed as left keeps that status.
            departed.emplace(name, SerfStatus::Failed);
        }
    }
    Lists lists;
    for (const auto& entry : departed) {
        if (lists.departed.size() < kMaxStateRecords) {
            lists.departed.emplace_back(entry);
        }
    }
    return lists;
}

void SerfStatusTracker::handleLookup(base::Instant now,
                                     const app_protocols::SerfMemberAddress& reported,
                                     app_protocols::MemberRole role) {
    const auto known = m_members.find(reported.name);
    if (known == m_members.end()) {
        return;
    }
    Member& member = known->second;
    member.isStatusChecked = true;
    member.role = std::make_unique<app_protocols::MemberRole>(std::move(role));
    const bool isValidMeta = reported.meta.size() <= wire::kMaxMeta;
    member.identity = wire::Identity::create(
        reported.name, reported.address,
        isValidMeta ? base::BytesView(reported.meta) : base::BytesView(), {});
    if (!reported.isLeaving) {
        if (member.intent) {
            member.intent->agents.erase(reported.agent);
        }
        return;
    }
    if (!member.intent || member.intent->agents.empty()) {
        member.intent = std::make_unique<Intent>(Intent{.since = now});
    }
    auto& agents = member.intent->agents;
    if (agents.size() < kMaxNamedSuspecters || agents.contains(reported.agent)) {
        agents[reported.agent] = now;
    }
}

void SerfStatusTracker::releaseLists(const Agent& agent) {
    if (!agent.lists) {
        return;
    }
    const auto entry = m_lists.find(*agent.lists);
    std::size_t& agentCount = entry->second;
    --agentCount;
    if (agentCount == 0) {
        m_lists.erase(entry);
    }
}

void SerfStatusTracker::removeView(const std::string& node) {
    m_members.erase(node);
    if (const auto agent = m_agents.find(node); agent != m_agents.end()) {
        releaseLists(agent->second);
        m_agents.erase(agent);
    }
}

SerfStatusTracker::StatusCounts SerfStatusTracker::statusCounts(
    const std::function<bool(const std::string& agent)>& isResponding) const {
    std::map<const Lists*, std::uint32_t> reporters;
    for (const auto& [name, agent] : m_agents) {
        if (isResponding(name)) {
            ++reporters[agent.lists];
        }
    }
    StatusCounts counts;
    for (const auto& [lists, agents] : reporters) {
        for (const auto& [name, status] : lists->departed) {
            StatusCount& count = counts[name];
            if (status == SerfStatus::Left) {
                count.left += agents;
            } else {
                count.failed += agents;
            }
        }
    }
    return counts;
}

const SerfStatusTracker::Agent* SerfStatusTracker::findAgent(std::string_view name) const {
    const auto agent = m_agents.find(name);
    return agent == m_agents.end() ? nullptr : &agent->second;
}

std::map<std::string_view, const SerfStatusTracker::Intent*> SerfStatusTracker::listIntents()
    const {
    std::map<std::string_view, const Intent*> intents;
    for (const auto& [name, member] : m_members) {
        if (member.intent && !member.intent->agents.empty()) {
            intents.emplace(name, member.intent.get());
        }
    }
    return intents;
}

std::vector<std::string_view> SerfStatusTracker::listUncheckedMembers(base::Instant now) const {
    struct RecentStatus {
        std::string_view name;
        std::uint64_t ltime = 0;
        bool isChecked = false;
    };
    std::vector<RecentStatus> recent;
    for (const auto& [name, member] : m_members) {
        if (member.statusTime > 0 && now < member.statusSince + kStatusLookupTime) {
            recent.push_back({name, member.statusTime, member.isStatusChecked});
        }
    }
    const auto latestFirst = [](const RecentStatus& a, const RecentStatus& b) {
        return a.ltime != b.ltime ? a.ltime > b.ltime : a.name < b.name;
    };
    std::vector<RecentStatus> latest(std::min(recent.size(), kStatusLookupCount));
    std::ranges::partial_sort_copy(recent, latest, latestFirst);
    std::vector<std::string_view> names;
    for (const RecentStatus& status : latest) {
        if (!status.isChecked) {
            names.push_back(status.name);
        }
    }
    return names;
}

const app_protocols::MemberRole* SerfStatusTracker::findRole(std::string_view node) const {
    const auto member = m_members.find(node);
    return member == m_members.end() ? nullptr : member->second.role.get();
}

wire::IdentityRef SerfStatusTracker::findIdentity(std::string_view node) const {
    const auto member = m_members.find(node);
    return member == m_members.end() ? wire::IdentityRef() : member->second.identity;
}

bool SerfStatusTracker::isRetained(std::string_view observer, std::string_view member) const {
    const Agent* agent = findAgent(observer);
    return agent && agent->lists->findStatus(member);
}

void SerfStatusTracker::report(CauseCode rule, const RuleContext& context, Reporter& out) const {
    if (rule == CauseCode::StateDiverged && !context.evidence.cluster.has(Fact::PoolPartitioned)) {
        reportLaggingClocks(context, *this, out);
    }
}

void SerfStatusTracker::summarize(const ClusterStatus& status, const ObservationStore& store,
                                  ProductSummary& summary) const {
    const bool isTcpOnly = !store.probingSince || status.isForwarded;
    if (!m_agents.empty() && isTcpOnly) {
        summary.checks.push_back(
            {Check::Kind::Product, Check::State::NotChecked,
             phrase("Serf statuses not looked up without UDP, so a node stuck in leaving can "
                    "be missed"),
             "serf-statuses"});
    } else if (m_agents.size() > 1) {
        summary.checks.push_back(
            {Check::Kind::Product, Check::State::Partial,
             phrase("Serf statuses: only sampled, so a node stuck in leaving can be missed"),
             "serf-statuses"});
    }
    // The products that build on Serf state their own limit.
    const ProductTraits& traits = store.appStates.product().traits();
    if (traits.usesSerfProtocol() && traits.id == traits.application) {
        summary.checks.push_back({Check::Kind::Product, Check::State::NotChecked,
                                  phrase("Event handlers not tested: gossip does not show whether "
                                         "they run. Check the agents' logs."),
                                  "event-handlers"});
    }
}

}  // namespace swimscope::products
