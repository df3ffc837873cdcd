#include "gui/pages/frame/mode_switch.h"

#include <QToolButton>

#include "gui/models/status/session_status.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/session_settings.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ModeSwitchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void showsTheReportedModeAndRequestsTheOther() {
        SessionStatus status;
        QWidget page;
        ModeSwitch modes(status, &page);
        auto& observe = *modes.findChild<QToolButton*>("modeSwitch0");
        auto& join = *modes.findChild<QToolButton*>("modeSwitch1");
        QList<AccessMode> requests;
        connect(&modes, &ModeSwitch::modeRequested, [&](AccessMode mode) { requests << mode; });
        status.setStarting(sessionSettings({}, AccessMode::ObserveTcp));
        join.click();
        QVERIFY(observe.isChecked() && !join.isChecked());

        events::ConnectionState state;
        state.mode = AccessMode::Join;
        status.apply(EventBuilder().add(state).take());
        QVERIFY(!observe.isChecked() && join.isChecked());
        observe.click();
        QCOMPARE(requests, (QList{AccessMode::Join, AccessMode::ObserveTcp}));
    }

    void isVisibleOnlyDuringASession() {
        SessionStatus status;
        QWidget page;
        ModeSwitch modes(status, &page);
        QVERIFY(modes.isHidden());
        status.setStarting(sessionSettings("scope"));
        QVERIFY(!modes.isHidden());
        status.setEnded({});
        QVERIFY(modes.isHidden());
    }
};

SWIMSCOPE_GUI_TEST(ModeSwitchTest)
#include "mode_switch_test.moc"
