#include "gui/models/logs/message_log_model.h"

#include <algorithm>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/event_access.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

const char* exportedDeliveryName(events::Delivery delivery) {
    switch (delivery) {
        case events::Delivery::BestEffort:
            return "udp";
        case events::Delivery::Reliable:
            return "tcp";
        case events::Delivery::Broadcast:
            return "gossip";
        case events::Delivery::UserEvent:
            return "event";
        case events::Delivery::Query:
            break;
    }
    return "query";
}

QString nameMessageDirection(const LoggedMessage& message) {
    if (message.isBetweenPeers()) {
        return {};
    }
    return message.outgoing ? QStringLiteral("out") : QStringLiteral("in");
}

/// Returns the name and the address of the sender, as far as they are known.
QStringList nameMessageSender(const LoggedMessage& message) {
    QStringList names;
    if (message.spread) {
        names << NodeName(message.spread->origin).escaped();
    } else if (!message.outgoing) {
        names = escapeAll(message.content.nodes);
    }
    if (!message.address.isEmpty()) {
        names << message.address << message.address.section(u':', 0, -2);
    }
    return names;
}

QStringList nameMessageRecipients(const LoggedMessage& message) {
    if (message.spread) {
        return escapeAll(toNodeNames(message.spread->reached));
    }
    return message.outgoing ? escapeAll(message.content.nodes) : QStringList();
}

std::vector<ExportField<LoggedMessage>> messageExportFields() {
    using Message = LoggedMessage;
    return {
        {"at", [](const Message& m) { return makeTimeCell(m.at); }},
        {"direction", [](const Message& m) { return makeTextCell(nameMessageDirection(m)); }},
        {"from", [](const Message& m) { return makeTextCell(nameMessageSender(m).value(0)); }},
        {"to", [](const Message& m) { return makeTextCell(nameMessageRecipients(m).join(u' ')); }},
        {"via", [](const Message& m) { return exportedDeliveryName(m.content.delivery); }},
        {"kind",
         [](const Message& m) { return makeTextCell(m.kind.isEmpty() ? m.content.name : m.kind); }},
        {"call", [](const Message& m) { return makeTextCell(m.callName()); }},
        {"bytes", [](const Message& m) { return m.size; }},
        {"result", [](const Message& m) { return makeTextCell(englishText(m.describeResult())); }},
        {"text",
         [](const Message& m) { return makePrintableCell(toBytesView(m.content.payload)); }},
        {"hex", [](const Message& m) { return makeHexCell(toBytesView(m.content.payload)); }},
        {"omitted",
         [](const Message& m) {
             return m.isTruncated() ? QVariant(m.size - m.content.payload.size()) : QVariant();
         }},
        {"missed",
         [](const Message& m) {
             return m.spread ? makeTextCell(escapeAll(toNodeNames(m.spread->missed)).join(u' '))
                             : QVariant();
         }},
    };
}

}  // namespace

MessageLogModel::MessageLogModel(QObject* parent)
    : KeyedModel(parent),
      m_log(static_cast<std::size_t>(kMaxRows), kMaxBytes,
            {[this](int first, int last) { beginInsertRows({}, first, last); },
             [this] { endInsertRows(); },
             [this](int first, int last) { beginRemoveRows({}, first, last); },
             [this] { endRemoveRows(); }}) {}

int MessageLogModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : m_log.rowCount();
}

int MessageLogModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant MessageLogModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const LoggedMessage& logged = message(index.row());
    switch (role) {
        case Qt::DisplayRole:
            return displayText(logged, index.column());
        case Qt::ToolTipRole:
            return TextFormat::toolTip(index.column() == Time
                                           ? TextFormat::dateAndTime(logged.at)
                                           : displayText(logged, index.column()));
        case OutgoingRole:
            return logged.outgoing;
        case FailedRole:
            return logged.hasFailed();
        default:
            return {};
    }
}

void MessageLogModel::apply(const std::vector<events::EventRecord>& reports) {
    for (const events::EventRecord& report : reports) {
        handleEvent(report);
    }
    flush();
}

void MessageLogModel::handleEvent(const events::EventRecord& record) {
    const auto* appEvent = eventAs<app_protocols::AppEvent>(record);
    if (const auto* sent = eventAs<events::MessageSent>(record)) {
        handleSent(record, *sent);
        recordFollowUp(*sent);
        return;
    }
    if (const auto* update = eventAs<events::SpreadUpdated>(record)) {
        handleSpread(record, *update);
        return;
    }
    if (const auto* result = eventAs<swim::CommandResult>(record)) {
        handleResult(*result);
    } else if (const auto* update = eventAs<events::RecipientsUpdated>(record)) {
        updateSent(update->group, [&](LoggedMessage& logged) { logged.applyUpdate(*update); });
    } else if (const auto* response = std::get_if<app_protocols::QueryResponse>(appEvent)) {
        updateSent(response->id, [&](LoggedMessage& logged) { logged.addResponse(*response); });
    } else if (const auto* state = eventAs<events::ConnectionState>(record)) {
        m_hasLocalNode = state->mode == events::AccessMode::Join &&
                         state->kind != events::ConnectionState::Kind::Refused;
    } else if (eventAs<swim::NodeJoined>(record) != nullptr) {
        // After a jump in time, the events include only the last connection state.
        m_hasLocalNode = true;
    } else if (eventAs<events::SessionEnded>(record) != nullptr) {
        markPendingAsUnknown();
    }
    const auto* message = std::get_if<app_protocols::AppMessage>(appEvent);
    if (const auto* copy = eventAs<events::CopyReceived>(record)) {
        countCopy(*copy, record.instant);
    } else if (message && m_copyLines.contains(message->copyGroup)) {
        updateLine(m_copyLines.at(message->copyGroup), [&](LoggedMessage& logged) {
            if (logged.isBetweenPeers()) {
                logged.isSample = message->isSample;
            }
            logged.addCopy(message->from, *message->peer, record.instant);
        });
    } else if (auto received = LoggedMessage::fromEvent(record)) {
        addReceived(*std::move(received));
    }
}

void MessageLogModel::handleSent(const events::EventRecord& record,
                                 const events::MessageSent& sent) {
    m_pending.insert(sent.id, sent.group);
    if (sent.group != sent.id && m_sentLines.contains(sent.group)) {
        updateSent(sent.group,
                   [&](LoggedMessage& logged) { logged.content.nodes << toNodeNames(sent.nodes); });
        return;
    }
    if (std::ssize(m_sentLines) >= kMaxRows) {
        m_sentLines.erase(m_sentLines.begin());
    }
    m_sentLines[sent.group] = m_log.nextLineNumber(m_added.size());
    m_added.push_back(*LoggedMessage::fromEvent(record));
    m_added.back().isFromLocalNode = m_hasLocalNode;
    if (sent.delivery == events::Delivery::Broadcast) {
        m_lastBroadcast = m_added.back().content.payload;
    }
}

void MessageLogModel::handleSpread(const events::EventRecord& record,
                                   const events::SpreadUpdated& update) {
    const events::Spread& spread = *update.spread;
    if (const auto sent = m_sentLines.find(spread.sentGroup); sent != m_sentLines.end()) {
        const auto copy = m_copyLines.find(spread.copyGroup);
        if (copy != m_copyLines.end() && copy->second != sent->second) {
            // A relayed copy came back before the spread identified it as the sent message.
            removeReceived(spread.copyGroup);
        }
        setCopyLine(spread.copyGroup, sent->second);
    }
    const auto line = m_copyLines.find(spread.copyGroup);
    if (line == m_copyLines.end()) {
        addReceived(*LoggedMessage::fromEvent(record));
        return;
    }
    updateLine(line->second, [&](LoggedMessage& logged) {
        if (logged.isBetweenPeers()) {
            // A capture can reveal the product, and so the format, after the first copy. The
            // instant is the key of the row in ConsoleModel.
            const base::Instant instant = logged.instant;
            logged = *LoggedMessage::fromEvent(record);
            logged.instant = instant;
        } else {
            logged.setSpread(update.spread);
        }
    });
}

void MessageLogModel::removeReceived(std::uint64_t copyGroup) {
    flush();
    changeLines([&] {
        m_log.dropIf([copyGroup](const LoggedMessage& logged) {
            return !logged.outgoing && logged.copyGroup == copyGroup;
        });
    });
}

void MessageLogModel::setCopyLine(std::uint64_t copyGroup, std::uint64_t number) {
    m_copyLines[copyGroup] = number;
    if (std::ssize(m_copyLines) > kMaxRows) {
        m_copyLines.erase(m_copyLines.begin());
    }
}

void MessageLogModel::recordFollowUp(const events::MessageSent& sent) {
    if (sent.delivery != events::Delivery::Reliable) {
        return;
    }
    // Only the first event of a group has the payload.
    QByteArray payload;
    updateSent(sent.group, [&payload](LoggedMessage& logged) { payload = logged.content.payload; });
    for (const auto& [group, number] : m_sentLines) {
        const LoggedMessage* earlier = m_log.find(number);
        const bool isBroadcast =
            earlier && earlier->content.delivery == events::Delivery::Broadcast;
        if (isBroadcast && earlier->content.payload == payload) {
            updateLine(number, [nodes = toNodeNames(sent.nodes)](LoggedMessage& broadcast) {
                broadcast.followedUp.insert(nodes.begin(), nodes.end());
            });
        }
    }
}

void MessageLogModel::handleResult(const swim::CommandResult& result) {
    if (!m_pending.contains(result.id)) {
        return;
    }
    updateSent(m_pending.value(result.id),
               [&](LoggedMessage& logged) { logged.applyResult(result); });
    if (result.final) {
        m_pending.remove(result.id);
    }
}

void MessageLogModel::updateSent(swim::CommandId group,
                                 const std::function<void(LoggedMessage&)>& update) {
    if (const auto line = m_sentLines.find(group); line != m_sentLines.end()) {
        updateLine(line->second, update);
    }
}

void MessageLogModel::addReceived(LoggedMessage message) {
    if (const auto line = m_copyLines.find(message.copyGroup); line != m_copyLines.end()) {
        // The spread of a Serf event or query has created the row.
        updateLine(line->second,
                   [&](LoggedMessage& logged) { logged.isSample = message.isSample; });
        return;
    }
    if (message.content.delivery == events::Delivery::BestEffort && !m_lastBroadcast.isEmpty() &&
        message.content.payload == m_lastBroadcast) {
        message.remark = base::phrase("Copy of the sent broadcast");
    }
    if (message.copyGroup != 0) {
        setCopyLine(message.copyGroup, m_log.nextLineNumber(m_added.size()));
    }
    m_added.push_back(std::move(message));
}

void MessageLogModel::countCopy(const events::CopyReceived& copy, base::Instant now) {
    if (const auto line = m_copyLines.find(copy.copyGroup); line != m_copyLines.end()) {
        updateLine(line->second,
                   [&](LoggedMessage& logged) { logged.addCopy(copy.from, copy.peer, now); });
    }
}

void MessageLogModel::updateLine(std::uint64_t number,
                                 const std::function<void(LoggedMessage&)>& update) {
    const std::uint64_t firstAdded = m_log.nextLineNumber();
    if (number >= firstAdded) {
        update(m_added[(number - firstAdded) / (m_log.nextLineNumber(1) - firstAdded)]);
        return;
    }
    m_log.updateLine(number, update);
    m_changed.insert(number);
}

void MessageLogModel::flush() {
    const auto received = std::ranges::count(m_added, false, &LoggedMessage::outgoing);
    if (!m_added.empty()) {
        m_log.append(std::exchange(m_added, {}));
    }
    for (const std::uint64_t number : std::exchange(m_changed, {})) {
        m_log.refilterLine(number);
        if (const int row = m_log.findRow(number); row >= 0) {
            Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1));
        }
    }
    if (received > 0) {
        m_unread = addSaturating(m_unread, static_cast<std::size_t>(received));
        Q_EMIT unreadChanged();
    }
}

void MessageLogModel::markPendingAsUnknown() {
    for (const swim::CommandId group : std::as_const(m_pending)) {
        updateSent(group, &LoggedMessage::abandon);
    }
    m_pending.clear();
    flush();
}

void MessageLogModel::clear() {
    beginResetModel();
    m_log.clear();
    m_pending.clear();
    m_sentLines.clear();
    m_lastBroadcast.clear();
    m_copyLines.clear();
    m_hasLocalNode = false;
    endResetModel();
    markRead();
}

FilterError MessageLogModel::setFilter(const QString& text) {
    m_filter = Filter(text, filterFields());
    reapplyFilter();
    return m_filter.error();
}

void MessageLogModel::setVisible(bool visible) {
    m_isVisible = visible;
    reapplyFilter();
}

void MessageLogModel::setHistory(const HistoryModel& history) {
    if (m_range != history.listedRange()) {
        m_range = history.listedRange();
        reapplyFilter();
    }
}

void MessageLogModel::reapplyFilter() {
    const auto accepts = [this](const LoggedMessage& logged) {
        return m_isVisible && m_range.contains(logged.at) &&
               m_filter.matches([&](const FilterTerm& term) { return matches(logged, term); });
    };
    changeLines([&] { m_log.setFilter(accepts); });
}

void MessageLogModel::changeLines(const std::function<void()>& change) {
    changeRows(
        change, [this](int row) { return m_log.lineNumberAt(row); },
        [this](std::uint64_t number) { return m_log.findRow(number); });
}

ExportTable MessageLogModel::exportRows(const QList<int>& rows) const {
    std::vector<LoggedMessage> messages;
    messages.reserve(static_cast<std::size_t>(rows.size()));
    for (const int row : rows) {
        messages.push_back(m_log.at(row));
    }
    return makeExportTable(QStringLiteral("messages"), messageExportFields(), std::move(messages));
}

int MessageLogModel::unreadCount() const {
    return m_unread;
}

void MessageLogModel::markRead() {
    if (m_unread != 0) {
        m_unread = 0;
        Q_EMIT unreadChanged();
    }
}

QString MessageLogModel::displayText(const LoggedMessage& logged, int column) const {
    switch (column) {
        case Time:
            return TextFormat::dayPrefix(logged.at) +
                   TextFormat::timeOfDay(logged.at, /*withMilliseconds=*/true);
        case Node:
            return logged.nodeText();
        case Kind:
            return logged.deliveryText();
        case Call:
            return logged.callName();
        case Detail:
            return logged.payloadPreview();
        case Note: {
            const base::Phrase text = logged.describeResult();
            return text.empty() ? TextFormat::placeholder() : translatePhrase(text);
        }
    }
    return {};
}

bool MessageLogModel::matches(const LoggedMessage& logged, const FilterTerm& term) const {
    if (term.field == DirectionField) {
        return term.matchesText(nameMessageDirection(logged));
    }
    if (term.field == Kind || term.field == Detail || term.field == Call) {
        return term.matchesText(displayText(logged, *term.field));
    }
    if (term.field == ToField) {
        return term.matchesAny(nameMessageRecipients(logged));
    }
    if (term.field == Node) {
        // A broadcast would match nearly every node.
        const bool isGossip = logged.spread && logged.spread->reached.size() > 1;
        if (!isGossip && term.matchesAny(nameMessageRecipients(logged))) {
            return true;
        }
    }
    if (term.field) {
        return term.matchesAny(nameMessageSender(logged));
    }
    for (int column = 0; column < ColumnCount; ++column) {
        if (term.matchesText(displayText(logged, column))) {
            return true;
        }
    }
    return logged.content.payload.contains(term.token.value.toUtf8());
}

}  // namespace swimscope::gui

#include "moc_message_log_model.cpp"
