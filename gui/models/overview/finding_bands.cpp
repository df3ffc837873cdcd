#include "gui/models/overview/finding_bands.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "gui/models/overview/overview_text.h"
#include "gui/models/status/findings_model.h"

namespace swimscope::gui {
namespace {

constexpr double kMinBandWidth = 6;
constexpr double kBandSpacing = 10;
/// Limits the number of titles that are translated and measured.
constexpr std::size_t kMaxLabeledBands = 200;

std::vector<FindingBand> collectBands(const recording::Summary& summary, const WallTimeScale& scale,
                                      recording::WallTime liveSince) {
    std::vector<FindingBand> bands;
    for (const recording::FindingSpan& span : summary.findings) {
        if (overlaps(span.time, scale.range)) {
            FindingBand& band = bands.emplace_back();
            band.span = &span;
            band.isActive = !span.isResolved && span.time.until >= liveSince;
            band.left = std::min(scale.toX(span.time.from), scale.right - kMinBandWidth);
            band.right = std::max(scale.toX(span.time.until), band.left + kMinBandWidth);
            band.labelLeft = band.labelRight = band.left;
        }
    }
    return bands;
}

bool isSupersededSymptom(const diagnosis::Finding& finding) {
    return finding.supersededBy && diagnosis::isSymptom(finding.cause);
}

auto bandPriority(const FindingBand& band) {
    const diagnosis::Finding& finding = band.span->finding;
    return std::tuple(!isSupersededSymptom(finding), finding.severity != diagnosis::Severity::Info,
                      !finding.supersededBy, finding.severity, band.span->time.length());
}

/// Removes and returns the bands that are not candidates for a label. `bands` must be sorted by
/// priority.
std::vector<FindingBand> takeMinorBands(std::vector<FindingBand>& bands) {
    std::vector<FindingBand> minor;
    for (const FindingBand& band : std::exchange(bands, {})) {
        const diagnosis::Finding& finding = band.span->finding;
        const auto similar = std::ranges::find_if(bands, [&](const FindingBand& other) {
            return finding.severity != diagnosis::Severity::Critical &&
                   other.span->finding.cause == finding.cause &&
                   overlaps(other.span->time, band.span->time);
        });
        const bool isShared = similar != bands.end();
        if (isShared) {
            ++similar->similarCount;
        }
        const bool isMinor =
            isShared || isSupersededSymptom(finding) || bands.size() >= kMaxLabeledBands;
        (isMinor ? minor : bands).push_back(band);
    }
    return minor;
}

/// Returns copies of `band` with each possible label position, best first.
std::vector<FindingBand> proposeLabels(FindingBand band, const WallTimeScale& scale,
                                       const BandLabelWidth& labelWidth) {
    band.title = OverviewText::bandTitle(band);
    std::vector<FindingBand> proposals;
    const QString timeText = OverviewText::bandTime(band, scale.range);
    const double inside = band.right - band.left;
    const double after = scale.right - band.right;
    const double before = band.left - scale.left;
    const double room = std::max({inside, after, before});
    const double fullWidth = labelWidth(band.title, timeText);
    const double titleWidth = std::min(room, labelWidth(band.title, {}));
    // The axis also shows the time, so the time is omitted if only the title fits inside.
    const bool hasTime = fullWidth <= (titleWidth <= inside ? inside : room);
    const double width = hasTime ? fullWidth : titleWidth;
    band.timeText = hasTime ? timeText : QString();
    const auto propose = [&](double left, double space) {
        if (width <= space) {
            band.labelLeft = left;
            band.labelRight = left + width;
            proposals.push_back(band);
        }
    };
    propose(band.left, inside);
    propose(band.right, after);
    propose(band.left - width, before);
    return proposals;
}

bool bandsCollide(const FindingBand& a, const FindingBand& b) {
    return std::min(a.left, a.labelLeft) < std::max(b.right, b.labelRight) + kBandSpacing &&
           std::min(b.left, b.labelLeft) < std::max(a.right, a.labelRight) + kBandSpacing;
}

using BandRows = std::vector<std::vector<FindingBand>>;

/// Adds the first proposal that fits one of the rows. Returns false if none does.
bool placeBand(BandRows& rows, const std::vector<FindingBand>& proposals, std::size_t maxRows) {
    for (const FindingBand& proposal : proposals) {
        for (std::vector<FindingBand>& row : rows) {
            if (std::ranges::none_of(
                    row, [&](const FindingBand& other) { return bandsCollide(proposal, other); })) {
                row.push_back(proposal);
                return true;
            }
        }
        if (rows.size() < maxRows) {
            rows.push_back({proposal});
            return true;
        }
    }
    return false;
}

}  // namespace

QString FindingBand::key() const {
    return findingKey(span->finding) + QLatin1Char(' ') +
           QString::number(toEpochTime(span->time.from));
}

FindingBands layOutFindings(const recording::Summary& summary, const WallTimeScale& scale,
                            recording::WallTime liveSince, int maxRows,
                            const BandLabelWidth& labelWidth) {
    std::vector<FindingBand> bands = collectBands(summary, scale, liveSince);
    std::ranges::stable_sort(bands, std::greater(), bandPriority);
    BandRows rows;
    std::vector<FindingBand> unlabeled = takeMinorBands(bands);
    std::size_t incidentRows = 0;
    for (const FindingBand& band : bands) {
        const bool isInfo = band.span->finding.severity == diagnosis::Severity::Info;
        const std::size_t limit =
            std::min(static_cast<std::size_t>(maxRows), isInfo ? incidentRows + 1 : bands.size());
        if (!placeBand(rows, proposeLabels(band, scale, labelWidth), limit)) {
            unlabeled.push_back(band);
        } else if (!isInfo) {
            incidentRows = rows.size();
        }
    }

    FindingBands result{{}, static_cast<int>(rows.size()), static_cast<int>(unlabeled.size())};
    rows.push_back(std::move(unlabeled));
    for (std::vector<FindingBand>& row : rows) {
        std::ranges::stable_sort(row, {}, &FindingBand::left);
    }
    // The incidents read from the top left to the bottom right.
    std::ranges::stable_sort(rows.begin(), rows.begin() + static_cast<qsizetype>(incidentRows), {},
                             [](const std::vector<FindingBand>& row) { return row.front().left; });
    for (std::size_t row = 0; row < rows.size(); ++row) {
        for (FindingBand& band : rows[row]) {
            band.row = static_cast<int>(row);
            result.bands.push_back(std::move(band));
        }
    }
    return result;
}

}  // namespace swimscope::gui
