#include "engine/sim/timeline/dissemination_run.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "engine/sim/limits.h"
#include "engine/sim/timeline/spread_formula.h"

namespace swimscope::sim {

namespace {

/// When so large a share knew for the first time.
std::optional<base::Duration> timeOfShare(const std::vector<Hearing>& heard, double share) {
    const auto found = std::find_if(heard.begin(), heard.end(), [share](const Hearing& one) {
        return one.members > 0 && one.share() >= share;
    });
    return found == heard.end() ? std::nullopt : std::optional(found->after);
}

std::shared_ptr<const std::vector<Hearing>> thinned(const std::vector<Hearing>& heard) {
    auto shown = std::make_shared<std::vector<Hearing>>();
    const std::size_t stride = heard.size() / kMaxHearings + 1;
    for (std::size_t i = 0; i < heard.size(); i += stride) {
        shown->push_back(heard[i]);
    }
    if (!heard.empty() && shown->back() != heard.back()) {
        shown->push_back(heard.back());
    }
    return shown;
}

base::Duration secondsOf(double count) {
    return std::isfinite(count)
               ? std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(count))
               : base::Duration{};
}

}  // namespace

SpreadTheory spreadTheory(const Cluster& cluster, std::size_t members) {
    constexpr int kCurveSteps = 120;
    const swim::Options& options = cluster.options().node;
    SpreadTheory theory;
    theory.members = members;
    theory.fanOut = options.gossipNodes;
    theory.interval = options.gossipInterval;
    theory.loss = cluster.network().everywhere().loss;
    theory.retransmitLimit = swim::retransmitLimit(options.retransmitMult, members);
    const SpreadFormula formula{members, theory.fanOut, base::toSeconds(theory.interval),
                                theory.loss};
    theory.half = secondsOf(formula.secondsTo(0.5));
    theory.most = secondsOf(formula.secondsTo(0.99));
    const double end = 2 * formula.secondsTo(0.99);
    for (int i = 0; std::isfinite(end) && i <= kCurveSteps; ++i) {
        const double after = end * i / kCurveSteps;
        theory.curve.emplace_back(after, formula.shareAfter(after));
    }
    return theory;
}

DisseminationRun::DisseminationRun(const Timeline& timeline, const Mark& mark) : m_mark(mark) {
    restart(timeline);
}

void DisseminationRun::restart(const Timeline& timeline) {
    const std::uint64_t number = m_shown.number;
    m_shown = LabDissemination{};
    m_shown.number = number;
    m_shown.mark = m_mark;
    m_shown.subject = m_mark.host;
    m_shown.looking = 0;
    m_follower.restart(timeline);
    m_tracker = std::make_unique<DisseminationTracker>(m_follower.run()->cluster(), m_mark);
    m_follower.run()->watch(m_tracker.get());
}

void DisseminationRun::follow(const Timeline& timeline) {
    if (!m_follower.follow(timeline)) {
        restart(timeline);
    }
}

bool DisseminationRun::work(std::uint64_t budget) {
    for (std::uint64_t i = 0; m_follower.run() != nullptr && i < budget; ++i) {
        const bool there = m_follower.advance(Goal::at(m_follower.known()), 1);
        afterEvent();
        if (there) {
            // The mark may lie on another branch, beyond the end of this one.
            m_shown.missing = !m_tracker->found();
            return true;
        }
    }
    return m_follower.run() == nullptr;
}

void DisseminationRun::afterEvent() {
    m_tracker->look();
    if (!m_tracker->found()) {
        m_shown.missing = m_follower.place().steps > m_mark.steps;
        if (m_shown.missing) {
            m_follower.end();
        }
        return;
    }
    if (m_shown.looking) {
        begin();
    }
    if (m_follower.place().at >= m_shown.began + horizon()) {
        m_shown.over = true;
        m_follower.end();
    }
}

void DisseminationRun::begin() {
    m_shown.looking.reset();
    m_shown.missing = false;
    m_shown.kind = m_tracker->kind();
    m_shown.origin = m_tracker->origin();
    m_shown.incarnation = m_tracker->incarnation();
    m_shown.text = m_tracker->text();
    m_shown.began = m_tracker->began();
    if (m_shown.kind == UpdateKind::Text) {
        m_shown.subject = kNoHost;
    }
    const auto& heard = m_tracker->heard();
    m_shown.theory =
        spreadTheory(m_follower.run()->cluster(), heard.empty() ? 1 : heard.front().members);
}

base::Duration DisseminationRun::horizon() const {
    const base::Duration wanted =
        m_shown.theory.interval * (m_shown.theory.retransmitLimit * 2 + kFollowedIntervals);
    return std::clamp(wanted, kShortestFollowing, kLongestFollowing);
}

std::shared_ptr<const LabDissemination> DisseminationRun::picture() {
    ++m_shown.number;
    if (m_shown.looking) {
        const double whole = base::toSeconds(m_mark.at.time_since_epoch());
        const double done = base::toSeconds(m_follower.place().at.time_since_epoch());
        m_shown.looking = whole <= 0 ? 1 : std::clamp(done / whole, 0.0, 1.0);
    } else {
        const auto& heard = m_tracker->heard();
        m_shown.until = m_follower.place().at;
        m_shown.heard = thinned(heard);
        m_shown.know = heard.empty() ? 0 : heard.back().know;
        m_shown.members = heard.empty() ? 0 : heard.back().members;
        m_shown.knowers = std::make_shared<const std::vector<HostId>>(m_tracker->knowers());
        m_shown.overtaken = m_tracker->overtaken();
        m_shown.half = timeOfShare(heard, 0.5);
        m_shown.most = timeOfShare(heard, 0.99);
        m_shown.all = timeOfShare(heard, 1);
        m_shown.told = m_tracker->told();
    }
    return std::make_shared<const LabDissemination>(m_shown);
}

}  // namespace swimscope::sim
