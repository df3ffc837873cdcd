#pragma once

#include <QFrame>

#include "engine/events/message_record.h"

class QLabel;
class QPushButton;
class QTabBar;
class QTableView;

namespace swimscope::gui {

class ConsoleModel;
class MessageComposer;
class PayloadView;
class RecipientTableModel;
class SenderTableModel;
class TransmissionTableModel;
struct TextRun;

/// Limits a cell with a node name, so that names such as UUIDs leave space for the other columns.
QSize limitNameWidth(const QSize& cell);
/// Returns the result text. Only a failure is colored.
TextRun makeResultRun(const QString& text, bool hasFailed);

/// Shows one message in two tabs: its transmissions, recipients or senders, and its payload.
class MessageInspector final : public QFrame {
    Q_OBJECT

public:
    /// Replies and resends go through `composer`. Both arguments must outlive the inspector.
    MessageInspector(const ConsoleModel& console, MessageComposer& composer, QWidget* parent);
    /// Shows `message`, or hides the inspector for null. The format
    /// and the scroll position are kept if the payload is unchanged.
    void setMessage(const events::MessageRef& message);
    /// Addresses the draft to the sender and keeps its payload. Does nothing unless the message was
    /// received from a known node.
    void reply();
    /// Selects the Recipients tab for sent messages.
    void showRecipients();
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void closeRequested();
    void packetsRequested(const events::MessageRecord& message);

private:
    enum Tab { NodesTab, PayloadTab };

    QWidget* makeHeader();
    void makeNodeTables();
    QString replyError() const;
    QString describeOrigin() const;
    QString describeResult() const;
    void refresh();
    void refreshTabs();
    void refreshEvidence();
    void refreshButtons();

    const ConsoleModel& m_console;
    MessageComposer& m_composer;
    QTabBar* m_tabs;
    /// The tabs that the user last selected for a message with known recipients and for any other.
    int m_sentTab = NodesTab;
    int m_receivedTab = PayloadTab;
    QWidget* m_payloadTab;
    QLabel* m_details;
    QLabel* m_result;
    QPushButton* m_edit;
    QPushButton* m_packets;
    /// Replies to a received message or resends a sent one.
    QPushButton* m_send;
    PayloadView* m_payload;
    RecipientTableModel* m_recipients;
    QTableView* m_recipientTable;
    /// The evidence of the current recipient, shown if the table's column is too narrow.
    QLabel* m_evidence;
    QPushButton* m_resendToUnknown;
    SenderTableModel* m_senders;
    QTableView* m_senderTable;
    TransmissionTableModel* m_transmissions;
    QTableView* m_transmissionTable;
    events::MessageRef m_message;
};

}  // namespace swimscope::gui
