#include "gui/app/end_signals.h"

#include <QSocketNotifier>
#include <cerrno>
#include <csignal>
#include <system_error>

#include <sys/eventfd.h>
#include <unistd.h>

namespace swimscope::gui {
namespace {

constexpr int kSignals[] = {SIGTERM, SIGINT, SIGHUP};

/// All that a handler may touch.
volatile std::sig_atomic_t wakeUp = -1;

void onSignal(int) {
    eventfd_write(wakeUp, 1);
}

void handle(int signal, void (*handler)(int)) {
    struct sigaction action {};
    action.sa_handler = handler;
    action.sa_flags = SA_RESTART;
    sigaction(signal, &action, nullptr);
}

/// By nohup, for one.
bool isIgnored(int signal) {
    struct sigaction now {};
    sigaction(signal, nullptr, &now);
    return now.sa_handler == SIG_IGN;
}

}  // namespace

EndSignals::EndSignals() {
    wakeUp = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (wakeUp < 0) {
        throw std::system_error(errno, std::generic_category(), "eventfd");
    }
    auto* notifier = new QSocketNotifier(wakeUp, QSocketNotifier::Read, this);
    connect(notifier, &QSocketNotifier::activated, this, [this] {
        eventfd_t ignored = 0;
        eventfd_read(wakeUp, &ignored);
        Q_EMIT received();
    });
    for (const int signal : kSignals) {
        if (signal != SIGHUP || !isIgnored(signal)) {
            handle(signal, onSignal);
        }
    }
}

EndSignals::~EndSignals() {
    for (const int signal : kSignals) {
        if (!isIgnored(signal)) {
            handle(signal, SIG_DFL);
        }
    }
    ::close(wakeUp);
}

}  // namespace swimscope::gui

#include "moc_end_signals.cpp"
