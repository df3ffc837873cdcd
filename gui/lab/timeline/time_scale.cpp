#include "gui/lab/timeline/time_scale.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace swimscope::gui {

namespace {

/// Returns the display priority of an event marker on the timeline. When markers are too close
/// together to draw separately, the one with the highest priority is shown.
int markPriority(sim::TimelineMarkKind kind) {
    switch (kind) {
        case sim::TimelineMarkKind::Started:
            return 0;
        case sim::TimelineMarkKind::Message:
            return 1;
        case sim::TimelineMarkKind::OtherFault:
            return 2;
        case sim::TimelineMarkKind::Left:
            return 3;
        case sim::TimelineMarkKind::Leaving:
            return 4;
        case sim::TimelineMarkKind::Refuted:
            return 5;
        case sim::TimelineMarkKind::Suspected:
            return 6;
        case sim::TimelineMarkKind::Killed:
            return 7;
        case sim::TimelineMarkKind::Died:
            return 8;
    }
    return 0;
}

/// Returns the smallest value of 1, 2 or 5 times a power of ten that is at least `seconds`.
double roundUpTickInterval(double seconds) {
    double power = 0.001;
    for (;; power *= 10) {
        for (const double factor : {1.0, 2.0, 5.0}) {
            if (factor * power >= seconds || power > 1e9) {
                return factor * power;
            }
        }
    }
}

}  // namespace

TimeScale::TimeScale(base::Duration span, double left, double width)
    : m_span(std::max(span, base::Duration(1))), m_left(left), m_width(std::max(width, 1.0)) {}

double TimeScale::timeToX(base::Instant at) const {
    const double fraction = base::toSeconds(at.time_since_epoch()) / base::toSeconds(m_span);
    return m_left + m_width * std::clamp(fraction, 0.0, 1.0);
}

base::Instant TimeScale::xToTime(double x) const {
    const double fraction = std::clamp((x - m_left) / m_width, 0.0, 1.0);
    const auto milliseconds = static_cast<std::int64_t>(fraction * base::toMilliseconds(m_span));
    return base::Instant(std::chrono::milliseconds(milliseconds));
}

std::vector<base::Instant> TimeScale::ticks(double minSpacing) const {
    const double step = roundUpTickInterval(base::toSeconds(m_span) * minSpacing / m_width);
    std::vector<base::Instant> found;
    for (double at = 0; at <= base::toSeconds(m_span) * 1.000001; at += step) {
        found.emplace_back(std::chrono::milliseconds(std::llround(at * 1000)));
    }
    return found;
}

base::Duration TimeScale::computeSpan(base::Duration planned, base::Instant known) {
    constexpr std::array kFactors{1.0, 1.5, 2.0, 3.0, 5.0};
    const double minimum =
        base::toSeconds(std::max<base::Duration>(planned, std::chrono::seconds(1)));
    const double required = base::toSeconds(known.time_since_epoch());
    for (double power = 1;; power *= 10) {
        for (const double factor : kFactors) {
            if (minimum * factor * power >= required || power > 1e9) {
                return std::chrono::milliseconds(
                    static_cast<std::int64_t>(1000 * minimum * factor * power));
            }
        }
    }
}

std::vector<MarkCluster> clusterMarks(const std::vector<sim::TimelineMark>& marks,
                                      const TimeScale& scale, double minSpacing) {
    std::vector<MarkCluster> clusters;
    for (std::size_t i = 0; i < marks.size(); ++i) {
        const double x = scale.timeToX(marks[i].at);
        if (clusters.empty() || x - clusters.back().x >= minSpacing) {
            clusters.push_back({x, marks[i], i, 1});
            continue;
        }
        MarkCluster& last = clusters.back();
        ++last.count;
        if (markPriority(marks[i].kind) > markPriority(last.mark.kind)) {
            last.mark = marks[i];
        }
    }
    return clusters;
}

}  // namespace swimscope::gui
