#include "gui/app/window/window_list.h"

#include <QThread>
#include <QTimer>
#include <algorithm>

namespace swimscope::gui {
namespace {

constexpr std::chrono::milliseconds kRemovalRetryDelay{100};

SessionBridge& setHistoryFolder(SessionBridge& bridge, const QString& folder) {
    bridge.recorder().setFolder(folder);
    return bridge;
}

}  // namespace

WindowList::Entry::Entry(const Services& services)
    : window(setHistoryFolder(bridge, services.historyFolder), services.translator,
             services.profiles, services.keyStore, services.persistence) {}

WindowList::Entry& WindowList::add() {
    Entry& entry = m_entries.emplace_back(m_services);
    MainWindow* window = &entry.window;
    window->connections().setWindowOpener(
        [this](const ClusterProfile& cluster) { openCluster(cluster); });
    connect(window, &MainWindow::newWindowRequested, this, [this] { add().window.show(); });
    connect(window, &MainWindow::quitRequested, this, &WindowList::closeAll);
    connect(window, &MainWindow::restartRequested, this, &WindowList::restartRequested);
    connect(window, &MainWindow::closed, this, [this, &entry] {
        entry.isClosed = true;
        if (std::ranges::all_of(m_entries, &Entry::isClosed)) {
            Q_EMIT lastWindowClosed();
            return;
        }
        scheduleRemoval();
    });
    Q_EMIT windowAdded(entry);
    return entry;
}

void WindowList::openCluster(const ClusterProfile& cluster) {
    MainWindow& window = add().window;
    window.show();
    const StartResult result = window.connections().start(cluster);
    if (result.kind == StartResult::Kind::Failed) {
        window.connections().openDialog(cluster, result.error);
    }
}

void WindowList::closeAll() {
    for (Entry& entry : m_entries) {
        if (!entry.isClosed) {
            entry.window.close();
        }
    }
}

void WindowList::scheduleRemoval() {
    // Unlike a queued call, a deferred deletion does not run in a processEvents() of the caller.
    auto* deferred = new QObject(this);
    connect(deferred, &QObject::destroyed, this, &WindowList::removeClosedWindows);
    deferred->deleteLater();
}

void WindowList::removeClosedWindows() {
    // Below a nested event loop, the stack can contain dialogs and functions of a closed window.
    if (QThread::currentThread()->loopLevel() > 1) {
        QTimer::singleShot(kRemovalRetryDelay, this, &WindowList::scheduleRemoval);
        return;
    }
    if (!std::ranges::all_of(m_entries, &Entry::isClosed)) {
        m_entries.remove_if([](const Entry& entry) { return entry.isClosed; });
    }
}

void WindowList::shutdown() {
    for (Entry& entry : m_entries) {
        entry.bridge.shutdown();
    }
}

}  // namespace swimscope::gui

#include "moc_window_list.cpp"
