#include "engine/monitor/filter/message_filter.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/events/payload_decoder.h"
#include "engine/monitor/events/traffic_summary.h"
#include "engine/monitor/filter/fold_case.h"
#include "engine/payload/limits.h"
#include "engine/payload/payload_tree.h"

namespace swimscope::filter {

namespace {

constexpr std::size_t kSearchedPreviewChars = 200;
constexpr std::size_t kMaxKeptSearchText = 4096;

/// Returns nothing unless the capture shows to how many nodes the message was sent.
std::vector<std::string> nameMessageReach(const events::MessageRecord& message) {
    const events::RecipientCounts& counts = message.counts;
    const std::string share = events::SentShare{counts.sent, counts.total()}.toString();
    if (message.reach == events::MessageReach::SomeNodes) {
        return {"some", share};
    }
    const bool isPeerGossip =
        !message.isOutgoing() && message.delivery != events::Delivery::Reliable;
    if (isPeerGossip && counts.sent > 0 && counts.sent == counts.total()) {
        return {"all", share};
    }
    return {};
}

std::vector<std::string> nameMessageNodes(const events::MessageRecord& message) {
    std::vector<std::string> names = nameMessageSender(message);
    const std::vector<std::string> recipients = nameMessageRecipients(message);
    // A broadcast would match nearly every node.
    const bool isGossip = message.addressees.empty() && recipients.size() > 1;
    if (!isGossip) {
        names.insert(names.end(), recipients.begin(), recipients.end());
    }
    return names;
}

Match toMatch(bool isMatch) {
    return isMatch ? Match::Yes : Match::No;
}

}  // namespace

FilterFields messageFields() {
    return {{TypeField, "type"},
            {NodeField, "node"},
            {DetailsField, "details"},
            {SourceField, "source"},
            {CallField, "call"},
            {FromField, "from"},
            {ToField, "to"},
            {DirectionField, "dir", FilterField::Keyword, {"in", "out", "peers"}},
            {ReachField, "reach", FilterField::Text, {"all", "some"}},
            {KindField, "kind"},
            {PayloadField, "field.PATH", FilterField::Path}};
}

std::vector<std::string> nameMessageSender(const events::MessageRecord& message) {
    if (message.origin().empty()) {
        return {};
    }
    std::vector<std::string> names{base::printableName(message.origin())};
    if (!message.senders.empty()) {
        const base::Endpoint& address = message.senders.front().address;
        names.insert(names.end(), {address.toString(), address.ip.toString()});
    }
    return names;
}

std::vector<std::string> nameMessageRecipients(const events::MessageRecord& message) {
    std::vector<std::string> names;
    names.reserve(message.addressees.size());
    for (const std::string& node : message.addressees) {
        names.push_back(base::printableName(node));
    }
    for (const events::RecipientResult& result : message.recipients) {
        if (message.addressees.empty() && result.status() >= events::RecipientStatus::Sent) {
            names.push_back(base::printableName(result.node));
        }
    }
    return names;
}

MessageMatcher::MessageMatcher(const events::MessageRecord& message,
                               const payload::SchemaRef& schema, Translator translate,
                               std::string* searchText)
    : m_message(message),
      m_schema(schema),
      m_translate(std::move(translate)),
      m_keptText(searchText) {}

Match MessageMatcher::match(const FilterTerm& term) {
    if (!term.field) {
        return matchFreeText(term);
    }
    if (term.field != PayloadField) {
        return toMatch(term.matchesAny(listValues(*term.field)));
    }
    const std::optional<payload::FieldValues> values = readField(*term.token.path);
    if (!values) {
        return Match::Unknown;
    }
    return toMatch(std::ranges::any_of(
        *values, [&term](const payload::FieldValue& value) { return term.matchesValue(value); }));
}

bool MessageMatcher::isDecodable() const {
    return m_message.omitted == 0 && m_message.payload->size() <= payload::kMaxDecodedBytes;
}

std::optional<payload::FieldValues> MessageMatcher::readField(const payload::FieldPath& path) {
    if (!isDecodable()) {
        return std::nullopt;
    }
    // These formats are decoded only along the previous path.
    using enum payload::DecodedPayload::Format;
    if (!m_decoded || m_decoded->format == Protobuf || m_decoded->format == Msgpack) {
        m_decoded = events::decodeMessageAlong(*m_message.payload, m_message.header->productId,
                                               path, {m_schema});
    }
    if (m_decoded->isOpaque) {
        return std::nullopt;
    }
    return payload::readField(*m_decoded, path);
}

Match MessageMatcher::matchFreeText(const FilterTerm& term) {
    std::string& text = m_keptText != nullptr && !m_keptText->empty() ? *m_keptText : m_text;
    if (text.empty()) {
        text = makeSearchText();
        if (m_keptText != nullptr && text.size() <= kMaxKeptSearchText) {
            *m_keptText = text;
        }
    }
    if (term.matchesFolded(text)) {
        return Match::Yes;
    }
    const bool isComplete =
        isDecodable() || (m_message.omitted == 0 && base::isPrintableUtf8(*m_message.payload));
    return isComplete ? Match::No : Match::Unknown;
}

std::string MessageMatcher::makeSearchText() const {
    const events::MessageHeader& header = *m_message.header;
    std::vector<std::string> parts = nameMessageNodes(m_message);
    for (const auto& [key, value] : header.tags) {
        parts.push_back(key + '=' + value);
    }
    parts.push_back(m_translate(events::formatDelivery(m_message)));
    parts.push_back(m_translate(events::formatMessageResult(m_message)));
    parts.emplace_back(events::messageCallbackName(m_message));
    payload::DecodedPayload decoded;
    if (isDecodable()) {
        decoded = events::decodeMessageTree(*m_message.payload, header.productId, {m_schema});
    }
    if (decoded.isStructured() && header.format.empty()) {
        parts.push_back(header.name);
    } else {
        parts.push_back(
            m_translate(events::previewMessage(m_message, kSearchedPreviewChars, m_schema)));
    }
    if (decoded.value.type != json::Type::Null) {
        parts.push_back(json::write(decoded.value));
    }
    if (decoded.value.type != json::Type::Null || decoded.unfitType != nullptr) {
        parts.push_back(m_translate(decoded.describeFormat()));
    }
    parts.emplace_back(base::asText(*m_message.payload));
    std::string text;
    for (const std::string& part : parts) {
        text += foldCase(part) + '\n';
    }
    return text;
}

std::vector<std::string> MessageMatcher::listValues(int field) const {
    switch (field) {
        case TypeField:
            return {m_translate(events::formatDelivery(m_message))};
        case NodeField:
            return nameMessageNodes(m_message);
        case DetailsField:
            return {
                m_translate(events::previewMessage(m_message, kSearchedPreviewChars, m_schema))};
        case CallField:
            return {events::messageCallbackName(m_message)};
        case ToField:
            return nameMessageRecipients(m_message);
        case DirectionField:
            return {events::messageDirectionName(m_message.direction)};
        case ReachField:
            return nameMessageReach(m_message);
        case KindField:
            return {events::classifyMessage(m_message).id};
        default:
            return nameMessageSender(m_message);
    }
}

}  // namespace swimscope::filter
