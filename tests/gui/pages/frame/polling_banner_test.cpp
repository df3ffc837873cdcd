#include "gui/pages/frame/polling_banner.h"

#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>

#include "gui/models/status/session_status.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/session_settings.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class PollingBannerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void offersToIncludeSkippedNodesUntilTheyArePolled() {
        SessionStatus status;
        QWidget parent;
        PollingBanner banner(status, &parent);
        status.setStarting(sessionSettings({}, AccessMode::Observe));
        auto skipping = std::make_shared<diagnosis::ClusterStatus>();
        skipping->skippedNodeCount = 750;
        EventBuilder builder;
        status.apply(
            builder.add(events::PollingState()).add(events::StatusUpdated{skipping}).take());
        QVERIFY(!banner.isHidden());
        QVERIFY(banner.findChild<QLabel*>("pollingText")->text().contains("750"));
        QSignalSpy requested(&banner, &PollingBanner::includeSkippedRequested);
        banner.findChild<QPushButton*>()->click();
        QCOMPARE(requested.count(), 1);
        status.apply(addPollRound(builder, {MemberViewBuilder("a").add("a")}).take());
        QVERIFY(banner.isHidden());
    }

    void datesTheDataWhilePaused() {
        SessionStatus status;
        QWidget parent;
        PollingBanner banner(status, &parent);
        status.setStarting(sessionSettings({}, AccessMode::Observe));
        EventBuilder builder;
        addPollRound(builder, {MemberViewBuilder("a").add("a")});
        status.apply(builder.add(events::PollingState{.isPaused = true}).take());
        QVERIFY(banner.findChild<QLabel*>("pollingText")->text().contains("The data is from"));
        QSignalSpy requested(&banner, &PollingBanner::resumeRequested);
        banner.findChild<QPushButton*>()->click();
        QCOMPARE(requested.count(), 1);
        status.setEnded({});
        QVERIFY(banner.isHidden());
    }
};

SWIMSCOPE_GUI_TEST(PollingBannerTest)
#include "polling_banner_test.moc"
