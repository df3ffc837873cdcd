#pragma once

#include <QCoreApplication>
#include <QMap>
#include <QString>
#include <QStringList>
#include <functional>
#include <vector>

#include "engine/sim/frame/lab_frame.h"
#include "gui/lab/runs/run_chart.h"

namespace swimscope::gui {

using OptionOverrides = QMap<QString, QString>;

/// What a comparison says, in words and figures.
class ComparisonFormatter {
    Q_DECLARE_TR_FUNCTIONS(ComparisonFormatter)

public:
    /// A ready choice of options.
    struct Preset {
        QString name;
        OptionOverrides options;
    };
    /// Without the one that leaves the choice to the person.
    static std::vector<Preset> presets();
    /// A preset's name where there is one, else the options themselves.
    static QString formatOverrides(const OptionOverrides& options);
    static OptionOverrides extractOverrides(const sim::LabComparison& comparison);
    /// "suspicionMult 6, gossipNodes 1" as options; the first thing that is wrong with it, in one
    /// sentence, goes to `wrong`. `known` are those that there are, with the values of this run.
    static OptionOverrides parseOverrides(const QString& text, const sim::LabOptions& known,
                                          QString& error);
    /// "gossipNodes 1 instead of 3".
    static QString formatDifferences(const sim::LabComparison& comparison);

    /// One line of the counters.
    struct MetricRow {
        QString name;
        QString baseline;
        QString variant;
        /// How this run differs from the other.
        QString difference;
    };
    static std::vector<MetricRow> metricRows(const sim::LabComparison& comparison);
    /// "12 false deaths against 0."
    static QString headline(const sim::LabComparison& comparison);
    /// What keeps the two from being comparable just now; empty for nothing.
    static QString caveat(const sim::LabComparison& comparison);

    /// What one of the charts shows.
    struct ChartSpec {
        QString title;
        RunChart::Format format;
        double minUpperBound = 1;
        /// The values of one run.
        std::function<std::vector<RunChart::Point>(const sim::ComparisonSide&)> points;
    };
    static std::vector<ChartSpec> charts();

private:
    static QString validateValue(const QString& name, const QString& value,
                                 const QString& currentValue);
    static QString formatCount(std::uint64_t value);
    static QString formatCountDifference(std::uint64_t baseline, std::uint64_t variant);
    static QString formatRateDifference(double baseline, double variant);
    static QString formatTimeDifference(std::optional<double> baseline,
                                        std::optional<double> variant);
};

}  // namespace swimscope::gui
