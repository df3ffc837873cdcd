#pragma once

#include <QByteArray>
#include <QFrame>
#include <QList>
#include <QStringList>
#include <optional>

#include "gui/models/connection/message_draft.h"
#include "gui/models/connection/outgoing_message.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QPushButton;
class QRadioButton;
class QToolButton;

namespace swimscope::gui {

class PayloadEditor;
class UserEventFields;

/// Form for composing a message: recipient, delivery mode and payload. If the message cannot be
/// sent, the form shows the reason before the user tries. In a Serf cluster, a broadcast is sent as
/// a user event.
class MessageComposer final : public QFrame {
    Q_OBJECT

public:
    explicit MessageComposer(QWidget* parent = nullptr);
    /// Sets the possible recipients. The selected node stays selected if it is among them.
    void setNodes(const QStringList& names, const NodeApplicationMap& applications = {});
    /// Sets the recipient. An empty `node` selects a broadcast. `event` is the name of a user
    /// event, which is always broadcast.
    void setTarget(const QString& node, const QString& event = {});
    void setPayload(const QByteArray& payload);
    /// Enables or disables sending. `reason` explains why sending is disabled: either it is locked
    /// in the status bar, or there is no session. `unlockLabel` is the text of the button
    /// that enables sending. An empty label hides the button.
    void setSendingAllowed(bool allowed, const QString& reason, const QString& unlockLabel = {});
    /// Sets the payload size limits without and with the envelope (Swimscope's optional message
    /// wrapper).
    void setPayloadLimits(const MessageSizeLimits& raw, const MessageSizeLimits& envelope);
    void focusPayload();
    /// Adapts the layout to the page height so that the message history keeps enough space.
    void adaptToHeight(int pageHeight);
    /// Returns why the message cannot be sent, or an empty string if it can.
    QString validationError() const;

Q_SIGNALS:
    /// Emitted when the user clicks the unlock button.
    void unlockRequested();
    void sendRequested(const OutgoingMessage& message);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// The reason why sending is disabled, and the label of the button that enables it.
    struct SendLock {
        QString reason;
        QString unlockLabel;
    };

    QWidget* makeTargetRow();
    QWidget* makeDeliveryRow();
    MessageDraft draft() const;
    void send();
    void refresh();
    void retranslate();

    QRadioButton* m_toNode;
    QRadioButton* m_toAll;
    QComboBox* m_nodes;
    QLabel* m_deliveryLabel;
    QList<QToolButton*> m_deliveryButtons;
    QLabel* m_deliveryHint;
    UserEventFields* m_event;
    PayloadEditor* m_editor;
    QPushButton* m_unlock;
    QPushButton* m_send;
    QCheckBox* m_envelope;

    MessageSizeLimits m_rawLimits;
    MessageSizeLimits m_envelopeLimits;
    NodeApplicationMap m_applications;
    std::optional<SendLock> m_sendLock = SendLock();
};

}  // namespace swimscope::gui
