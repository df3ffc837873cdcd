#pragma once

#include <QWidget>
#include <vector>

#include "gui/models/nodes/reported_state_model.h"

class QLabel;
class QListView;
class QPushButton;

namespace swimscope::gui {

/// What each observer says of one node, in the details: as many rows as there are, eight of them
/// seen at once.
class ReportedStatesView final : public QWidget {
    Q_OBJECT

public:
    explicit ReportedStatesView(QWidget* parent = nullptr);
    /// Hides itself when nobody says anything.
    void setReports(std::vector<ReportedStateRow> reports, qint64 now);

Q_SIGNALS:
    /// A row was chosen; empty: all observers are wanted.
    void observerSelected(const QString& observer);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showCount();
    void activateRow(const QModelIndex& index);
    void retranslate();

    ReportedStateModel m_model;
    QLabel* m_title;
    QPushButton* m_all;
    QLabel* m_count;
    QListView* m_list;
};

}  // namespace swimscope::gui
