#pragma once

#include <QList>
#include <QStringList>
#include <QWidget>

#include "gui/models/connection/recent_clusters.h"

class QGridLayout;
class QLabel;
class QLineEdit;
class QListWidget;
class QPushButton;

namespace swimscope::gui {

/// The first screen: read a cluster, go back to one, or open the lab or the demo, which need none.
class WelcomePage final : public QWidget {
    Q_OBJECT

public:
    explicit WelcomePage(QWidget* parent = nullptr);
    /// Where one was lately, and what was only saved; `now` in milliseconds since the epoch.
    void setRecent(const QList<RecentCluster>& recent, qint64 now);
    /// By their titles, in teaching order.
    void setLessons(const QStringList& titles);
    /// Why the typed address cannot be tried, until something else is typed.
    void setError(const QString& message);

Q_SIGNALS:
    /// Read from a member, at once.
    void observeRequested(const QString& seed);
    /// The connection dialog, for all else.
    void connectRequested();
    void recentRequested(const RecentCluster& recent);
    void demoRequested(int nodes);
    /// A simulated cluster of so many.
    void labRequested(int nodes);
    /// Counted from 0, in the order of setLessons.
    void lessonRequested(int lesson);
    void openRunRequested();
    void newLabRequested();

private:
    QWidget* makeHeader();
    QWidget* makeObserveCard();
    QWidget* makeLabCard();
    QWidget* makeDemoRow();
    void fillRecent();
    void openRecent(int row);
    void requestObserve();
    void retranslate();

    QList<RecentCluster> m_recents;
    qint64 m_now = 0;
    QLineEdit* m_seed;
    QPushButton* m_observeButton;
    QLabel* m_error;
    QLabel* m_recentTitle;
    QListWidget* m_recent;
    QLabel* m_noRecent;
    QPushButton* m_more;
    QLabel* m_lessonsTitle;
    QGridLayout* m_lessons;
    QList<QPushButton*> m_lessonButtons;
};

}  // namespace swimscope::gui
