#pragma once

#include <QList>
#include <QStringList>
#include <QWidget>

#include "engine/base/time.h"
#include "gui/models/connection/recent_clusters.h"

class QLabel;
class QLineEdit;
class QListWidget;
class QPushButton;

namespace swimscope::gui {

/// The start page. From here the user can connect to a cluster, reopen a recent one, or start a
/// demo cluster, a simulation or a lesson.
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
    void recentClusterRequested(const RecentCluster& recent);
    void demoRequested();
    void simulationRequested();
    void lessonsRequested();
    void openFileRequested();

private:
    QWidget* makeHeader();
    QWidget* makeObserveCard();
    QWidget* makeLabCard();
    void populateRecentList();
    void openRecentCluster(int row);
    void requestSession(AccessMode mode);

    QList<RecentCluster> m_recents;
    base::WallTime m_now{};
    QLineEdit* m_seed;
    QPushButton* m_observeButton;
    QPushButton* m_joinButton;
    QLabel* m_error;
    QLabel* m_recentTitle;
    QListWidget* m_recent;
    QLabel* m_noRecent;
    QPushButton* m_more;
};

}  // namespace swimscope::gui
