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
    /// The number of concurrent findings with the same cause that have no label of their own.
    int similarCount = 0;
    int row = 0;
    double left = 0;
    double right = 0;
    /// The label is inside the band or next to it. `title` is empty if the band has no label, and
    /// may be wider than the label. `timeText` is empty if there is no room for it.
    double labelLeft = 0;
    double labelRight = 0;
    QString title{};
    QString timeText{};

    /// Identifies the band across layouts.
    QString key() const;
};

struct FindingBands {
    /// Sorted by row and then by time. Bands without a label share the row `labeledRowCount`.
    std::vector<FindingBand> bands;
    int labeledRowCount = 0;
    int unlabeledCount = 0;
};

/// Returns the width in pixels of a label, including its padding. `timeText` may be empty.
using BandLabelWidth = std::function<double(const QString& title, const QString& timeText)>;

/// Arranges the findings that overlap the scale in at most `maxRows` labeled rows, so that neither
/// bands nor labels overlap. Severe and long findings are labeled first. Info findings add at most
/// one row, and superseded symptoms get no label. Concurrent findings with the same cause share one
/// label unless they are critical. `liveSince` is the start of the running session's latest
/// observed period, or WallTime::max() if no session is running.
FindingBands layOutFindings(const recording::Summary& summary, const WallTimeScale& scale,
                            recording::WallTime liveSince, int maxRows,
                            const BandLabelWidth& labelWidth);

}  // namespace swimscope::gui
