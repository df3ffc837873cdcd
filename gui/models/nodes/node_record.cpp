#include "gui/models/nodes/node_record.h"

#include <algorithm>
#include <utility>

namespace swimscope::gui {

namespace {

bool isAnswered(const RttSample& sample) {
    return sample.rtt.has_value();
}

}  // namespace

RttSummary summarizeRtt(const std::vector<RttSample>& samples) {
    RttSummary summary;
    summary.samples = samples.size();
    std::vector<base::Duration> answered;
    for (const RttSample& sample : samples) {
        if (isAnswered(sample)) {
            answered.push_back(*sample.rtt);
            summary.peak = std::max(summary.peak.value_or(base::Duration::zero()),
                                    sample.peak.value_or(*sample.rtt));
        }
    }
    if (!answered.empty()) {
        std::ranges::sort(answered);
        summary.min = answered.front();
        summary.median = answered[(answered.size() - 1) / 2];
    }
    return summary;
}

std::optional<base::Duration> NodeRecord::lastRtt() const {
    const auto found = std::find_if(rtt.rbegin(), rtt.rend(), isAnswered);
    if (found == rtt.rend()) {
        return std::nullopt;
    }
    return found->rtt;
}

std::optional<base::Duration> NodeRecord::currentRtt() const {
    constexpr qsizetype kMaxConsecutiveLosses = 3;
    const auto lost = std::find_if(rtt.rbegin(), rtt.rend(), isAnswered) - rtt.rbegin();
    return lost < kMaxConsecutiveLosses ? lastRtt() : std::nullopt;
}

std::optional<double> NodeRecord::lossPercent() const {
    if (!memberStatus || !memberStatus->lossRate()) {
        return std::nullopt;
    }
    return 100 * *memberStatus->lossRate();
}

std::optional<double> NodeRecord::agreementPercent() const {
    if (observerCount() == 0) {
        return std::nullopt;
    }
    return 100.0 * agreeingCount() / observerCount();
}

NodeNames NodeRecord::suspecterNames() const {
    NodeNames names;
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
        // A dead entry in a member list does not turn a suspect message into a dead message.
        if (suspecter.hasSentDeadMessage()) {
            existing->declaredDead = true;
        }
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

void NodeRecord::addStateSpan(StateSpan span) {
    if (history.size() >= kMaxStateSpans) {
        history.erase(history.begin());
    }
    history.push_back(span);
}

}  // namespace swimscope::gui
