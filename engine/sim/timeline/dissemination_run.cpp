#include "engine/sim/timeline/dissemination_run.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "engine/sim/limits.h"
#include "engine/sim/tracking/dissemination_model.h"

namespace swimscope::sim {

namespace {

/// Returns the first time at which the given fraction of members had the update.
std::optional<base::Duration> timeToCoverage(const std::vector<CoverageSample>& samples,
                                             double fraction) {
    const auto found =
        std::find_if(samples.begin(), samples.end(), [fraction](const CoverageSample& item) {
            return item.members > 0 && item.coverage() >= fraction;
        });
    return found == samples.end() ? std::nullopt : std::optional(found->elapsed);
}

std::shared_ptr<const std::vector<CoverageSample>> downsample(
    const std::vector<CoverageSample>& samples) {
    auto result = std::make_shared<std::vector<CoverageSample>>();
    const std::size_t stride = samples.size() / kMaxCoverageSamples + 1;
    for (std::size_t i = 0; i < samples.size(); i += stride) {
        result->push_back(samples[i]);
    }
    if (!samples.empty() && result->back() != samples.back()) {
        result->push_back(samples.back());
    }
    return result;
}

base::Duration fromSeconds(double count) {
    return std::isfinite(count)
               ? std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(count))
               : base::Duration{};
}

}  // namespace

DisseminationPrediction predictDissemination(const Cluster& cluster, std::size_t members) {
    constexpr int kCurveSteps = 120;
    const swim::Options& options = cluster.options().node;
    DisseminationPrediction theory;
    theory.members = members;
    theory.fanOut = options.gossipNodes;
    theory.interval = options.gossipInterval;
    theory.loss = cluster.network().defaultLink().loss;
    theory.retransmitLimit = swim::retransmitLimit(options.retransmitMult, members);
    const DisseminationModel formula{members, theory.fanOut, base::toSeconds(theory.interval),
                                     theory.loss};
    theory.timeToHalf = fromSeconds(formula.secondsToCoverage(0.5));
    theory.timeTo99Percent = fromSeconds(formula.secondsToCoverage(0.99));
    const double end = 2 * formula.secondsToCoverage(0.99);
    for (int i = 0; std::isfinite(end) && i <= kCurveSteps; ++i) {
        const double after = end * i / kCurveSteps;
        theory.curve.emplace_back(after, formula.coverage(after));
    }
    return theory;
}

DisseminationRun::DisseminationRun(const Timeline& timeline, const TimelineMark& mark)
    : m_mark(mark) {
    restart(timeline);
}

void DisseminationRun::restart(const Timeline& timeline) {
    const std::uint64_t number = m_snapshot.revision;
    m_snapshot = LabDissemination{};
    m_snapshot.revision = number;
    m_snapshot.mark = m_mark;
    m_snapshot.subject = m_mark.host;
    m_snapshot.searchProgress = 0;
    m_replayer.restart(timeline);
    m_tracker = std::make_unique<DisseminationTracker>(m_replayer.run()->cluster(), m_mark);
    m_replayer.run()->addListener(m_tracker.get());
}

void DisseminationRun::syncWithTimeline(const Timeline& timeline) {
    if (!m_replayer.syncWithTimeline(timeline)) {
        restart(timeline);
    }
}

bool DisseminationRun::advance(std::uint64_t budget) {
    for (std::uint64_t i = 0; m_replayer.run() != nullptr && i < budget; ++i) {
        const bool reached =
            m_replayer.advance(RunGoal::fromPosition(m_replayer.furthestSimulatedPosition()), 1);
        updateTracking();
        if (reached) {
            // The replay has reached the end of the current timeline branch. It may not have found
            // the update to track, because the user may have selected the update on another, longer
            // branch.
            m_snapshot.notFound = !m_tracker->isUpdateFound();
            return true;
        }
    }
    return m_replayer.run() == nullptr;
}

void DisseminationRun::updateTracking() {
    m_tracker->update();
    if (!m_tracker->isUpdateFound()) {
        m_snapshot.notFound = m_replayer.position().steps > m_mark.steps;
        if (m_snapshot.notFound) {
            m_replayer.releaseRun();
        }
        return;
    }
    if (m_snapshot.searchProgress) {
        beginTracking();
    }
    if (m_replayer.position().at >= m_snapshot.startedAt + trackingDuration()) {
        m_snapshot.finished = true;
        m_replayer.releaseRun();
    }
}

void DisseminationRun::beginTracking() {
    m_snapshot.searchProgress.reset();
    m_snapshot.notFound = false;
    const TrackedUpdate& update = m_tracker->trackedUpdate();
    m_snapshot.kind = update.kind;
    m_snapshot.origin = update.origin;
    m_snapshot.incarnation = update.incarnation;
    m_snapshot.text = update.text;
    m_snapshot.startedAt = update.startedAt;
    if (m_snapshot.kind == UpdateKind::Text) {
        m_snapshot.subject = kNoHost;
    }
    const auto& samples = m_tracker->coverage().samples();
    m_snapshot.prediction = predictDissemination(m_replayer.run()->cluster(),
                                                 samples.empty() ? 1 : samples.front().members);
}

base::Duration DisseminationRun::trackingDuration() const {
    const base::Duration target =
        m_snapshot.prediction.interval *
        (m_snapshot.prediction.retransmitLimit * 2 + kExtraTrackedIntervals);
    return std::clamp(target, kMinTrackingTime, kMaxTrackingTime);
}

std::shared_ptr<const LabDissemination> DisseminationRun::snapshot() {
    ++m_snapshot.revision;
    if (m_snapshot.searchProgress) {
        const double whole = base::toSeconds(m_mark.at.time_since_epoch());
        const double done = base::toSeconds(m_replayer.position().at.time_since_epoch());
        m_snapshot.searchProgress = whole <= 0 ? 1 : std::clamp(done / whole, 0.0, 1.0);
    } else {
        const auto& samples = m_tracker->coverage().samples();
        m_snapshot.until = m_replayer.position().at;
        m_snapshot.samples = downsample(samples);
        m_snapshot.informed = samples.empty() ? 0 : samples.back().informed;
        m_snapshot.members = samples.empty() ? 0 : samples.back().members;
        m_snapshot.informedHosts =
            std::make_shared<const std::vector<HostId>>(m_tracker->coverage().informedHosts());
        m_snapshot.supersededCount = m_tracker->coverage().supersededCount();
        m_snapshot.timeToHalf = timeToCoverage(samples, 0.5);
        m_snapshot.timeTo99Percent = timeToCoverage(samples, 0.99);
        m_snapshot.timeToAll = timeToCoverage(samples, 1);
        m_snapshot.transmissions = m_tracker->transmissions();
    }
    return std::make_shared<const LabDissemination>(m_snapshot);
}

}  // namespace swimscope::sim
