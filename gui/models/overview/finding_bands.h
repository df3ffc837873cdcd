#pragma once

#include <QString>
#include <functional>
#include <vector>

#include "gui/models/overview/wall_time_scale.h"

namespace swimscope::gui {

/// A finding in the Overview's timeline. Horizontal positions are in pixels.
struct FindingBand {
    /// Points into the summary.
    const recording::FindingSpan* span = nullptr;
    /// True if the running session still reports the finding.
    bool isActive = false;
    int row = 0;
    double left = 0;
    double right = 0;
    /// The label is inside the band or next to it. `title` is empty if the band has no label, and
    /// may be wider than the label. `timeText` is empty if there is no room for it.
    double labelLeft = 0;
    double labelRight = 0;
    QString title{};
    QString timeText{};

    /// Returns the ID of the finding.
    QString key() const;
};

struct FindingBands {
    /// Sorted by row and then by time. The rows of bands without a label come last.
    std::vector<FindingBand> bands;
    int labeledRowCount = 0;
    int unlabeledRowCount = 0;
    int unlabeledCount = 0;
};

/// Returns the width in pixels of a label, including its padding. `timeText` may be empty.
using BandLabelWidth = std::function<double(const QString& title, const QString& timeText)>;

/// Arranges one band for each warning and critical finding that overlaps the scale, so that neither
/// bands nor labels overlap. Severe, active and long findings are labeled first. Warnings get a
/// label within `maxRows` rows, and critical findings within twice as many. The other bands fill up
/// to four thin rows, and overlap only if those are full. `isLive` is true while a session runs.
FindingBands layOutFindings(const recording::Summary& summary, const WallTimeScale& scale,
                            bool isLive, int maxRows, const BandLabelWidth& labelWidth);

}  // namespace swimscope::gui
