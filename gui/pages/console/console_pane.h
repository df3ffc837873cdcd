#pragma once

#include <QPersistentModelIndex>

#include "gui/pages/table_page.h"

class QLabel;
class QSplitter;
class QTableView;

namespace swimscope::gui {

class ConsoleModel;
class EventLogModel;
class MessageComposer;
class MessageInspector;
class MessageLogModel;
struct LoggedMessage;

/// The Console: the list of events and messages and the inspector of a message, above the composer.
/// The list follows new rows until the user scrolls up.
class ConsolePane final : public TablePage {
    Q_OBJECT

public:
    ConsolePane(EventLogModel& eventLog, MessageLogModel& messageLog, QWidget* parent = nullptr);
    ~ConsolePane() override;
    MessageComposer& composer() { return *m_composer; }
    MessageInspector& inspector() { return *m_inspector; }
    QTableView& table() { return *m_table; }
    /// Hides the composer and the toggles without rows; see SessionStatus::isPassive().
    void setPassive(bool isPassive);
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;

Q_SIGNALS:
    /// Emitted when the selection or the selected message may have changed. `message` is null
    /// without a selection, and is valid only during the call.
    void messageSelected(const swimscope::gui::LoggedMessage* message);
    void nodeActivated(const std::optional<NodeName>& name);
    void findingsRequested();
    /// Emitted to go to the time of an activated event.
    void timeRequested(base::WallTime time);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeLogPane();
    void addToggles();
    void followNewRows();
    /// The arguments are new rows of the message log.
    void selectSentMessage(int first, int last);
    void activateCurrentRow();
    void applyFilter();
    void inspectCurrentRow();
    void fitToWidth();
    void refresh();

    EventLogModel& m_events;
    MessageLogModel& m_messages;
    ConsoleModel* m_model;
    MessageComposer* m_composer;
    MessageInspector* m_inspector;
    QSplitter* m_splitter;
    QList<QWidget*> m_toggles;
    /// The toggles of the rows that a capture does not have.
    QList<QWidget*> m_sessionToggles;
    FilterBar* m_filter;
    /// Explains why older rows are missing.
    QLabel* m_note;
    QTableView* m_table;
    QLabel* m_empty;
    /// True from a send until its row appears. That row is then selected to show its results.
    bool m_isAwaitingSentRow = false;
    /// The row that a send has selected. It opens the inspector only when the user selects it.
    QPersistentModelIndex m_sentRow;
    bool m_isAtEnd = true;
};

}  // namespace swimscope::gui
