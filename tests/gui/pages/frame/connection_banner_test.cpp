#include "gui/pages/frame/connection_banner.h"

#include <QDateTime>
#include <QLabel>
#include <QSignalSpy>
#include <QToolButton>

#include "gui/models/status/session_status.h"
#include "gui/widgets/style/cluster_color.h"
#include "gui/widgets/style/style_sheet.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/session_settings.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ConnectionBannerTest : public QObject {
    Q_OBJECT

    std::unique_ptr<SessionStatus> m_status;
    std::unique_ptr<ConnectionBanner> m_banner;

    QString modeLabel() { return m_banner->findChild<QLabel*>("stripMode")->text(); }
    QString description() { return m_banner->findChild<QLabel*>("stripDescription")->text(); }
    QToolButton& sendToggle() { return *m_banner->findChild<QToolButton*>("sendingPill"); }
    void join() {
        EventBuilder builder;
        m_status->apply(builder.started("scope").take());
    }
    void becomeMember(std::uint32_t listedBy, std::uint32_t of) {
        events::ConnectionState state;
        state.mode = AccessMode::Join;
        state.kind = events::ConnectionState::Kind::Joined;
        state.listedBy = listedBy;
        state.observerCount = of;
        // Set the join time to now, because the banner would add a date to a time on another day.
        EventBuilder builder;
        state.since = builder.instant() +
                      std::chrono::milliseconds(QDateTime::currentMSecsSinceEpoch() - kStart);
        m_status->apply(builder.add(state).take());
    }

private Q_SLOTS:
    void init() {
        m_banner.reset();
        m_status = std::make_unique<SessionStatus>();
        m_banner = std::make_unique<ConnectionBanner>(*m_status);
        m_banner->resize(800, m_banner->height());
        m_banner->show();
    }

    void showsConnectionState() {
        QCOMPARE(modeLabel(), QStringLiteral("OFFLINE"));
        QVERIFY(sendToggle().isHidden());
        m_status->setStarting(swimscope::gui::test::sessionSettings("scope"));
        QCOMPARE(modeLabel(), QStringLiteral("JOINING"));
        QVERIFY(description().contains("scope"));
        join();
        QCOMPARE(modeLabel(), QStringLiteral("JOINING"));
        becomeMember(4, 4);
        QCOMPARE(modeLabel(), QStringLiteral("JOINED"));
        m_status->setLeaving();
        QCOMPARE(modeLabel(), QStringLiteral("LEAVING"));
        m_status->setEnded({});
        QCOMPARE(modeLabel(), QStringLiteral("DISCONNECTED"));
        QVERIFY(sendToggle().isHidden());
        QVERIFY(m_banner->accessibleName().contains("DISCONNECTED"));
    }

    void showsObserveModeAndResponses() {
        m_status->setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::ObserveTcp));
        QCOMPARE(modeLabel(), QStringLiteral("OBSERVE (TCP ONLY)"));
        QVERIFY(description().contains("Not a cluster member"));
        QVERIFY(sendToggle().isHidden());
        auto* answers = m_banner->findChild<QLabel*>("stripHealth");
        QCOMPARE(answers->text(), QStringLiteral("No response yet"));
        EventBuilder builder;
        m_status->apply(addPollRound(builder, {MemberViewBuilder("a").add("a")}).take());
        QVERIFY2(answers->text().contains("1 member view(s)"), qPrintable(answers->text()));
        QVERIFY(sendToggle().isHidden());
        StatusBuilder lost;
        lost.connectionLost(builder.instant());
        m_status->apply(builder.after(1000).add(events::StatusUpdated{lost}).take());
        QVERIFY2(answers->text().startsWith("No response since"), qPrintable(answers->text()));
        m_status->setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::Observe));
        QCOMPARE(modeLabel(), QStringLiteral("OBSERVE"));
    }

    void explainsTcpFallback() {
        m_status->setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::Observe));
        events::ConnectionState state;
        state.mode = AccessMode::ObserveTcp;
        state.isTcpFallback = true;
        m_status->apply(EventBuilder().add(state).take());
        QCOMPARE(modeLabel(), QStringLiteral("OBSERVE (TCP ONLY)"));
        QVERIFY2(description().contains("No node responds over UDP"), qPrintable(description()));
    }

    void describesTrafficWhileMeasuringLinks() {
        m_status->setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::ObserveTcp));
        const QString reads = description();
        EventBuilder builder;
        events::ConnectionState state;
        state.measuredNodes = 6;
        m_status->apply(builder.add(state).take());
        QVERIFY2(description().contains("pinging 6 node"), qPrintable(description()));
        state.measuredNodes = 0;
        m_status->apply(builder.add(state).take());
        QCOMPARE(description(), reads);
    }

    void locksAndAllowsSending() {
        m_status->setStarting(swimscope::gui::test::sessionSettings("scope"));
        QVERIFY(!m_banner->isSendingAllowed());
        QSignalSpy changed(m_banner.get(), &ConnectionBanner::sendingAllowedChanged);
        const QString locked = sendToggle().text();
        sendToggle().click();
        QVERIFY(m_banner->isSendingAllowed());
        QCOMPARE(changed.count(), 1);
        QVERIFY(sendToggle().text() != locked);
        QCOMPARE(sendToggle().accessibleName(), sendToggle().text());
        m_banner->setSendingAllowed(false);
        QCOMPARE(sendToggle().text(), locked);
    }

    void changesBackgroundWhenJoined() {
        const QImage offline = grabImage(*m_banner);
        join();
        becomeMember(1, 1);
        QVERIFY(grabImage(*m_banner).pixelColor(700, 3) != offline.pixelColor(700, 3));
    }

    void isReadableWhileJoining() {
        m_banner->setStyleSheet(styleSheet(theme()));
        m_banner->setClusterStyle({}, /*production=*/true);
        m_status->setStarting(swimscope::gui::test::sessionSettings("scope"));
        events::ConnectionState state;
        state.mode = AccessMode::Join;
        state.kind = events::ConnectionState::Kind::Connecting;
        EventBuilder builder;
        m_status->apply(builder.add(state).take());
        const QImage image = grabImage(*m_banner);
        const auto& part = *m_banner->findChild<QWidget*>("stripProduction");
        QVERIFY(part.isVisible());
        const QColor background = image.pixelColor(part.x() - 3, image.height() / 2);
        double best = 1;
        for (int y = part.y() + 4; y < part.geometry().bottom() - 3; ++y) {
            for (int x = part.x() + 4; x < part.geometry().right() - 3; ++x) {
                best = qMax(best, contrast(image.pixelColor(x, y), background));
            }
        }
        QVERIFY(best > 3.5);
        QVERIFY2(!sendToggle().isVisible(),
                 "sending must be unavailable until the node has joined");
    }

    void growsToShowRefusalReason() {
        m_banner->resize(1024, m_banner->height());
        becomeMember(4, 4);
        const int row = m_banner->height();
        events::ConnectionState state;
        state.mode = AccessMode::Join;
        state.kind = events::ConnectionState::Kind::Refused;
        state.text = swimscope::base::phrase(
            "Nodes cannot ping this host over UDP and would repeatedly suspect the local node. "
            "Swimscope is observing and will join when inbound UDP works. Join again to "
            "join anyway (CLI: \"mode join\").");
        EventBuilder builder;
        m_status->apply(builder.add(state).take());
        QTRY_VERIFY(m_banner->height() > row);
        QVERIFY2(description().contains("join anyway"), qPrintable(description()));
        becomeMember(4, 4);
        QTRY_COMPARE(m_banner->height(), row);
    }

    void showsProductionBadgeAndClusterColor() {
        m_status->setStarting(swimscope::gui::test::sessionSettings("scope"));
        auto* mark = m_banner->findChild<QLabel*>("stripProduction");
        QVERIFY(mark->isHidden());
        const QImage plain = grabImage(*m_banner);
        m_banner->setClusterStyle(clusterColors()[2], true);
        QVERIFY(!mark->isHidden());
        QVERIFY(grabImage(*m_banner).pixelColor(2, 15) != plain.pixelColor(2, 15));
        QCOMPARE(findUnnamedWidgets(*m_banner).join('\n'), QString());
    }

    void showsHowManyPeersListLocalNode() {
        m_banner->resize(1024, m_banner->height());
        m_banner->setClusterStyle({}, /*production=*/true);
        EventBuilder builder;
        m_status->apply(builder.started("laptop-7f3a").take());
        becomeMember(3, 4);
        const QString text = description().remove("<b>").remove("</b>");
        QVERIFY2(text.startsWith("Joined as laptop-7f3a at "), qPrintable(text));
        QVERIFY2(text.endsWith("listed by 3 of 4 nodes"), qPrintable(text));
        // If no member list could be fetched, the banner must omit the "listed by" count.
        becomeMember(0, 0);
        QVERIFY2(!description().contains("listed"), qPrintable(description()));
    }

    void elidesLongNameBeforeText() {
        const QString name =
            "operator-laptop-of-the-night-shift-in-the-primary-data-center-at-frankfurt-main-04";
        m_banner->resize(1024, m_banner->height());
        EventBuilder builder;
        m_status->apply(builder.started(name.toStdString()).take());
        becomeMember(4, 4);
        QVERIFY2(description().endsWith("listed by <b>4</b> of <b>4</b> nodes"),
                 qPrintable(description()));
        QVERIFY2(description().contains("04</b>") && !description().contains(name),
                 qPrintable(description()));
        QVERIFY(m_banner->findChild<QLabel*>("stripDescription")->toolTip().contains(name));
        // If eliding the name is not enough, the text is cut at a word boundary.
        m_banner->resize(520, m_banner->height());
        const QString last = description().chopped(1).section(' ', -1);
        QVERIFY2(description().endsWith(QChar(0x2026)), qPrintable(description()));
        const QString full = m_banner->findChild<QLabel*>("stripDescription")->toolTip();
        QVERIFY2(full.contains(last + ' ') || full.contains(last + '<'), qPrintable(last));
    }

    void escapesMarkupInName() {
        m_status->setStarting(swimscope::gui::test::sessionSettings("<img src=x>"));
        QVERIFY(!description().contains("<img"));
    }

    void hasAccessibleNames() {
        m_status->setStarting(swimscope::gui::test::sessionSettings("scope"));
        QCOMPARE(findUnnamedWidgets(*m_banner).join('\n'), QString());
    }
};

SWIMSCOPE_GUI_TEST(ConnectionBannerTest)
#include "connection_banner_test.moc"
