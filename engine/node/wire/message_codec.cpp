#include "engine/node/wire/message_codec.h"

#include "engine/common/msgpack/writer.h"

namespace swimscope::wire {

namespace {

using msgpack::Field;

msgpack::Writer startMessage(MessageType type, base::Bytes& out) {
    // A usual message then needs one allocation instead of seven.
    constexpr std::size_t kUsualSize = 192;
    out.reserve(kUsualSize);
    out.push_back(static_cast<std::uint8_t>(type));
    return msgpack::Writer(out);
}

std::size_t countSourceFields(const auto& message) {
    return std::size_t{!message.sourceAddr.empty()} + !message.sourceNode.empty() +
           (message.sourcePort != 0);
}

/// Writes the three Source fields, omitting those that are empty or 0 (protocol.md 1.2).
void writeSource(msgpack::Writer& writer, const auto& message) {
    if (!message.sourceAddr.empty()) {
        writer.writeField("SourceAddr", message.sourceAddr);
    }
    if (!message.sourceNode.empty()) {
        writer.writeField("SourceNode", message.sourceNode);
    }
    if (message.sourcePort != 0) {
        writer.writeField("SourcePort", message.sourcePort);
    }
}

/// Suspect and dead messages differ only in their type byte.
void writeSuspectOrDead(MessageType type, const auto& message, base::Bytes& out) {
    startMessage(type, out).writeFields(Field{"From", message.from},
                                        Field{"Incarnation", message.incarnation},
                                        Field{"Node", message.node});
}

}  // namespace

void encode(const Ping& message, base::Bytes& out) {
    msgpack::Writer writer = startMessage(MessageType::Ping, out);
    writer.writeMapHeader(2 + countSourceFields(message));
    writer.writeField("Node", message.node);
    writer.writeField("SeqNo", message.seqNo);
    writeSource(writer, message);
}

base::Bytes encodePaddedPing(const Ping& message, std::size_t padding) {
    base::Bytes out;
    encode(message, out);
    // The map header follows the type byte and contains the number of fields.
    ++out[1];
    msgpack::Writer(out).writeField("Padding", std::string(padding, '.'));
    return out;
}

void encode(const IndirectPing& message, base::Bytes& out) {
    msgpack::Writer writer = startMessage(MessageType::IndirectPing, out);
    writer.writeMapHeader(5 + countSourceFields(message));
    writer.writeField("Nack", message.nack);
    writer.writeField("Node", message.node);
    writer.writeField("Port", message.port);
    writer.writeField("SeqNo", message.seqNo);
    writeSource(writer, message);
    writer.writeField("Target", message.target);
}

void encode(const Ack& message, base::Bytes& out) {
    msgpack::Writer writer = startMessage(MessageType::Ack, out);
    writer.writeMapHeader(2);
    writer.writeString("Payload");
    if (message.payload) {
        writer.writeBytes(*message.payload);
    } else {
        writer.writeNil();
    }
    writer.writeField("SeqNo", message.seqNo);
}

void encode(const Nack& message, base::Bytes& out) {
    startMessage(MessageType::Nack, out).writeFields(Field{"SeqNo", message.seqNo});
}

void encode(const Err& message, base::Bytes& out) {
    startMessage(MessageType::Err, out).writeFields(Field{"Error", message.error});
}

void encode(const Suspect& message, base::Bytes& out) {
    writeSuspectOrDead(MessageType::Suspect, message, out);
}

void encode(const Dead& message, base::Bytes& out) {
    writeSuspectOrDead(MessageType::Dead, message, out);
}

void encode(const Alive& message, base::Bytes& out) {
    startMessage(MessageType::Alive, out)
        .writeFields(Field{"Addr", message.addr}, Field{"Incarnation", message.incarnation},
                     Field{"Meta", message.meta}, Field{"Node", message.node},
                     Field{"Port", message.port}, Field{"Vsn", message.vsn});
}

void encode(const PushPullHeader& message, base::Bytes& out) {
    startMessage(MessageType::PushPull, out)
        .writeFields(Field{"Join", message.join}, Field{"Nodes", message.nodes},
                     Field{"UserStateLen", message.userStateLen});
}

void encode(const PushNodeState& message, base::Bytes& out) {
    msgpack::Writer(out).writeFields(
        Field{"Addr", message.addr}, Field{"Incarnation", message.incarnation},
        Field{"Meta", message.meta}, Field{"Name", message.name}, Field{"Port", message.port},
        Field{"State", message.state}, Field{"Vsn", message.vsn});
}

void encode(const UserMsgHeader& message, base::Bytes& out) {
    startMessage(MessageType::User, out).writeFields(Field{"UserMsgLen", message.userMsgLen});
}

void encode(const Compress& message, base::Bytes& out) {
    msgpack::Writer writer = startMessage(MessageType::Compress, out);
    writer.writeMapHeader(2);
    writer.writeField("Algo", message.algo);
    writer.writeString("Buf");
    writer.writeBytes(message.buf);
}

}  // namespace swimscope::wire
