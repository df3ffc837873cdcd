#pragma once

#include <QWidget>

#include "gui/pages/table_page.h"

class QCheckBox;
class QLabel;
class QPushButton;
class QStackedWidget;
class QToolButton;

namespace swimscope::gui {

class CellDetailsPanel;
class MemberViewsMatrix;
class MemberViewsModel;

/// Who believes what of whom: the matrix, what it shows, and the chosen cell in words.
class MemberViewsPage final : public QWidget, public TablePage {
    Q_OBJECT

public:
    explicit MemberViewsPage(MemberViewsModel& model, QWidget* parent = nullptr);
    MemberViewsMatrix& matrix() { return *m_matrix; }
    /// Chooses the row, in the column of the first observer that does not hold it alive.
    void selectNode(const QString& name);
    /// Chooses a cell, also one that the filter hides; without an observer as selectNode().
    void selectCell(const QString& node, const QString& observer);
    ExportTable plainRows(Rows which) const override;
    RowContext rowContext() const override;
    /// What ages is told at `now`, milliseconds since the epoch.
    void tick(qint64 now);
    /// A session that reads may be asked to read again.
    void setCanPoll(bool can);
    /// What a lesson says of what is seen here; empty for nothing.
    void setCaption(const QString& caption);

Q_SIGNALS:
    void pollRequested();
    void nodeRequested(const QString& name);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeBar();
    QWidget* makeEmpty();
    void refresh();
    void showFacts();
    void retranslate();

    MemberViewsModel& m_model;
    QList<QToolButton*> m_modes;
    QCheckBox* m_disagreementsOnly;
    QLabel* m_progress;
    QPushButton* m_pollButton;
    QLabel* m_caption;
    QStackedWidget* m_stack;
    MemberViewsMatrix* m_matrix;
    QLabel* m_empty;
    QPushButton* m_emptyPollButton;
    CellDetailsPanel* m_panel;
    qint64 m_now = 0;
    bool m_canPoll = false;
};

}  // namespace swimscope::gui
