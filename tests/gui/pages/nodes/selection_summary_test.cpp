#include "gui/pages/nodes/selection_summary.h"

#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>

#include "gui/models/nodes/node_table_model.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class SelectionSummaryTest : public QObject {
    Q_OBJECT

    NodeTableModel m_model;
    EventBuilder m_builder;

private Q_SLOTS:
    void initTestCase() {
        m_model.apply(m_builder.joined("web-1").joined("db-1").suspected("db-1", "web-1").take());
    }

    void showsOnlyWhileTheDetailsAreClosed() {
        SelectionSummary summary(m_model);
        summary.setNode("web-1");
        QVERIFY(summary.isHidden());
        summary.setDetailsOpen(false);
        QVERIFY(!summary.isHidden());
        summary.setNode("nobody");
        QVERIFY(summary.isHidden());
    }

    void namesTheSuccessorOfAReplacedNode() {
        auto status = std::make_shared<swimscope::diagnosis::ClusterStatus>(
            *swimscope::gui::test::StatusBuilder().deadWithoutAddress("old").build());
        status->successors = {{"old", "new"}};
        NodeTableModel model;
        model.apply(EventBuilder().add(swimscope::events::StatusUpdated{status}).take());
        SelectionSummary summary(model);
        summary.setDetailsOpen(false);
        summary.setNode("old");
        QVERIFY(summary.findChild<QLabel*>("summaryMessage")->text().contains("Replaced by new."));
    }

    void summarizesSelectedNode() {
        SelectionSummary summary(m_model);
        summary.setDetailsOpen(false);
        summary.setNode("web-1");
        const auto* message = summary.findChild<QLabel*>("summaryMessage");
        QVERIFY(message->text().contains("10.0.0.1:7946"));
        summary.setNode("db-1");
        summary.tick(m_builder.now() + 1000ms);
        QCOMPARE(summary.findChild<QLabel*>("summaryName")->text(), QStringLiteral("db-1"));
        QCOMPARE(message->textFormat(), Qt::PlainText);
        QVERIFY2(message->text().startsWith("Suspect for"), qPrintable(message->text()));
        QCOMPARE(summary.property("banner").toString(), QStringLiteral("suspect"));
    }

    void opensTheDetails() {
        SelectionSummary summary(m_model);
        summary.setDetailsOpen(false);
        summary.setNode("web-1");
        QSignalSpy requested(&summary, &SelectionSummary::detailsRequested);
        summary.findChild<QPushButton*>("summaryDetails")->click();
        QCOMPARE(requested.count(), 1);
        QCOMPARE(findUnnamedWidgets(summary).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(SelectionSummaryTest)
#include "selection_summary_test.moc"
