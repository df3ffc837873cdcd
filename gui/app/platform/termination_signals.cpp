#include "gui/app/platform/termination_signals.h"

#include <QSocketNotifier>
#include <cerrno>
#include <csignal>
#include <system_error>

#include <sys/eventfd.h>
#include <unistd.h>

namespace swimscope::gui {
namespace {

constexpr int kSignals[] = {SIGTERM, SIGINT, SIGHUP};

/// The eventfd that wakes the event loop. It is the only state that the signal handler accesses.
volatile std::sig_atomic_t wakeUpFd = -1;

void onSignal(int) {
    eventfd_write(wakeUpFd, 1);
}

void setHandler(int signal, void (*handler)(int)) {
    struct sigaction action {};
    action.sa_handler = handler;
    action.sa_flags = SA_RESTART;
    sigaction(signal, &action, nullptr);
}

/// Returns true if the signal is ignored, for example under nohup.
bool isIgnored(int signal) {
    struct sigaction current {};
    sigaction(signal, nullptr, &current);
    return current.sa_handler == SIG_IGN;
}

}  // namespace

TerminationSignals::TerminationSignals() {
    wakeUpFd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (wakeUpFd < 0) {
        throw std::system_error(errno, std::generic_category(), "eventfd");
    }
    auto* notifier = new QSocketNotifier(wakeUpFd, QSocketNotifier::Read, this);
    connect(notifier, &QSocketNotifier::activated, this, [this] {
        eventfd_t ignored = 0;
        eventfd_read(wakeUpFd, &ignored);
        Q_EMIT received();
    });
    for (const int signal : kSignals) {
        if (signal != SIGHUP || !isIgnored(signal)) {
            setHandler(signal, onSignal);
        }
    }
}

TerminationSignals::~TerminationSignals() {
    for (const int signal : kSignals) {
        if (!isIgnored(signal)) {
            setHandler(signal, SIG_DFL);
        }
    }
    ::close(wakeUpFd);
}

}  // namespace swimscope::gui

#include "moc_termination_signals.cpp"
