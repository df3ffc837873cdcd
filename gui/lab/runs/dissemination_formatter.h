#pragma once

#include <QCoreApplication>
#include <QList>
#include <QString>

#include "engine/sim/frame/lab_frame.h"
#include "gui/widgets/charts/time_series.h"
#include "gui/widgets/style/state_glyph.h"

namespace swimscope::gui {

class LabModel;

/// Builds the text, metrics and chart data that describe how a gossip update spreads.
class DisseminationFormatter {
    Q_DECLARE_TR_FUNCTIONS(DisseminationFormatter)

public:
    /// Describes the gossip update caused by the timeline event `mark`, for example a suspicion.
    /// Returns an empty string if the event causes no gossip. `payload` is the content of a
    /// broadcast or metadata change.
    static QString describeUpdate(const LabModel& model, const sim::TimelineMark& mark,
                                  const QString& payload);
    static Glyph glyph(sim::TimelineMarkKind kind);
    static QString formatTime(base::Instant at);

    /// Returns the title of the gossip update whose spread is being tracked.
    static QString title(const LabModel& model, const sim::LabDissemination& dissemination);
    /// Describes how many nodes have received the update.
    static QString formatProgress(const sim::LabDissemination& dissemination);
    /// Describes the theoretical curve, for example "1 / (1 + 49 e^(-3 t / 0.2 s))". Adds an
    /// explanation if the update was transmitted more often than the retransmit limit predicts.
    static QString formatPredictionFormula(const sim::LabDissemination& dissemination);

    struct MetricRow {
        QString name;
        QString measured;
        QString expected;
    };
    static QList<MetricRow> metricRows(const sim::LabDissemination& dissemination);
    /// Returns the measured and predicted curves in percent, and sets `end` to the end of the time
    /// axis in seconds.
    static std::vector<TimeSeries> chartLines(const sim::LabDissemination& dissemination,
                                              double& end);
};

}  // namespace swimscope::gui
