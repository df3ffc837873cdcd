#include "gui/app/platform/termination_signals.h"

#include <QScopeGuard>
#include <QSignalSpy>
#include <csignal>
#include <system_error>

#include <sys/resource.h>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class TerminationSignalsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void emitsForEachSignal() {
        const TerminationSignals signals;
        for (const int signal : {SIGTERM, SIGINT, SIGHUP}) {
            QSignalSpy received(&signals, &TerminationSignals::received);
            std::raise(signal);
            QTRY_COMPARE_WITH_TIMEOUT(received.count(), 1, kTimeoutMs);
        }
    }

    void throwsWithoutAFileDescriptor() {
        rlimit original{};
        QCOMPARE(getrlimit(RLIMIT_NOFILE, &original), 0);
        const auto restore = qScopeGuard([&original] { setrlimit(RLIMIT_NOFILE, &original); });
        const rlimit none{0, original.rlim_max};
        QCOMPARE(setrlimit(RLIMIT_NOFILE, &none), 0);
        QVERIFY_THROWS_EXCEPTION(std::system_error, const TerminationSignals signals);
    }
};

SWIMSCOPE_GUI_TEST(TerminationSignalsTest)
#include "termination_signals_test.moc"
