#include "engine/recording/store/rtt_summarizer.h"

#include <algorithm>

namespace swimscope::recording::storage {

namespace {

struct PingResult {
    const std::string* node = nullptr;
    std::optional<base::Duration> rtt{};
    bool isLate = false;
};

/// Selects the same results as the node table. `node` is null for all other events.
PingResult findPingResult(const events::SessionEvent& event) {
    const auto* polled = std::get_if<poller::PollerEvent>(&event);
    const auto* local = std::get_if<swim::Event>(&event);
    if (const auto* ping = std::get_if<poller::PingCompleted>(polled)) {
        return {&ping->node, ping->rtt, ping->isLate};
    }
    if (const auto* probe = std::get_if<swim::ProbeAnswered>(local); probe && probe->rtt) {
        return {&probe->node, probe->rtt};
    }
    if (const auto* failed = std::get_if<swim::ProbeFailed>(local)) {
        return {&failed->node};
    }
    if (const auto* blocked = std::get_if<swim::UdpBlocked>(local)) {
        return {&blocked->node};
    }
    return {};
}

/// Returns about two seconds per node, which limits a day to 43,200 rows for up to 150 nodes.
std::chrono::milliseconds chooseNodeBucketLength(std::size_t nodeCount) {
    for (const unsigned seconds : {10U, 15U, 30U, 60U, 100U, 150U}) {
        if (2 * nodeCount <= seconds) {
            return std::chrono::seconds(seconds);
        }
    }
    return kMaxNodeRttBucket;
}

/// Returns the nearest-rank percentile, or NULL if there are no values.
Value findPercentile(const std::vector<std::uint32_t>& sorted, std::size_t percent) {
    return sorted.empty() ? Value() : Value(sorted[(sorted.size() * percent + 99) / 100 - 1]);
}

}  // namespace

void RttSummarizer::Bucket::add(base::WallTime now, std::chrono::milliseconds length,
                                const std::string& node, std::optional<base::Duration> rtt,
                                bool isLate) {
    if (pingCount == 0) {
        const base::WallTime aligned = now - now.time_since_epoch() % length;
        time = {std::max(aligned, time.until), aligned + length};
    }
    if (++pingCount > kMaxBucketPings) {
        return;
    }
    Pings& pings = nodes[node];
    if (isLate && pings.lost > 0) {
        --pings.lost;
    }
    if (rtt) {
        const auto micros = std::chrono::round<std::chrono::microseconds>(*rtt);
        pings.rtts.push_back(
            static_cast<std::uint32_t>(std::clamp(micros, {}, kMaxStoredRtt).count()));
    } else {
        ++pings.lost;
    }
}

RttSummarizer::RttSummarizer(Batch& batch, base::WallTime start)
    : m_batch(batch), m_cluster{{start, start}}, m_perNode{{start, start}} {}

void RttSummarizer::add(base::WallTime now, const events::SessionEvent& event,
                        std::size_t nodeCount) {
    if (const PingResult ping = findPingResult(event); ping.node) {
        advance(now);
        m_cluster.add(now, kClusterRttBucket, *ping.node, ping.rtt, ping.isLate);
        m_perNode.add(now, chooseNodeBucketLength(nodeCount), *ping.node, ping.rtt, ping.isLate);
    }
}

void RttSummarizer::advance(base::WallTime now) {
    if (m_cluster.pingCount > 0 && now >= m_cluster.time.until) {
        Pings all;
        std::pair<std::uint32_t, std::string> slowest;
        for (const auto& [node, pings] : m_cluster.nodes) {
            all.lost += pings.lost;
            all.rtts.insert(all.rtts.end(), pings.rtts.begin(), pings.rtts.end());
            if (!pings.rtts.empty()) {
                slowest = std::max(slowest, {std::ranges::max(pings.rtts), node});
            }
        }
        write("INSERT OR REPLACE INTO cluster_rtt VALUES (?, ?, ?, ?, ?, ?, ?)", m_cluster.time,
              all, slowest.second);
        m_cluster = {m_cluster.time};
    }
    if (m_perNode.pingCount > 0 && now >= m_perNode.time.until) {
        for (auto& [node, pings] : m_perNode.nodes) {
            write(
                "INSERT OR REPLACE INTO node_rtt "
                "SELECT ?1, id, ?2, ?3, ?4, ?5, ?6 FROM nodes WHERE name = ?7",
                m_perNode.time, pings, node);
        }
        m_perNode = {m_perNode.time};
    }
}

void RttSummarizer::finish(base::WallTime now) {
    m_cluster.time.until = std::min(m_cluster.time.until, now);
    m_perNode.time.until = std::min(m_perNode.time.until, now);
    advance(now);
}

void RttSummarizer::write(const char* sql, TimeRange time, Pings& pings, const std::string& node) {
    std::ranges::sort(pings.rtts);
    m_batch.push_back({sql,
                       {time.from, time.until, pings.rtts.size(), pings.lost,
                        findPercentile(pings.rtts, 50), findPercentile(pings.rtts, 99), node}});
}

}  // namespace swimscope::recording::storage
