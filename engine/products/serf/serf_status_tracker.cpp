#include "engine/products/serf/serf_status_tracker.h"

#include <algorithm>
#include <tuple>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/state/propagation.h"
#include "engine/diagnosis/thresholds.h"
#include "engine/products/serf/serf_rules.h"
#include "engine/products/serf/serf_state.h"
#include "engine/wire/limits.h"

namespace swimscope::products {

namespace {

/// Minimum lag of a Serf Lamport clock, in ticks. A smaller lag is normal, because gossip may lose
/// a few events until the next push/pull.
constexpr std::uint64_t kSerfClockLag = 16;

bool isBehind(std::uint64_t clock, std::uint64_t target) {
    return target > clock && target - clock >= kSerfClockLag;
}

}  // namespace

std::optional<app_protocols::SerfStatus> SerfStatusTracker::Lists::findStatus(
    std::string_view node) const {
    const auto at = std::partition_point(departed.begin(), departed.end(),
                                         [node](const auto& entry) { return entry.first < node; });
    return at != departed.end() && at->first == node ? std::optional(at->second) : std::nullopt;
}

void SerfStatusTracker::handleView(const poller::MemberView& view) {
    if (!view.hasCompleteState() || view.observer.empty() ||
        (m_agents.size() >= kMaxTracked && !m_agents.contains(view.observer))) {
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
    markLiveMembers(view, agent);
    const auto lists = m_lists.emplace(readLists(view, agent), 0).first;
    ++lists->second;
    releaseLists(agent);
    agent.lists = &lists->first;
}

SerfStatusTracker::Member* SerfStatusTracker::findOrAddMember(std::string_view name) {
    if (const auto known = m_members.find(name); known != m_members.end()) {
        return &known->second;
    }
    return m_members.size() < kMaxTracked ? &m_members[std::string(name)] : nullptr;
}

/// Also compares the agent's clocks with those of its live peers. Agents of other pools have
/// unrelated clocks.
void SerfStatusTracker::markLiveMembers(const poller::MemberView& view, Agent& agent) {
    std::array<std::pair<std::uint64_t, std::string_view>, ClockCount> highest{};
    for (const poller::ViewRow& row : view.rows) {
        Member* member = wire::isLiveState(row.state) ? findOrAddMember(row.name()) : nullptr;
        if (!member) {
            continue;
        }
        member->liveIn = m_responseNumber;
        member->failedSince = member->leftSince = std::nullopt;
        for (std::size_t i = 0; member->agent && i < ClockCount; ++i) {
            if (member->agent->clocks[i] > highest[i].first) {
                highest[i] = {member->agent->clocks[i], row.name()};
            }
            // A peer that was polled first may otherwise wait a whole rotation for its comparison.
            Agent& peer = *member->agent;
            if (!peer.lags[i] && isBehind(peer.clocks[i], agent.clocks[i]) &&
                peer.polledAt + kSettleTime > view.requestedAt) {
                peer.lags[i] = {agent.clocks[i], view.observer, view.receivedAt};
            }
        }
    }
    for (std::size_t i = 0; i < ClockCount; ++i) {
        std::optional<ClockLag>& lag = agent.lags[i];
        const Agent* peer = lag ? findAgent(lag->peer) : nullptr;
        // The clocks reset when the whole cluster restarts, so the peer must still have the value.
        if (!peer || peer->clocks[i] < lag->target || !isBehind(agent.clocks[i], lag->target) ||
            !view.find(lag->peer)) {
            lag.reset();
        }
        if (!lag && isBehind(agent.clocks[i], highest[i].first)) {
            lag = {highest[i].first, std::string(highest[i].second), view.receivedAt};
        }
    }
}

/// The state lists all members with a status time and names those that left. The others are alive
/// if the member list of the same response has them as live, and otherwise failed
/// (serf/delegate.go, LocalState).
SerfStatusTracker::Lists SerfStatusTracker::readLists(const poller::MemberView& view,
                                                      Agent& agent) {
    std::map<std::string_view, app_protocols::SerfStatus> departed;
    for (const poller::StateRecord record : view.state->records(kSerfLeftTable)) {
        const std::string_view name = record.key;
        departed.emplace(name, app_protocols::SerfStatus::Left);
        if (Member* member = findOrAddMember(name)) {
            member->leftIn = m_responseNumber;
            member->leftSince = member->leftSince.value_or(view.receivedAt);
        }
    }
    for (const poller::StateRecord record : view.state->records(kSerfStatusTable)) {
        const std::string_view name = record.key;
        const std::uint64_t ltime = record.version;
        Member* member = findOrAddMember(name);
        if (!member) {
            const poller::ViewRow* row = view.find(name);
            if (!row || !wire::isLiveState(row->state)) {
                departed.emplace(name, app_protocols::SerfStatus::Failed);
            }
        } else if (member->liveIn == m_responseNumber && member->leftIn != m_responseNumber) {
            const bool isSelf = member->agent == &agent;
            agent.selfTime = isSelf ? ltime : agent.selfTime;
            updateIntent(view, ltime, isSelf, *member);
        } else {
            if (member->intent) {
                member->intent->agents.erase(view.observer);
            }
            if (departed.emplace(name, app_protocols::SerfStatus::Failed).second) {
                member->failedSince = member->failedSince.value_or(view.receivedAt);
            }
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

void SerfStatusTracker::updateIntent(const poller::MemberView& view, std::uint64_t ltime,
                                     bool isSelf, Member& member) {
    if (ltime > member.statusTime) {
        member.statusTime = ltime;
        member.statusSince = view.receivedAt;
        member.isStatusChecked = false;
    }
    std::unique_ptr<Intent>& intent = member.intent;
    if (intent && ltime < intent->ltime) {
        if (isSelf) {
            intent->isMissed =
                view.requestedAt >= intent->since + estimateGossipPropagationTime(view.rows.size());
        }
        intent->agents.erase(view.observer);
    }
    if (intent && (ltime > intent->ltime || intent->agents.empty() ||
                   (isSelf && ltime == intent->ltime && !intent->isMissed))) {
        intent.reset();
    }
    // Until the member has been polled, one agent is enough to remember the time.
    const bool isKnown = member.agent && member.agent->selfTime;
    if (isSelf || (isKnown ? ltime <= *member.agent->selfTime : intent != nullptr)) {
        return;
    }
    if (!intent) {
        intent = std::make_unique<Intent>(Intent{ltime, view.receivedAt, false, {}});
    }
    if (ltime == intent->ltime && intent->agents.size() < kMaxNamedSuspecters) {
        intent->agents.insert(view.observer);
    }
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
    if (!member.intent) {
        member.intent = std::make_unique<Intent>(
            Intent{member.statusTime, now + kGracefulLeaveDuration, true, {}});
    }
    if (member.intent->agents.size() < kMaxNamedSuspecters) {
        member.intent->agents.insert(reported.agent);
    }
}

void SerfStatusTracker::releaseLists(const Agent& agent) {
    if (agent.lists) {
        if (const auto lists = m_lists.find(*agent.lists); --lists->second == 0) {
            m_lists.erase(lists);
        }
    }
}

void SerfStatusTracker::removeView(const std::string& node) {
    if (const auto member = m_members.find(node); member != m_members.end()) {
        m_members.erase(member);
    }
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
            (status == app_protocols::SerfStatus::Left ? count.left : count.failed) += agents;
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
        if (member.intent &&
            (member.intent->isMissed || (member.agent && member.agent->selfTime))) {
            intents.emplace(name, member.intent.get());
        }
    }
    return intents;
}

std::map<std::string_view, base::Instant> SerfStatusTracker::listStatusConflicts() const {
    std::map<std::string_view, base::Instant> conflicts;
    for (const auto& [name, member] : m_members) {
        if (member.failedSince && member.leftSince) {
            conflicts.emplace(name, std::max(*member.failedSince, *member.leftSince));
        }
    }
    return conflicts;
}

std::vector<std::string_view> SerfStatusTracker::listUncheckedMembers(base::Instant now) const {
    std::vector<const decltype(m_members)::value_type*> recent;
    for (const auto& entry : m_members) {
        if (entry.second.statusTime > 0 && now < entry.second.statusSince + kStatusLookupTime) {
            recent.push_back(&entry);
        }
    }
    const auto end =
        recent.begin() + static_cast<std::ptrdiff_t>(std::min(recent.size(), kStatusLookupCount));
    std::partial_sort(recent.begin(), end, recent.end(), [](const auto* a, const auto* b) {
        return std::tie(b->second.statusTime, a->first) < std::tie(a->second.statusTime, b->first);
    });
    std::vector<std::string_view> names;
    for (auto entry = recent.begin(); entry != end; ++entry) {
        if (!(*entry)->second.isStatusChecked) {
            names.push_back((*entry)->first);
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
    if (rule == CauseCode::StaleMember) {
        reportStaleFailedEntries(context, *this, out);
    } else if (rule == CauseCode::StateDiverged &&
               !context.evidence.cluster.has(Fact::PoolPartitioned)) {
        reportLaggingClocks(context, *this, out);
    }
}

void SerfStatusTracker::summarize(const ClusterStatus& status, const ObservationStore& store,
                                  ProductSummary& summary) const {
    if (!m_agents.empty() && (!store.probingSince || status.isForwarded)) {
        summary.checks.push_back(
            {Check::Kind::Product, Check::State::NotChecked,
             phrase("Serf statuses not looked up: TCP only, so a node stuck in leaving can "
                    "be missed"),
             "serf-statuses"});
    }
}

}  // namespace swimscope::products
