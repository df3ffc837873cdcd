#include "engine/monitor/diagnosis/state/path_tracker.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

template <typename T>
void pushLatest(std::deque<T>& history, T value, std::size_t limit) {
    history.push_back(std::move(value));
    if (history.size() > limit) {
        history.pop_front();
    }
}

/// Returns the quantile 1 / `divisor` of a list that is not empty.
base::Duration selectQuantile(std::deque<base::Duration> values, std::size_t divisor) {
    std::ranges::sort(values);
    return values[(values.size() - 1) / divisor];
}

/// Returns the loss of all pings if it is scattered. An outage is one dominant run of lost pings,
/// whereas heavy loss has several, however long each of them is.
std::optional<LossCount> findScatteredLoss(std::span<const poller::PingSample> pings) {
    LossCount loss;
    std::size_t run = 0;
    std::size_t longestRun = 0;
    for (const poller::PingSample& ping : pings) {
        run = ping.rtt ? 0 : run + 1;
        longestRun = std::max(longestRun, run);
        loss += {1, std::min<std::size_t>(run, 1), run == 1 ? 1u : 0u};
    }
    const bool isScattered = loss.runs >= kMinLossRuns && 3 * longestRun <= 2 * loss.lost;
    return isScattered ? std::optional(loss) : std::nullopt;
}

SeriesSummary summarizeSeries(const poller::PingSeriesCompleted& series) {
    SeriesSummary summary{.from = series.pings.front().sentAt,
                          .until = series.pings.back().sentAt,
                          .peers = series.peers};
    std::deque<base::Duration> rtts;
    std::size_t run = 0;
    for (const poller::PingSample& ping : series.pings) {
        if (!ping.rtt) {
            ++run;
            continue;
        }
        rtts.push_back(*ping.rtt);
        if (run >= kOutageRunLength) {
            summary.hasOutage = true;
        }
        const std::size_t lost = run < kOutageRunLength ? run : 0;
        summary.loss += {lost + 1, lost, std::min<std::size_t>(lost, 1)};
        run = 0;
    }
    if (run > 0) {
        summary.hasOutage = true;
    }
    summary.loss = findScatteredLoss(series.pings).value_or(summary.loss);
    if (!rtts.empty()) {
        summary.rtt = selectQuantile(std::move(rtts), 4);
    }
    return summary;
}

/// Counts each lost ping as a separate event. Ignores the unacked pings that were sent after
/// `cutoff`, because their acks may arrive after the series has ended.
LossCount countQueueDrops(std::span<const poller::PingSample> pings, base::Instant cutoff) {
    LossCount loss;
    for (const poller::PingSample& ping : pings) {
        if (ping.rtt || ping.sentAt <= cutoff) {
            loss += ping.rtt ? LossCount{1, 0, 0} : LossCount{1, 1, 1};
        }
    }
    return loss;
}

/// Finds the pings whose acks were delayed and then arrived together with the acks of all pings
/// that were sent in the meantime.
std::vector<Stall> findStalls(std::span<const poller::PingSample> pings) {
    base::Duration fastest = base::Duration::max();
    for (const poller::PingSample& ping : pings) {
        fastest = std::min(fastest, ping.rtt.value_or(fastest));
    }
    std::vector<Stall> stalls;
    for (auto first = pings.begin(); first != pings.end(); ++first) {
        if (!first->rtt || *first->rtt - fastest < kMinStall) {
            continue;
        }
        const Stall stall{first->sentAt + *first->rtt, *first->rtt - fastest};
        const auto end = std::find_if(first, pings.end(), [&](const poller::PingSample& ping) {
            return ping.sentAt >= first->sentAt + stall.duration;
        });
        const auto isInBurst = [&](const poller::PingSample& ping) {
            return ping.rtt &&
                   std::chrono::abs(ping.sentAt + *ping.rtt - stall.endedAt) <= kBurstWindow;
        };
        if (end - first > 1 && std::all_of(first, end, isInBurst)) {
            stalls.push_back(stall);
            first = end - 1;
        }
    }
    return stalls;
}

}  // namespace

double LossCount::rate() const {
    return sent == 0 ? 0 : static_cast<double>(lost) / static_cast<double>(sent);
}

bool LossCount::isSignificant(double background) const {
    // The normal approximation underestimates the tail if few losses are expected.
    const auto logRatio = [this](std::size_t count, double probability) {
        const auto observed = static_cast<double>(count);
        return count == 0
                   ? 0
                   : observed * std::log(observed / (probability * static_cast<double>(sent)));
    };
    return runs >= kMinLossRuns && rate() > background &&
           logRatio(lost, background) + logRatio(sent - lost, 1 - background) >= kLossLogLikelihood;
}

bool LossCount::exceeds(const LossCount& other) const {
    if (sent == 0 || other.sent == 0) {
        return false;
    }
    const double pooled = LossCount{sent + other.sent, lost + other.lost}.rate();
    const double variance = pooled * (1 - pooled) *
                            (1 / static_cast<double>(sent) + 1 / static_cast<double>(other.sent));
    return rate() > kOutlierFactor * other.rate() &&
           rate() - other.rate() > kLossZScore * std::sqrt(variance);
}

LossCount& LossCount::operator+=(const LossCount& other) {
    sent += other.sent;
    lost += other.lost;
    runs += other.runs;
    return *this;
}

PathRecord* PathTracker::findOrAdd(const std::string& node, const base::Endpoint& address) {
    const std::string key = node.empty() ? address.toString() : node;
    if (!canTrack(m_records, key)) {
        return nullptr;
    }
    return &m_records[key];
}

void PathTracker::handlePing(base::Instant now, const poller::PingCompleted& ping) {
    if (ping.viaTcp) {
        return;
    }
    if (!ping.rtt || isLate(*ping.rtt)) {
        if (PathRecord* record = findOrAdd(ping.node, ping.address)) {
            if (ping.rtt) {
                record->lateAt = now;
                record->lastDelayAt = now;
            } else {
                record->lostAt = now;
                record->lastLossAt = now;
            }
        }
    }
    if (ping.rtt) {
        pushLatest(m_rtts, *ping.rtt, kRttHistory);
    }
}

void PathTracker::handleSeries(const poller::PingSeriesCompleted& series) {
    PathRecord* record = series.pings.empty() ? nullptr : findOrAdd(series.node, series.address);
    if (!record) {
        return;
    }
    pushLatest(record->series, summarizeSeries(series), kSeriesHistory);
    for (const poller::PingSample& ping : series.pings) {
        if (!ping.rtt) {
            record->lastLossAt = std::max(record->lastLossAt, ping.sentAt);
        } else if (*ping.rtt >= kMinStall || isLate(*ping.rtt)) {
            record->lastDelayAt = std::max(record->lastDelayAt, ping.sentAt + *ping.rtt);
        }
    }
    const std::vector<Stall> stalls = findStalls(series.pings);
    if (SeriesSummary& summary = record->series.back(); summary.rtt) {
        // Late acks between long runs of lost pings indicate a full queue instead of an outage.
        // A stalling node acks its queued pings after the series, so they do not count as lost.
        if (summary.hasOutage && isLate(*summary.rtt) && stalls.empty()) {
            summary.loss = countQueueDrops(series.pings, summary.until - *summary.rtt);
        }
        pushLatest(m_rtts, *summary.rtt, kRttHistory);
    }
    // Only two stalls of a series are stored, so that the history shows how long the node has
    // stalled.
    if (stalls.size() > 1) {
        const auto longest =
            std::ranges::max_element(stalls.begin(), stalls.end() - 1, {}, &Stall::duration);
        pushLatest(record->stalls, *longest, kSeriesHistory);
    }
    if (!stalls.empty()) {
        pushLatest(record->stalls, stalls.back(), kSeriesHistory);
    }
}

void PathTracker::handlePaddedPings(base::Instant now, const poller::PaddedPingsCompleted& padded) {
    PathRecord* record = findOrAdd(padded.node, padded.address);
    if (record && padded.result != poller::PaddedPingsCompleted::Result::Inconclusive) {
        record->padded = padded;
        record->paddedAt = now;
    }
}

void PathTracker::handleProbeTimeout(std::optional<base::Duration> timeout) {
    if (timeout) {
        pushLatest(m_probeTimeouts, *timeout, kRttHistory);
    }
}

base::Duration PathTracker::probeTimeout() const {
    return m_probeTimeouts.empty() ? kDefaultProbeTimeout : selectQuantile(m_probeTimeouts, 2);
}

bool PathTracker::isLate(base::Duration rtt) const {
    if (rtt <= kMinLateRtt || rtt <= probeTimeout()) {
        return false;
    }
    return m_rtts.empty() || rtt > kOutlierFactor * selectQuantile(m_rtts, 4);
}

const PathRecord* PathTracker::find(std::string_view node) const {
    const auto found = m_records.find(node);
    return found == m_records.end() ? nullptr : &found->second;
}

}  // namespace swimscope::diagnosis
