#include "gui/models/logs/message_log_model.h"

#include <QDateTime>
#include <algorithm>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/event_access.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

namespace {

constexpr int kPreviewChars = 200;

}  // namespace

void MessageLogModel::Message::setPayload(base::BytesView data, std::size_t omitted) {
    const auto storedSize = std::min(data.size(), static_cast<std::size_t>(kMaxPayload));
    size = std::ssize(data) + static_cast<qsizetype>(omitted);
    payload = toByteArray(data.first(storedSize));
}

std::size_t MessageLogModel::Message::memoryUsage() const {
    const qsizetype chars = peer.size() + receiver.size() + title.size() + result.size();
    return sizeof(Message) + static_cast<std::size_t>(payload.size()) +
           static_cast<std::size_t>(chars) * sizeof(QChar);
}

MessageLogModel::MessageLogModel(QObject* parent)
    : QAbstractTableModel(parent),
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
    const Message& message = m_log.at(index.row());
    switch (role) {
        case Qt::DisplayRole:
            return displayText(message, index.column());
        case Qt::ToolTipRole:
            return TextFormat::toolTip(index.column() == Time
                                           ? TextFormat::dateAndTime(message.at)
                                           : displayText(message, index.column()));
        case Qt::TextAlignmentRole:
            return QVariant::fromValue(static_cast<int>(
                (index.column() == Bytes ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter));
        case PayloadRole:
            return message.payload;
        case OutgoingRole:
            return message.outgoing;
        case FailedRole:
            return message.failed;
        case PeerRole:
            return message.peer;
        case EventNameRole:
            return message.delivery == DeliveryKind::Event ? message.title : QString();
        case ReceiverRole:
            return message.receiver;
        case NumberRole:
            return QVariant::fromValue<quint64>(m_log.lineNumberAt(index.row()));
        case TruncatedRole:
            return message.payload.size() < message.size;
        default:
            return {};
    }
}

QVariant MessageLogModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return QVariant::fromValue(static_cast<int>(
            (section == Bytes ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter));
    }
    if (role != Qt::DisplayRole) {
        return {};
    }
    const QStringList titles{tr("Time"),  tr("In/out"), tr("Peer"),   tr("Delivery"),
                             tr("Bytes"), tr("Result"), tr("Preview")};
    return titles.value(section);
}

void MessageLogModel::addSentMessage(swim::CommandId id, const QString& peer, bool reliable,
                                     const QByteArray& payload, bool envelope) {
    Message message;
    message.peer = peer;
    message.title = envelope ? tr("Envelope") : QString();
    message.delivery = peer.isEmpty() ? DeliveryKind::Gossip
                       : reliable     ? DeliveryKind::Stream
                                      : DeliveryKind::Packet;
    message.setPayload(toBytesView(payload));
    addOutgoing(id, std::move(message));
}

void MessageLogModel::addSentUserEvent(swim::CommandId id, const QString& name,
                                       const QByteArray& payload) {
    Message message;
    message.delivery = DeliveryKind::Event;
    message.title = name;
    message.setPayload(toBytesView(payload));
    addOutgoing(id, std::move(message));
}

void MessageLogModel::addOutgoing(swim::CommandId id, Message message) {
    message.at = m_inLab ? m_wall : QDateTime::currentMSecsSinceEpoch();
    message.instant = m_instant;
    message.outgoing = true;
    message.result = tr("sending");
    m_pending.insert(id, m_log.nextLineNumber());
    std::vector<Message> batch;
    batch.push_back(std::move(message));
    m_log.append(std::move(batch));
}

void MessageLogModel::setObserverNameResolver(ObserverNameResolver names) {
    m_observerNameResolver = std::move(names);
}

void MessageLogModel::handleViewpointChange(const events::ViewpointChanged& change) {
    m_inLab = true;
    m_simulated = change.simulated;
    m_log.dropNewest(
        [&change](const Message& message) { return message.instant >= change.undoneFrom; });
    m_unread = std::min(m_unread, static_cast<int>(m_log.size()));
    Q_EMIT unreadChanged();
}

QString MessageLogModel::peerText(const Message& message) const {
    if (!message.receiver.isEmpty()) {
        return tr("%1 → %2").arg(message.peer, message.receiver);
    }
    if (!message.peer.isEmpty()) {
        return message.peer;
    }
    return message.outgoing ? tr("all nodes") : TextFormat::placeholder();
}

std::optional<MessageLogModel::Message> MessageLogModel::toMessage(
    const events::EventRecord& report) const {
    const auto* event = std::get_if<apps::AppEvent>(&report.event);
    if (event == nullptr) {
        return std::nullopt;
    }
    Message row;
    row.at = wallTime(report);
    row.instant = report.instant;
    row.result = TextFormat::placeholder();
    row.receiver = report.observer != 0 && m_observerNameResolver
                       ? m_observerNameResolver(report.observer)
                       : QString();
    if (const auto* message = std::get_if<apps::AppMessage>(event)) {
        if (message->bytes.empty() && message->omitted == 0 && !message->hasEnvelope) {
            // Empty messages have nothing to display. The event log counts them instead.
            return std::nullopt;
        }
        row.peer = message->sender.empty() ? TextFormat::escapeForDisplay(message->from.toString())
                                           : TextFormat::nodeName(message->sender);
        row.delivery = message->via == swim::MessageTransport::Stream ? DeliveryKind::Stream
                                                                      : DeliveryKind::Packet;
        row.setPayload(message->bytes, message->omitted);
        row.title = message->hasEnvelope ? QString() : TextFormat::escapeForDisplay(message->kind);
        return row;
    }
    if (const auto* user = std::get_if<apps::UserEvent>(event)) {
        row.delivery = DeliveryKind::Event;
        row.setPayload(user->payload, user->omitted);
        row.title = TextFormat::escapeForDisplay(user->name);
        if (user->historical) {
            row.result = tr("sent before this session");
        } else if (user->consul) {
            row.result = tr("Consul event %1")
                             .arg(TextFormat::escapeForDisplay(user->consul->formatFilters()))
                             .trimmed();
        }
        return row;
    }
    return std::nullopt;
}

void MessageLogModel::apply(const std::vector<events::EventRecord>& reports) {
    std::vector<Message> incoming;
    for (const events::EventRecord& report : reports) {
        m_wall = wallTime(report);
        m_instant = report.instant;
        if (const auto* change = std::get_if<events::ViewpointChanged>(&report.event)) {
            m_unread = addSaturating(m_unread, incoming.size());
            m_log.append(std::exchange(incoming, {}));
            handleViewpointChange(*change);
        }
        if (report.observer != 0 && !m_inLab) {
            continue;
        }
        if (const auto* result = eventAs<swim::CommandResult>(report)) {
            handleResult(*result);
        } else if (auto row = toMessage(report)) {
            incoming.push_back(*std::move(row));
        }
    }
    if (incoming.empty()) {
        return;
    }
    m_unread = addSaturating(m_unread, incoming.size());
    m_log.append(std::move(incoming));
    Q_EMIT unreadChanged();
}

void MessageLogModel::markPendingAsUnknown() {
    const auto pending = std::exchange(m_pending, {});
    for (const std::uint64_t number : pending) {
        if (Message* message = m_log.find(number)) {
            message->resultPhrase = {};
            message->result = tr("unknown (session ended)");
            emitRowChanged(number);
        }
    }
}

void MessageLogModel::clear() {
    beginResetModel();
    m_log.clear();
    m_inLab = false;
    m_simulated = false;
    m_pending.clear();
    endResetModel();
    markRead();
}

void MessageLogModel::setFilter(const QString& text) {
    const QString filter = text.trimmed();
    if (filter == m_filter) {
        return;
    }
    beginResetModel();
    m_filter = filter;
    m_log.setFilter(filter.isEmpty() ? FilteredLog<Message>::Predicate()
                                     : [this, filter](const Message& message) {
                                           return matches(message, filter);
                                       });
    endResetModel();
}

int MessageLogModel::findRow(quint64 number) const {
    return m_log.findRow(number);
}

std::vector<ExportField<MessageLogModel::Message>> MessageLogModel::exportFields(bool simulated) {
    const auto deliveryName = [](DeliveryKind delivery) {
        switch (delivery) {
            case DeliveryKind::Packet:
                return "udp";
            case DeliveryKind::Stream:
                return "tcp";
            case DeliveryKind::Gossip:
                return "gossip";
            case DeliveryKind::Event:
                break;
        }
        return "event";
    };
    return {
        {"at",
         [simulated](const Message& m) {
             return simulated ? makeNumberCell(base::toSeconds(m.instant.time_since_epoch()))
                              : makeTimeCell(m.at);
         }},
        {"direction", [](const Message& m) { return m.outgoing ? "out" : "in"; }},
        {"from", [](const Message& m) { return m.outgoing ? QVariant() : makeTextCell(m.peer); }},
        {"to", [](const Message& m) { return makeTextCell(m.outgoing ? m.peer : m.receiver); }},
        {"via", [deliveryName](const Message& m) { return deliveryName(m.delivery); }},
        {"kind", [](const Message& m) { return makeTextCell(m.title); }},
        {"bytes", [](const Message& m) { return m.size; }},
        {"result",
         [](const Message& m) {
             return m.resultPhrase.empty() ? makeTextCell(m.result)
                                           : makeTextCell(englishText(m.resultPhrase));
         }},
        {"text", [](const Message& m) { return makePrintableCell(toBytesView(m.payload)); }},
        {"hex", [](const Message& m) { return makeHexCell(toBytesView(m.payload)); }},
        {"omitted",
         [](const Message& m) {
             const qsizetype omitted = m.size - m.payload.size();
             return omitted > 0 ? QVariant(omitted) : QVariant();
         }},
    };
}

ExportTable MessageLogModel::exportRows(const QList<int>& rows) const {
    std::vector<Message> messages;
    messages.reserve(static_cast<std::size_t>(rows.size()));
    for (const int row : rows) {
        messages.push_back(m_log.at(row));
    }
    return makeExportTable(QStringLiteral("messages"), exportFields(m_simulated),
                           std::move(messages));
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

QString MessageLogModel::displayText(const Message& message, int column) const {
    switch (column) {
        case Time:
            return m_simulated ? TextFormat::simulatedTime(message.instant)
                               : TextFormat::timeOfDay(message.at);
        case Direction:
            return message.outgoing ? tr("out") : tr("in");
        case Peer:
            return peerText(message);
        case Delivery:
            return deliveryText(message.delivery);
        case Bytes:
            return TextFormat::number(message.size);
        case Result:
            return message.resultPhrase.empty() ? message.result
                                                : translatePhrase(message.resultPhrase);
        case Preview: {
            const QString text = TextFormat::preview(toBytesView(message.payload), kPreviewChars);
            return message.title.isEmpty() ? text : tr("%1: %2").arg(message.title, text);
        }
    }
    return {};
}

QString MessageLogModel::deliveryText(DeliveryKind delivery) const {
    switch (delivery) {
        case DeliveryKind::Packet:
            return tr("UDP");
        case DeliveryKind::Stream:
            return tr("TCP");
        case DeliveryKind::Gossip:
            return tr("gossip");
        case DeliveryKind::Event:
            return tr("event");
    }
    return {};
}

bool MessageLogModel::matches(const Message& message, const QString& filter) const {
    for (int column = 0; column < ColumnCount; ++column) {
        if (displayText(message, column).contains(filter, Qt::CaseInsensitive)) {
            return true;
        }
    }
    return false;
}

void MessageLogModel::handleResult(const swim::CommandResult& result) {
    const auto pending = m_pending.constFind(result.id);
    if (pending == m_pending.constEnd()) {
        return;
    }
    const std::uint64_t number = *pending;
    if (result.final) {
        m_pending.erase(pending);
    }
    Message* stored = m_log.find(number);
    if (stored == nullptr) {
        return;
    }
    Message& message = *stored;
    message.failed = !result.ok;
    if (!result.text.empty()) {
        message.resultPhrase = result.text.phrase();
    } else if (!result.ok) {
        message.result = tr("not sent");
    } else if (result.final) {
        message.result = tr("sent (unacknowledged)");
    }
    emitRowChanged(number);
}

void MessageLogModel::emitRowChanged(std::uint64_t number) {
    const int row = m_log.findRow(number);
    if (row >= 0) {
        Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1));
    }
}

}  // namespace swimscope::gui

#include "moc_message_log_model.cpp"
