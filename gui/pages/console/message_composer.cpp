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
#include "gui/pages/console/delivery_box.h"
#include "gui/pages/console/payload_editor.h"
#include "gui/pages/console/saved_message_menu.h"
#include "gui/pages/console/serf_fields.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// In pixels at 100% zoom. The form wraps if less width remains for the payload.
constexpr int kMinPayloadWidth = 160;

QString labelRemedy(SendLock::Remedy remedy) {
    switch (remedy) {
        case SendLock::Remedy::None:
            break;
        case SendLock::Remedy::Connect:
            return MessageComposer::tr("Connect…");
        case SendLock::Remedy::Join:
            return MessageComposer::tr("Join");
        case SendLock::Remedy::Allow:
            return MessageComposer::tr("Allow sending…");
    }
    return {};
}

bool hasDraftInput(const MessageDraft& draft) {
    return !draft.message.payload.isEmpty() || !draft.message.name.isEmpty() || draft.payloadError;
}

}  // namespace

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
    makeNoteRow();
    makeOptionsRow();
    makeExpandButton();
    makeSavedButton();
    makeForm();
    makeSendButtons();
    // The height of a button without text does not follow the font.
    onWidgetEvents(*m_showOptions, {QEvent::Resize}, [this] {
        m_expand->setFixedHeight(m_showOptions->sizeHint().height());
        m_showSaved->setFixedHeight(m_showOptions->sizeHint().height());
    });
    onWidgetEvents(m_editor->textEdit(), {QEvent::Resize, QEvent::FontChange},
                   [this] { refreshPlaceholder(); });
    m_lockReason = makeParagraph(this, QStringLiteral("composerLock"), FontRole::Body, "secondary");
    m_lockReason->setFocusPolicy(Qt::ClickFocus);
    QLayout* row = makeRowLayout(nullptr,
                                 {{m_form, 1},
                                  {m_lockReason, 1},
                                  {m_unlock, 0, Qt::AlignBottom},
                                  {m_send, 0, Qt::AlignBottom}},
                                 {.spacing = 8});
    makeColumnLayout(this, {m_noteRow, m_options, row}, {.margins = {12, 6, 12, 6}, .spacing = 6});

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
    for (const QPushButton* button : {m_expand, m_showOptions}) {
        connect(button, &QPushButton::toggled, this, [this](bool isChecked) {
            refresh();
            if (isChecked) {
                Q_EMIT editorOpened();
            }
        });
    }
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

void MessageComposer::makeNoteRow() {
    m_noteRow = makeWidget<QWidget>(this, QStringLiteral("composerNoteRow"));
    m_note = makeParagraph(m_noteRow, QStringLiteral("composerNote"), FontRole::Small, "secondary");
    // Accents on capital letters extend above the line.
    m_note->setContentsMargins(0, 1, 0, 1);
    m_size = makeLabel(m_noteRow, QStringLiteral("sizeMeter"), FontRole::Small, "secondary");
    m_useBestEffort = makeButton(m_noteRow, QStringLiteral("useBestEffortButton"), "link");
    m_useBestEffort->setFont(fontForRole(FontRole::Small));
    m_useBestEffort->setText(tr("Use best effort to all nodes"));
    m_useBestEffort->setToolTip(
        tr("Needs no join. NotifyMsg cannot tell such a message from a broadcast."));
    connect(m_useBestEffort, &QPushButton::clicked, this, [this] {
        // The button is about to be hidden.
        setFocus();
        setDelivery(events::Delivery::BestEffort);
        m_recipients->setRecipients({});
    });
    m_useSavedRecipients =
        makeButton(m_noteRow, QStringLiteral("useSavedRecipientsButton"), "link");
    m_useSavedRecipients->setFont(fontForRole(FontRole::Small));
    m_useSavedRecipients->setText(tr("Use them here"));
    connect(m_useSavedRecipients, &QPushButton::clicked, this, [this] {
        m_recipients->setEntries(m_withheldRecipients);
        // The button is now hidden.
        setFocus();
    });
    makeRowLayout(m_noteRow, {{m_note, 1}, m_useBestEffort, m_useSavedRecipients, m_size},
                  {.spacing = 12});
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

void MessageComposer::makeForm() {
    m_showOptions = makeButton(this, QStringLiteral("payloadOptionsButton"), nullptr,
                               QStringLiteral("settings"));
    m_showOptions->setCheckable(true);
    m_showOptions->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_showOptions->setAccessibleName(tr("Format and options"));
    m_showOptions->setToolTip(m_showOptions->accessibleName());
    m_addressRow = makeRowLayout(
        nullptr, {m_delivery, {m_recipients, 1}, {m_serfFields->nameField(), 1}}, {.spacing = 8});
    // A broadcast has no field that would push the buttons of this row to the right.
    m_addressRow->addStretch();
    m_addressRow->setAlignment(Qt::AlignBottom);
    m_payloadRow = makeRowLayout(nullptr, {{m_editor, 1}}, {.spacing = 8});
    m_form = makeWidget<QWidget>(this, QStringLiteral("composerForm"));
    m_form->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_fields = makeRowLayout(m_form, {m_addressRow, {m_payloadRow, 1}}, {.spacing = 8});
    onWidgetEvents(*m_form, {QEvent::Resize, QEvent::LayoutRequest}, [this] { updateWrapping(); });
}

void MessageComposer::makeExpandButton() {
    m_expand =
        makeButton(this, QStringLiteral("expandEditorButton"), nullptr, QStringLiteral("expand"));
    m_expand->setCheckable(true);
    m_expand->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_expand->setAccessibleName(tr("Expand the editor"));
    m_expand->setToolTip(tr("Expand the editor. Enter then adds a line, and Ctrl+Enter sends."));
    connect(m_expand, &QPushButton::toggled, this, [this](bool isChecked) {
        m_editor->setExpanded(isChecked);
        refreshPlaceholder();
    });
    connect(m_expand, &QPushButton::clicked, &m_editor->textEdit(),
            qOverload<>(&QWidget::setFocus));
}

void MessageComposer::makeSavedButton() {
    const auto readDraft = [this]() -> std::optional<SavedMessage> {
        const MessageDraft current = draft();
        if (!hasDraftInput(current) || current.payloadError) {
            return std::nullopt;
        }
        SavedMessage saved{.name = {}, .message = current.message, .scope = m_findScope()};
        if (hasRecipientList(current.message.delivery)) {
            saved.recipients = m_recipients->entries();
        }
        return saved;
    };
    const auto isOffered = [this](events::Delivery method) {
        return m_policy.offeredDeliveries().contains(method);
    };
    m_savedMenu = new SavedMessageMenu({readDraft, isOffered, DeliveryBox::deliveryName}, this);
    m_showSaved = makeButton(this, QStringLiteral("savedMessagesButton"), nullptr,
                             QStringLiteral("bookmark"));
    m_showSaved->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_showSaved->setAccessibleName(m_savedMenu->accessibleName());
    m_showSaved->setToolTip(m_savedMenu->accessibleName());
    m_showSaved->setMenu(m_savedMenu);
    connect(m_savedMenu, &SavedMessageMenu::messageChosen, this,
            &MessageComposer::loadSavedMessage);
}

void MessageComposer::makeSendButtons() {
    m_unlock = makeButton(this, QStringLiteral("unlockButton"));
    m_send = makeButton(this, QStringLiteral("sendButton"), "primary");
    connect(m_send, &QPushButton::clicked, this, &MessageComposer::sendDraft);
    connect(m_unlock, &QPushButton::clicked, this, [this] {
        if (const auto lock = findLock(delivery())) {
            Q_EMIT unlockRequested(lock->remedy);
        }
    });
}

void MessageComposer::loadSavedMessage(const SavedMessage& saved) {
    m_savedPayload = saved.message.payload;
    showOptionsForPayload(saved.message.payload);
    const bool isSameCluster = saved.scope.matches(m_findScope());
    m_withheldRecipients = isSameCluster ? QList<RecipientEntry>() : saved.recipients;
    replaceDraft(saved.message, isSameCluster ? saved.recipients : QList<RecipientEntry>());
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
    m_showOptions->setChecked(false);
}

bool MessageComposer::isExpanded() const {
    return m_expand->isChecked();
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
    if (hasChosenRecipients() || hasDraftInput(draft())) {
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
                                   const std::optional<QList<RecipientEntry>>& entries) {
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
    m_editor->replacePayload(message.payload, restore, apply);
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
    if (payload::toJsonSource(toBytesView(payload))) {
        m_showOptions->setChecked(true);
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
    if (m_directLock != direct || m_gossipLock != gossip) {
        m_directLock = direct;
        m_gossipLock = gossip;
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

std::optional<SendLock> MessageComposer::findLock(events::Delivery method) const {
    return isDirectDelivery(method) ? m_directLock : m_gossipLock;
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
    const bool hasDraft = hasDraftInput(draft()) || hasChosenRecipients();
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
    if (const auto lock = findLock(delivery())) {
        return lock->reason;
    }
    const QString error =
        hasRecipientList(delivery()) ? m_recipients->recipients().error : QString();
    return error.isEmpty() ? draft().error() : error;
}

QString MessageComposer::checkMessage(const OutgoingMessage& message) const {
    const auto lock = findLock(message.delivery);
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
    if (const auto& input = m_editor->input()) {
        m_history.add({message.name, *input});
    }
    if (hasRecipientList(message.delivery)) {
        m_isRecipientSuggested = false;
    }
    if (!isExpanded()) {
        // With its name, a second Enter would send the event again without a payload.
        m_serfFields->nameField()->clear();
        m_editor->clear();
    }
    send(message);
}

bool MessageComposer::recall(DraftHistory::Direction direction) {
    QPlainTextEdit& field = m_editor->textEdit();
    QLineEdit& name = *m_serfFields->nameField();
    const auto& input = m_editor->input();
    const bool isOlder = direction == DraftHistory::Direction::Older;
    // textCursor() returns a copy, so the visible cursor does not move.
    const bool canMoveCursor =
        field.textCursor().movePosition(isOlder ? QTextCursor::Up : QTextCursor::Down);
    if (!input || canMoveCursor) {
        return false;
    }
    const auto position = m_history.findNeighbor({name.text(), *input}, direction);
    if (!position) {
        return false;
    }
    if (const DraftHistory::Entry* entry = m_history.entryAt(*position)) {
        name.setText(entry->name);
        m_editor->setInput(entry->payload);
        field.moveCursor(QTextCursor::End);
    } else {
        name.setText({});
        m_editor->clear();
    }
    return true;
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
    updateWrapping();
}

bool MessageComposer::canSendToAllInstead(const MessageDraft& current) const {
    const bool needsJoin = m_gossipLock && m_gossipLock->remedy == SendLock::Remedy::Join;
    if (current.message.delivery != events::Delivery::Broadcast || !needsJoin) {
        return false;
    }
    return m_policy.acceptsBestEffortToAll(current.message);
}

void MessageComposer::refreshLock(const MessageDraft& current) {
    const SendLock lock = findLock(current.message.delivery).value_or(SendLock());
    m_lockReason->setText(lock.reason);
    const bool keepsDraft = hasDraftInput(current) && !isLockedPermanently();
    const bool showsForm = !m_directLock || !m_gossipLock || keepsDraft;
    QWidget* shown = showsForm ? m_form : m_lockReason;
    QWidget* hidden = showsForm ? m_lockReason : m_form;
    const bool movesFocus = !hidden->isHidden() && isAncestorOf(window()->focusWidget());
    shown->show();
    hidden->hide();
    m_send->setVisible(showsForm);
    m_unlock->setText(labelRemedy(lock.remedy));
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
    m_options->setVisible(m_showOptions->isChecked() && !m_form->isHidden());
    if (m_showOptions->isChecked()) {
        // The row of options already names the format.
        m_showOptions->setText(tr("Options"));
        return;
    }
    // An option that changes the message must be evident while the row is hidden.
    const bool isCoalesced = message.coalesce && message.delivery == events::Delivery::UserEvent;
    const bool hasChosenEnvelope = message.envelope && m_envelopeChoice;
    const bool hasOptions = m_editor->hasEncodingOptions() || hasChosenEnvelope || isCoalesced;
    m_showOptions->setText(hasOptions ? tr("%1 with options").arg(m_editor->viewName())
                                      : m_editor->viewName());
}

bool MessageComposer::awaitsRecipients(const MessageDraft& current) const {
    return current.message.wasSeen && hasRecipientList(current.message.delivery) &&
           m_recipients->isEmpty();
}

QString MessageComposer::describeWithheldRecipients() const {
    constexpr qsizetype kMaxNamed = 3;
    QStringList names;
    for (const RecipientEntry& entry : m_withheldRecipients.mid(0, kMaxNamed)) {
        names << entry.text;
    }
    if (m_withheldRecipients.size() > kMaxNamed) {
        names << QStringLiteral("…");
    }
    return tr("The saved recipients (%1) were not restored, because this may be another cluster.")
        .arg(TextFormat::joinList(names));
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

QString MessageComposer::describeDraft(const MessageDraft& current) const {
    const events::Delivery method = current.message.delivery;
    if (m_editor->isGuess()) {
        return tr("The format is a guess. Right-click to decode it in another way.");
    }
    if (hasSerfName(method)) {
        return SerfFields::describe(current);
    }
    if (method != events::Delivery::Broadcast) {
        return DeliveryBox::describeDelivery(method);
    }
    if (current.message.envelope) {
        return tr("Swimscope nodes relay a broadcast that has the envelope.");
    }
    return tr(
        "A broadcast is sent to a few nodes. It reaches the others only if the program "
        "relays it, and can arrive several times.");
}

MessageComposer::Note MessageComposer::chooseNote(const MessageDraft& current,
                                                  const QString& error) const {
    const events::Delivery method = current.message.delivery;
    // A draft that is only locked or empty is not an error of the user.
    if (findLock(method)) {
        return {Note::Kind::Lock, error};
    }
    if (awaitsRecipients(current) && !m_withheldRecipients.isEmpty()) {
        return {Note::Kind::WithheldRecipients, describeWithheldRecipients()};
    }
    if (!error.isEmpty() &&
        (hasDraftInput(current) || current.failsWith(base::ErrorCode::Rejected))) {
        return {Note::Kind::InputError, error};
    }
    if (const QString warning = findWarning(current); !warning.isEmpty()) {
        return {Note::Kind::Warning, warning};
    }
    return {Note::Kind::Description, describeDraft(current)};
}

void MessageComposer::refreshNote(const MessageDraft& current, const QString& error) {
    const Note note = chooseNote(current, error);
    const bool isInputError = note.kind == Note::Kind::InputError;
    const char* tone = "secondary";
    // A saved message may have no recipients, which is not the user's error.
    if (isInputError && !awaitsRecipients(current)) {
        tone = "error";
    } else if (note.kind == Note::Kind::Warning) {
        tone = "warning";
    }
    const bool showsNote = note.kind != Note::Kind::Description || m_showOptions->isChecked();
    m_noteRow->setVisible(showsNote && !m_form->isHidden());
    m_note->setText(note.text);
    setStyleProperty(*m_note, "tone", QLatin1String(tone));
    m_useBestEffort->setVisible(canSendToAllInstead(current));
    m_useSavedRecipients->setVisible(note.kind == Note::Kind::WithheldRecipients);
    m_size->setText(current.sizeText());
    m_size->setVisible(hasDraftInput(current) && !current.payloadError);
    const bool isTooLarge = isInputError && current.failsWith(base::ErrorCode::TooLarge);
    setStyleProperty(*m_size, "tone", QLatin1String(isTooLarge ? "error" : "secondary"));
}

/// Omits the shortcut in a narrow field, where Qt would wrap and clip the placeholder.
void MessageComposer::refreshPlaceholder() {
    QPlainTextEdit& field = m_editor->textEdit();
    const QString text =
        isExpanded() ? tr("Payload (Ctrl+Enter sends)") : tr("Payload (Enter sends)");
    const double available = field.contentsRect().width() - 2 * field.document()->documentMargin();
    const bool fits = field.fontMetrics().horizontalAdvance(text) <= available;
    field.setPlaceholderText(fits ? text : tr("Payload"));
}

void MessageComposer::updateWrapping() {
    // Beside a document, the buttons would leave an empty column.
    QBoxLayout* buttonRow = m_editor->isDocument() ? m_addressRow : m_payloadRow;
    QBoxLayout* otherRow = m_editor->isDocument() ? m_payloadRow : m_addressRow;
    int buttonWidth = 0;
    for (QPushButton* button : {m_expand, m_showOptions, m_showSaved}) {
        buttonWidth += button->sizeHint().width();
        if (buttonRow->indexOf(button) < 0) {
            otherRow->removeWidget(button);
            buttonRow->addWidget(button, 0, Qt::AlignBottom | Qt::AlignRight);
        }
    }
    // QComboBox caches the minimum width of its first items.
    m_delivery->setMaximumWidth(m_delivery->sizeHint().width());
    const int addressWidth = m_addressRow->sizeHint().width();
    const bool fits = m_form->width() - addressWidth - buttonWidth >= scaled(kMinPayloadWidth);
    m_fields->setDirection(fits && !m_editor->isDocument() ? QBoxLayout::LeftToRight
                                                           : QBoxLayout::TopToBottom);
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
        const bool canRecall = isInPayload && !modifiers && !isExpanded();
        return canRecall && recall(press.key() == Qt::Key_Up ? Direction::Older : Direction::Newer);
    }
    if (press.key() != Qt::Key_Return && press.key() != Qt::Key_Enter) {
        return false;
    }
    const bool isLineBreak = modifiers == Qt::ShiftModifier || (!modifiers && isExpanded());
    if (isInPayload && isLineBreak) {
        m_editor->textEdit().insertPlainText(QStringLiteral("\n"));
        return true;
    }
    if (watched == m_serfFields->nameField() && !modifiers) {
        m_editor->textEdit().setFocus();
        return true;
    }
    const bool isSendKey = (isInPayload && !isExpanded()) || modifiers == Qt::ControlModifier;
    if (isSendKey && !press.isAutoRepeat()) {
        sendDraft();
    }
    return isSendKey;
}

}  // namespace swimscope::gui

#include "moc_message_composer.cpp"
