#include "engine/programs/cli/output/packet_output.h"

#include "engine/common/base/format.h"
#include "engine/monitor/capture/packet_description.h"
#include "engine/programs/cli/output/json_line.h"

namespace swimscope::cli {

namespace {

JsonLine fieldJson(const capture::Field& field) {
    JsonLine json;
    json.add("name", field.name.english()).add("value", field.value.english());
    if (field.isError) {
        json.add("rejected", true);
    }
    if (field.isWithheld) {
        json.add("bytes", field.size).add("withheld", true);
    } else if (field.bytes) {
        json.add("bytes", field.size).add("hex", base::toHex(*field.bytes));
    }
    std::vector<JsonLine> children;
    for (const capture::Field& child : field.children) {
        children.push_back(fieldJson(child));
    }
    return children.empty() ? json : json.addObjects("children", children);
}

std::string packetJson(const capture::Packet& packet, std::string_view productId) {
    JsonLine json = beginLine("packet", packet.time);
    json.add("number", packet.number);
    if (packet.isBetweenPeers()) {
        json.add("from", packet.from.toString()).add("to", packet.to.toString());
    } else {
        json.add("direction", packet.isOutgoing() ? "out" : "in")
            .add("peer", packet.peer().toString());
    }
    return json.add("transport", packet.isTcp ? "tcp" : "udp")
        .add("bytes", packet.size())
        .add("measurement", packet.isMeasurement)
        .add("text", capture::summarize(packet).text.english())
        .addObject("tree", fieldJson(capture::describe(packet, productId)))
        .finish();
}

std::string formatPacketRoute(const capture::Packet& packet) {
    if (packet.isBetweenPeers()) {
        return "from " + packet.from.toString() + " to " + packet.to.toString();
    }
    return (packet.isOutgoing() ? "to   " : "from ") + packet.peer().toString();
}

std::string packetText(const capture::Packet& packet) {
    return base::formatTime(packet.time, base::TimeStyle::Millisecond) + " packet     " +
           (packet.isTcp ? "TCP " : "UDP ") + formatPacketRoute(packet) + " " +
           base::formatSize(packet.size()).english() + ": " +
           base::printable(capture::summarize(packet).text.english()) +
           (packet.isMeasurement ? " [measurement]\n" : "\n");
}

}  // namespace

std::string formatPacket(const capture::Packet& packet, bool isJson, std::string_view productId) {
    return isJson ? packetJson(packet, productId) : packetText(packet);
}

std::string formatPackets(const capture::PacketBatch& batch, bool isJson,
                          std::string_view productId, base::WallTime now) {
    std::string text;
    for (const capture::Packet& packet : batch.packets) {
        text += formatPacket(packet, isJson, productId);
    }
    if (batch.dropped == 0) {
        return text;
    }
    if (isJson) {
        return text + beginLine("packetsDropped", now).add("count", batch.dropped).finish();
    }
    return text + base::formatTime(now, base::TimeStyle::Millisecond) + " packet     " +
           std::to_string(batch.dropped) + " not captured, because they arrived too fast\n";
}

}  // namespace swimscope::cli
