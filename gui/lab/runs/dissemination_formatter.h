#pragma once

#include <QCoreApplication>
#include <QList>
#include <QString>
#include <optional>

#include "engine/sim/frame/lab_frame.h"
#include "gui/lab/runs/run_chart.h"
#include "gui/widgets/style/state_glyph.h"

namespace swimscope::gui {

class LabModel;

/// Updates and how they spread, in words and figures.
class DisseminationFormatter {
    Q_DECLARE_TR_FUNCTIONS(DisseminationFormatter)

public:
    /// What a mark begins, if it begins something that spreads; `told` says what was told at it.
    static QString describeStart(const LabModel& model, const sim::Mark& mark,
                                 const QString& payload);
    static Glyph glyph(sim::MarkKind kind);
    static QString formatTime(base::Instant at);

    /// The title of what is followed.
    static QString title(const LabModel& model, const sim::LabDissemination& dissemination);
    /// How far it has come.
    static QString progress(const sim::LabDissemination& dissemination);
    /// "1 / (1 + 49 e^(-3 t / 0.2 s))".
    /// With the reason where the update was told more often than the formula says.
    static QString formula(const sim::LabDissemination& dissemination);

    struct MetricRow {
        QString name;
        QString measured;
        QString expected;
    };
    static QList<MetricRow> metricRows(const sim::LabDissemination& dissemination);
    /// What was measured and what the formula says, in per cent, and where the axis ends.
    static std::vector<RunChart::Line> chartLines(const sim::LabDissemination& dissemination,
                                                  double& end);
};

}  // namespace swimscope::gui
