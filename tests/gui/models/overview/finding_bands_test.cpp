#include "gui/models/overview/finding_bands.h"

#include "gui/models/overview/overview_text.h"
#include "tests/gui/support/summary_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class FindingBandsTest : public QObject {
    Q_OBJECT

    using Cause = swimscope::diagnosis::CauseCode;
    using Level = swimscope::diagnosis::Severity;

    /// One pixel is one second, and each label is 200 pixels wide.
    static FindingBands layOut(const SummaryBuilder& builder, int maxRows = 3) {
        return layOutFindings(builder.build(), {builder.build().range, 0, 600},
                              builder.build().observed.back().from, maxRows,
                              [](const QString&, const QString&) { return 200.0; });
    }
    static QString labeledSubjects(const FindingBands& result) {
        QStringList subjects;
        for (const FindingBand& band : result.bands) {
            if (!band.title.isEmpty()) {
                subjects << QString::fromStdString(band.span->finding.subject);
            }
        }
        return subjects.join(' ');
    }

private Q_SLOTS:
    void labelsShortBandsOnTheSideThatHasRoom() {
        SummaryBuilder builder;
        builder.finding(Cause::Dead, "a", Level::Critical, 10, 11)
            .finding(Cause::Dead, "b", Level::Critical, 20, 400)
            .finding(Cause::Dead, "c", Level::Critical, 599, 600);
        const FindingBands result = layOut(builder);
        QCOMPARE(labeledSubjects(result), "a c b");
        QCOMPARE(result.labeledRowCount, 2);
        QCOMPARE(result.bands[0].labelLeft, result.bands[0].right);
        QCOMPARE(result.bands[1].labelRight, result.bands[1].left);
        QCOMPARE(result.bands[2].labelLeft, result.bands[2].left);
    }

    void labelsIncidentsBeforeSymptomsAndInfoFindings() {
        SummaryBuilder builder;
        builder.finding(Cause::Suspected, "symptom", Level::Critical, 0, 500)
            .supersededBy(Cause::Dead)
            .finding(Cause::Restarting, "info1", Level::Info, 0, 600)
            .finding(Cause::Replaced, "info2", Level::Info, 10, 600)
            .finding(Cause::Dead, "incident", Level::Warning, 300, 310);
        QCOMPARE(labeledSubjects(layOut(builder)), "incident info1");
        QCOMPARE(layOut(builder).unlabeledCount, 2);
        QCOMPARE(labeledSubjects(layOut(builder, 1)), "incident");
    }

    void sharesALabelBetweenConcurrentWarningsWithOneCause() {
        SummaryBuilder builder;
        builder.finding(Cause::PacketLoss, "a", Level::Warning, 10, 100)
            .finding(Cause::PacketLoss, "b", Level::Warning, 20, 90)
            .finding(Cause::PacketLoss, "c", Level::Warning, 350, 360);
        const FindingBands result = layOut(builder);
        QCOMPARE(labeledSubjects(result), "a c");
        QVERIFY(result.bands[0].title.endsWith("(+1 similar)"));
    }

    void endsAFindingAtItsLastObservation() {
        SummaryBuilder builder;
        builder.finding(Cause::Dead, "a", Level::Critical, 50, 100)
            .gap(100, 200)
            .finding(Cause::Dead, "b", Level::Critical, 300, 600);
        const FindingBands result = layOut(builder);
        QCOMPARE(labeledSubjects(result), "a b");
        const FindingBand& ended = result.bands[0];
        QVERIFY(ended.timeText.contains(" for 50"));
        QVERIFY(OverviewText::describeBand(ended).contains("active when last observed"));
        const FindingBand& active = result.bands[1];
        QVERIFY(active.timeText.startsWith("since "));
        QVERIFY(OverviewText::describeBand(active).contains(", active\n"));
    }
};

SWIMSCOPE_GUI_TEST(FindingBandsTest)
#include "finding_bands_test.moc"
