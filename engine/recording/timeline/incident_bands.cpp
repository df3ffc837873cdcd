#include "engine/recording/timeline/incident_bands.h"

#include <algorithm>
#include <utility>

namespace swimscope::recording {

std::vector<const FindingSpan*> numberFindings(const Summary& summary, const TimeRange& range) {
    std::vector<const FindingSpan*> findings;
    for (const FindingSpan& span : summary.findings) {
        if (overlaps(span.time, range)) {
            findings.push_back(&span);
        }
    }
    std::ranges::stable_sort(findings, std::greater(), [](const FindingSpan* span) {
        return std::pair(span->finding.severity, span->time.from);
    });
    findings.resize(std::min(findings.size(), kMaxNumberedFindings));
    std::ranges::stable_sort(findings, {}, [](const FindingSpan* span) {
        return std::pair(span->finding.severity == diagnosis::Severity::Info, span->time.from);
    });
    return findings;
}

std::vector<TimeRange> listEpisodes(const FindingSpan& span) {
    if (span.finding.episodes.empty() && span.finding.occurrences == 1) {
        return {span.time};
    }
    const auto advance = [&span](base::WallTime time, base::Duration step) -> base::WallTime {
        return time + std::min<base::Duration>(step, span.time.until - time);
    };
    std::vector<TimeRange> periods;
    for (const diagnosis::FindingEpisode& episode : span.finding.episodes) {
        const base::WallTime from = advance(span.time.from, episode.offset);
        periods.push_back({from, advance(from, episode.duration.value_or(base::Duration::max()))});
    }
    return periods;
}

FindingBands layOutFindings(const Summary& summary, const WallTimeScale& scale, double minWidth,
                            std::size_t maxRows) {
    FindingBands result;
    std::vector<double> rowEnds;
    for (const FindingSpan* span : numberFindings(summary, scale.range)) {
        if (span->finding.severity == diagnosis::Severity::Info) {
            break;
        }
        const double left = std::min(scale.toX(span->time.from), scale.right - minWidth);
        const double right = std::max(scale.toX(span->time.until), left + minWidth);
        auto row = std::ranges::find_if(rowEnds, [left](double end) { return end < left; });
        if (row == rowEnds.end() && rowEnds.size() < maxRows) {
            row = rowEnds.insert(row, right);
        } else if (row == rowEnds.end()) {
            row = std::ranges::min_element(rowEnds);
        }
        *row = std::max(*row, right);
        result.bands.push_back(
            {span, result.bands.size() + 1, static_cast<int>(row - rowEnds.begin()), left, right});
    }
    result.rowCount = static_cast<int>(rowEnds.size());
    return result;
}

}  // namespace swimscope::recording
