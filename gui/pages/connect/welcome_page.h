#pragma once

#include <QList>
#include <QStringList>
#include <QWidget>

#include "engine/base/time.h"
#include "gui/models/connection/recent_clusters.h"

class QLabel;
class QLineEdit;
class QListWidget;

namespace swimscope::gui {

/// The start page: the entries Connect, Demo and Learn, and the recent clusters below them.
class WelcomePage final : public QWidget {
    Q_OBJECT

public:
    explicit WelcomePage(QWidget* parent = nullptr);
    /// Sets the recently used and saved clusters.
    void setRecentClusters(const QList<RecentCluster>& recent, base::WallTime now);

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
    void populateRecentList();
    void openRecentCluster(int row);
    void requestSession(AccessMode mode);

    QList<RecentCluster> m_recents;
    base::WallTime m_now{};
    QLineEdit* m_seed;
    QLabel* m_error;
    QLabel* m_recentTitle;
    QListWidget* m_recent;
};

}  // namespace swimscope::gui
