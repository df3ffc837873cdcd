#pragma once

#include <string>
#include <vector>

#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/support/capture_builder.h"

namespace swimscope::test {

/// Builds the capture of a cluster in which node i is named "ni" and has the address 10.0.0.i.
struct GossipCapture {
    CaptureBuilder file;
    wire::Security security;
    std::uint16_t port = 7946;

    static std::string name(int node) { return "n" + std::to_string(node); }
    base::Endpoint address(int node) const {
        return {base::IpAddress::v4(10, 0, 0, static_cast<std::uint8_t>(node)), port};
    }

    static base::Bytes user(std::string_view text) {
        return base::toBytes("\x08" + std::string(text));
    }
    base::Bytes alive(int node, std::uint32_t incarnation, std::string_view meta = {}) const {
        return wire::encoded(wire::Alive{
            incarnation, name(node), address(node).ip.bytes(), port, base::asBytes(meta), {}});
    }
    base::Bytes ping(int from, int to) const {
        return wire::encoded(wire::Ping{1, name(to), address(from).ip.bytes(), port, name(from)});
    }

    std::string encodePacket(const std::vector<base::Bytes>& messages) const {
        const std::vector<base::BytesView> views(messages.begin(), messages.end());
        const auto nonces =
            wire::NonceGenerator::repeatForTest({11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22});
        return std::string(base::asText(wire::encodePacket(views, security, {true, true, nonces})));
    }
    std::string encodeStream(const base::Bytes& message) const {
        return std::string(base::asText(wire::encodeStream(
            message, security, true, wire::NonceGenerator::repeatForTest({1, 2, 3}))));
    }

    void send(int from, int to, const base::Bytes& message) {
        file.time += std::chrono::milliseconds(1);
        file.addUdp({address(from), address(to)}, encodePacket({message}));
    }
    void dial(int from, int to, const base::Bytes& request, const base::Bytes& response = {}) {
        file.time += std::chrono::milliseconds(1);
        const std::string label(base::asText(wire::encodeLabelHeader(security)));
        file.addTcp({{address(from).ip, ++lastEphemeralPort}, address(to)},
                    label + encodeStream(request), response.empty() ? "" : encodeStream(response));
    }
    /// Makes each of the nodes 1 to `count` ping the next one.
    void pingAround(int count) {
        for (int node = 1; node <= count; ++node) {
            send(node, node % count + 1, ping(node, node % count + 1));
        }
    }

    std::uint16_t lastEphemeralPort = 40000;
};

}  // namespace swimscope::test
