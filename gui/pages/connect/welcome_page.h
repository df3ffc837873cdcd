#pragma once

#include <QList>
#include <QStringList>
#include <QWidget>

#include "engine/common/base/time.h"
#include "gui/models/connection/recent_clusters.h"

class QLabel;
class QLineEdit;
class QListWidget;

namespace swimscope::gui {

/// The start page: the entries Connect, Demo and Learn, and below them the recent clusters and the
/// possible nodes on this host.
class WelcomePage final : public QWidget {
    Q_OBJECT

public:
    /// A possible node on this host. `program` is untrusted, and empty if it is unknown.
    struct Listener {
        std::string address;
        std::string program;

        bool operator==(const Listener&) const = default;
    };

    explicit WelcomePage(QWidget* parent = nullptr);
    /// Sets the recently used and saved clusters.
    void setRecentClusters(const QList<RecentCluster>& recent, base::WallTime now);
    /// Updates the time since each recent cluster was used.
    void tick(base::WallTime now);
    void setListeners(const QList<Listener>& listeners);

    /// Shows why the entered address is invalid, until the user edits it.
    void setError(const QString& message);

Q_SIGNALS:
    /// Emitted to observe or join a cluster through `seed`. The receiver must confirm a join.
    void sessionRequested(const QString& seed, AccessMode mode);
    /// Requests the connection dialog. `seed` is the entered address, which may be empty.
    void connectRequested(const QString& seed);
    void newClusterRequested();
    void recentClusterRequested(const RecentCluster& recent);
    void demoRequested();
    void simulationRequested();
    void lessonsRequested();
    void openFileRequested();

private:
    struct Entry;

    QWidget* makeHeader();
    QWidget* makeCard(const Entry& entry);
    QWidget* makeConnectCard();
    QWidget* makeDemoCard();
    QWidget* makeLearnCard();
    QWidget* makeRecentCard();
    QWidget* makeListenerCard();
    void populateRecentList();
    void openRecentCluster(int row);
    void requestSession(AccessMode mode);

    QList<RecentCluster> m_recents;
    QLineEdit* m_seed;
    QLabel* m_error;
    QLabel* m_recentTitle;
    QListWidget* m_recent;
    QList<Listener> m_listeners;
    QListWidget* m_listenerList;
};

}  // namespace swimscope::gui
