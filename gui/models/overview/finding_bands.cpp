#include "gui/models/overview/finding_bands.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/overview/overview_text.h"

namespace swimscope::gui {
namespace {

constexpr double kMinBandWidth = 6;
constexpr double kBandSpacing = 10;
/// Limits the number of titles that are translated and measured.
constexpr std::size_t kMaxLabeledBands = 200;
constexpr std::size_t kMaxUnlabeledRows = 4;

std::vector<FindingBand> collectBands(const recording::Summary& summary, const WallTimeScale& scale,
                                      bool isLive) {
    std::vector<FindingBand> bands;
    for (const recording::FindingSpan& span : summary.findings) {
        if (span.finding.severity != diagnosis::Severity::Info &&
            overlaps(span.time, scale.range)) {
            FindingBand& band = bands.emplace_back();
            band.span = &span;
            band.isActive = !span.isResolved && isLive;
            band.left = std::min(scale.toX(span.time.from), scale.right - kMinBandWidth);
            band.right = std::max(scale.toX(span.time.until), band.left + kMinBandWidth);
            band.labelLeft = band.labelRight = band.left;
        }
    }
    return bands;
}

auto bandPriority(const FindingBand& band) {
    return std::tuple(band.span->finding.severity, !band.span->isResolved,
                      band.span->time.length());
}

/// Returns copies of `band` with each possible label position, best first.
std::vector<FindingBand> proposeLabels(FindingBand band, const WallTimeScale& scale,
                                       const BandLabelWidth& labelWidth) {
    band.title = translateCapitalized(band.span->finding.text);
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

BandRows placeUnlabeledBands(std::vector<FindingBand> bands) {
    std::ranges::stable_sort(bands, {}, &FindingBand::left);
    BandRows rows;
    for (FindingBand& band : bands) {
        auto row = std::ranges::min_element(rows, {},
                                            [](const auto& placed) { return placed.back().right; });
        if (rows.empty() || (row->back().right >= band.left && rows.size() < kMaxUnlabeledRows)) {
            row = rows.emplace(rows.end());
        }
        row->push_back(std::move(band));
    }
    return rows;
}

}  // namespace

QString FindingBand::key() const {
    return TextFormat::nodeName(span->finding.id);
}

FindingBands layOutFindings(const recording::Summary& summary, const WallTimeScale& scale,
                            bool isLive, int maxRows, const BandLabelWidth& labelWidth) {
    std::vector<FindingBand> bands = collectBands(summary, scale, isLive);
    std::ranges::stable_sort(bands, std::greater(), bandPriority);
    BandRows rows;
    std::vector<FindingBand> unlabeled;
    for (std::size_t i = 0; i < bands.size(); ++i) {
        const bool isCritical = bands[i].span->finding.severity == diagnosis::Severity::Critical;
        const auto limit =
            static_cast<std::size_t>(isCritical || bands[i].isActive ? 2 * maxRows : maxRows);
        if (i >= kMaxLabeledBands ||
            !placeBand(rows, proposeLabels(bands[i], scale, labelWidth), limit)) {
            unlabeled.push_back(bands[i]);
        }
    }
    for (std::vector<FindingBand>& row : rows) {
        std::ranges::stable_sort(row, {}, &FindingBand::left);
    }
    // The findings read from the top left to the bottom right.
    std::ranges::stable_sort(rows, {},
                             [](const std::vector<FindingBand>& row) { return row.front().left; });

    FindingBands result{{}, static_cast<int>(rows.size()), 0, static_cast<int>(unlabeled.size())};
    std::ranges::move(placeUnlabeledBands(std::move(unlabeled)), std::back_inserter(rows));
    result.unlabeledRowCount = static_cast<int>(rows.size()) - result.labeledRowCount;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        for (FindingBand& band : rows[row]) {
            band.row = static_cast<int>(row);
            result.bands.push_back(std::move(band));
        }
    }
    return result;
}

}  // namespace swimscope::gui
