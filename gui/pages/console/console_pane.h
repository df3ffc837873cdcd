#pragma once

#include <QPersistentModelIndex>

#include "engine/events/capabilities.h"
#include "engine/events/message_record.h"
#include "gui/pages/table_page.h"

class QLabel;
class QSplitter;
class QTableView;

namespace swimscope::gui {

class ConsoleModel;
class MessageComposer;
class MessageInspector;

/// The Console: the list of events and messages and the inspector of a message, above the composer.
/// The list follows new rows until the user scrolls up.
class ConsolePane final : public TablePage {
    Q_OBJECT

public:
    explicit ConsolePane(ConsoleModel& model, QWidget* parent = nullptr);
    ~ConsolePane() override;
    MessageComposer& composer() { return *m_composer; }
    MessageInspector& inspector() { return *m_inspector; }
    QTableView& table() { return *m_table; }
    /// Hides what the source does not provide.
    void setCapabilities(const events::Capabilities& capabilities);
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;

Q_SIGNALS:
    /// Emitted when the selection or the selected message may have changed. `message` is null
    /// without a selection.
    void messageSelected(const swimscope::events::MessageRef& message);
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
    void selectSentMessage(int row);
    void activateCurrentRow();
    void applyFilter();
    void inspectCurrentRow();
    void fitToWidth();
    void refresh();

    ConsoleModel& m_model;
    events::Capabilities m_capabilities;
    MessageComposer* m_composer;
    MessageInspector* m_inspector;
    QSplitter* m_splitter;
    QList<QWidget*> m_toggles;
    QWidget* m_findingsToggle;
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
