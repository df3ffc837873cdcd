#include "gui/models/nodes/node_record.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace swimscope::gui {

namespace {

/// Returns the given quantile (0-1) of the sorted values, using the nearest-rank method.
double nearestRankQuantile(const std::vector<double>& sorted, double quantile) {
    const auto rank =
        static_cast<std::size_t>(std::ceil(quantile * static_cast<double>(sorted.size())));
    return sorted[std::clamp<std::size_t>(rank, 1, sorted.size()) - 1];
}

bool isAnswered(const RttSample& sample) {
    return sample.rttMs >= 0;
}

}  // namespace

RttSummary NodeRecord::rttSummary() const {
    RttSummary summary;
    std::vector<double> answered;
    answered.reserve(rtt.size());
    for (const RttSample& sample : rtt) {
        if (isAnswered(sample)) {
            answered.push_back(sample.rttMs);
        }
    }
    summary.samples = rtt.size();
    summary.lossPercent = lossPercent();
    if (answered.empty()) {
        return summary;
    }
    std::sort(answered.begin(), answered.end());
    summary.min = answered.front();
    summary.median = nearestRankQuantile(answered, 0.5);
    summary.p99 = nearestRankQuantile(answered, 0.99);
    return summary;
}

std::optional<double> NodeRecord::lastRtt() const {
    const auto found = std::find_if(rtt.rbegin(), rtt.rend(), isAnswered);
    if (found == rtt.rend()) {
        return std::nullopt;
    }
    return found->rttMs;
}

std::optional<double> NodeRecord::currentRtt() const {
    constexpr qsizetype kMaxConsecutiveLosses = 3;
    const auto lost = std::find_if(rtt.rbegin(), rtt.rend(), isAnswered) - rtt.rbegin();
    return lost < kMaxConsecutiveLosses ? lastRtt() : std::nullopt;
}

std::optional<double> NodeRecord::lossPercent() const {
    if (memberStatus && !isLabView) {
        return memberStatus->lossRate() ? std::optional(100 * *memberStatus->lossRate())
                                        : std::nullopt;
    }
    if (rtt.empty()) {
        return std::nullopt;
    }
    const auto lost = std::count_if(rtt.begin(), rtt.end(),
                                    [](const RttSample& sample) { return sample.rttMs < 0; });
    return 100.0 * static_cast<double>(lost) / static_cast<double>(rtt.size());
}

std::optional<double> NodeRecord::agreementPercent() const {
    if (observerCount() == 0) {
        return std::nullopt;
    }
    return 100.0 * agreeingCount() / observerCount();
}

QStringList NodeRecord::suspecterNames() const {
    QStringList names;
    for (const Suspecter& suspecter : suspectedBy) {
        names << suspecter.name;
    }
    return names;
}

void NodeRecord::addSuspecter(Suspecter suspecter) {
    const auto existing =
        std::find_if(suspectedBy.begin(), suspectedBy.end(),
                     [&](const Suspecter& other) { return other.name == suspecter.name; });
    if (existing != suspectedBy.end() && existing->source <= suspecter.source) {
        existing->declaredDead = existing->declaredDead || suspecter.declaredDead;
        return;
    }
    if (existing != suspectedBy.end()) {
        suspecter.declaredDead = suspecter.declaredDead || existing->declaredDead;
        suspectedBy.erase(existing);
        --suspecterCount;
    }
    ++suspecterCount;
    const auto position = std::upper_bound(
        suspectedBy.begin(), suspectedBy.end(), suspecter.source,
        [](Suspecter::Source source, const Suspecter& b) { return source < b.source; });
    suspectedBy.insert(position, std::move(suspecter));
    if (suspectedBy.size() > kMaxSuspecters) {
        suspectedBy.pop_back();
    }
}

void NodeRecord::clearSuspecters() {
    suspectedBy.clear();
    suspecterCount = 0;
}

void NodeRecord::addSample(RttSample sample) {
    if (rtt.size() >= kMaxRttSamples) {
        rtt.erase(rtt.begin());
    }
    rtt.push_back(sample);
}

void NodeRecord::rewindHistory(qint64 at) {
    std::erase_if(rtt, [at](const RttSample& sample) { return sample.at >= at; });
    std::erase_if(history, [at](const StateSpan& span) { return span.at >= at; });
    if (!history.empty()) {
        verdict = history.back().verdict;
        since = history.back().at;
    }
    if (lastSeen && *lastSeen >= at) {
        const auto answered = std::find_if(rtt.rbegin(), rtt.rend(), isAnswered);
        lastSeen = answered != rtt.rend() ? std::optional(answered->at) : std::nullopt;
    }
    clearSuspecters();
    suspicionDeadline.reset();
}

void NodeRecord::clearViewpointData() {
    rtt.clear();
    history.clear();
    lastSeen.reset();
    clearSuspecters();
    suspicionDeadline.reset();
}

void NodeRecord::addStateSpan(StateSpan span) {
    if (history.size() >= kMaxStateSpans) {
        history.erase(history.begin());
    }
    history.push_back(span);
}

}  // namespace swimscope::gui
