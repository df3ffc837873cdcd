#include "gui/app/end_signals.h"

#include <QScopeGuard>
#include <QSignalSpy>
#include <csignal>
#include <system_error>

#include <sys/resource.h>

#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class EndSignalsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void tellsEachOfTheThree() {
        const EndSignals signals;
        for (const int signal : {SIGTERM, SIGINT, SIGHUP}) {
            QSignalSpy received(&signals, &EndSignals::received);
            std::raise(signal);
            QTRY_COMPARE_WITH_TIMEOUT(received.count(), 1, kCeiling);
        }
    }

    void throwsWithoutAFileDescriptor() {
        rlimit usual{};
        QCOMPARE(getrlimit(RLIMIT_NOFILE, &usual), 0);
        const auto restore = qScopeGuard([&usual] { setrlimit(RLIMIT_NOFILE, &usual); });
        const rlimit none{0, usual.rlim_max};
        QCOMPARE(setrlimit(RLIMIT_NOFILE, &none), 0);
        QVERIFY_THROWS_EXCEPTION(std::system_error, const EndSignals signals);
    }
};

SWIMSCOPE_GUI_TEST(EndSignalsTest)
#include "end_signals_test.moc"
