#pragma once

#include <QObject>
#include <list>

#include "gui/app/window/main_window.h"
#include "gui/bridge/session_bridge.h"

namespace swimscope::gui {

/// Owns the main windows of the process, each with its own session. GUI thread only.
class WindowList final : public QObject {
    Q_OBJECT

public:
    /// What all windows share. The objects must outlive the list.
    struct Services {
        Translator& translator;
        ProfileStore& profiles;
        KeyStore& keyStore;
        QString historyFolder;
        MainWindow::Persistence persistence;
    };
    struct Entry {
        explicit Entry(const Services& services);

        SessionBridge bridge;
        MainWindow window;
        bool isClosed = false;
    };

    explicit WindowList(Services services) : m_services(std::move(services)) {}

    /// Adds a hidden window. It is destroyed after it has closed, unless it is the last one.
    Entry& add();
    /// Asks each window to end its session gracefully and to close.
    void closeAll();
    /// Ends all sessions without the event loop.
    void shutdown();

Q_SIGNALS:
    /// Emitted before the new window starts a session.
    void windowAdded(WindowList::Entry& entry);
    void lastWindowClosed();
    void restartRequested();

private:
    void openCluster(const ClusterProfile& cluster);
    void scheduleRemoval();
    void removeClosedWindows();

    const Services m_services;
    std::list<Entry> m_entries;
};

}  // namespace swimscope::gui
