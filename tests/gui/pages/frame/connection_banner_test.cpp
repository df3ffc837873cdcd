#include "gui/pages/frame/connection_banner.h"

#include <QLabel>

#include "gui/models/status/session_status.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/session_settings.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ConnectionBannerTest : public QObject {
    Q_OBJECT

    using Kind = events::ConnectionState::Kind;

    std::unique_ptr<SessionStatus> m_status;
    std::unique_ptr<QWidget> m_page;
    ConnectionBanner* m_banner = nullptr;

    QString modeLabel() { return m_banner->findChild<QLabel*>("stripMode")->text(); }
    QLabel& description() { return *m_banner->findChild<QLabel*>("stripDescription"); }
    void report(Kind kind, const base::Phrase& text = {}) {
        events::ConnectionState state;
        state.mode = AccessMode::Join;
        state.kind = kind;
        state.text = text;
        m_status->apply(EventBuilder().add(state).take());
    }

private Q_SLOTS:
    void init() {
        m_page = std::make_unique<QWidget>();
        m_status = std::make_unique<SessionStatus>();
        m_banner = new ConnectionBanner(*m_status, m_page.get());
        m_banner->resize(1024, m_banner->height());
        m_page->resize(1024, 100);
        m_page->show();
    }

    void isHiddenWhileObservingOrJoined() {
        QVERIFY(m_banner->isHidden());
        m_status->setStarting(sessionSettings({}, AccessMode::Observe));
        QVERIFY(m_banner->isHidden());
        report(Kind::Joined);
        QVERIFY(m_banner->isHidden());
    }

    void showsOtherConnectionStates() {
        m_status->setStarting(sessionSettings("scope"));
        QVERIFY(m_banner->isVisible());
        QCOMPARE(modeLabel(), QStringLiteral("JOINING"));
        QVERIFY(description().text().contains("scope"));
        report(Kind::Alone);
        QCOMPARE(modeLabel(), QStringLiteral("NO PEERS"));
        m_status->setLeaving();
        QCOMPARE(modeLabel(), QStringLiteral("LEAVING"));
        m_status->setEnded({});
        QCOMPARE(modeLabel(), QStringLiteral("DISCONNECTED"));
        QVERIFY(m_banner->isVisible());
    }

    void marksASimulation() {
        m_status->setStarting(simulationSettings());
        QVERIFY(m_banner->isVisible());
        QCOMPARE(modeLabel(), QStringLiteral("SIMULATION"));
    }

    void growsToShowRefusalReason() {
        report(Kind::Alone);
        const int row = m_banner->height();
        report(Kind::Refused,
               base::phrase(
                   "Nodes cannot ping this host over UDP and would repeatedly suspect the local "
                   "node. Swimscope is observing and will join when inbound UDP works. Join again "
                   "to join anyway (CLI: \"mode join\")."));
        QTRY_VERIFY(m_banner->height() > row);
        QVERIFY(description().text().contains("join anyway"));
        report(Kind::Alone);
        QTRY_COMPARE(m_banner->height(), row);
    }

    void showsMarkupInNameAsText() {
        m_status->setStarting(sessionSettings("<img src=x>"));
        QCOMPARE(description().textFormat(), Qt::PlainText);
    }

    void hasAccessibleNames() {
        m_status->setStarting(sessionSettings("scope"));
        QCOMPARE(findUnnamedWidgets(*m_banner).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(ConnectionBannerTest)
#include "connection_banner_test.moc"
