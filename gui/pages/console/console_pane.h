#pragma once

#include <QPersistentModelIndex>

#include "engine/monitor/events/capabilities.h"
#include "engine/monitor/events/journal_entry.h"
#include "engine/monitor/events/message_record.h"
#include "engine/monitor/events/traffic_summary.h"
#include "engine/payload/field_path.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/table_page.h"

class QLabel;
class QPushButton;
class QTableView;

namespace swimscope::gui {

class CaptureOffer;
class ConsoleModel;
class DecodingModel;
class MessageInspector;

/// The Console: the list of events and messages above the composer.
/// The list follows new rows until the user scrolls up, and then counts them.
class ConsolePane final : public TablePage {
    Q_OBJECT

public:
    explicit ConsolePane(ConsoleModel& model, QWidget* parent = nullptr);
    ~ConsolePane() override;
    MessageComposer& composer() { return *m_composer; }
    /// Returns the height, in pixels, at which `rows` rows fit above the composer as it is now.
    int heightForRows(int rows) const;
    MessageInspector& inspector() { return *m_inspector; }
    QTableView& table() { return *m_table; }
    /// Makes the message in this row of the model the current item.
    void selectMessage(int row);
    /// `model` must outlive the pane.
    void setDecoding(DecodingModel& model);
    /// Hides what the source does not provide.
    void setCapabilities(const events::Capabilities& capabilities);
    /// Shows the kinds of rows that are shown by default.
    void resetGroups();
    /// Replaces the list and its header with LatestMessages. A compact pane has a fixed height.
    void setCompact(bool isCompact);

    /// Sets the nodes to which a message can be sent.
    void setRecipients(const NodeNames& names, const NodeApplicationMap& applications);
    /// Addresses the draft to `node` and keeps its payload.
    void addressDraftTo(const NodeName& node);
    void clearDraft();
    /// See MessageComposer::setLocks().
    void setSendLocks(const std::optional<SendLock>& direct, const std::optional<SendLock>& gossip);
    void setSendContext(const events::SendContext& context);
    /// Sets the action that starts a capture. The pane offers it until the first message arrives.
    void setCaptureAction(QAction& action);
    /// Filters the list to the messages that a row of the capture's summary counts.
    void showMessages(const events::TrafficRow& row);

    ExportTable exportRows(RowScope which) const override;
    /// Unlike an export, the text contains the payload of a message in the payload notation.
    QString selectedText() const override;
    RowContext rowContext() const override;

Q_SIGNALS:
    /// Emitted when the selection or the selected message may have changed. `message` is null
    /// without a selection.
    void messageSelected(const swimscope::events::MessageRef& message);
    /// Emitted when the user selects the row of an event.
    void nodeSelected(const NodeName& name);
    void findingSelected(const QString& id);
    /// Emitted when the user activates the row of an event.
    void entryActivated(const swimscope::events::JournalEntry& entry);
    void sendRequested(const OutgoingMessage& message);
    /// Emitted when the user chooses the remedy of a SendLock.
    void unlockRequested(SendLock::Remedy remedy);
    /// Emitted to show the packets that carried `message`.
    void packetsRequested(const events::MessageRecord& message);
    void effectRequested(const swimscope::events::MessageRef& message);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void makeHeader();
    void makeGroupButton();
    void makeTable();
    void labelGroupButton();
    void followNewRows();
    void markRowsSeen();
    void refreshNewRows();
    void makeColumnHeader();
    void showColumnHeader();
    void showColumnMenu(DecodingModel& model, const QPoint& position);
    void plotField(const payload::FieldPath& path);
    void selectSentMessage(events::MessageId id);
    QStringList listNotes() const;
    void activateCurrentRow();
    void applyFilter();
    /// Returns -1 unless exactly one row is selected.
    int selectedRow() const;
    void announceSelection();
    void refreshInspector();
    void refresh();

    ConsoleModel& m_model;
    MessageComposer* m_composer;
    MessageInspector* m_inspector;
    QPushButton* m_groups;
    CaptureOffer* m_capture;
    QAction* m_showMessages;
    QAction* m_showFindings;
    QPushButton* m_newRows;
    FilterBar* m_filter;
    /// Explains why older rows are missing.
    QLabel* m_note;
    QTableView* m_table;
    QLabel* m_empty;
    QWidget* m_latest;
    /// True from a send until its row appears. That row is then selected to show its results.
    bool m_isAwaitingSentRow = false;
    /// The sent message that the inspector shows although it has no row, or 0.
    events::MessageId m_hiddenSentMessage = 0;
    /// The rows after this one count as new.
    QPersistentModelIndex m_lastSeenRow;
    bool m_isAtEnd = true;
};

}  // namespace swimscope::gui
