#pragma once

#include <QCoreApplication>
#include <QMap>
#include <QString>
#include <QStringList>
#include <functional>
#include <vector>

#include "engine/sim/frame/lab_frame.h"
#include "engine/sim/timeline/lab_command.h"
#include "gui/widgets/charts/time_series.h"

namespace swimscope::gui {

using OptionOverrides = QMap<QString, QString>;

/// Returns the command that starts a second run with these options.
sim::StartComparison makeComparisonCommand(const OptionOverrides& options);

/// Builds the text, metrics and chart data for a comparison of two runs.
class ComparisonFormatter {
    Q_DECLARE_TR_FUNCTIONS(ComparisonFormatter)

public:
    /// A named set of option overrides.
    struct Preset {
        QString name;
        OptionOverrides options;
    };
    /// Returns the predefined option sets, excluding the custom entry.
    static std::vector<Preset> presets();
    /// Returns the name of the matching preset, or else a list of the options and their values.
    static QString formatOverrides(const OptionOverrides& options);
    static OptionOverrides extractOverrides(const sim::LabComparison& comparison);
    /// Parses text such as "suspicionMult 6, gossipNodes 1". `known` lists the valid options with
    /// their current values. On failure, sets `error` to the first problem and returns an empty
    /// map.
    static OptionOverrides parseOverrides(const QString& text, const sim::LabOptions& known,
                                          QString& error);
    /// Lists the options that differ, for example "gossipNodes 1 instead of 3".
    static QString formatDifferences(const sim::LabComparison& comparison);

    /// One row of the metrics table.
    struct MetricRow {
        QString name;
        QString baseline;
        QString variant;
        /// Text that describes how the metric differs between the current run and the comparison
        /// run.
        QString difference;
    };
    static std::vector<MetricRow> metricRows(const sim::LabComparison& comparison);
    /// Returns a one-line summary, for example "12 false positives vs. 0 in the other run".
    static QString headline(const sim::LabComparison& comparison);
    /// Returns a warning if the second simulation, which repeats the current run with other
    /// options, lags behind or could not repeat all injected faults and other actions. Otherwise
    /// returns an empty string.
    static QString comparabilityWarning(const sim::LabComparison& comparison);

    /// Title, value format and data source of one chart.
    struct ChartSpec {
        QString title;
        ValueFormat format;
        double minUpperBound = 1;
        /// Extracts the chart's points from one run.
        std::function<std::vector<TimeSeries::Point>(const sim::ComparisonSide&)> points;
    };
    static std::vector<ChartSpec> chartSpecs();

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
