#include "gui/models/logs/console_row.h"

#include <utility>

#include "engine/monitor/events/traffic_summary.h"
#include "engine/payload/payload.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/connection/outgoing_message.h"

namespace swimscope::gui {
namespace {

constexpr std::size_t kMessagePreviewChars = 200;

/// Returns an empty string if the payload is not structured. The limit covers a UDP packet.
QString decodeFieldsForSearch(base::BytesView payload) {
    constexpr std::size_t kMaxSearchedBytes = 2048;
    if (payload.size() > kMaxSearchedBytes) {
        return {};
    }
    const payload::DecodedPayload decoded = payload::decodePayloadTree(payload);
    return decoded.isStructured()
               ? QString::fromStdString(json::write(decoded.value).substr(0, kMaxSearchedBytes))
               : QString();
}

/// Returns the name, the address and the IP address of the first sender, as far as they are known.
QStringList nameMessageSender(const events::MessageRecord& message) {
    if (message.origin().empty()) {
        return {};
    }
    QStringList names{TextFormat::escapeName(message.origin())};
    if (!message.senders.empty()) {
        const base::Endpoint& address = message.senders.front().address;
        names << QString::fromStdString(address.toString())
              << QString::fromStdString(address.ip.toString());
    }
    return names;
}

/// Returns the addressees, or else the nodes to which a copy was sent.
QStringList nameMessageRecipients(const events::MessageRecord& message) {
    if (!message.addressees.empty()) {
        return TextFormat::escapeNames(message.addressees);
    }
    QStringList names;
    for (const events::RecipientResult& result : message.recipients) {
        if (result.status() >= events::RecipientStatus::Sent) {
            names << TextFormat::escapeName(result.node);
        }
    }
    return names;
}

QString formatMessageNode(const events::MessageRecord& message) {
    if (message.addressees.size() > 1) {
        return ConsoleRow::tr("%n node(s)", nullptr, static_cast<int>(message.addressees.size()));
    }
    if (!message.addressees.empty()) {
        return TextFormat::escapeName(message.addressees.front());
    }
    if (!message.header->tags.empty()) {
        return TextFormat::tags(message.header->tags);
    }
    // Every agent relays a user event, so the sender of a received copy is rarely its author.
    if (message.delivery == events::Delivery::UserEvent && !hasSpread(message)) {
        return TextFormat::placeholder();
    }
    return nameMessageSender(message).value(0, TextFormat::placeholder());
}

/// Returns nothing unless the capture shows to how many nodes the message was sent.
QStringList nameMessageReach(const events::MessageRecord& message) {
    const events::RecipientCounts& counts = message.counts;
    const auto share =
        QString::fromStdString(events::SentShare{counts.sent, counts.total()}.toString());
    if (message.reach == events::MessageReach::SomeNodes) {
        return {QStringLiteral("some"), share};
    }
    const bool isPeerGossip =
        !message.isOutgoing() && message.delivery != events::Delivery::Reliable;
    if (isPeerGossip && counts.sent > 0 && counts.sent == counts.total()) {
        return {QStringLiteral("all"), share};
    }
    return {};
}

QString previewRowMessage(const events::MessageRecord& message) {
    const QString preview = translatePhrase(events::previewMessage(message, kMessagePreviewChars));
    if (message.payload->empty() && message.omitted > 0) {
        return ConsoleRow::tr("%1 Select “Store message payloads” in History settings.")
            .arg(preview);
    }
    return preview;
}

base::Phrase labelSummarizedKind(swim::State state) {
    if (state == swim::State::Alive) {
        return events::describeKind(events::JournalKind::Recovered).label;
    }
    const bool isSuspect = state == swim::State::Suspect;
    return events::describeKind(isSuspect ? events::JournalKind::Suspected
                                          : events::JournalKind::Died)
        .label;
}

QVariantHash makeEntryCells(const ConsoleRow& row) {
    const events::JournalEntry& entry = *row.entry();
    return {{"severity", events::journalSeverityName(entry.severity)},
            {"kind", events::describeKind(entry.kind).name},
            {"node", makeTextCell(row.text(ConsoleRow::Node))},
            {"state", entry.state ? QVariant(swim::stateName(*entry.state)) : QVariant()},
            {"text", row.text(ConsoleRow::Detail)},
            {"source", makeTextCell(row.text(ConsoleRow::Note))},
            {"count", entry.count > 1 ? QVariant(static_cast<qint64>(entry.count)) : QVariant()}};
}

QVariantHash makeMessageCells(const events::MessageRecord& message) {
    const events::MessageHeader& header = *message.header;
    const auto omitted = static_cast<qint64>(message.omitted);
    return {{"kind", makeTextCell(TextFormat::escapeName(header.format.empty() ? header.name
                                                                               : header.format))},
            {"text", makePrintableCell(*message.payload)},
            {"direction", events::messageDirectionName(message.direction)},
            {"from", makeTextCell(nameMessageSender(message).value(0))},
            {"to", makeTextCell(nameMessageRecipients(message).join(u' '))},
            {"via", events::deliveryName(message.delivery)},
            {"bytes", static_cast<qint64>(message.size())},
            {"result", makeTextCell(englishText(events::formatMessageResult(message)))},
            {"hex", makeHexCell(*message.payload)},
            {"omitted", omitted > 0 ? QVariant(omitted) : QVariant()},
            {"unknown", makeTextCell(escapeAll(listUnknownRecipients(message)).join(u' '))}};
}

}  // namespace

events::MessageRef ConsoleRow::message() const {
    return entry() ? nullptr : std::get<events::MessageRef>(m_value);
}

base::WallTime ConsoleRow::time() const {
    return entry() ? entry()->time : message()->time;
}

NodeNames ConsoleRow::nodes() const {
    if (entry()) {
        return toNodeNames(entry()->nodes);
    }
    const std::optional<NodeName> sender = findSenderNode(*message());
    return sender ? NodeNames{*sender} : toNodeNames(message()->addressees);
}

QString ConsoleRow::text(int column) const {
    if (column == Time) {
        return TextFormat::dayPrefix(time()) +
               TextFormat::timeOfDay(time(), /*withMilliseconds=*/true);
    }
    QString& cached = m_texts.at(static_cast<std::size_t>(column));
    if (cached.isEmpty()) {
        cached = entry() ? formatEntry(*entry(), column) : formatMessage(*message(), column);
    }
    return cached;
}

QString ConsoleRow::formatEntry(const events::JournalEntry& shown, int column) const {
    switch (column) {
        case Kind:
            return translatePhrase(events::describeKind(shown.kind).label);
        case Node:
            return TextFormat::escapeNames(shown.nodes).join(QStringLiteral(", "));
        case Detail:
            return translateCapitalized(shown.text);
        case Note:
            return translatePhrase(shown.source);
        case Call:
            return TextFormat::escapeName(shown.callback);
        default:
            return {};
    }
}

QString ConsoleRow::formatMessage(const events::MessageRecord& shown, int column) const {
    switch (column) {
        case Kind:
            return translatePhrase(events::formatDelivery(shown));
        case Node:
            return formatMessageNode(shown);
        case Detail:
            return previewRowMessage(shown);
        case Note:
            return translatePhrase(events::formatMessageResult(shown));
        case Call:
            return QLatin1String(events::messageCallbackName(shown));
        default:
            return {};
    }
}

FilterFields ConsoleRow::filterFields() {
    return {{Kind, QStringLiteral("type")},
            {Node, QStringLiteral("node")},
            {Detail, QStringLiteral("details")},
            {Note, QStringLiteral("source")},
            {Call, QStringLiteral("call")},
            {FromField, QStringLiteral("from")},
            {ToField, QStringLiteral("to")},
            {DirectionField,
             QStringLiteral("dir"),
             FilterField::Keyword,
             {QStringLiteral("in"), QStringLiteral("out"), QStringLiteral("peers")}},
            {ReachField,
             QStringLiteral("reach"),
             FilterField::Text,
             {QStringLiteral("all"), QStringLiteral("some")}},
            {TrafficKindField, QStringLiteral("kind")}};
}

QStringList ConsoleRow::listFieldValues(int field) const {
    if (entry()) {
        if (field >= FromField) {
            return {};
        }
        if (field == Note && !entry()->peer.ip.empty()) {
            return {text(Note), QString::fromStdString(entry()->peer.toString())};
        }
        if (field == Kind && entry()->kind == events::JournalKind::Summary && entry()->state) {
            // A search for the deaths also finds their summaries.
            return {text(Kind), translatePhrase(labelSummarizedKind(*entry()->state))};
        }
        return field == Node ? escapeAll(nodes()) : QStringList{text(field)};
    }
    const events::MessageRef shown = message();
    switch (field) {
        case Node: {
            // A broadcast would match nearly every node.
            const QStringList recipients = nameMessageRecipients(*shown);
            const bool isGossip = shown->addressees.empty() && recipients.size() > 1;
            return nameMessageSender(*shown) + (isGossip ? QStringList() : recipients);
        }
        case Note:
        case FromField:
            return nameMessageSender(*shown);
        case ToField:
            return nameMessageRecipients(*shown);
        case DirectionField:
            return {QLatin1String(events::messageDirectionName(shown->direction))};
        case ReachField:
            return nameMessageReach(*shown);
        case TrafficKindField:
            if (!m_trafficKind) {
                m_trafficKind = QString::fromStdString(events::classifyMessage(*shown).id);
            }
            return {*m_trafficKind};
        default:
            return {text(field)};
    }
}

bool ConsoleRow::matches(const FilterTerm& term) const {
    if (term.field) {
        return term.matchesAny(listFieldValues(*term.field));
    }
    for (const int column : {Node, Kind, Detail, Note, Call, Time}) {
        if (term.matchesText(text(column))) {
            return true;
        }
    }
    if (entry()) {
        return !entry()->peer.ip.empty() && term.matchesAny(listFieldValues(Note));
    }
    const base::Bytes& payload = *message()->payload;
    if (base::asText(payload).contains(term.token.value.toStdString())) {
        return true;
    }
    if (!m_decodedPayload) {
        m_decodedPayload = decodeFieldsForSearch(payload);
    }
    return !m_decodedPayload->isEmpty() && term.matchesText(*m_decodedPayload);
}

QString ConsoleRow::makeCellTerm(int column) const {
    if (column == Node && !nodes().isEmpty()) {
        return makeFilterTerm(QStringLiteral("node"), QStringLiteral(":"),
                              nodes().first().escaped());
    }
    const QString value = text(column);
    if (value.isEmpty() || value == TextFormat::placeholder()) {
        return {};
    }
    for (const FilterField& field : filterFields()) {
        if (entry() && field.id == column) {
            return makeFilterTerm(field.name, QStringLiteral(":"), value);
        }
    }
    return makeFilterTerm({}, {}, value);
}

ExportTable ConsoleRow::makeTable(std::vector<ConsoleRow> rows) {
    const QStringList fields{"at",     "severity", "kind",   "node",      "state",   "text",
                             "source", "call",     "count",  "direction", "from",    "to",
                             "via",    "bytes",    "result", "hex",       "omitted", "unknown"};
    const auto shared = std::make_shared<const std::vector<ConsoleRow>>(std::move(rows));
    const auto makeCells = [fields, shared](qsizetype index) {
        const ConsoleRow& row = (*shared)[static_cast<std::size_t>(index)];
        QVariantHash values = row.entry() ? makeEntryCells(row) : makeMessageCells(*row.message());
        values["at"] = makeTimeCell(row.time());
        values["call"] = makeTextCell(row.text(Call));
        QVariantList cells;
        for (const QString& field : fields) {
            cells << values.value(field);
        }
        return cells;
    };
    return {QStringLiteral("console"), fields, std::ssize(*shared), makeCells};
}

std::optional<NodeName> findSenderNode(const events::MessageRecord& message) {
    const bool isAddress = message.header->author.empty() && !message.senders.empty() &&
                           message.senders.front().node.empty();
    return isAddress ? std::nullopt : NodeName::fromOptionalField(message.origin());
}

NodeNames listUnknownRecipients(const events::MessageRecord& message) {
    NodeNames names;
    for (const events::RecipientResult& result : message.recipients) {
        if (result.status() == events::RecipientStatus::Unknown) {
            names << NodeName(result.node);
        }
    }
    return names;
}

bool hasSpread(const events::MessageRecord& message) {
    const bool isDirectSend =
        message.isOutgoing() && isDirectDelivery(message.delivery) && message.senderCount <= 1;
    return !message.transmissions.empty() && !isDirectSend;
}

bool hasSeveralRecipients(const events::MessageRecord& message) {
    return message.counts.total() > 1 && (message.isOutgoing() || message.transmissions.size() > 1);
}

QString formatElapsed(const events::Transmission& transmission) {
    const auto elapsed =
        std::chrono::duration_cast<std::chrono::milliseconds>(transmission.elapsed);
    return ConsoleRow::tr("+%1 ms").arg(elapsed.count());
}

}  // namespace swimscope::gui
