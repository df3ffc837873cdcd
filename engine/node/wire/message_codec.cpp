#include "engine/node/wire/message_codec.h"

#include "engine/common/msgpack/writer.h"

namespace swimscope::wire {

namespace {

/// Upper bound on the combined size of all keys, numbers and length fields of any message.
constexpr std::size_t kFixedBound = 192;

void writeType(MsgpackWriter& writer, MessageType type) {
    writer.writeByte(static_cast<std::uint8_t>(type));
}

/// Encodes empty bytes as nil, as Go nodes usually do. Peers treat both the same.
void writeBytesOrNil(MsgpackWriter& writer, base::BytesView bytes) {
    if (bytes.empty()) {
        writer.writeNil();
    } else {
        writer.writeBytes(bytes);
    }
}

template <typename T>
std::uint8_t countSourceFields(const T& message) {
    return static_cast<std::uint8_t>(!message.sourceAddr.empty() + !message.sourceNode.empty() +
                                     (message.sourcePort != 0));
}

/// Writes the three Source fields, omitting those that are empty or 0 (protocol.md 1.2).
template <typename T>
void writeSource(MsgpackWriter& writer, const T& message) {
    if (!message.sourceAddr.empty()) {
        writer.writeKey("SourceAddr");
        writer.writeBytes(message.sourceAddr);
    }
    if (!message.sourceNode.empty()) {
        writer.writeKey("SourceNode");
        writer.writeText(message.sourceNode);
    }
    if (message.sourcePort != 0) {
        writer.writeKey("SourcePort");
        writer.writeUnsigned(message.sourcePort);
    }
}

/// Suspect and dead messages differ only in their type byte.
template <typename T>
void writeSuspectOrDead(MessageType type, const T& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound + message.from.size() + message.node.size());
    writeType(writer, type);
    writer.writeMapHeader(3);
    writer.writeKey("From");
    writer.writeText(message.from);
    writer.writeKey("Incarnation");
    writer.writeUnsigned(message.incarnation);
    writer.writeKey("Node");
    writer.writeText(message.node);
    writer.finish();
}

}  // namespace

void encode(const Ping& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound + message.node.size() + message.sourceAddr.size() +
                                  message.sourceNode.size());
    writeType(writer, MessageType::Ping);
    writer.writeMapHeader(static_cast<std::uint8_t>(2 + countSourceFields(message)));
    writer.writeKey("Node");
    writer.writeText(message.node);
    writer.writeKey("SeqNo");
    writer.writeUnsigned(message.seqNo);
    writeSource(writer, message);
    writer.finish();
}

base::Bytes encodePaddedPing(const Ping& message, std::size_t padding) {
    base::Bytes out;
    encode(message, out);
    // The map header follows the type byte and contains the number of fields.
    ++out[1];
    MsgpackWriter writer(out, kFixedBound + padding);
    writer.writeKey("Padding");
    writer.writeText(std::string(padding, '.'));
    writer.finish();
    return out;
}

void encode(const IndirectPing& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound + message.node.size() + message.sourceAddr.size() +
                                  message.sourceNode.size() + message.target.size());
    writeType(writer, MessageType::IndirectPing);
    writer.writeMapHeader(static_cast<std::uint8_t>(5 + countSourceFields(message)));
    writer.writeKey("Nack");
    writer.writeBool(message.nack);
    writer.writeKey("Node");
    writer.writeText(message.node);
    writer.writeKey("Port");
    writer.writeUnsigned(message.port);
    writer.writeKey("SeqNo");
    writer.writeUnsigned(message.seqNo);
    writeSource(writer, message);
    writer.writeKey("Target");
    writeBytesOrNil(writer, message.target);
    writer.finish();
}

void encode(const Ack& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound + (message.payload ? message.payload->size() : 0));
    writeType(writer, MessageType::Ack);
    writer.writeMapHeader(2);
    writer.writeKey("Payload");
    if (message.payload) {
        writer.writeBytes(*message.payload);
    } else {
        writer.writeNil();
    }
    writer.writeKey("SeqNo");
    writer.writeUnsigned(message.seqNo);
    writer.finish();
}

void encode(const Nack& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound);
    writeType(writer, MessageType::Nack);
    writer.writeMapHeader(1);
    writer.writeKey("SeqNo");
    writer.writeUnsigned(message.seqNo);
    writer.finish();
}

void encode(const Err& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound + message.error.size());
    writeType(writer, MessageType::Err);
    writer.writeMapHeader(1);
    writer.writeKey("Error");
    writer.writeText(message.error);
    writer.finish();
}

void encode(const Suspect& message, base::Bytes& out) {
    writeSuspectOrDead(MessageType::Suspect, message, out);
}

void encode(const Dead& message, base::Bytes& out) {
    writeSuspectOrDead(MessageType::Dead, message, out);
}

void encode(const Alive& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound + message.addr.size() + message.meta.size() +
                                  message.node.size() + message.vsn.size());
    writeType(writer, MessageType::Alive);
    writer.writeMapHeader(6);
    writer.writeKey("Addr");
    writeBytesOrNil(writer, message.addr);
    writer.writeKey("Incarnation");
    writer.writeUnsigned(message.incarnation);
    writer.writeKey("Meta");
    writeBytesOrNil(writer, message.meta);
    writer.writeKey("Node");
    writer.writeText(message.node);
    writer.writeKey("Port");
    writer.writeUnsigned(message.port);
    writer.writeKey("Vsn");
    writeBytesOrNil(writer, message.vsn);
    writer.finish();
}

void encode(const PushPullHeader& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound);
    writeType(writer, MessageType::PushPull);
    writer.writeMapHeader(3);
    writer.writeKey("Join");
    writer.writeBool(message.join);
    writer.writeKey("Nodes");
    writer.writeSigned(message.nodes);
    writer.writeKey("UserStateLen");
    writer.writeSigned(message.userStateLen);
    writer.finish();
}

void encode(const PushNodeState& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound + message.addr.size() + message.meta.size() +
                                  message.name.size() + message.vsn.size());
    writer.writeMapHeader(7);
    writer.writeKey("Addr");
    writeBytesOrNil(writer, message.addr);
    writer.writeKey("Incarnation");
    writer.writeUnsigned(message.incarnation);
    writer.writeKey("Meta");
    writeBytesOrNil(writer, message.meta);
    writer.writeKey("Name");
    writer.writeText(message.name);
    writer.writeKey("Port");
    writer.writeUnsigned(message.port);
    writer.writeKey("State");
    writer.writeSigned(message.state);
    writer.writeKey("Vsn");
    writeBytesOrNil(writer, message.vsn);
    writer.finish();
}

void encode(const UserMsgHeader& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound);
    writeType(writer, MessageType::User);
    writer.writeMapHeader(1);
    writer.writeKey("UserMsgLen");
    writer.writeSigned(message.userMsgLen);
    writer.finish();
}

void encode(const Compress& message, base::Bytes& out) {
    MsgpackWriter writer(out, kFixedBound + message.buf.size());
    writeType(writer, MessageType::Compress);
    writer.writeMapHeader(2);
    writer.writeKey("Algo");
    writer.writeUnsigned(message.algo);
    writer.writeKey("Buf");
    writer.writeBytes(message.buf);
    writer.finish();
}

}  // namespace swimscope::wire
