#pragma once

#include <memory>
#include <vector>

#include "engine/monitor/poller/activity.h"
#include "engine/monitor/poller/poller.h"
#include "engine/node/wire/packet_codec.h"

namespace swimscope::poller {

/// Routes inputs to the activities and their tasks. Register new activities in createActivities().
struct Poller::Impl final : wire::PacketSink {
    Impl(PollerOptions options, wire::Security security, std::uint64_t seed)
        : context(std::move(options), std::move(security), seed) {
        createActivities();
    }

    void createActivities();
    void submitCommand(base::Instant at, PollerCommandId id, PollerCommand command);
    void handlePacket(base::Instant at, const base::Endpoint& from, base::BytesView bytes);
    void onMessage(wire::MessageType type, base::BytesView body) override;
    void onPacketFault(wire::PacketFault fault, const base::LocalizedText& reason,
                       base::BytesView bytes) override;
    /// Returns true if the message was decoded, and otherwise reports it as rejected.
    template <typename Message>
    bool validate(wire::MessageType type, const base::Result<Message>& decoded);
    void handleAck(const wire::Ack& ack);
    void handleGossip(wire::MessageType type, base::BytesView body);
    /// Passes the message to the PairingPolicy if it announces a graceful leave.
    void recordLeave(base::BytesView deadMessage);
    void chargeUdp(std::uint64_t& counter, std::size_t payload);
    void chargeTcp(std::uint64_t& counter, std::size_t connections, std::size_t payload);
    void deliver(base::Instant at, const InputKey& key, const Input& input);
    void reject(base::LocalizedText reason);

    template <typename Handler>
    bool dispatch(Handler handler) {
        for (const auto& activity : activities) {
            if (handler(*activity)) {
                return true;
            }
        }
        return false;
    }

    PollerContext context;
    std::vector<std::unique_ptr<Activity>> activities;
    /// The elements of `activities` that Poller::setUdpAllowed() stops.
    std::vector<Activity*> udpActivities;
    wire::PacketDecoder decoder;
    wire::Scratch scratch;
    std::uint64_t bytesReceived = 0;
    std::uint64_t wireBytesSent = 0;
    std::uint64_t wireBytesReceived = 0;
    bool captureGossip = false;
    std::vector<GossipMessage> gossip;
    /// Source address of the packet being decoded.
    base::Endpoint sender;
};

}  // namespace swimscope::poller
