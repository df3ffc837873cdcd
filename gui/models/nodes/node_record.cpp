#include "gui/models/nodes/node_record.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/ping/ping_statistics.h"
#include "engine/node/app_protocols/display_tags.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

bool isAnswered(const RttSample& sample) {
    return sample.rtt.has_value();
}

}  // namespace

RttSummary summarizeRtt(const std::vector<RttSample>& samples) {
    RttSummary summary;
    summary.samples = samples.size();
    diagnosis::PingStatistics statistics;
    for (const RttSample& sample : samples) {
        statistics.add(sample.rtt);
        if (isAnswered(sample)) {
            summary.peak = std::max({summary.peak, sample.peak, sample.rtt});
        }
    }
    summary.min = statistics.rttPercentile(0);
    summary.median = statistics.rttPercentile(50);
    return summary;
}

bool hasKnownAddress(const diagnosis::MemberStatus& status) {
    return status.wasEverListed() || !status.address().ip.empty();
}

NodeRecord::NodeRecord(diagnosis::MemberStatus initialStatus, payload::SchemaRef initialSchema)
    : status(std::move(initialStatus)), schema(std::move(initialSchema)) {
    updateTags();
}

QString NodeRecord::addressText() const {
    if (!hasKnownAddress(status)) {
        return {};
    }
    return TextFormat::escapeForDisplay(status.address().toString());
}

QString NodeRecord::serfStatusText() const {
    const auto serfStatus = status.serfStatus();
    return serfStatus ? QString::fromLatin1(serfStatusName(*serfStatus)) : QString();
}

bool NodeRecord::isLeaving() const {
    return status.serfStatus() == app_protocols::SerfStatus::Leaving;
}

bool NodeRecord::isDeadOrLeft() const {
    return state() == MemberState::Dead || state() == MemberState::Left;
}

bool NodeRecord::isLongGone(base::WallTime now) const {
    // A rollout causes many leaves, and none of them needs attention.
    const std::chrono::seconds recentPeriod{state() == MemberState::Left ? 20 : 300};
    if (!isDeadOrLeft()) {
        return false;
    }
    return status.isAcknowledged() || successor || timeBetween(since, now) >= recentPeriod;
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
    if (!status.lossRate()) {
        return std::nullopt;
    }
    return 100 * *status.lossRate();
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

void NodeRecord::updateTags() {
    app_protocols::Tags previous =
        std::exchange(tags, app_protocols::readDisplayTags(meta(), schema));
    // Products such as Loki publish their properties in hash rings instead of node metadata.
    tags.insert(status.productTags()->begin(), status.productTags()->end());
    if (previous.empty() || previous == tags) {
        return;
    }
    replacedTags.clear();
    for (const auto& [key, value] : tags) {
        if (previous[key] != value) {
            replacedTags[key] = previous[key];
        }
    }
}

void NodeRecord::addSuspecter(Suspecter suspecter) {
    const auto existing = std::ranges::find(suspectedBy, suspecter.name, &Suspecter::name);
    if (existing != suspectedBy.end()) {
        const bool isMoreReliable = suspecter.source < existing->source;
        if (!isMoreReliable) {
            // A dead entry in a member list does not turn a suspect message into a dead message.
            if (suspecter.hasSentDeadMessage()) {
                existing->declaredDead = true;
            }
            return;
        }
        if (existing->declaredDead) {
            suspecter.declaredDead = true;
        }
        suspectedBy.erase(existing);
        --suspecterCount;
    }
    ++suspecterCount;
    const auto position =
        std::ranges::upper_bound(suspectedBy, suspecter.source, {}, &Suspecter::source);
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
    // A loss is known only after later acks have arrived.
    const auto position =
        sample.rtt ? rtt.end() : std::ranges::upper_bound(rtt, sample.at, {}, &RttSample::at);
    rtt.insert(position, sample);
}

void NodeRecord::addStateSpan(StateSpan span) {
    if (history.size() >= kMaxStateSpans) {
        history.erase(history.begin());
    }
    history.push_back(span);
}

}  // namespace swimscope::gui
