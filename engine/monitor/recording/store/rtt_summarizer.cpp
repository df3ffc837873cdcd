#include "engine/monitor/recording/store/rtt_summarizer.h"

#include <algorithm>
#include <utility>

namespace swimscope::recording::storage {

namespace {

/// The classifier runs on the history's wall time, so that its results fall into the right buckets.
base::Instant toClassifierTime(base::WallTime time) {
    return base::Instant(time.time_since_epoch());
}

base::WallTime fromClassifierTime(base::Instant time) {
    return base::WallTime(time.time_since_epoch());
}

std::optional<diagnosis::PingResult> readPingEvent(base::Instant now,
                                                   const events::SessionEvent& event) {
    if (const auto* local = std::get_if<swim::Event>(&event)) {
        return diagnosis::readPing(now, *local);
    }
    const auto* ping = std::get_if<poller::PingCompleted>(std::get_if<poller::PollerEvent>(&event));
    return ping ? diagnosis::readPing(now, *ping) : std::nullopt;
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

/// Returns microseconds, or NULL for nullopt.
Value toStoredRtt(std::optional<base::Duration> rtt) {
    if (!rtt) {
        return {};
    }
    const base::Duration clamped = std::clamp<base::Duration>(*rtt, {}, kMaxStoredRtt);
    return Value(std::chrono::round<std::chrono::microseconds>(clamped).count());
}

}  // namespace

void RttSummarizer::Bucket::add(base::WallTime at, std::chrono::milliseconds length,
                                const diagnosis::PingResult& ping) {
    if (pingCount == 0) {
        const base::WallTime aligned = at - at.time_since_epoch() % length;
        time = {std::max(aligned, time.until), aligned + length};
    }
    if (pingCount < kMaxBucketPings) {
        ++pingCount;
        nodes[ping.node].add(ping.rtt);
    }
}

RttSummarizer::RttSummarizer(Batch& batch, base::WallTime start)
    : m_batch(batch), m_cluster{{start, start}}, m_perNode{{start, start}} {}

void RttSummarizer::add(base::WallTime now, const events::SessionEvent& event,
                        std::size_t nodeCount) {
    if (auto report = readPingEvent(toClassifierTime(now), event)) {
        m_nodeCount = nodeCount;
        m_classifier.add(*std::move(report));
        advance(now);
    }
}

void RttSummarizer::advance(base::WallTime now) {
    for (diagnosis::PingResult& result : m_classifier.takeResults(toClassifierTime(now))) {
        if (m_results.size() < kMaxBucketPings) {
            const base::WallTime at = fromClassifierTime(result.at);
            m_results.emplace(at, std::move(result));
        }
    }
    const auto pendingSince = m_classifier.pendingSince();
    const base::WallTime settledUntil = pendingSince ? fromClassifierTime(*pendingSince) : now;
    fillBuckets(settledUntil);
    writeEndedBuckets(settledUntil);
}

void RttSummarizer::finish(base::WallTime now) {
    advance(now);
    fillBuckets(now);
    m_cluster.time.until = std::min(m_cluster.time.until, now);
    m_perNode.time.until = std::min(m_perNode.time.until, now);
    writeEndedBuckets(now);
}

void RttSummarizer::fillBuckets(base::WallTime until) {
    while (!m_results.empty() && m_results.begin()->first <= until) {
        const auto& [at, result] = *m_results.begin();
        writeEndedBuckets(at);
        m_cluster.add(at, kClusterRttBucket, result);
        m_perNode.add(at, chooseNodeBucketLength(m_nodeCount), result);
        m_results.erase(m_results.begin());
    }
}

void RttSummarizer::writeEndedBuckets(base::WallTime now) {
    if (m_cluster.pingCount > 0 && now >= m_cluster.time.until) {
        diagnosis::PingStatistics all;
        std::pair<base::Duration, std::string> slowest;
        for (const auto& [node, pings] : m_cluster.nodes) {
            all.add(pings);
            if (const auto peak = pings.rttPercentile(100)) {
                slowest = std::max(slowest, {*peak, node});
            }
        }
        write("INSERT OR REPLACE INTO cluster_rtt VALUES (?, ?, ?, ?, ?, ?, ?)", m_cluster.time,
              all, slowest.second);
        m_cluster = {m_cluster.time};
    }
    if (m_perNode.pingCount > 0 && now >= m_perNode.time.until) {
        for (const auto& [node, pings] : m_perNode.nodes) {
            write(
                "INSERT OR REPLACE INTO node_rtt "
                "SELECT ?1, id, ?2, ?3, ?4, ?5, ?6 FROM nodes WHERE name = ?7",
                m_perNode.time, pings, node);
        }
        m_perNode = {m_perNode.time};
    }
}

void RttSummarizer::write(const char* sql, TimeRange time, const diagnosis::PingStatistics& pings,
                          const std::string& node) {
    m_batch.push_back(
        {sql,
         {time.from, time.until, pings.ackCount(), pings.lostCount(),
          toStoredRtt(pings.rttPercentile(50)), toStoredRtt(pings.rttPercentile(99)), node}});
}

}  // namespace swimscope::recording::storage
