#include "gui/views/session_pages.h"

#include <QPushButton>
#include <QSignalSpy>

#include "gui/models/beliefs_model.h"
#include "gui/models/event_log_model.h"
#include "gui/models/findings_model.h"
#include "gui/models/links_model.h"
#include "gui/models/message_log_model.h"
#include "gui/models/node_table_model.h"
#include "gui/models/session_status.h"
#include "gui/views/beliefs_view.h"
#include "gui/views/events_view.h"
#include "gui/views/findings_view.h"
#include "gui/views/links_view.h"
#include "gui/views/messages_view.h"
#include "gui/views/nodes_view.h"
#include "gui/views/view_rail.h"
#include "tests/gui/support/pictures.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::findUnnamedWidgets;

class SessionPagesTest : public QObject {
    Q_OBJECT

    NodeTableModel m_nodes;
    MemberViewsModel m_memberViews;
    ConnectivityModel m_links;
    FindingsModel m_findings;
    EventLogModel m_events;
    MessageLogModel m_messages;
    SessionStatus m_status;

private Q_SLOTS:
    void showsSelectedPage() {
        SessionPages pages(
            {m_nodes, m_memberViews, m_links, m_findings, m_events, m_messages, m_status});
        pages.show();
        QVERIFY(pages.nodes().isVisible());
        pages.setView(SideBar::Events);
        QVERIFY(pages.events().isVisible());
        QVERIFY(!pages.nodes().isVisible());
        pages.setView(SideBar::MemberViews);
        QVERIFY(pages.memberViews().isVisible());
        pages.setView(SideBar::Connectivity);
        QVERIFY(pages.connectivity().isVisible());
        pages.setView(SideBar::Findings);
        QVERIFY(pages.findings().isVisible());
        pages.setView(SideBar::Messages);
        QCOMPARE(pages.view(), int(SideBar::Messages));
        QVERIFY(pages.messages().isVisible());
    }

    void offersTheConsoleWhileItIsClosed() {
        SessionPages pages(
            {m_nodes, m_memberViews, m_links, m_findings, m_events, m_messages, m_status});
        QSignalSpy requested(&pages, &SessionPages::consoleRequested);
        pages.findChild<QPushButton*>("openConsole")->click();
        QCOMPARE(requested.count(), 1);
        auto* bar = pages.findChild<QWidget*>("consoleBar");
        pages.setConsoleOpen(true);
        QVERIFY(bar->isHidden());
        pages.setConsoleOpen(false);
        QVERIFY(!bar->isHidden());
    }

    void hasAccessibleNames() {
        SessionPages pages(
            {m_nodes, m_memberViews, m_links, m_findings, m_events, m_messages, m_status});
        QCOMPARE(findUnnamedWidgets(pages).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(SessionPagesTest)
#include "session_pages_test.moc"
