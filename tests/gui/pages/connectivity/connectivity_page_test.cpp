#include "gui/pages/connectivity/connectivity_page.h"

#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QSignalSpy>

#include "gui/models/connectivity/connectivity_model.h"
#include "gui/pages/connectivity/connectivity_matrix.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ConnectivityPageTest : public QObject {
    Q_OBJECT

    using Verdict = poller::LinkProbed::Verdict;

    static void addProbeResult(EventBuilder& builder, const std::string& from,
                               const std::string& to, Verdict verdict) {
        poller::LinkProbed probed;
        probed.from = from;
        probed.to = to;
        probed.verdict = verdict;
        builder.add(poller::PollerEvent{probed});
    }

private Q_SLOTS:
    void measuresOnDemand() {
        ConnectivityModel model;
        ConnectivityPage view(model);
        view.show();
        QVERIFY(view.findChild<QLabel*>("connectivityEmpty")->isVisible());
        QSignalSpy requested(&view, &ConnectivityPage::measureRequested);
        view.findChild<QPushButton*>("emptyMeasure")->click();
        QCOMPARE(requested.count(), 1);
        view.setUnavailableReason("the cluster does not use UDP");
        QCOMPARE(view.findChild<QLabel*>("connectivityEmpty")->text(),
                 QString("the cluster does not use UDP"));
        QVERIFY(!view.findChild<QPushButton*>("emptyMeasure")->isVisible());
        QVERIFY(!view.findChild<QPushButton*>("measureLinks")->isEnabled());
    }

    void showsProgressAndFailureReason() {
        ConnectivityModel model;
        ConnectivityPage view(model);
        view.show();
        const auto& note = *view.findChild<QLabel*>("connectivityEmpty");
        const auto& again = *view.findChild<QPushButton*>("measureLinks");
        model.beginMeasurement(3);
        QVERIFY2(note.text().startsWith("Measuring"), qPrintable(note.text()));
        QVERIFY(!again.isEnabled());
        QVERIFY(!again.toolTip().isEmpty());
        EventBuilder builder;
        model.apply(builder.commandResult(3, /*ok=*/false, "no node responds to pings").take());
        QVERIFY2(note.text().contains("no node responds to pings"), qPrintable(note.text()));
        QVERIFY(note.isVisible());
        QVERIFY(again.isEnabled());
    }

    void countsUnmeasurablePairsSeparately() {
        ConnectivityModel model;
        ConnectivityPage view(model);
        view.show();
        const auto& progress = *view.findChild<QLabel*>("linksProgress");
        model.beginMeasurement(3);
        EventBuilder builder;
        addProbeResult(builder, "a", "b", Verdict::Reachable);
        model.apply(builder.take());
        QCOMPARE(progress.text(), QStringLiteral("Measuring: 1 of 2 pairs"));
        addProbeResult(builder, "b", "a", Verdict::HelperUnresponsive);
        model.apply(builder.commandResult(3, /*ok=*/true, "done").take());
        QCOMPARE(progress.text(), QStringLiteral("1 of 2 pairs (1 could not be measured)"));
    }

    void showsTheWholeLegendOnASmallPage() {
        ConnectivityModel model;
        ConnectivityPage view(model);
        view.resize(750, 320);
        view.show();
        EventBuilder builder;
        addProbeResult(builder, "a", "b", Verdict::Reachable);
        model.apply(builder.take());
        QCoreApplication::processEvents();
        for (const QLabel* caption : view.findChildren<QLabel*>("linkKeyCaption")) {
            QVERIFY(caption->isVisible());
            QTRY_VERIFY(caption->width() >= caption->sizeHint().width());
        }
    }

    void explainsTheMissingLinksOfAPartition() {
        ConnectivityModel model;
        ConnectivityPage view(model);
        view.show();
        const auto& note = *view.findChild<QLabel*>("linksPartitionNote");
        const auto& title = *view.findChild<QLabel*>("failedProbesTitle");
        auto status = std::make_shared<diagnosis::ClusterStatus>(*StatusBuilder().build());
        status->partitions = {{"a", "b"}, {"c"}};
        EventBuilder builder;
        addProbeResult(builder, "a", "b", Verdict::Reachable);
        model.apply(builder.add(events::StatusUpdated{status}).take());
        QVERIFY(note.isVisible());
        QCOMPARE(title.text(), "Failed probes");
        model.apply(builder.add(events::StatusUpdated{StatusBuilder().build()}).take());
        QVERIFY(!note.isVisible());
        QCOMPARE(title.text(), "Failed probes (0)");
    }

    void selectsFailedProbeFirst() {
        ConnectivityModel model;
        ConnectivityPage view(model);
        view.resize(1000, 600);
        view.show();
        EventBuilder builder;
        addProbeResult(builder, "a", "b", Verdict::Reachable);
        addProbeResult(builder, "b", "a", Verdict::Unreachable);
        addProbeResult(builder, "a", "c", Verdict::Reachable);
        model.apply(builder.take());
        QCOMPARE(view.findChild<QListWidget*>("failedProbes")->count(), 1);
        QCOMPARE(view.findChild<QListWidget*>("failedProbes")->item(0)->text(),
                 QStringLiteral("b → a"));
        QCOMPARE(view.findChild<QLabel*>("linkPair")->text(), QStringLiteral("b to a"));
        QCOMPARE(view.findChild<QLabel*>("linkReverse")->text(), QStringLiteral("reachable"));
        QCOMPARE(view.findChild<QLabel*>("linksProgress")->text(), QStringLiteral("3 of 6 pairs"));
        QCOMPARE(view.rowContext().members, (NodeNames{"a", "b"}));
        QCOMPARE(view.exportRows(TablePage::RowScope::Selected).count, 1);
        QCOMPARE(view.exportRows(TablePage::RowScope::Visible).count, 3);
        QCOMPARE(findUnnamedWidgets(view).join('\n'), QString());
    }

    void ordersByPartitionGroupAndKeepsTheSelection() {
        ConnectivityModel model;
        ConnectivityPage view(model);
        view.show();
        EventBuilder builder;
        addProbeResult(builder, "a", "c", Verdict::Reachable);
        addProbeResult(builder, "b", "d", Verdict::Reachable);
        model.apply(builder.take());
        view.selectPair("b", "d");
        model.apply(builder
                        .add(events::StatusUpdated{
                            StatusBuilder().partitionGroups({{"a", "c"}, {"b", "d"}})})
                        .take());
        const auto& matrix = *view.findChild<ConnectivityMatrix*>();
        QCOMPARE(matrix.columnName(1), NodeName("c"));
        QCOMPARE(matrix.selectedColumn(), 2);
        QVERIFY(matrix.cellRect(0, 2).left() > matrix.cellRect(0, 1).right() + 1);
        model.apply(builder.add(events::StatusUpdated{StatusBuilder()}).take());
        QCOMPARE(matrix.selectedColumn(), 1);
    }
};

SWIMSCOPE_GUI_TEST(ConnectivityPageTest)
#include "connectivity_page_test.moc"
