#pragma once

#include "gui/pages/table_page.h"

class QComboBox;
class QLabel;
class QSplitter;
class QTableView;

namespace swimscope::gui {

class MessageComposer;
class MessageInspector;
class MessageLogModel;
struct LoggedMessage;

/// The Messages pane, with the message log and the inspector above the composer.
class MessagesPane final : public TablePage {
    Q_OBJECT

public:
    explicit MessagesPane(MessageLogModel& model, QWidget* parent = nullptr);
    MessageComposer& composer() { return *m_composer; }
    MessageInspector& inspector() { return *m_inspector; }
    QTableView& table() { return *m_table; }
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;

Q_SIGNALS:
    /// Emitted when the selection or the selected message may have changed. `message` is null
    /// without a selection, and is valid only during the call.
    void messageSelected(const swimscope::gui::LoggedMessage* message);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeLogPane();
    void handleNewRows(int first, int last);
    void applyFilter();
    void inspectCurrentRow();
    void refresh();

    MessageLogModel& m_model;
    MessageComposer* m_composer;
    MessageInspector* m_inspector;
    QSplitter* m_splitter;
    FilterBar* m_filter;
    /// Indexed by MessageLogModel::Scope.
    QComboBox* m_scope;
    QLabel* m_truncatedNote;
    QTableView* m_table;
    QLabel* m_empty;
    /// True from a send until its row appears. That row is then selected to show its results.
    bool m_isAwaitingSentRow = false;
    /// True if the last row was visible before the latest insertion.
    bool m_isAtEnd = true;
};

}  // namespace swimscope::gui
