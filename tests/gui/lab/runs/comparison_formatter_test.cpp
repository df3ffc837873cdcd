#include "gui/lab/runs/comparison_formatter.h"

#include <QtTest>

#include "tests/gui/support/lab_comparisons.h"
#include "tests/gui/support/test_program.h"

namespace {

namespace sim = swimscope::sim;
namespace test = swimscope::gui::test;
using swimscope::gui::ComparisonFormatter;
using swimscope::gui::OptionOverrides;

QString parseError(const QString& text) {
    QString error;
    ComparisonFormatter::parseOverrides(text, test::labOptions(), error);
    return error;
}

class ComparisonFormatterTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void parsesOptionsByName() {
        QString error;
        const auto options = ComparisonFormatter::parseOverrides(
            QStringLiteral("suspicionMult 6, timing wan"), test::labOptions(), error);
        QVERIFY(error.isEmpty());
        const OptionOverrides expected{{"suspicionMult", "6"}, {"timing", "wan"}};
        QCOMPARE(options, expected);
    }

    void reportsInvalidOptions() {
        QCOMPARE(parseError(QStringLiteral("probeColor 1")),
                 QStringLiteral("Unknown option “probeColor”."));
        QCOMPARE(parseError(QStringLiteral("suspicionMult")),
                 QStringLiteral("Missing value for suspicionMult (this run uses 4)."));
        QCOMPARE(parseError(QStringLiteral("suspicionMult many")),
                 QStringLiteral("Invalid value for suspicionMult: expected a whole number."));
        QCOMPARE(parseError(QStringLiteral("buddySystem off")),
                 QStringLiteral("Invalid value for buddySystem: expected yes or no."));
        QVERIFY(!parseError(QStringLiteral("probeInterval soon")).isEmpty());
        QVERIFY(!parseError(QStringLiteral("timing slow")).isEmpty());
        QVERIFY(!parseError(QString()).isEmpty());
        QVERIFY(parseError(QStringLiteral("probeInterval 500ms")).isEmpty());
        QVERIFY(parseError(QStringLiteral("deadNodeReclaimTime 5s")).isEmpty());
    }

    void recognizesPresetFromOptions() {
        for (const auto& preset : ComparisonFormatter::presets()) {
            QCOMPARE(ComparisonFormatter::formatOverrides(preset.options), preset.name);
        }
        QCOMPARE(ComparisonFormatter::formatOverrides({{"gossipNodes", "2"}}),
                 QStringLiteral("gossipNodes 2"));
    }

    void headlineShowsMainDifference() {
        auto comparison = test::labComparison(12, 0);
        QVERIFY(ComparisonFormatter::headline(*comparison).startsWith(QStringLiteral("12 ")));
        comparison = test::labComparison(0, 0);
        QCOMPARE(ComparisonFormatter::headline(*comparison),
                 QStringLiteral("No difference in failure detection so far"));
        comparison->variant.now.suspicions = 7;
        QVERIFY(ComparisonFormatter::headline(*comparison).contains(QStringLiteral("7")));
    }

    void formatsDifferences() {
        auto comparison = test::labComparison(2, 12);
        comparison->variant.now.datagrams *= 3;
        const auto metrics = ComparisonFormatter::metricRows(*comparison);
        QCOMPARE(metrics[0].difference, QStringLiteral("10 fewer"));
        QCOMPARE(metrics[2].difference, QStringLiteral("same"));
        QCOMPARE(metrics[7].difference, QStringLiteral("67% less"));
        QCOMPARE(metrics[4].difference, QString());
    }

    void detectionTimesAreMeans() {
        auto comparison = test::labComparison(0, 0);
        sim::KillDetection kill;
        kill.host = 3;
        kill.peerCount = 9;
        kill.detectedBy = 9;
        kill.firstDead = std::chrono::seconds(4);
        kill.lastDead = std::chrono::seconds(6);
        comparison->baseline.detections = {kill};
        kill.firstDead = std::chrono::seconds(5);
        comparison->variant.detections = {kill};
        const auto metrics = ComparisonFormatter::metricRows(*comparison);
        QCOMPARE(metrics[5].baseline, QStringLiteral("4.00 s"));
        QCOMPARE(metrics[5].difference, QStringLiteral("1.00 s earlier"));
        QVERIFY(ComparisonFormatter::headline(*comparison).contains(QStringLiteral("4.00 s")));
    }

    void chartsShowPerSecondRates() {
        const auto comparison = test::labComparison(6, 0);
        for (const auto& chart : ComparisonFormatter::chartSpecs()) {
            const auto points = chart.points(comparison->baseline);
            QVERIFY(points.size() > 50);
            QVERIFY(!chart.format(points.back().value.value()).isEmpty());
        }
        const auto rates = ComparisonFormatter::chartSpecs()[4].points(comparison->baseline);
        QCOMPARE(rates.front().value.value(), 10.0);
        QCOMPARE(rates[30].value.value(), 10.0);
    }

    void warnsWhenOtherRunLags() {
        auto comparison = test::labComparison(0, 0);
        QVERIFY(ComparisonFormatter::comparabilityWarning(*comparison).isEmpty());
        comparison->lag = std::chrono::seconds(3);
        QVERIFY(ComparisonFormatter::comparabilityWarning(*comparison)
                    .contains(QStringLiteral("3.00 s behind")));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(ComparisonFormatterTest)
#include "comparison_formatter_test.moc"
