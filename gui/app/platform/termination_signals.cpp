#include "gui/app/platform/termination_signals.h"

#include <QSocketNotifier>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <system_error>

#include "engine/common/platform/process.h"

namespace swimscope::gui {
namespace {

/// The only state that the signal handler accesses.
std::atomic<const platform::WakeupEvent*> signalWakeup = nullptr;

}  // namespace

TerminationSignals::TerminationSignals() {
    if (!m_wakeup.isValid()) {
        throw std::system_error(errno, std::generic_category(), "eventfd");
    }
    signalWakeup = &m_wakeup;
    auto* notifier = new QSocketNotifier(m_wakeup.fd(), QSocketNotifier::Read, this);
    connect(notifier, &QSocketNotifier::activated, this, [this] {
        m_wakeup.clear();
        Q_EMIT received();
    });
    for (const int signal : platform::terminationSignals()) {
        std::signal(signal, [](int) { signalWakeup.load()->set(); });
    }
}

TerminationSignals::~TerminationSignals() {
    for (const int signal : platform::terminationSignals()) {
        std::signal(signal, SIG_DFL);
    }
}

}  // namespace swimscope::gui

#include "moc_termination_signals.cpp"
