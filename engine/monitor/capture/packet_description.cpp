#include "engine/monitor/capture/packet_description.h"

#include <algorithm>

#include "engine/common/base/format.h"
#include "engine/common/msgpack/scanner.h"
#include "engine/monitor/capture/field_locator.h"
#include "engine/monitor/capture/limits.h"
#include "engine/monitor/events/payload_decoder.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/push_pull_reader.h"

namespace swimscope::capture {

namespace {

using base::phrase;
using base::Phrase;
using base::verbatim;
using Kind = Part::Kind;
using Type = wire::MessageType;

constexpr std::size_t kMaxSummarizedMessages = 8;
constexpr std::size_t kMaxValueChars = 200;
constexpr std::size_t kSummaryPreviewChars = 60;
/// Deeper parts come only from a faulty remote engine.
constexpr std::size_t kMaxTreeDepth = 32;
constexpr std::string_view kRejected = "rejected";

constexpr std::pair<Type, std::string_view> kTypeNames[] = {
    {Type::Ping, "ping"},       {Type::IndirectPing, "ping-req"},
    {Type::Ack, "ack"},         {Type::Nack, "nack"},
    {Type::Suspect, "suspect"}, {Type::Alive, "alive"},
    {Type::Dead, "dead"},       {Type::User, "user"},
    {Type::Err, "error"},       {Type::PushPull, "push/pull"},
};

std::string_view nameType(Type type) {
    const auto* found =
        std::ranges::find(kTypeNames, type, [](const auto& entry) { return entry.first; });
    return found == std::end(kTypeNames) ? kRejected : found->second;
}

/// On a stream, a header with the length precedes the payload.
base::BytesView readUserPayload(const Part& part, bool isTcp) {
    const base::BytesView body = part.messageBody();
    msgpack::Scanner header;
    const bool hasHeader = isTcp && header.advance(body) == msgpack::Scanner::State::Done;
    return body.subspan(hasHeader ? header.length() : 0);
}

std::uint64_t measureUserPayload(const Part& part, bool isTcp) {
    const std::uint64_t header =
        std::max<std::size_t>(part.bytes.size() - readUserPayload(part, isTcp).size(), 1);
    return part.size - std::min(part.size, header);
}

Phrase appendPreview(const Phrase& text, base::BytesView payload,
                     const payload::SchemaRef& schema) {
    if (payload.empty()) {
        return text;
    }
    return phrase("{0}: {1}", text,
                  payload::previewPayloadTree(payload, kSummaryPreviewChars, {schema}));
}

Phrase nameLayer(Kind kind) {
    switch (kind) {
        case Kind::Packet:
            return phrase("Packet");
        case Kind::Label:
            return phrase("Label");
        case Kind::Encryption:
            return phrase("Encryption");
        case Kind::Checksum:
            return phrase("Checksum");
        case Kind::Compression:
            return phrase("Compression");
        case Kind::Compound:
            return phrase("Compound");
        case Kind::Message:
            break;
    }
    return phrase("Message");
}

std::string formatAddress(base::BytesView ip, std::uint16_t port) {
    const auto address = base::IpAddress::fromBytes(ip);
    return address ? base::Endpoint{*address, port}.toString() : base::toHex(ip);
}

/// What the messages of one tree share. The limits apply to the whole packet, because compression
/// lets a small packet contain a thousand large messages.
struct TreeContext {
    std::string_view productId;
    payload::SchemaRef schema;
    /// Remaining numbers of push/pull entries, of payload values and of payload bytes to decode.
    std::size_t entries = kMaxListedItems;
    std::size_t values = 8 * kMaxListedItems;
    std::size_t payloadBytes = kMaxPartBytes;
};

/// Reads one message for the summary and, if a field and its context are given, for the tree.
class MessageReader {
public:
    MessageReader(const Part& part, bool isTcp, Field* field = nullptr, TreeContext* tree = nullptr)
        : m_field(field), m_tree(tree) {
        const base::BytesView body = part.messageBody();
        switch (part.messageType()) {
            case Type::Ping:
                read(wire::decodePing(body, m_scratch));
                break;
            case Type::IndirectPing:
                read(wire::decodeIndirectPing(body, m_scratch));
                break;
            case Type::Ack:
                read(wire::decodeAck(body, m_scratch));
                break;
            case Type::Nack:
                read(wire::decodeNack(body, m_scratch));
                break;
            case Type::Suspect:
                read(wire::decodeSuspect(body, m_scratch));
                break;
            case Type::Alive:
                read(wire::decodeAlive(body, m_scratch));
                break;
            case Type::Dead:
                read(wire::decodeDead(body, m_scratch));
                break;
            case Type::Err:
                read(wire::decodeErr(body, m_scratch));
                break;
            case Type::PushPull:
                readPushPull(body);
                break;
            case Type::User:
                readUser(part, isTcp);
                break;
            default:
                break;
        }
    }

    /// The text after the type in a summary.
    Phrase detail;
    std::string node;
    std::optional<std::uint32_t> seqNo;

private:
    template <typename Message>
    void read(const base::Result<Message>& message) {
        if (message) {
            read(*message);
        }
    }
    void read(const wire::Ping& ping) {
        setSeqNo(ping.seqNo);
        setNode(ping.node);
        addSource(ping);
    }
    void read(const wire::IndirectPing& ping) {
        setSeqNo(ping.seqNo);
        setNode(ping.node);
        detail = verbatim(std::to_string(ping.seqNo) + " " + node);
        add("Target", formatAddress(ping.target, ping.port));
        add("Nack", ping.nack ? "true" : "false");
        addSource(ping);
    }
    void read(const wire::Ack& ack) {
        setSeqNo(ack.seqNo);
        addPayload("Payload", ack.payload.value_or(base::BytesView()), payload::PayloadRole::Ack);
    }
    void read(const wire::Nack& nack) { setSeqNo(nack.seqNo); }
    void read(const wire::Suspect& suspect) {
        setSubject(suspect.node, suspect.incarnation);
        add("From", suspect.from);
    }
    void read(const wire::Dead& dead) {
        setSubject(dead.node, dead.incarnation);
        add("From", dead.from);
        if (dead.from == dead.node) {
            detail = phrase("{0} (leave)", detail);
        }
    }
    void read(const wire::Alive& alive) {
        setSubject(alive.node, alive.incarnation);
        addIdentity(alive);
    }
    void read(const wire::Err& error) {
        detail = verbatim(base::truncateText(error.error, kMaxValueChars));
        add("Error", error.error);
    }
    void readUser(const Part& part, bool isTcp);
    void readPushPull(base::BytesView body);

    void setSeqNo(std::uint32_t number) {
        seqNo = number;
        detail = verbatim(std::to_string(number));
        add("SeqNo", std::to_string(number));
    }
    void setNode(std::string_view name) {
        node = base::truncateText(name, kMaxValueChars);
        add("Node", name);
    }
    void setSubject(std::string_view name, std::uint32_t incarnation) {
        setNode(name);
        detail = verbatim(node);
        add("Incarnation", std::to_string(incarnation));
    }
    void addSource(const auto& ping) {
        add("SourceNode", ping.sourceNode);
        if (!ping.sourceAddr.empty()) {
            add("SourceAddr", formatAddress(ping.sourceAddr, ping.sourcePort));
        }
    }
    void addIdentity(const auto& entry) {
        add("Addr", formatAddress(entry.addr, entry.port));
        std::string versions;
        for (const std::uint8_t version :
             entry.vsn.first(std::min<std::size_t>(entry.vsn.size(), 6))) {
            versions += (versions.empty() ? "" : " ") + std::to_string(version);
        }
        add("Vsn", versions);
        addPayload("Meta", entry.meta, payload::PayloadRole::Meta);
    }
    /// Omits a field without a value.
    void add(const char* name, std::string_view value) {
        if (m_field && !value.empty()) {
            m_field->children.push_back(
                {verbatim(name), verbatim(base::truncateText(value, kMaxValueChars))});
        }
    }
    void addPayload(const char* name, base::BytesView bytes, payload::PayloadRole role);
    void addValues(const json::Value& container, Field& parent, std::size_t depth);

    Field* m_field;
    TreeContext* const m_tree;
    wire::Scratch m_scratch;
};

void MessageReader::readUser(const Part& part, bool isTcp) {
    if (part.isWithheld) {
        detail = phrase("(gossip keys, withheld)");
        return;
    }
    const std::uint64_t size = measureUserPayload(part, isTcp);
    detail = phrase("({0})", base::formatSize(size));
    const base::BytesView payload = readUserPayload(part, isTcp);
    if (m_field && !payload.empty()) {
        addPayload("Payload", payload, payload::PayloadRole::Message);
        m_field->children.back().size = size;
    }
}

void MessageReader::readPushPull(base::BytesView body) {
    wire::PushPullReader reader(body);
    if (!reader.hasHeader()) {
        return;
    }
    const wire::PushPullHeader& header = reader.header();
    const Phrase count = base::counted(reader.unreadNodeCount(), "{0} node", "{0} nodes");
    detail = header.join ? phrase("(join, {0})", count) : phrase("({0})", count);
    add("Nodes", std::to_string(header.nodes));
    add("UserStateLen", std::to_string(header.userStateLen));
    add("Join", header.join ? "true" : "false");
    Field* const message = m_field;
    for (; message && m_tree->entries > 0; --m_tree->entries) {
        const std::optional<wire::PushNodeState> entry = reader.next();
        if (!entry) {
            break;
        }
        m_field = &message->children.emplace_back(
            Field{verbatim(base::truncateText(entry->name, kMaxValueChars)),
                  verbatim(wire::stateName(wire::parseNodeState(entry->state)))});
        add("Incarnation", std::to_string(entry->incarnation));
        addIdentity(*entry);
    }
    m_field = message;
    if (message && reader.unreadNodeCount() > 0) {
        message->children.push_back({phrase("{0} more", reader.unreadNodeCount())});
    }
    addPayload("UserState", reader.userState(), payload::PayloadRole::State);
}

void MessageReader::addPayload(const char* name, base::BytesView bytes, payload::PayloadRole role) {
    if (!m_field || bytes.empty()) {
        return;
    }
    Field& field = m_field->children.emplace_back(
        Field{verbatim(name), base::formatSize(bytes.size()), base::toBytes(bytes), bytes.size()});
    if (bytes.size() > m_tree->payloadBytes) {
        return;
    }
    m_tree->payloadBytes -= bytes.size();
    const std::string_view productId =
        role == payload::PayloadRole::Message ? m_tree->productId : "";
    const payload::DecodedPayload payload =
        events::decodeMessage(bytes, productId, {m_tree->schema, role});
    if (!payload.isStructured()) {
        field.value = payload::previewPayload(bytes, kMaxValueChars, {m_tree->schema, role});
        return;
    }
    field.value = app_protocols::isTagMap(bytes) ? phrase("Serf tags") : payload.describeFormat();
    if (payload.value.children.empty()) {
        field.value = phrase("{0} · {1}", json::write(payload.value), field.value);
    }
    addValues(payload.value, field, 0);
    locatePayloadFields(field, payload);
}

void MessageReader::addValues(const json::Value& container, Field& parent, std::size_t depth) {
    for (std::size_t i = 0; i < container.children.size(); ++i) {
        if (m_tree->values == 0 || depth > kMaxTreeDepth) {
            parent.children.push_back({phrase("{0} more", container.children.size() - i)});
            return;
        }
        --m_tree->values;
        const json::Value& value = container.children[i];
        Field& field = parent.children.emplace_back(Field{verbatim(
            container.type == json::Type::Object ? base::truncateText(value.key, kMaxValueChars)
                                                 : std::to_string(i))});
        if (value.children.empty()) {
            field.value = verbatim(base::truncateText(json::write(value), kMaxValueChars));
        }
        addValues(value, field, depth + 1);
    }
}

using ContentPredicate = std::function<bool(base::BytesView)>;

bool hasPushPullContent(base::BytesView body, const ContentPredicate& matches) {
    wire::PushPullReader reader(body);
    while (const std::optional<wire::PushNodeState> entry = reader.next()) {
        if (matches(base::asBytes(entry->name)) || matches(entry->meta)) {
            return true;
        }
    }
    return matches(reader.userState());
}

bool hasMessageContent(const Part& part, bool isTcp, const ContentPredicate& matches) {
    wire::Scratch scratch;
    switch (part.messageType()) {
        case Type::User:
            return matches(readUserPayload(part, isTcp));
        case Type::Ack: {
            const auto ack = wire::decodeAck(part.messageBody(), scratch);
            return ack && ack->payload && matches(*ack->payload);
        }
        case Type::Alive: {
            const auto alive = wire::decodeAlive(part.messageBody(), scratch);
            return alive && matches(alive->meta);
        }
        case Type::PushPull:
            return hasPushPullContent(part.messageBody(), matches);
        default:
            return false;
    }
}

ProbeId makeProbeId(const Packet& packet, std::uint32_t seqNo, bool isReply) {
    ProbeId id{seqNo, packet.from, packet.to};
    if (isReply) {
        std::swap(id.prober, id.responder);
    }
    if (!packet.isBetweenPeers()) {
        id.prober.port = 0;
        id.responder.port = 0;
    }
    return id;
}

Phrase describeLayer(const Part& part) {
    constexpr std::size_t kLabelHeader = 2;
    if (part.kind == Kind::Label && part.bytes.size() > kLabelHeader) {
        return verbatim(std::string(base::asText(part.bytes).substr(kLabelHeader)));
    }
    const Phrase size = base::formatSize(part.size);
    if (part.kind == Kind::Encryption) {
        return phrase("AES-GCM, {0}", size);
    }
    return part.kind == Kind::Checksum ? phrase("CRC-32, correct") : size;
}

Field describePart(const Part& part, bool isTcp, TreeContext& tree) {
    Field field{nameLayer(part.kind), part.error,         part.bytes, part.size,
                part.isWithheld,      !part.error.empty()};
    if (part.isValidMessage()) {
        field.name = verbatim(std::string(nameType(part.messageType())));
        field.value = MessageReader(part, isTcp, &field, &tree).detail;
        locateMessageFields(field);
    } else if (!field.isError) {
        field.value = describeLayer(part);
    }
    return field;
}

}  // namespace

std::vector<std::string_view> listMessageTypes() {
    std::vector<std::string_view> names{kRejected};
    for (const auto& entry : kTypeNames) {
        names.push_back(entry.second);
    }
    return names;
}

PacketSummary summarize(const Packet& packet, bool previewsPayloads,
                        const payload::SchemaRef& schema) {
    PacketSummary summary;
    summary.kind = classify(packet);
    if (packet.hasOnlySize()) {
        summary.text = phrase("large TCP message (only the size was kept)");
    }
    std::size_t count = 0;
    const auto append = [&](std::string_view type, const Phrase& text) {
        if (std::ranges::count(summary.types, type) == 0) {
            summary.types.push_back(type);
        }
        ++count;
        if (count == 1) {
            summary.text = text;
        } else if (count <= kMaxSummarizedMessages) {
            summary.text = phrase("{0} + {1}", summary.text, text);
        }
    };
    for (const Part& part : packet.parts) {
        if (!part.error.empty()) {
            append(kRejected, phrase("rejected ({0}: {1})", nameLayer(part.kind), part.error));
        } else if (part.kind == Kind::Message) {
            const Type type = part.messageType();
            const MessageReader message(part, packet.isTcp);
            Phrase text = phrase("{0} {1}", nameType(type), message.detail);
            if (previewsPayloads && type == Type::User && count < kMaxSummarizedMessages) {
                text = appendPreview(text, readUserPayload(part, packet.isTcp), schema);
            }
            append(nameType(type), text);
            if (!message.node.empty()) {
                summary.nodes.push_back(message.node);
            }
            if (message.seqNo && !summary.probe) {
                summary.isReply = type == Type::Ack || type == Type::Nack;
                summary.probe = makeProbeId(packet, *message.seqNo, summary.isReply);
            }
        }
    }
    if (count > kMaxSummarizedMessages) {
        summary.text =
            phrase("{0} + {1}", summary.text, phrase("{0} more", count - kMaxSummarizedMessages));
    }
    return summary;
}

std::vector<base::BytesView> listUserPayloads(const Packet& packet) {
    std::vector<base::BytesView> payloads;
    for (const Part& part : packet.parts) {
        if (part.isValidMessage() && !part.bytes.empty() && part.messageType() == Type::User) {
            payloads.push_back(readUserPayload(part, packet.isTcp));
        }
    }
    return payloads;
}

bool hasContent(const Packet& packet, const ContentPredicate& matches) {
    return std::ranges::any_of(packet.parts, [&](const Part& part) {
        return part.isValidMessage() && hasMessageContent(part, packet.isTcp, matches);
    });
}

Field describe(const Packet& packet, std::string_view productId, const payload::SchemaRef& schema) {
    Field root{nameLayer(Kind::Packet)};
    TreeContext tree{productId, schema};
    std::vector<Field*> open;
    for (const Part& part : packet.parts) {
        Field field = describePart(part, packet.isTcp, tree);
        if (open.empty()) {
            root = std::move(field);
            open.push_back(&root);
            continue;
        }
        open.resize(std::clamp<std::size_t>(part.depth, 1, std::min(open.size(), kMaxTreeDepth)));
        open.push_back(&open.back()->children.emplace_back(std::move(field)));
    }
    root.name = verbatim(packet.isTcp ? "TCP" : "UDP");
    return root;
}

}  // namespace swimscope::capture
