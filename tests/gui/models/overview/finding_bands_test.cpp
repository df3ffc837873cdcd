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
    static FindingBands layOut(const SummaryBuilder& builder, int maxRows = 3, bool isLive = true) {
        return layOutFindings(builder.build(), {builder.build().range, 0, 600}, isLive, maxRows,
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

    void labelsCriticalFindingsAndOmitsInfoFindings() {
        SummaryBuilder builder;
        builder.finding(Cause::Dead, "info", Level::Info, 0, 600)
            .finding(Cause::Dead, "a", Level::Warning, 0, 600)
            .finding(Cause::Dead, "b", Level::Warning, 0, 600)
            .finding(Cause::Partition, "c", Level::Critical, 300, 310)
            .finding(Cause::NoQuorum, "d", Level::Critical, 305, 310);
        const FindingBands result = layOut(builder, 1);
        QCOMPARE(labeledSubjects(result), "c d");
        QCOMPARE(result.bands.size(), 4U);
        QVERIFY2(result.bands[2].row != result.bands[3].row, "Each band must be clickable");
    }

    void endsAFindingAtItsLastObservation() {
        SummaryBuilder builder;
        builder.finding(Cause::Dead, "a", Level::Critical, 550, 600);
        const FindingBand ended = layOut(builder, 3, /*isLive=*/false).bands[0];
        QVERIFY(ended.timeText.contains(", lasted at least 50"));
        QVERIFY(OverviewText::describeBand(ended).contains("active when last observed"));
        const FindingBand active = layOut(builder).bands[0];
        QVERIFY(active.timeText.startsWith("began at "));
        QVERIFY(OverviewText::describeBand(active).contains(", active\n"));
    }
};

SWIMSCOPE_GUI_TEST(FindingBandsTest)
#include "finding_bands_test.moc"
