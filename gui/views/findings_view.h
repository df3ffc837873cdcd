#pragma once

#include <QWidget>
#include <functional>

#include "gui/views/table_page.h"

class QLabel;
class QListView;
class QToolButton;

namespace swimscope::gui {

class FindingCard;
class FindingsModel;

/// What is not as it should be, what was, and the chosen finding with evidence and advice.
class FindingsView final : public QWidget, public TablePage {
    Q_OBJECT

public:
    enum Shown { All, Lasting, Over };

    explicit FindingsView(FindingsModel& model, QWidget* parent = nullptr);
    void select(int row);
    QListView& list() { return *m_list; }
    PlainTable plainRows(Rows which) const override;
    Subject subject() const override;
    /// For a ticket.
    QString chosenText() const override;
    void tick(qint64 now);
    void setCanSweep(bool can);
    /// As FindingCard's.
    void setAsksBefore(bool asks);
    /// Answers whether alerts about a finding are muted; none: there are no alerts.
    void setMutes(std::function<bool(const QString& key)> isMuted);

Q_SIGNALS:
    void nodeRequested(const QString& name);
    void sweepRequested();
    void measureRequested();
    void searchRequested();
    void acknowledgeRequested(const QStringList& nodes, bool acknowledged);
    /// By findingKey().
    void muteRequested(const QString& key, bool mute);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeBar();
    void refresh();
    void filter();
    void showChosen();
    int chosenRow() const;
    void retranslate();

    FindingsModel& m_model;
    QList<QToolButton*> m_shown;
    QList<QLabel*> m_counts;
    QLabel* m_checked;
    QListView* m_list;
    FindingCard* m_card;
    QLabel* m_empty;
    std::function<bool(const QString&)> m_isMuted;
    QString m_key;
    qint64 m_now = 0;
};

}  // namespace swimscope::gui
