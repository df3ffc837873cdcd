#include "engine/monitor/diagnosis/status/formatting.h"

#include <algorithm>

#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

Phrase formatState(wire::NodeState state) {
    switch (state) {
        case wire::NodeState::Alive:
            return phrase("alive");
        case wire::NodeState::Suspect:
            return phrase("suspect");
        case wire::NodeState::Dead:
            return phrase("dead");
        case wire::NodeState::Left:
            return phrase("left");
        case wire::NodeState::Unknown:
            break;
    }
    return phrase("unknown");
}

Phrase formatState(MemberState state) {
    switch (state) {
        case MemberState::Alive:
            return phrase("alive");
        case MemberState::Suspect:
            return phrase("suspect");
        case MemberState::Dead:
            return phrase("dead");
        case MemberState::Left:
            return phrase("left");
        case MemberState::Disputed:
            return phrase("disputed");
        case MemberState::Unknown:
            break;
    }
    return phrase("unknown");
}

Phrase formatVerdict(Verdict verdict) {
    return formatState(toNodeState(verdict));
}

Phrase formatLabeledNames(const Phrase& description, const std::vector<std::string>& names) {
    return phrase("{0}: {1}", description, formatList(names, 16));
}

Phrase formatPoolName(const PoolSummary& pool) {
    Phrase name = phrase("Plain memberlist");
    if (!pool.application.empty()) {
        name = pool.pool.empty() ? base::verbatim(pool.application)
                                 : phrase("{0} {1} pool", pool.application, pool.pool);
    }
    const std::size_t count = pool.datacenters.size();
    const Phrase places = formatList(pool.datacenters);
    if (count == 0) {
        return name;
    }
    if (pool.hasRegions) {
        return plural(count, "{0}, region {1}", "{0}, regions {1}", name, places);
    }
    return plural(count, "{0}, datacenter {1}", "{0}, datacenters {1}", name, places);
}

Phrase formatPool(const PoolSummary& pool) {
    Phrase text = phrase("{0}: {1}", formatPoolName(pool), formatObserverCount(pool.nodeCount));
    if (const std::size_t total = std::max(pool.aliveServers, pool.expectedServers); total > 0) {
        text = plural(total, "{0}, {1} of {2} server listed as alive",
                      "{0}, {1} of {2} servers listed as alive", text, pool.aliveServers, total);
    }
    if (!pool.announcedLeader.empty() && pool.raft.empty()) {
        text = plural(pool.elections, "{0}, last announced leader {1}, {2} election",
                      "{0}, last announced leader {1}, {2} elections", text, pool.announcedLeader,
                      pool.elections);
    }
    return text;
}

Phrase formatRaft(const RaftSummary& raft) {
    constexpr std::size_t kMaxListedPeers = 9;
    if (raft.isLeaderless) {
        return phrase("Raft in {0}: no leader", raft.site);
    }
    // Only a leader knows the current peers. A server that was cut off may list removed ones.
    if (raft.leader.empty()) {
        return phrase("Raft in {0}: leader unknown", raft.site);
    }
    return phrase("Raft in {0}: leader {1}, peers {2}", raft.site, raft.leader,
                  formatList(raft.peers, kMaxListedPeers));
}

Phrase formatRaftRole(RaftRole role) {
    if (role == RaftRole::None) {
        return {};
    }
    return role == RaftRole::Leader ? phrase("leader") : phrase("peer");
}

Phrase formatHealth(Health health) {
    switch (health) {
        case Health::Critical:
            return phrase("Critical");
        case Health::Warning:
            return phrase("Warning");
        case Health::Converging:
            return phrase("Converging");
        case Health::Incomplete:
            return phrase("Incomplete");
        case Health::Alone:
            return phrase("Alone");
        case Health::Healthy:
            break;
    }
    return phrase("Gossip healthy");
}

std::vector<Phrase> formatCandidates(std::span<const Candidate> candidates) {
    std::vector<Phrase> lines;
    for (const Candidate& candidate : candidates) {
        const Phrase name = nameCandidate(candidate.cause);
        lines.push_back(candidate.check.empty()
                            ? name
                            : phrase("{0}. Deciding check: {1}", name, candidate.check));
    }
    return lines;
}

std::optional<base::WallTime> findEarliestStart(base::WallTime since, base::Duration margin) {
    if (margin > kMaxHistoryAge) {
        return std::nullopt;
    }
    // The sum is formed in milliseconds, because a recorded time is untrusted and could overflow.
    return base::fromUnixMilliseconds(
        base::toUnixMilliseconds(since) -
        std::chrono::floor<std::chrono::milliseconds>(margin).count());
}

base::WallTime findLatestEnd(base::WallTime until, base::Duration margin) {
    return base::fromUnixMilliseconds(
        base::toUnixMilliseconds(until) +
        std::chrono::floor<std::chrono::milliseconds>(margin).count());
}

static Phrase formatInterval(const std::string& earliest, const std::string& latest) {
    return earliest == latest ? phrase("at {0}", latest)
                              : phrase("between {0} and {1}", earliest, latest);
}

Phrase formatStart(base::WallTime since, base::Duration margin, const TimeFormatter& format) {
    const std::optional<base::WallTime> earliest = findEarliestStart(since, margin);
    return earliest ? formatInterval(format(*earliest), format(since))
                    : phrase("before {0}", format(since));
}

Phrase formatEnd(base::WallTime until, base::Duration margin, const TimeFormatter& format) {
    if (margin > kMaxHistoryAge) {
        return phrase("after {0}", format(until));
    }
    return formatInterval(format(until), format(findLatestEnd(until, margin)));
}

Phrase formatObserverCount(std::size_t count) {
    return counted(count, "{0} node", "{0} nodes");
}

}  // namespace swimscope::diagnosis
