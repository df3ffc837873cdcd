#include <array>
#include <limits>
#include <string>

#include "engine/common/msgpack/reader.h"
#include "engine/common/msgpack/scanner.h"
#include "engine/node/wire/fast_decode.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::wire {

namespace {

/// Decodes a msgpack value into a struct field of the matching type.
class FieldReader {
public:
    FieldReader(msgpack::Reader& reader, Scratch& scratch) : m_reader(reader), m_scratch(scratch) {}

    bool read(std::string_view& out) { return m_reader.readText(out); }
    bool read(bool& out) { return m_reader.readBool(out); }
    bool read(std::int64_t& out) { return m_reader.readSigned(out); }
    bool read(std::optional<base::BytesView>& out) { return m_reader.readBytes(out, m_scratch); }
    bool read(base::BytesView& out) {
        std::optional<base::BytesView> bytes;
        if (!m_reader.readBytes(bytes, m_scratch)) {
            return false;
        }
        out = bytes.value_or(base::BytesView{});
        return true;
    }
    template <typename Number>
    bool read(Number& out) {
        std::uint64_t value = 0;
        if (!m_reader.readUnsigned(std::numeric_limits<Number>::max(), value)) {
            return false;
        }
        out = static_cast<Number>(value);
        return true;
    }
    bool skip() { return m_reader.skip(); }

private:
    msgpack::Reader& m_reader;
    Scratch& m_scratch;
};

// The keys of each message in Go's field order. The order matters only for messages encoded as
// arrays.
constexpr std::array<std::string_view, 5> kPingKeys = {"SeqNo", "Node", "SourceAddr", "SourcePort",
                                                       "SourceNode"};
constexpr std::array<std::string_view, 8> kIndirectPingKeys = {
    "SeqNo", "Target", "Port", "Node", "Nack", "SourceAddr", "SourcePort", "SourceNode"};
constexpr std::array<std::string_view, 2> kAckKeys = {"SeqNo", "Payload"};
constexpr std::array<std::string_view, 1> kNackKeys = {"SeqNo"};
constexpr std::array<std::string_view, 1> kErrKeys = {"Error"};
constexpr std::array<std::string_view, 3> kSuspectOrDeadKeys = {"Incarnation", "Node", "From"};
constexpr std::array<std::string_view, 6> kAliveKeys = {"Incarnation", "Node", "Addr",
                                                        "Port",        "Meta", "Vsn"};
constexpr std::array<std::string_view, 3> kPushPullKeys = {"Nodes", "UserStateLen", "Join"};
constexpr std::array<std::string_view, 7> kNodeStateKeys = {"Name",        "Addr",  "Port", "Meta",
                                                            "Incarnation", "State", "Vsn"};
constexpr std::array<std::string_view, 1> kUserMsgKeys = {"UserMsgLen"};
constexpr std::array<std::string_view, 2> kCompressKeys = {"Algo", "Buf"};

template <typename T>
bool readSourceField(FieldReader& field, std::string_view key, T& message) {
    if (key == "SourceAddr") {
        return field.read(message.sourceAddr);
    }
    if (key == "SourcePort") {
        return field.read(message.sourcePort);
    }
    return key == "SourceNode" ? field.read(message.sourceNode) : field.skip();
}

bool readField(FieldReader& field, std::string_view key, Ping& message) {
    if (key == "Node") {
        return field.read(message.node);
    }
    return key == "SeqNo" ? field.read(message.seqNo) : readSourceField(field, key, message);
}

bool readField(FieldReader& field, std::string_view key, IndirectPing& message) {
    if (key == "Nack") {
        return field.read(message.nack);
    }
    if (key == "Node") {
        return field.read(message.node);
    }
    if (key == "Port") {
        return field.read(message.port);
    }
    if (key == "SeqNo") {
        return field.read(message.seqNo);
    }
    return key == "Target" ? field.read(message.target) : readSourceField(field, key, message);
}

bool readField(FieldReader& field, std::string_view key, Ack& message) {
    if (key == "Payload") {
        return field.read(message.payload);
    }
    return key == "SeqNo" ? field.read(message.seqNo) : field.skip();
}

bool readField(FieldReader& field, std::string_view key, Nack& message) {
    return key == "SeqNo" ? field.read(message.seqNo) : field.skip();
}

bool readField(FieldReader& field, std::string_view key, Err& message) {
    return key == "Error" ? field.read(message.error) : field.skip();
}

template <typename T>
bool readSuspectOrDeadField(FieldReader& field, std::string_view key, T& message) {
    if (key == "From") {
        return field.read(message.from);
    }
    if (key == "Incarnation") {
        return field.read(message.incarnation);
    }
    return key == "Node" ? field.read(message.node) : field.skip();
}

bool readField(FieldReader& field, std::string_view key, Suspect& message) {
    return readSuspectOrDeadField(field, key, message);
}

bool readField(FieldReader& field, std::string_view key, Dead& message) {
    return readSuspectOrDeadField(field, key, message);
}

/// Reads the fields common to alive messages and push/pull node states.
template <typename T>
bool readNodeField(FieldReader& field, std::string_view key, T& message) {
    if (key == "Addr") {
        return field.read(message.addr);
    }
    if (key == "Incarnation") {
        return field.read(message.incarnation);
    }
    if (key == "Meta") {
        return field.read(message.meta);
    }
    if (key == "Port") {
        return field.read(message.port);
    }
    return key == "Vsn" ? field.read(message.vsn) : field.skip();
}

bool readField(FieldReader& field, std::string_view key, Alive& message) {
    return key == "Node" ? field.read(message.node) : readNodeField(field, key, message);
}

bool readField(FieldReader& field, std::string_view key, PushNodeState& message) {
    if (key == "Name") {
        return field.read(message.name);
    }
    return key == "State" ? field.read(message.state) : readNodeField(field, key, message);
}

bool readField(FieldReader& field, std::string_view key, PushPullHeader& message) {
    if (key == "Nodes") {
        return field.read(message.nodes);
    }
    if (key == "UserStateLen") {
        return field.read(message.userStateLen);
    }
    return key == "Join" ? field.read(message.join) : field.skip();
}

bool readField(FieldReader& field, std::string_view key, UserMsgHeader& message) {
    return key == "UserMsgLen" ? field.read(message.userMsgLen) : field.skip();
}

bool readField(FieldReader& field, std::string_view key, Compress& message) {
    if (key == "Algo") {
        return field.read(message.algo);
    }
    return key == "Buf" ? field.read(message.buf) : field.skip();
}

template <typename T, std::size_t N>
base::Result<T> takeStruct(const char* name, const std::array<std::string_view, N>& keys,
                           base::BytesView& bytes, Scratch& scratch) {
    msgpack::Reader reader(bytes);
    FieldReader field(reader, scratch);
    msgpack::Reader::StructForm form{};
    std::uint32_t count = 0;
    T message;
    if (!reader.readStruct(form, count)) {
        return base::Error{base::phrase("{0} body is not a msgpack map", std::string_view(name))};
    }
    for (std::uint32_t i = 0; i < count; ++i) {
        std::string_view key;
        if (form == msgpack::Reader::StructForm::Array) {
            key = i < N ? keys[i] : std::string_view();
        } else if (!reader.readText(key)) {
            return base::Error{
                base::phrase("{0} has an invalid or truncated field name", std::string_view(name))};
        }
        if (!readField(field, key, message)) {
            return base::Error{base::phrase("{0} has an invalid or truncated field value",
                                            std::string_view(name))};
        }
    }
    bytes = bytes.last(reader.remaining());
    return message;
}

template <typename T, std::size_t N>
base::Result<T> decodeStruct(const char* name, const std::array<std::string_view, N>& keys,
                             base::BytesView body, Scratch& scratch) {
    return takeStruct<T>(name, keys, body, scratch);
}

}  // namespace

base::Result<Ping> decodePing(base::BytesView body, Scratch& scratch) {
    return decodeStruct<Ping>("ping", kPingKeys, body, scratch);
}

base::Result<IndirectPing> decodeIndirectPing(base::BytesView body, Scratch& scratch) {
    return decodeStruct<IndirectPing>("indirect ping", kIndirectPingKeys, body, scratch);
}

base::Result<Ack> decodeAck(base::BytesView body, Scratch& scratch) {
    return decodeStruct<Ack>("ack", kAckKeys, body, scratch);
}

base::Result<Nack> decodeNack(base::BytesView body, Scratch& scratch) {
    return decodeStruct<Nack>("nack", kNackKeys, body, scratch);
}

base::Result<Err> decodeErr(base::BytesView body, Scratch& scratch) {
    return decodeStruct<Err>("err", kErrKeys, body, scratch);
}

base::Result<Suspect> decodeSuspect(base::BytesView body, Scratch& scratch) {
    return decodeStruct<Suspect>("suspect", kSuspectOrDeadKeys, body, scratch);
}

base::Result<Dead> decodeDead(base::BytesView body, Scratch& scratch) {
    return decodeStruct<Dead>("dead", kSuspectOrDeadKeys, body, scratch);
}

base::Result<Alive> decodeAlive(base::BytesView body, Scratch& scratch) {
    if (Alive canonical; fastDecodeAlive(body, canonical)) {
        return canonical;
    }
    return decodeStruct<Alive>("alive", kAliveKeys, body, scratch);
}

base::Result<PushPullHeader> decodePushPullHeader(base::BytesView body, Scratch& scratch) {
    return decodeStruct<PushPullHeader>("push/pull header", kPushPullKeys, body, scratch);
}

base::Result<UserMsgHeader> decodeUserMsgHeader(base::BytesView body, Scratch& scratch) {
    return decodeStruct<UserMsgHeader>("user message header", kUserMsgKeys, body, scratch);
}

base::Result<Compress> decodeCompress(base::BytesView body, Scratch& scratch) {
    return decodeStruct<Compress>("compress", kCompressKeys, body, scratch);
}

base::Result<PushPullHeader> takePushPullHeader(base::BytesView& bytes, Scratch& scratch) {
    return takeStruct<PushPullHeader>("push/pull header", kPushPullKeys, bytes, scratch);
}

base::Result<PushNodeState> takePushNodeState(base::BytesView& bytes, Scratch& scratch) {
    if (PushNodeState canonical; fastReadNodeState(bytes, canonical)) {
        return canonical;
    }
    return takeStruct<PushNodeState>("node state", kNodeStateKeys, bytes, scratch);
}

}  // namespace swimscope::wire
