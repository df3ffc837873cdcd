#include "gui/pages/console/message_composer.h"

#include <QCheckBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <algorithm>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/pages/console/composer_form.h"
#include "gui/pages/console/composer_note.h"
#include "gui/pages/console/delivery_box.h"
#include "gui/pages/console/new_message_menu.h"
#include "gui/pages/console/payload_editor.h"
#include "gui/pages/console/saved_message_menu.h"
#include "gui/pages/console/serf_fields.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

MessageComposer::MessageComposer(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("messageComposer"));
    setProperty("panel", QStringLiteral("foot"));
    // The wide layout must not prevent the window from shrinking to the narrow one.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_recipients = new RecipientField(this);
    m_delivery = new DeliveryBox(this);
    m_serfFields = new SerfFields(this);
    m_editor = new PayloadEditor(this, QStringLiteral("payload"), tr("Message payload"));
    m_editor->useInlineLayout();
    m_editor->useFieldNotation();
    m_note = new ComposerNote(this);
    makeOptionsRow();
    m_form =
        new ComposerForm({m_delivery, m_recipients, m_serfFields->nameField(), m_editor}, this);
    makeSavedMenu();
    makeNewMessageMenu();
    makeSendButtons();
    m_lockReason = makeParagraph(this, QStringLiteral("composerLock"), FontRole::Body, "secondary");
    m_lockReason->setFocusPolicy(Qt::ClickFocus);
    QLayout* row = makeRowLayout(nullptr,
                                 {{m_form, 1},
                                  {m_lockReason, 1},
                                  {m_unlock, 0, Qt::AlignBottom},
                                  {m_send, 0, Qt::AlignBottom}},
                                 {.spacing = 8});
    makeColumnLayout(this, {m_note, m_options, row}, {.margins = {12, 6, 12, 6}, .spacing = 6});

    for (QWidget* field : findChildren<QWidget*>()) {
        // Ctrl+Enter in the menu of saved messages must not send the draft.
        if (qobject_cast<QMenu*>(field) == nullptr) {
            field->installEventFilter(this);
        }
    }
    connectFields();
    setAccessibleName(tr("New message"));
    selectOfferedDelivery(/*isReset=*/true);
}

void MessageComposer::connectFields() {
    connect(m_delivery, &QComboBox::currentIndexChanged, this, &MessageComposer::refresh);
    connect(m_form, &ComposerForm::toggled, this, [this](bool isOpened) {
        refresh();
        if (isOpened) {
            Q_EMIT editorOpened();
        }
    });
    connect(m_note, &ComposerNote::bestEffortChosen, this, [this] {
        // The button is about to be hidden.
        setFocus();
        setDelivery(events::Delivery::BestEffort);
        m_recipients->setRecipients({});
    });
    connect(m_note, &ComposerNote::withheldRecipientsChosen, this, [this] {
        m_recipients->setEntries(m_withheldRecipients);
        // The button is now hidden.
        setFocus();
    });
    connect(m_recipients, &RecipientField::changed, this, [this] {
        m_isRecipientSuggested = false;
        refresh();
    });
    connect(m_serfFields, &SerfFields::changed, this, &MessageComposer::refresh);
    connect(m_editor, &PayloadEditor::changed, this, &MessageComposer::refresh);
    connect(m_envelope, &QCheckBox::toggled, this, [this](bool isChecked) {
        m_envelopeChoice = isChecked;
        refresh();
    });
}

void MessageComposer::makeOptionsRow() {
    m_options = makeWidget<QWidget>(this, QStringLiteral("payloadOptions"));
    m_envelope = makeWidget<QCheckBox>(m_options, QStringLiteral("envelope"));
    m_envelope->setText(tr("Envelope"));
    m_envelope->setToolTip(
        tr("Wrap the payload in an envelope with the sender, a timestamp and an ID. Only "
           "Swimscope nodes can decode it. If unchecked, the payload is sent unchanged."));
    m_envelope->setAccessibleDescription(m_envelope->toolTip());
    makeRowLayout(m_options, {m_editor->viewBar(), m_envelope, m_serfFields, Stretch{}},
                  {.spacing = 12});
}

void MessageComposer::makeSavedMenu() {
    const auto readDraft = [this]() -> std::optional<SavedMessage> {
        const MessageDraft current = draft();
        if (!current.hasInput() || current.payloadError) {
            return std::nullopt;
        }
        SavedMessage saved{.name = {}, .message = current.message, .scope = m_findScope()};
        if (m_editor->usesSendTime()) {
            saved.input = m_editor->input();
        }
        if (hasRecipientList(current.message.delivery)) {
            saved.recipients = m_recipients->entries();
        }
        return saved;
    };
    const auto isOffered = [this](events::Delivery method) {
        return m_policy.offeredDeliveries().contains(method);
    };
    m_savedMenu = new SavedMessageMenu({readDraft, isOffered, DeliveryBox::deliveryName}, this);
    QPushButton& button = m_form->savedMessagesButton();
    button.setAccessibleName(m_savedMenu->accessibleName());
    button.setToolTip(m_savedMenu->accessibleName());
    button.setMenu(m_savedMenu);
    connect(m_savedMenu, &SavedMessageMenu::messageChosen, this,
            &MessageComposer::loadSavedMessage);
}

void MessageComposer::makeNewMessageMenu() {
    m_newMenu = new NewMessageMenu(this);
    m_form->newMessageButton().setMenu(m_newMenu);
    connect(m_newMenu, &NewMessageMenu::messageChosen, this, [this](const std::string& text) {
        m_form->expand();
        m_editor->replaceInput({.syntax = payload::PayloadSource::Syntax::Protobuf, .text = text});
        m_editor->textEdit().setFocus();
    });
}

void MessageComposer::setSchema(const payload::SchemaRef& schema) {
    m_newMenu->setSchema(schema);
    m_form->newMessageButton().setVisible(schema && !schema->listTypes().empty());
    m_editor->setSchema({schema});
}

void MessageComposer::makeSendButtons() {
    m_unlock = makeButton(this, QStringLiteral("unlockButton"));
    m_send = makeButton(this, QStringLiteral("sendButton"), "primary");
    connect(m_send, &QPushButton::clicked, this, &MessageComposer::sendDraft);
    connect(m_unlock, &QPushButton::clicked, this, [this] {
        if (const auto lock = m_locks.find(delivery())) {
            Q_EMIT unlockRequested(lock->remedy);
        }
    });
}

void MessageComposer::loadSavedMessage(const SavedMessage& saved) {
    m_savedPayload = saved.message.payload;
    m_savedInput = saved.input;
    showOptionsForPayload(saved.message.payload);
    const bool isSameCluster = saved.scope.matches(m_findScope());
    m_withheldRecipients = isSameCluster ? QList<RecipientEntry>() : saved.recipients;
    replaceDraft(saved.message, isSameCluster ? saved.recipients : QList<RecipientEntry>(),
                 saved.input);
    refresh();
    setFocus();
}

void MessageComposer::saveMessage(const OutgoingMessage& message) {
    SavedMessage saved{.name = {}, .message = message, .scope = m_findScope()};
    for (const NodeName& node : message.nodes) {
        saved.recipients.append({RecipientEntry::Kind::Node, node.escaped()});
    }
    m_savedMenu->save(saved);
}

void MessageComposer::hideOptions() {
    m_form->optionsButton().setChecked(false);
}

void MessageComposer::setNodes(const NodeNames& names, const NodeApplicationMap& applications) {
    m_policy.applications = applications;
    m_recipients->setKnownNodes(names);
    selectOfferedDelivery(/*isReset=*/false);
    Q_EMIT conditionsChanged();
}

void MessageComposer::setNodeMatcher(NodeMatcher matcher) {
    m_recipients->setMatcher(std::move(matcher));
}

void MessageComposer::setTarget(const NodeName& node) {
    setDelivery(m_policy.chooseDeliveryTo(node, delivery()));
    m_recipients->setRecipients({node});
}

void MessageComposer::suggestRecipient(const std::optional<NodeName>& node) {
    if (hasChosenRecipients() || draft().hasInput()) {
        return;
    }
    m_recipients->clear();
    // A selection must not cause an error message.
    if (node && m_policy.canSuggest(*node, delivery())) {
        m_recipients->setRecipients({*node});
        m_isRecipientSuggested = true;
    }
}

void MessageComposer::setMessage(const OutgoingMessage& message) {
    replaceDraft(message, std::nullopt);
}

void MessageComposer::replaceDraft(const OutgoingMessage& message,
                                   const std::optional<QList<RecipientEntry>>& entries,
                                   const std::optional<payload::PayloadSource>& input) {
    // Undo must also restore the recipients, or the old payload would be sent to the new ones.
    const auto restore = [this, previous = draft().message,
                          previousEntries = m_recipients->entries()] {
        setDestination(previous);
        m_recipients->setEntries(previousEntries);
    };
    const auto apply = [this, message, entries] {
        setDestination(message);
        if (entries) {
            m_recipients->setEntries(*entries);
        }
    };
    apply();
    if (input) {
        m_editor->replaceInput(*input, restore, apply);
    } else {
        m_editor->replacePayload(message.payload, restore, apply);
    }
}

void MessageComposer::setDestination(const OutgoingMessage& message) {
    setDelivery(message.delivery);
    if (message.tags.empty()) {
        m_recipients->setRecipients(message.nodes);
    } else {
        // The form has no tag filter for a query, and without it the query would reach more nodes.
        m_recipients->clear();
    }
    m_serfFields->load(message);
    m_envelopeChoice = m_policy.inferEnvelopeChoice(message);
}

void MessageComposer::showOptionsForPayload(const QByteArray& payload) {
    if (payload::toJsonSource(toBytesView(payload), m_editor->schema())) {
        m_form->optionsButton().setChecked(true);
    }
}

void MessageComposer::editMessage(const OutgoingMessage& message) {
    showOptionsForPayload(message.payload);
    if (isDirectDelivery(message.delivery) && message.nodes.isEmpty()) {
        // An unknown sender must not become all nodes.
        replaceDraft(message, QList<RecipientEntry>());
    } else {
        setMessage(message);
    }
}

void MessageComposer::clearDraft() {
    m_editor->setPayload({});
    setMessage({});
    hideOptions();
    m_envelopeChoice.reset();
    m_history.clear();
    m_recipients->clear();
    selectOfferedDelivery(/*isReset=*/true);
}

void MessageComposer::setLocks(const std::optional<SendLock>& direct,
                               const std::optional<SendLock>& gossip) {
    const SendLocks locks{direct, gossip};
    if (m_locks != locks) {
        m_locks = locks;
        refresh();
        Q_EMIT conditionsChanged();
    }
}

void MessageComposer::setSendContext(const events::SendContext& context) {
    if (context == m_policy.context) {
        return;
    }
    const bool isOtherApplication =
        context.usesSerfProtocol() != m_policy.context.usesSerfProtocol();
    m_policy.context = context;
    selectOfferedDelivery(isOtherApplication);
    Q_EMIT conditionsChanged();
}

events::Delivery MessageComposer::delivery() const {
    return m_delivery->delivery();
}

void MessageComposer::setDelivery(events::Delivery method) {
    m_delivery->setDelivery(m_policy.substitute(method), m_policy.offeredDeliveries());
    refresh();
}

void MessageComposer::selectOfferedDelivery(bool isReset) {
    const QList<events::Delivery> offered = m_policy.offeredDeliveries();
    // Another method could reach more nodes, as a user event does in place of a query.
    const bool hasDraft = draft().hasInput() || hasChosenRecipients();
    const bool needsDefault = isReset || !offered.contains(delivery());
    setDelivery(needsDefault && !hasDraft ? offered.first() : delivery());
}

bool MessageComposer::hasChosenRecipients() const {
    return !m_isRecipientSuggested && !m_recipients->isEmpty();
}

MessageDraft MessageComposer::draft() const {
    const std::optional<QByteArray> payload = m_editor->payload();
    OutgoingMessage message{{}, payload.value_or(QByteArray()), delivery()};
    message.wasSeen = payload && payload == m_savedPayload;
    const bool isQuery = message.delivery == events::Delivery::Query;
    if (hasRecipientList(message.delivery)) {
        const RecipientField::Recipients recipients = m_recipients->recipients();
        message.nodes = isQuery && recipients.isAll ? NodeNames() : recipients.nodes;
    }
    if (hasSerfName(message.delivery)) {
        m_serfFields->store(message);
    } else {
        message.envelope = m_policy.usesEnvelope(message, m_envelopeChoice);
    }
    MessageDraft result = m_policy.toDraft(message);
    if (!payload) {
        result.payloadError = m_editor->inputError();
    }
    return result;
}

QString MessageComposer::validationError() const {
    if (const auto lock = m_locks.find(delivery())) {
        return lock->reason;
    }
    const QString error =
        hasRecipientList(delivery()) ? m_recipients->recipients().error : QString();
    return error.isEmpty() ? draft().error() : error;
}

QString MessageComposer::checkMessage(const OutgoingMessage& message) const {
    const auto lock = m_locks.find(message.delivery);
    return lock ? lock->reason : m_policy.toDraft(message).error();
}

void MessageComposer::send(const OutgoingMessage& message) {
    if (checkMessage(message).isEmpty()) {
        Q_EMIT sendRequested(message);
    }
}

void MessageComposer::sendDraft() {
    if (!validationError().isEmpty()) {
        return;
    }
    const OutgoingMessage message = draft().message;
    m_history.add(message.name, *m_editor);
    if (hasRecipientList(message.delivery)) {
        m_isRecipientSuggested = false;
    }
    if (!m_form->isExpanded()) {
        // With its name, a second Enter would send the event again without a payload.
        m_serfFields->nameField()->clear();
        m_editor->clear();
    }
    send(message);
}

void MessageComposer::refresh() {
    const MessageDraft current = draft();
    const events::Delivery method = current.message.delivery;
    const QString error = validationError();
    m_delivery->setToolTip(DeliveryBox::describeDelivery(method));
    m_recipients->setVisible(hasRecipientList(method));
    m_serfFields->refresh(current);
    m_serfFields->nameField()->setVisible(hasSerfName(method));
    refreshLock(current);
    refreshOptions(current.message);
    refreshNote(current, error);
    const auto count = static_cast<int>(current.message.nodes.size());
    const bool hasFilter = std::ranges::count(m_recipients->entries(), RecipientEntry::Kind::Filter,
                                              &RecipientEntry::kind) > 0;
    const bool showsCount = count > 1 || (count == 1 && hasFilter);
    m_send->setText(showsCount ? tr("Send to %n node(s)", nullptr, count) : tr("Send"));
    setDisabledReason(*m_send, error);
    m_form->updateWrapping();
}

void MessageComposer::refreshLock(const MessageDraft& current) {
    const SendLock lock = m_locks.find(current.message.delivery).value_or(SendLock());
    m_lockReason->setText(lock.reason);
    const bool showsForm = !m_locks.hidesForm(current);
    QWidget* shown = showsForm ? static_cast<QWidget*>(m_form) : m_lockReason;
    QWidget* hidden = showsForm ? static_cast<QWidget*>(m_lockReason) : m_form;
    const bool movesFocus = !hidden->isHidden() && isAncestorOf(window()->focusWidget());
    shown->show();
    hidden->hide();
    m_send->setVisible(showsForm);
    m_unlock->setText(lock.labelRemedy());
    m_unlock->setAccessibleDescription(lock.reason);
    m_unlock->setVisible(!m_unlock->text().isEmpty());
    if (movesFocus) {
        setFocus();
    }
}

void MessageComposer::refreshOptions(const OutgoingMessage& message) {
    const bool isSerf = hasSerfName(message.delivery);
    m_serfFields->setVisible(isSerf);
    const QSignalBlocker blocker(m_envelope);
    m_envelope->setChecked(message.envelope);
    m_envelope->setVisible(!isSerf && m_policy.canUseEnvelope());
    m_options->setVisible(m_form->optionsButton().isChecked() && !m_form->isHidden());
    if (m_form->optionsButton().isChecked()) {
        // The row of options already names the format.
        m_form->optionsButton().setText(tr("Options"));
        return;
    }
    // An option that changes the message must be evident while the row is hidden.
    const bool isCoalesced = message.coalesce && message.delivery == events::Delivery::UserEvent;
    const bool hasChosenEnvelope = message.envelope && m_envelopeChoice;
    const bool hasOptions = m_editor->hasEncodingOptions() || hasChosenEnvelope || isCoalesced;
    m_form->optionsButton().setText(hasOptions ? tr("%1 with options").arg(m_editor->viewName())
                                               : m_editor->viewName());
}

void MessageComposer::refreshNote(const MessageDraft& current, const QString& error) {
    m_note->refresh(current, {.error = error,
                              .isLocked = m_locks.find(current.message.delivery).has_value(),
                              .awaitsRecipients = awaitsRecipients(current),
                              .withheldRecipients = m_withheldRecipients,
                              .warning = findWarning(current),
                              .isFormatGuessed = m_editor->isGuess(),
                              .offersBestEffort = m_locks.needsJoinToBroadcast(current) &&
                                                  m_policy.acceptsBestEffortToAll(current.message),
                              .isFormShown = !m_form->isHidden(),
                              .areOptionsShown = m_form->optionsButton().isChecked()});
}

bool MessageComposer::awaitsRecipients(const MessageDraft& current) const {
    const bool isSaved =
        current.message.wasSeen || (m_savedInput && m_savedInput == m_editor->input());
    return isSaved && hasRecipientList(current.message.delivery) && m_recipients->isEmpty();
}

QString MessageComposer::findWarning(const MessageDraft& current) const {
    QString warning = m_editor->describeResizedField();
    if (warning.isEmpty()) {
        warning = current.warning();
    }
    if (hasRecipientList(current.message.delivery)) {
        return QStringList{m_recipients->recipients().warning, warning}.join(u' ').trimmed();
    }
    return warning;
}

/// A focus proxy would make the form itself a stop in the tab order.
void MessageComposer::focusInEvent(QFocusEvent*) {
    if (m_form->isHidden()) {
        m_lockReason->setFocus();
    } else if (hasSerfName(delivery()) && draft().message.name.isEmpty()) {
        m_serfFields->nameField()->setFocus();
    } else {
        m_editor->textEdit().setFocus();
    }
}

/// Enter sends from the payload, unless the editor is expanded. Ctrl+Enter also sends
/// from the other fields, where Enter has its own function.
bool MessageComposer::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) {
        return false;
    }
    const auto& press = static_cast<const QKeyEvent&>(*event);
    const Qt::KeyboardModifiers modifiers = press.modifiers() & ~Qt::KeypadModifier;
    const bool isInPayload = watched == &m_editor->textEdit();
    if (press.key() == Qt::Key_Up || press.key() == Qt::Key_Down) {
        using Direction = DraftHistory::Direction;
        const Direction direction = press.key() == Qt::Key_Up ? Direction::Older : Direction::Newer;
        const bool canRecall = isInPayload && !modifiers && !m_form->isExpanded();
        return canRecall && m_history.recall(direction, *m_serfFields->nameField(), *m_editor);
    }
    if (press.key() != Qt::Key_Return && press.key() != Qt::Key_Enter) {
        return false;
    }
    const bool isLineBreak = modifiers == Qt::ShiftModifier || (!modifiers && m_form->isExpanded());
    if (isInPayload && isLineBreak) {
        m_editor->textEdit().insertPlainText(QStringLiteral("\n"));
        return true;
    }
    if (watched == m_serfFields->nameField() && !modifiers) {
        m_editor->textEdit().setFocus();
        return true;
    }
    const bool isSendKey =
        (isInPayload && !m_form->isExpanded()) || modifiers == Qt::ControlModifier;
    if (isSendKey && !press.isAutoRepeat()) {
        sendDraft();
    }
    return isSendKey;
}

}  // namespace swimscope::gui

#include "moc_message_composer.cpp"
