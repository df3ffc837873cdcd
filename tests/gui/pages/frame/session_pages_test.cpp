#include "gui/pages/frame/session_pages.h"

#include "gui/models/connectivity/connectivity_model.h"
#include "gui/models/history/history_model.h"
#include "gui/models/logs/console_model.h"
#include "gui/models/logs/packet_log_model.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/payload/decoding_model.h"
#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_status.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::findUnnamedWidgets;

class SessionPagesTest : public QObject {
    Q_OBJECT

    NodeTableModel m_nodes;
    MemberViewsModel m_memberViews;
    ConnectivityModel m_links;
    FindingsModel m_findings;
    ConsoleModel m_console;
    PacketLogModel m_packets;
    SessionStatus m_status;
    HistoryModel m_history;
    DecodingModel m_decoding;

private Q_SLOTS:

    void hasAccessibleNames() {
        SessionPages pages({m_nodes, m_memberViews, m_links, m_findings, m_console, m_packets,
                            m_status, m_history, m_decoding});
        QCOMPARE(findUnnamedWidgets(pages).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(SessionPagesTest)
#include "session_pages_test.moc"
