#include "gui/lab/runs/dissemination_formatter.h"

#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_disseminations.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

namespace sim = swimscope::sim;
namespace test = swimscope::gui::test;
using swimscope::gui::DisseminationFormatter;
using swimscope::gui::Glyph;
using swimscope::gui::LabModel;

class DisseminationFormatterTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void describesStartMark() {
        LabModel model;
        model.setFrame(test::labFrame(9));
        const sim::TimelineMark suspicion{test::labSecond(2), 7, sim::TimelineMarkKind::Suspected,
                                          3, 5};
        QCOMPARE(DisseminationFormatter::describeUpdate(model, suspicion, {}),
                 QStringLiteral("n-05 suspected n-03"));
        QCOMPARE(DisseminationFormatter::glyph(suspicion.kind), Glyph::Suspect);
        const sim::TimelineMark touch{test::labSecond(2), 7, sim::TimelineMarkKind::OtherFault, 3,
                                      0};
        QVERIFY(DisseminationFormatter::describeUpdate(model, touch, {}).isEmpty());
        QCOMPARE(DisseminationFormatter::describeUpdate(model, touch, QStringLiteral("hello")),
                 QStringLiteral("Broadcast from n-03: hello"));
    }

    void everyKindHasTitle() {
        LabModel model;
        model.setFrame(test::labFrame(9));
        auto dissemination = test::labDissemination();
        dissemination->subject = 4;
        for (const auto kind :
             {sim::UpdateKind::Alive, sim::UpdateKind::Suspect, sim::UpdateKind::Dead,
              sim::UpdateKind::Left, sim::UpdateKind::Text, sim::UpdateKind::Meta}) {
            dissemination->kind = kind;
            QVERIFY(DisseminationFormatter::title(model, *dissemination)
                        .contains(QStringLiteral("n-0")));
        }
    }

    void describesProgress() {
        auto dissemination = test::labDissemination();
        QVERIFY(DisseminationFormatter::formatProgress(*dissemination)
                    .startsWith(QStringLiteral("Received by 40 of 40")));
        dissemination->informed = 30;
        QVERIFY(DisseminationFormatter::formatProgress(*dissemination)
                    .endsWith(QStringLiteral("(dissemination has ended)")));
        dissemination->supersededCount = 4;
        QVERIFY(DisseminationFormatter::formatProgress(*dissemination)
                    .contains(QStringLiteral("4 received a newer update")));
        dissemination->searchProgress = 0.25;
        QVERIFY(
            DisseminationFormatter::formatProgress(*dissemination).contains(QStringLiteral("25%")));
        dissemination->notFound = true;
        QVERIFY(DisseminationFormatter::formatProgress(*dissemination)
                    .contains(QStringLiteral("branch")));
    }

    void metricsIncludePredictedValues() {
        const auto metrics = DisseminationFormatter::metricRows(*test::labDissemination());
        QCOMPARE(metrics[0].measured, QStringLiteral("0.38 s"));
        QCOMPARE(metrics[0].expected, QStringLiteral("0.24 s"));
        QCOMPARE(metrics[4].measured, QStringLiteral("8.0"));
        QCOMPARE(metrics[4].expected, QStringLiteral("at most 8"));
    }

    void missingMetricsShowDash() {
        auto dissemination = test::labDissemination();
        dissemination->transmissions.reset();
        dissemination->timeToAll.reset();
        const auto metrics = DisseminationFormatter::metricRows(*dissemination);
        QCOMPARE(metrics[2].measured, QStringLiteral("–"));
        QCOMPARE(metrics[3].measured, QStringLiteral("–"));
    }

    void linesEndAtAxisEnd() {
        double end = 0;
        const auto lines = DisseminationFormatter::chartLines(*test::labDissemination(), end);
        QCOMPARE(lines.size(), std::size_t(2));
        QVERIFY(end > 0.78);
        QCOMPARE(lines[0].points.front().value.value(), 2.5);
        QCOMPARE(lines[0].points.back().value.value(), 100.0);
        QCOMPARE(lines[0].points.back().seconds, end);
        QVERIFY(lines[0].kind == swimscope::gui::TimeSeries::Kind::Steps);
        QVERIFY(lines[1].points.back().seconds <= end);
    }

    void formulaIncludesParameters() {
        auto dissemination = test::labDissemination();
        const QString formula = DisseminationFormatter::formatPredictionFormula(*dissemination);
        QVERIFY(formula.contains(QStringLiteral("1 / (1 + 39 e^(-3 t / 0.2 s))")));
        QVERIFY(!formula.contains(QStringLiteral("exceeds the limit")));
        dissemination->transmissions = 10'000;
        QVERIFY(DisseminationFormatter::formatPredictionFormula(*dissemination)
                    .contains(QStringLiteral("transmissions exceeds the limit")));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(DisseminationFormatterTest)
#include "dissemination_formatter_test.moc"
