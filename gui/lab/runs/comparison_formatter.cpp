#include "gui/lab/runs/comparison_formatter.h"

#include <QLocale>
#include <QRegularExpression>
#include <algorithm>
#include <cmath>
#include <optional>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

using sim::ComparisonSide;
using sim::CurvePoint;

double instantToSeconds(base::Instant instant) {
    return base::toSeconds(instant.time_since_epoch());
}

/// Returns the points of a cumulative counter.
std::vector<TimeSeries::Point> counterPoints(const ComparisonSide& side,
                                             std::uint64_t CurvePoint::*count) {
    std::vector<TimeSeries::Point> points;
    for (const CurvePoint& point : *side.curve) {
        const auto value = static_cast<double>(point.*count);
        points.push_back({instantToSeconds(point.at), value});
    }
    const auto value = static_cast<double>(side.now.*count);
    points.push_back({instantToSeconds(side.now.at), value});
    return points;
}

/// Returns a counter's rate per node per second, averaged over the second before each point.
std::vector<TimeSeries::Point> ratePoints(const ComparisonSide& side,
                                          std::uint64_t CurvePoint::*count) {
    constexpr double kWindow = 1;
    std::vector<TimeSeries::Point> points;
    sim::Curve all = *side.curve;
    all.push_back(side.now);
    std::size_t from = 0;
    for (std::size_t i = 1; i < all.size(); ++i) {
        while (from + 1 < i &&
               instantToSeconds(all[i].at) - instantToSeconds(all[from + 1].at) >= kWindow) {
            ++from;
        }
        const double nodeSeconds = all[i].nodeSeconds - all[from].nodeSeconds;
        if (nodeSeconds > 0 &&
            instantToSeconds(all[i].at) - instantToSeconds(all[from].at) >= kWindow / 2) {
            const double rate = static_cast<double>(all[i].*count - all[from].*count) / nodeSeconds;
            points.push_back({instantToSeconds(all[i].at), rate});
        }
    }
    return points;
}

std::vector<TimeSeries::Point> healthPoints(const ComparisonSide& side) {
    std::vector<TimeSeries::Point> points;
    for (const CurvePoint& point : *side.curve) {
        points.push_back({instantToSeconds(point.at), point.healthHigh, point.healthLow});
    }
    points.push_back({instantToSeconds(side.now.at), side.now.healthHigh});
    return points;
}

double ratePerNodeSecond(const ComparisonSide& side, std::uint64_t CurvePoint::*count) {
    return side.now.nodeSeconds > 0 ? static_cast<double>(side.now.*count) / side.now.nodeSeconds
                                    : 0;
}

using DetectionTimeField = std::optional<base::Duration> sim::KillDetection::*;

/// Returns the mean detection time in seconds of the killed nodes that have been detected so far.
/// If `all` is true, only failures that every node has detected are included.
std::optional<double> meanDetectionTime(const ComparisonSide& side, DetectionTimeField found,
                                        bool all = false) {
    double sum = 0;
    int count = 0;
    for (const sim::KillDetection& item : side.detections) {
        if (item.*found && (!all || item.detectedBy >= item.peerCount)) {
            sum += base::toSeconds(*(item.*found));
            ++count;
        }
    }
    return count == 0 ? std::nullopt : std::optional(sum / count);
}

QString formatDecimal(double value) {
    return QLocale().toString(value, 'f', value < 10 ? 2 : 1);
}

}  // namespace

std::vector<ComparisonFormatter::Preset> ComparisonFormatter::presets() {
    const auto item = [](const char* name, const char* value) {
        return OptionOverrides{{QLatin1String(name), QLatin1String(value)}};
    };
    return {
        {tr("Lifeguard disabled"),
         {{"awarenessMaxMultiplier", "1"},
          {"suspicionMaxTimeoutMult", "1"},
          {"buddySystem", "no"}}},
        {tr("Lifeguard without buddy system"), item("buddySystem", "no")},
        {tr("Gossip fanout 1"), item("gossipNodes", "1")},
        {tr("Gossip fanout 3"), item("gossipNodes", "3")},
        {tr("Gossip fanout 5"), item("gossipNodes", "5")},
        {tr("Suspicion multiplier 2"), item("suspicionMult", "2")},
        {tr("Suspicion multiplier 4"), item("suspicionMult", "4")},
        {tr("Suspicion multiplier 6"), item("suspicionMult", "6")},
        {tr("WAN timing"), item("timing", "wan")},
        {tr("Local timing"), item("timing", "local")},
    };
}

QString ComparisonFormatter::formatOverrides(const OptionOverrides& options) {
    for (const Preset& preset : presets()) {
        if (preset.options == options) {
            return preset.name;
        }
    }
    QStringList parts;
    for (auto it = options.begin(); it != options.end(); ++it) {
        parts << it.key() + QLatin1Char(' ') + it.value();
    }
    return TextFormat::joinList(parts);
}

OptionOverrides ComparisonFormatter::extractOverrides(const sim::LabComparison& comparison) {
    OptionOverrides options;
    for (const auto& [name, value] : comparison.options) {
        options.insert(QString::fromStdString(name), QString::fromStdString(value));
    }
    return options;
}

QString ComparisonFormatter::validateValue(const QString& name, const QString& value,
                                           const QString& currentValue) {
    static const QRegularExpression kTime(QStringLiteral("^\\d+(\\.\\d+)?(ms|s|m|h)$"));
    static const QRegularExpression kNumber(QStringLiteral("^\\d{1,9}$"));
    if (value.isEmpty()) {
        return tr("Missing value for %1 (this run uses %2).").arg(name, currentValue);
    }
    if (currentValue == QLatin1String("yes") || currentValue == QLatin1String("no")) {
        const bool fits = value == QLatin1String("yes") || value == QLatin1String("no");
        return fits ? QString() : tr("Invalid value for %1: expected yes or no.").arg(name);
    }
    if (kNumber.match(currentValue).hasMatch() && currentValue != QLatin1String("0")) {
        return kNumber.match(value).hasMatch()
                   ? QString()
                   : tr("Invalid value for %1: expected a whole number.").arg(name);
    }
    return kTime.match(value).hasMatch() || value == QLatin1String("0")
               ? QString()
               : tr("Invalid value for %1: expected a duration such as 500ms or 2s.").arg(name);
}

OptionOverrides ComparisonFormatter::parseOverrides(const QString& text,
                                                    const sim::LabOptions& known, QString& error) {
    static const QRegularExpression kBlank(QStringLiteral("\\s+"));
    OptionOverrides options;
    for (const QString& part : text.split(QLatin1Char(','), Qt::SkipEmptyParts)) {
        const QStringList parts = part.trimmed().split(kBlank, Qt::SkipEmptyParts);
        if (parts.isEmpty()) {
            continue;
        }
        const QString& name = parts.first();
        const QString value = parts.mid(1).join(QLatin1Char(' '));
        if (name == QLatin1String("timing")) {
            error = QStringList{"lan", "wan", "local"}.contains(value)
                        ? QString()
                        : tr("Invalid value for timing: expected lan, wan or local.");
        } else {
            const auto found = std::find_if(known.begin(), known.end(), [&name](const auto& item) {
                return item.first == name.toStdString();
            });
            error = found == known.end()
                        ? tr("Unknown option “%1”.").arg(name)
                        : validateValue(name, value, QString::fromStdString(found->second));
        }
        if (!error.isEmpty()) {
            return {};
        }
        options.insert(name, value);
    }
    error = options.isEmpty() ? tr("Enter at least one option and its value.") : QString();
    return options;
}

QString ComparisonFormatter::formatDifferences(const sim::LabComparison& comparison) {
    QStringList parts;
    for (const sim::OptionDifference& item : comparison.differences) {
        parts << tr("%1 %2 instead of %3")
                     .arg(QString::fromStdString(item.option), QString::fromStdString(item.variant),
                          QString::fromStdString(item.baseline));
    }
    return TextFormat::joinList(parts);
}

QString ComparisonFormatter::formatCount(std::uint64_t value) {
    return TextFormat::number(static_cast<qint64>(value));
}

QString ComparisonFormatter::formatCountDifference(std::uint64_t baseline, std::uint64_t variant) {
    if (baseline == variant) {
        return tr("same");
    }
    //: The difference between a metric of two runs.
    return baseline > variant ? tr("%1 more").arg(formatCount(baseline - variant))
                              : tr("%1 fewer").arg(formatCount(variant - baseline));
}

QString ComparisonFormatter::formatRateDifference(double baseline, double variant) {
    constexpr double kSame = 0.5;
    constexpr double kManyTimes = 100;
    if (variant <= 0) {
        return baseline <= 0 ? tr("same") : QString();
    }
    const double percent = 100 * (baseline / variant - 1);
    if (std::abs(percent) < kSame) {
        return tr("same");
    }
    if (percent > kManyTimes) {
        return tr("%1× as much").arg(formatDecimal(baseline / variant));
    }
    const QString text = QLocale().toString(std::abs(percent), 'f', 0);
    return percent > 0 ? tr("%1% more").arg(text) : tr("%1% less").arg(text);
}

QString ComparisonFormatter::formatTimeDifference(std::optional<double> baseline,
                                                  std::optional<double> variant) {
    constexpr double kSameTime = 0.005;
    if (!baseline || !variant) {
        return {};
    }
    if (std::abs(*baseline - *variant) < kSameTime) {
        return tr("same");
    }
    const QString text = formatDecimal(std::abs(*baseline - *variant));
    return *baseline > *variant ? tr("%1 s later").arg(text) : tr("%1 s earlier").arg(text);
}

std::vector<ComparisonFormatter::MetricRow> ComparisonFormatter::metricRows(
    const sim::LabComparison& comparison) {
    const ComparisonSide& baseline = comparison.baseline;
    const ComparisonSide& variant = comparison.variant;
    std::vector<MetricRow> all;
    const auto counted = [&](const QString& name, std::uint64_t CurvePoint::*member) {
        all.push_back({name, formatCount(baseline.now.*member), formatCount(variant.now.*member),
                       formatCountDifference(baseline.now.*member, variant.now.*member)});
    };
    const auto rate = [&](const QString& name, std::uint64_t CurvePoint::*member, bool bytes) {
        const double baselineValue = ratePerNodeSecond(baseline, member);
        const double variantValue = ratePerNodeSecond(variant, member);
        const auto text = [bytes](double value) {
            return bytes ? TextFormat::byteSize(std::llround(value)) : formatDecimal(value);
        };
        all.push_back({name, text(baselineValue), text(variantValue),
                       formatRateDifference(baselineValue, variantValue)});
    };
    const auto time = [&](const QString& name, DetectionTimeField found, bool requireAll) {
        const auto baselineValue = meanDetectionTime(baseline, found, requireAll);
        const auto variantValue = meanDetectionTime(variant, found, requireAll);
        const auto text = [](const std::optional<double>& seconds) {
            return seconds ? tr("%1 s").arg(formatDecimal(*seconds)) : TextFormat::placeholder();
        };
        all.push_back({name, text(baselineValue), text(variantValue),
                       formatTimeDifference(baselineValue, variantValue)});
    };
    counted(tr("False positives"), &CurvePoint::falseDeaths);
    counted(tr("False positives (healthy nodes)"), &CurvePoint::healthyNodeFalseDeaths);
    counted(tr("Suspicions"), &CurvePoint::suspicions);
    counted(tr("Refutations"), &CurvePoint::refutations);
    time(tr("Mean time to first suspicion"), &sim::KillDetection::suspected, false);
    time(tr("Mean time to first detection"), &sim::KillDetection::firstDead, false);
    time(tr("Mean time to detection by all nodes"), &sim::KillDetection::lastDead, true);
    rate(tr("UDP packets/s per node"), &CurvePoint::datagrams, false);
    rate(tr("Bytes/s per node"), &CurvePoint::bytes, true);
    all.push_back({tr("Mean health score (0 is healthy)"), formatDecimal(baseline.now.healthHigh),
                   formatDecimal(variant.now.healthHigh), QString()});
    return all;
}

QString ComparisonFormatter::headline(const sim::LabComparison& comparison) {
    const std::uint64_t baseline = comparison.baseline.now.falseDeaths;
    const std::uint64_t variant = comparison.variant.now.falseDeaths;
    if (baseline != variant) {
        return tr("%n false positive(s) vs. %1 in the other run", nullptr,
                  static_cast<int>(baseline))
            .arg(formatCount(variant));
    }
    const auto baselineValue =
        meanDetectionTime(comparison.baseline, &sim::KillDetection::firstDead);
    const auto variantValue = meanDetectionTime(comparison.variant, &sim::KillDetection::firstDead);
    if (baselineValue && variantValue && std::abs(*baselineValue - *variantValue) >= 0.05) {
        return tr("Mean time to first detection: %1 s vs. %2 s in the other run")
            .arg(formatDecimal(*baselineValue), formatDecimal(*variantValue));
    }
    if (comparison.baseline.now.suspicions != comparison.variant.now.suspicions) {
        return tr("%n suspicion(s) vs. %1 in the other run", nullptr,
                  static_cast<int>(comparison.baseline.now.suspicions))
            .arg(formatCount(comparison.variant.now.suspicions));
    }
    return tr("No difference in failure detection so far");
}

QString ComparisonFormatter::comparabilityWarning(const sim::LabComparison& comparison) {
    QStringList parts;
    constexpr double kMinReportedLag = 0.5;
    const double behind = base::toSeconds(comparison.lag);
    if (behind >= kMinReportedLag) {
        parts << tr("The other run is %1 s behind and is catching up.").arg(formatDecimal(behind));
    }
    if (comparison.skippedPacketActions > 0) {
        parts << tr("%n manual message drop(s) or delay(s) did not apply to the other run.",
                    nullptr, static_cast<int>(comparison.skippedPacketActions));
    }
    for (const base::Phrase& problem : comparison.problems) {
        parts << tr("Cannot apply an action to the other run: %1.").arg(translatePhrase(problem));
    }
    return parts.join(QLatin1Char(' '));
}

std::vector<ComparisonFormatter::ChartSpec> ComparisonFormatter::chartSpecs() {
    const auto whole = [](double value) {
        return value == std::floor(value) ? formatCount(static_cast<std::uint64_t>(value))
                                          : QLocale().toString(value, 'g', 3);
    };
    const auto fine = [](double value) { return QLocale().toString(value, 'g', 3); };
    const auto bytes = [](double value) { return TextFormat::byteSize(std::llround(value)); };
    const auto counts = [](std::uint64_t CurvePoint::*member) {
        return [member](const ComparisonSide& side) { return counterPoints(side, member); };
    };
    const auto rates = [](std::uint64_t CurvePoint::*member) {
        return [member](const ComparisonSide& side) { return ratePoints(side, member); };
    };
    return {
        {tr("False positives"), whole, 3, counts(&CurvePoint::falseDeaths)},
        {tr("Suspicions"), whole, 3, counts(&CurvePoint::suspicions)},
        {tr("Refutations"), whole, 3, counts(&CurvePoint::refutations)},
        {tr("Mean health score"), fine, 1, healthPoints},
        {tr("UDP packets/s per node"), fine, 3, rates(&CurvePoint::datagrams)},
        {tr("Bytes/s per node"), bytes, 300, rates(&CurvePoint::bytes)},
    };
}

sim::StartComparison makeComparisonCommand(const OptionOverrides& options) {
    sim::StartComparison command;
    for (auto it = options.begin(); it != options.end(); ++it) {
        command.options[it.key().toStdString()] = it.value().toStdString();
    }
    return command;
}

}  // namespace swimscope::gui
