#include "gui/pages/frame/notice_banner.h"

#include <QLabel>
#include <QToolButton>

#include "gui/models/status/session_status.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/diagnosis_builder.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
using Notice = swimscope::events::SessionNotice;

class NoticeBannerTest : public QObject {
    Q_OBJECT

    SessionStatus m_status;
    EventBuilder m_builder;

    void notice(Notice::Severity severity, const std::string& text) {
        m_status.apply(m_builder.notice(severity, text).take());
    }

private Q_SLOTS:
    void showsNoticeUntilDismissed() {
        NoticeBanner banner(m_status);
        QVERIFY(banner.isHidden());
        notice(Notice::Severity::Warning, "No node is responding.");
        QVERIFY(!banner.isHidden());
        QCOMPARE(banner.findChild<QLabel*>("noticeText")->text(),
                 QStringLiteral("No node is responding."));
        QCOMPARE(banner.property("banner").toString(), QStringLiteral("warning"));
        banner.findChild<QToolButton*>("noticeDismiss")->click();
        QVERIFY(banner.isHidden());
        Q_EMIT m_status.changed();
        QVERIFY(banner.isHidden());
        notice(Notice::Severity::Error, "The port is already in use.");
        QVERIFY(!banner.isHidden());
        QCOMPARE(banner.property("banner").toString(), QStringLiteral("error"));
        QCOMPARE(findUnnamedWidgets(banner).join('\n'), QString());
    }

    void hidesWarningDuringFailure() {
        SessionStatus status;
        NoticeBanner banner(status);
        EventBuilder builder;
        status.apply(builder.notice(Notice::Severity::Warning, "Cannot join any seed.").take());
        QVERIFY(!banner.isHidden());
        status.notices().setFailure(swimscope::test::makeEndpointDiagnosis(
            "10.0.0.1:7946", swimscope::diagnosis::CauseCode::NothingListens,
            "Connection refused."));
        QVERIFY(banner.isHidden());
        status.notices().clearFailures();
        QVERIFY(!banner.isHidden());
    }
};

SWIMSCOPE_GUI_TEST(NoticeBannerTest)
#include "notice_banner_test.moc"
