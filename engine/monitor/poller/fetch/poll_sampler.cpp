#include "engine/monitor/poller/fetch/poll_sampler.h"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

using namespace std::chrono_literals;

/// Rounds stay wide for this long after a change. It covers memberlist's suspicion timeout in a
/// small cluster, and the end of a suspicion is another change.
constexpr base::Duration kWideTime = 45s;
/// Rounds are wide for this long after the start, because some checks compare successive polls.
constexpr base::Duration kWarmUpTime = 15s;
/// A wide round polls as many nodes as the rate limit allows in this time, and at most
/// kMaxWideSample. A one-shot status must finish within 15 seconds.
constexpr base::Duration kWideRoundTime = 4s;
constexpr std::size_t kMaxWideSample = 256;
/// Narrow rounds poll one node per this time, and at least one node per round. A poll then costs
/// about as much as all traffic of one node in a cluster of 20.
constexpr base::Duration kNarrowPollPeriod = 5s;
/// The same while member lists disagree. The lists of up to 60 nodes then stay current.
constexpr base::Duration kConflictPollPeriod = 1s;
constexpr base::Duration kConflictRotationTime = 60s;
/// Narrow rounds use at most the rate limit divided by this number.
constexpr int kNarrowRateDivisor = 8;
/// Number of failing nodes, and separately of dead, left and reaped nodes, that a round retries in
/// addition to its sample. Such polls cost little, because they return no member list.
constexpr std::size_t kNarrowRetries = 4;
constexpr std::size_t kWideRetries = 64;
/// A member list becomes stale at this age even if no change is observed.
constexpr base::Duration kMaxViewAge = 2min;
/// The same while the cluster changes during a long round, such as a full one in a large cluster.
constexpr base::Duration kMaxViewAgeInChange = 10s;
/// After a round that omits no node, a list stays current for this many intervals. A node behind a
/// load balancer does not respond in every round.
constexpr int kMissedRounds = 3;

std::size_t hashMembership(const MemberView& view) {
    std::size_t hash = 0;
    for (const ViewRow& row : view.rows) {
        for (const std::size_t part :
             {std::hash<std::string_view>()(row.name()), std::size_t{row.incarnation},
              static_cast<std::size_t>(row.state)}) {
            hash = hash * 1'000'003 + part;
        }
    }
    return hash;
}

}  // namespace

void PollSampler::widen(base::Instant now) {
    m_wideUntil = now + std::max(kWideTime, 2 * m_interval);
    m_changedAt = now;
}

void PollSampler::restart(base::Instant now) {
    m_wideUntil = std::max(m_wideUntil, now + kWarmUpTime);
    m_changedAt = now;
}

PollSampler::Host PollSampler::findHost(const base::Endpoint& address) const {
    const auto found = m_hosts.find(address);
    return found == m_hosts.end() ? Host{} : found->second;
}

PollSampler::Host& PollSampler::editHost(const base::Endpoint& address) {
    // The table fills up only through member turnover. Clearing it restarts the rotation.
    if (m_hosts.size() >= 2 * kMaxHosts && !m_hosts.contains(address)) {
        m_hosts.clear();
    }
    return m_hosts[address];
}

bool PollSampler::wasPolledAfter(const base::Endpoint& address, base::Instant time) const {
    return findHost(address).polledAt > time;
}

void PollSampler::beginRound(base::Instant now, base::Duration interval, bool isFull) {
    if (isFull) {
        m_scope = PollScope::Full;
    } else {
        m_scope = now < m_wideUntil ? PollScope::Wide : PollScope::Narrow;
    }
    m_roundStart = now;
    m_interval = interval;
    m_selected.clear();
    m_hasOmissions = false;
}

std::size_t PollSampler::sampleSize(PollScope scope) const {
    const base::Duration cost =
        std::max(m_context.budget.cost(m_context.bytesPerFetch), base::Duration(1));
    const auto affordable = std::clamp<std::int64_t>(kWideRoundTime / cost, 2, kMaxWideSample);
    if (scope == PollScope::Wide) {
        return static_cast<std::size_t>(affordable);
    }
    const bool hasConflict = std::ranges::any_of(m_digests, [this](const auto& entry) {
        return entry.second.hash != m_digests.begin()->second.hash;
    });
    const auto live = std::max<std::int64_t>(std::ssize(m_context.knownMembers.all()), 1);
    const base::Duration period = hasConflict ? std::clamp(kConflictRotationTime / live,
                                                           kConflictPollPeriod, kNarrowPollPeriod)
                                              : kNarrowPollPeriod;
    return static_cast<std::size_t>(std::clamp<std::int64_t>(
        (m_interval + period - base::Duration(1)) / period, 1, affordable));
}

void PollSampler::keepMostUrgent(std::vector<PollTarget>& targets, std::size_t count) {
    // Ties are broken at random, because the order of names often follows zones or roles.
    std::vector<std::tuple<bool, base::Instant, std::uint64_t, std::size_t>> order;
    for (const PollTarget& target : targets) {
        const Host host = findHost(target.address);
        order.emplace_back(!host.isUrgent, host.polledAt, m_context.random.next(), order.size());
    }
    std::ranges::sort(order);
    std::vector<PollTarget> kept;
    for (std::size_t i = 0; i < std::min(count, order.size()); ++i) {
        kept.push_back(std::move(targets[std::get<3>(order[i])]));
    }
    targets = std::move(kept);
}

std::vector<PollTarget> PollSampler::selectMembers() {
    const bool isFull = m_scope == PollScope::Full;
    const std::size_t size = isFull ? kMaxHosts : sampleSize(m_scope);
    if (m_hasOmissions && m_selected.size() >= size) {
        return {};
    }
    std::vector<PollTarget> targets;
    std::vector<PollTarget> failing;
    for (const KnownMember& member : m_context.knownMembers.all()) {
        if (member.isLive() && m_context.knownMembers.canPoll(member) &&
            !m_selected.contains(member.address())) {
            if (findHost(member.address()).isFailing) {
                failing.push_back({member.address(), std::string(member.name())});
            } else {
                targets.push_back({member.address(), std::string(member.name())});
            }
        }
    }
    const std::size_t candidates = targets.size() + failing.size();
    if (!isFull) {
        keepMostUrgent(targets, size - std::min(size, m_selected.size()));
        keepMostUrgent(failing, m_scope == PollScope::Wide ? kWideRetries : kNarrowRetries);
    }
    // Failing nodes come last, so that they do not delay the other polls.
    targets.insert(targets.end(), failing.begin(), failing.end());
    m_hasOmissions = targets.size() < candidates;
    for (const PollTarget& target : targets) {
        m_selected.insert(target.address);
    }
    return targets;
}

std::vector<PollTarget> PollSampler::selectDownNodes(std::vector<PollTarget> candidates) {
    if (m_scope != PollScope::Full) {
        keepMostUrgent(candidates, m_scope == PollScope::Wide ? kWideRetries : kNarrowRetries);
    }
    return candidates;
}

void PollSampler::endRound(base::Instant now, bool hasResponse) {
    if (!hasResponse) {
        return;
    }
    if (!m_hasOmissions) {
        markStale(m_roundStart - std::max(kMissedRounds * m_interval, kMaxViewAgeInChange));
    } else if (m_scope == PollScope::Wide && m_changedAt >= m_staleBefore) {
        markStale(m_roundStart);
    }
    markStale(std::min(m_roundStart, now - std::max(kMaxViewAge, kMissedRounds * m_interval)));
}

base::Duration PollSampler::roundPeriod(base::Instant now) const {
    const std::size_t bytes =
        now < m_wideUntil ? 0 : sampleSize(PollScope::Narrow) * m_context.bytesPerFetch;
    return std::max(m_interval, kNarrowRateDivisor * m_context.budget.cost(bytes));
}

void PollSampler::markStale(base::Instant before) {
    if (before > m_staleBefore) {
        m_staleBefore = before;
        std::erase_if(m_digests,
                      [before](const auto& entry) { return entry.second.receivedAt < before; });
    }
}

/// Returns true if the list differs from the current list of the same node or, if there is none,
/// from the current lists of all other nodes. A lasting disagreement is not a change.
bool PollSampler::isChange(const MemberView& view) {
    const std::size_t hash = hashMembership(view);
    const std::string key = view.observer.empty() ? view.address.toString() : view.observer;
    const auto isEqual = [hash](const auto& entry) { return entry.second.hash == hash; };
    const auto previous = m_digests.find(key);
    const bool differs = previous != m_digests.end()
                             ? !isEqual(*previous)
                             : !m_digests.empty() && std::ranges::none_of(m_digests, isEqual);
    if (previous != m_digests.end() || m_digests.size() < kMaxHosts) {
        m_digests[key] = {hash, view.receivedAt};
    }
    return differs;
}

void PollSampler::recordView(base::Instant now, const MemberView& view) {
    const bool hasRecovered = std::exchange(editHost(view.address), {now}).isFailing;
    if (hasRecovered) {
        widen(now);
    }
    if (view.partial || !isChange(view)) {
        return;
    }
    widen(now);
    if (m_scope == PollScope::Full && now > m_roundStart + kMaxViewAgeInChange) {
        markStale(now - kMaxViewAgeInChange);
    }
    for (const ViewRow& row : view.rows) {
        if (row.state != wire::NodeState::Alive || !m_context.knownMembers.find(row.name())) {
            editHost(row.identity->address()).isUrgent = true;
        }
    }
}

void PollSampler::recordFailure(base::Instant now, const base::Endpoint& address) {
    const Host before = std::exchange(editHost(address), {now, /*isFailing=*/true});
    // An address that has never responded may be unreachable by design, as behind a port forward.
    if (!before.isFailing && before.polledAt != base::Instant::min()) {
        widen(now);
    }
}

}  // namespace swimscope::poller
