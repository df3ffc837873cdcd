#include "gui/models/logs/console_row.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/events/payload_decoder.h"
#include "engine/monitor/filter/fold_case.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/connection/outgoing_message.h"
#include "gui/models/payload/field_cell.h"

namespace swimscope::gui {
namespace {

constexpr std::size_t kMessagePreviewChars = 200;

/// Returns an empty string if the sender is unknown.
QString nameFirstSender(const events::MessageRecord& message) {
    return TextFormat::escapeName(message.origin());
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
    return message.origin().empty() ? TextFormat::placeholder() : nameFirstSender(message);
}

QString previewRowMessage(const events::MessageRecord& message, const payload::SchemaRef& schema) {
    QString preview =
        translatePhrase(events::previewMessage(message, kMessagePreviewChars, schema));
    if (message.payload->empty() && message.omitted > 0) {
        return ConsoleRow::tr("%1 Select “Store message payloads” in History settings.")
            .arg(preview);
    }
    return preview;
}

QString describeRowResult(const events::MessageRecord& message, const payload::SchemaRef& schema) {
    QStringList parts{translatePhrase(events::describeUnfitType(message, schema)),
                      translatePhrase(events::formatMessageResult(message))};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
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

QVariantHash makeMessageCells(const events::MessageRecord& message,
                              const payload::SchemaRef& schema) {
    QStringList recipients;
    for (const std::string& name : filter::nameMessageRecipients(message)) {
        recipients << QString::fromStdString(name);
    }
    const events::MessageHeader& header = *message.header;
    const auto omitted = static_cast<qint64>(message.omitted);
    return {{"kind", makeTextCell(TextFormat::escapeName(header.format.empty() ? header.name
                                                                               : header.format))},
            {"text", makePrintableCell(*message.payload)},
            {"direction", events::messageDirectionName(message.direction)},
            {"from", makeTextCell(nameFirstSender(message))},
            {"to", makeTextCell(recipients.join(u' '))},
            {"via", events::deliveryName(message.delivery)},
            {"bytes", static_cast<qint64>(message.size())},
            {"result", makeTextCell(englishText(events::formatMessageResult(message)))},
            {"hex", makeHexCell(*message.payload)},
            {"decoded", makeJsonCell(events::makeDecodedObject(message))},
            {"named", makeJsonCell(events::makeNamedObject(message, schema))},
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
            return previewRowMessage(shown, m_schema);
        case Note:
            return describeRowResult(shown, m_schema);
        case Call:
            return QLatin1String(events::messageCallbackName(shown));
        default:
            return {};
    }
}

filter::MessageMatcher ConsoleRow::makeMatcher() const {
    const auto translate = [](const base::Phrase& text) {
        return translatePhrase(text).toStdString();
    };
    return {*message(), m_schema, translate, &m_searchText};
}

QStringList ConsoleRow::listEntryValues(int field) const {
    switch (field) {
        case filter::TypeField:
            // A search for the deaths also finds their summaries.
            if (entry()->kind == events::JournalKind::Summary && entry()->state) {
                return {text(Kind), translatePhrase(labelSummarizedKind(*entry()->state))};
            }
            return {text(Kind)};
        case filter::DetailsField:
            return {text(Detail)};
        case filter::SourceField:
            if (!entry()->peer.ip.empty()) {
                return {text(Note), QString::fromStdString(entry()->peer.toString())};
            }
            return {text(Note)};
        case filter::CallField:
            return {text(Call)};
        default:
            return {};
    }
}

bool ConsoleRow::matchesEntry(const FilterTerm& term) const {
    if (term.field == filter::NodeField) {
        return std::ranges::any_of(entry()->nodes, [&term](const std::string& node) {
            return matchesText(term, TextFormat::escapeName(node));
        });
    }
    if (term.field) {
        return matchesAny(term, listEntryValues(*term.field));
    }
    if (m_searchText.empty()) {
        QStringList texts;
        for (const Column column : {Node, Kind, Detail, Call}) {
            // text() would keep a second copy of every row.
            texts << formatEntry(*entry(), column);
        }
        texts += listEntryValues(filter::SourceField);
        m_searchText = filter::foldCase(texts.join(u'\n').toStdString());
    }
    return term.matchesFolded(m_searchText);
}

bool ConsoleRow::matchesTime(const FilterTerm& term) const {
    return !term.field && term.token.value.contains(':') && matchesText(term, text(Time));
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
    static const QHash<int, QString> kFieldNames{
        {Kind, "type"}, {Node, "node"}, {Detail, "details"}, {Note, "source"}, {Call, "call"}};
    if (entry() && kFieldNames.contains(column)) {
        return makeFilterTerm(kFieldNames[column], QStringLiteral(":"), value);
    }
    return makeFilterTerm({}, {}, value);
}

ExportTable ConsoleRow::makeTable(std::vector<ConsoleRow> rows,
                                  const std::vector<payload::FieldPath>& paths) {
    QStringList fields{"at",     "severity", "kind",      "node",    "state",   "text", "source",
                       "call",   "count",    "direction", "from",    "to",      "via",  "bytes",
                       "result", "hex",      "omitted",   "unknown", "decoded", "named"};
    const qsizetype firstPath = fields.size();
    for (const payload::FieldPath& path : paths) {
        fields << QLatin1String("field.") + formatFieldPath(path);
    }
    const auto shared = std::make_shared<const std::vector<ConsoleRow>>(std::move(rows));
    const auto makeCells = [fields, firstPath, paths, shared](qsizetype index) {
        const ConsoleRow& row = (*shared)[static_cast<std::size_t>(index)];
        QVariantHash values =
            row.entry() ? makeEntryCells(row) : makeMessageCells(*row.message(), row.m_schema);
        if (row.message()) {
            filter::MessageMatcher matcher = row.makeMatcher();
            for (qsizetype i = firstPath; i < fields.size(); ++i) {
                values[fields[i]] = exportFieldCell(
                    matcher.readField(paths[static_cast<std::size_t>(i - firstPath)]));
            }
        }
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
