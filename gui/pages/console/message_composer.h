#pragma once

#include <QFrame>
#include <QList>
#include <functional>
#include <optional>

#include "gui/models/common/node_name.h"
#include "gui/models/connection/message_draft.h"
#include "gui/models/connection/saved_messages.h"
#include "gui/pages/console/delivery_policy.h"
#include "gui/pages/console/draft_history.h"
#include "gui/pages/console/recipient_field.h"
#include "gui/pages/console/send_lock.h"

class QCheckBox;
class QLabel;
class QPushButton;

namespace swimscope::gui {

class ComposerForm;
class ComposerNote;
class DeliveryBox;
class NewMessageMenu;
class PayloadEditor;
class SavedMessageMenu;
class SerfFields;

/// Form for composing a message: recipients, delivery method and payload. If the message cannot be
/// sent, the form shows the reason before the user tries. DeliveryPolicy decides which delivery
/// methods it offers. The focus goes to the first field that the message needs.
///
/// ComposerForm lays out the fields. The composer grows upward for a ComposerNote, the options or a
/// long payload. While nothing can be sent, the reason replaces an empty draft.
///
/// Enter sends, unless the editor is expanded. Only the user expands and collapses it.
class MessageComposer final : public QFrame {
    Q_OBJECT

public:
    explicit MessageComposer(QWidget* parent = nullptr);
    /// Sets the possible recipients.
    void setNodes(const NodeNames& names, const NodeApplicationMap& applications = {});
    /// Sets the listed nodes that cannot be recipients. Takes effect with the next setNodes().
    void setUnavailableNodes(const NodeNames& names) { m_recipients->setUnavailableNodes(names); }
    void setStateLookup(NodeStateLookup lookup) { m_recipients->setStateLookup(std::move(lookup)); }
    void setNodeMatcher(NodeMatcher matcher);
    void setTagLookup(TagLookup hasTag) { m_recipients->setTagLookup(std::move(hasTag)); }
    /// Addresses the draft to `node` and keeps its payload.
    void setTarget(const NodeName& node);
    /// Makes `node` the recipient of an empty draft, or withdraws the suggestion for nullopt. Never
    /// replaces recipients that the user has entered or has sent a message to.
    void suggestRecipient(const std::optional<NodeName>& node);
    /// Replaces the whole draft. Undo restores the previous one, if it had a payload.
    void setMessage(const OutgoingMessage& message);
    /// Like setMessage(), for the edit of a listed message. Shows the options for a structured
    /// payload.
    void editMessage(const OutgoingMessage& message);
    /// Asks for a name, and adds `message` to the saved messages.
    void saveMessage(const OutgoingMessage& message);
    /// Sets the source of the current cluster, which decides whether a saved message loads with its
    /// recipients.
    void setScopeLookup(std::function<RecipientScope()> lookup) { m_findScope = std::move(lookup); }
    void clearDraft();
    void hideOptions();
    void clearRecipients() { m_recipients->clear(); }
    /// Sets the locks of direct and of gossiped messages. Nullopt allows sending.
    void setLocks(const std::optional<SendLock>& direct, const std::optional<SendLock>& gossip);
    bool isLockedPermanently() const { return m_locks.isPermanent(); }
    /// Lets the payload have field names, and offers *New message*.
    void setSchema(const payload::SchemaRef& schema);
    void setSendContext(const events::SendContext& context);
    /// Returns why the draft cannot be sent, or an empty string if it can.
    QString validationError() const;
    /// Like validationError(), for a message other than the draft.
    QString checkMessage(const OutgoingMessage& message) const;
    /// Emits sendRequested() if checkMessage() accepts the message. The draft is not changed.
    void send(const OutgoingMessage& message);

Q_SIGNALS:
    /// Emitted when the user clicks the unlock button.
    void unlockRequested(SendLock::Remedy remedy);
    void sendRequested(const OutgoingMessage& message);
    /// Emitted when the result of checkMessage() may have changed.
    void conditionsChanged();
    /// Emitted when the options are shown or the editor is expanded.
    void editorOpened();

protected:
    void focusInEvent(QFocusEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void connectFields();
    void makeOptionsRow();
    void makeSavedMenu();
    void makeNewMessageMenu();
    void makeSendButtons();

    void loadSavedMessage(const SavedMessage& saved);
    /// Like setMessage(). If `entries` is set, it replaces the nodes of `message`, and `input` its
    /// payload.
    void replaceDraft(const OutgoingMessage& message,
                      const std::optional<QList<RecipientEntry>>& entries,
                      const std::optional<payload::PayloadSource>& input = std::nullopt);
    /// Applies all of `message` except its payload.
    void setDestination(const OutgoingMessage& message);
    void showOptionsForPayload(const QByteArray& payload);
    events::Delivery delivery() const;
    void setDelivery(events::Delivery method);
    /// Selects the first offered method if `isReset` is set or the selected one is not offered. A
    /// draft with input or with chosen recipients always keeps its method.
    void selectOfferedDelivery(bool isReset);
    bool hasChosenRecipients() const;
    MessageDraft draft() const;
    void sendDraft();

    /// Updates all widgets from the draft, the policy and the locks.
    void refresh();
    void refreshLock(const MessageDraft& current);
    void refreshOptions(const OutgoingMessage& message);
    /// Returns true if `current` is a saved message whose recipients the user has yet to choose.
    bool awaitsRecipients(const MessageDraft& current) const;
    QString findWarning(const MessageDraft& current) const;
    /// `error` is the result of validationError().
    void refreshNote(const MessageDraft& current, const QString& error);

    /// Exactly one of these is visible.
    ComposerForm* m_form;
    QLabel* m_lockReason;
    RecipientField* m_recipients;
    DeliveryBox* m_delivery;
    QWidget* m_options;
    SavedMessageMenu* m_savedMenu;
    NewMessageMenu* m_newMenu;
    QCheckBox* m_envelope;
    SerfFields* m_serfFields;
    PayloadEditor* m_editor;
    ComposerNote* m_note;
    QPushButton* m_unlock;
    QPushButton* m_send;

    DeliveryPolicy m_policy;
    SendLocks m_locks;
    bool m_isRecipientSuggested = false;
    /// The payload of the saved message that was loaded last.
    std::optional<QByteArray> m_savedPayload;
    std::optional<payload::PayloadSource> m_savedInput;
    /// The recipients of that message, if it may have been saved in another cluster.
    QList<RecipientEntry> m_withheldRecipients;
    std::function<RecipientScope()> m_findScope = [] { return RecipientScope(); };
    /// Unset until the user or a loaded message has selected or cleared the envelope.
    std::optional<bool> m_envelopeChoice;
    DraftHistory m_history;
};

}  // namespace swimscope::gui
