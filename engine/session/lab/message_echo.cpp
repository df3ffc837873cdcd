#include "engine/session/lab/message_echo.h"

#include <chrono>
#include <string_view>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

constexpr std::string_view kEchoPrefix = "echo: ";

}  // namespace

void MessageEcho::queueEcho(sim::HostId receiver, const apps::AppMessage& message,
                            std::uint64_t broadcastId) {
    // An external node may echo messages too, which must not start an endless exchange.
    const bool isEcho = base::asText(message.bytes).starts_with(kEchoPrefix);
    sim::HostId sender = findExternalSender(receiver, message);
    if (broadcastId != 0) {
        if (m_broadcasts.size() > kMaxDemoBroadcasts) {
            m_broadcasts.erase(m_broadcasts.begin());
        }
        SeenBroadcast& seen = m_broadcasts[broadcastId];
        if (seen.origin == sim::kNoHost) {
            seen.origin = sender;
        }
        sender = seen.origin;
        if (sender == sim::kNoHost || !seen.receivers.insert(receiver).second) {
            return;
        }
    }
    if (isEcho || sender == sim::kNoHost || m_queue.size() >= kMaxQueuedEchoes) {
        return;
    }
    m_queue.push_back({receiver, sender, message.bytes, message.hasEnvelope, broadcastId != 0});
}

void MessageEcho::sendQueuedEchoes() {
    for (Echo& echo : std::exchange(m_queue, {})) {
        LiveHost& host = *m_cluster.findLabHost(echo.from);
        if (!host.isRunning()) {
            continue;
        }
        if (echo.isBroadcast) {
            host.submitCommand(sim::kInternalCommandId, swim::Broadcast{echo.bytes});
        }
        echo.bytes.insert(echo.bytes.begin(), kEchoPrefix.begin(), kEchoPrefix.end());
        // The source port of a packet identifies the node. Over TCP, only an envelope does.
        if (!echo.hasEnvelope &&
            echo.bytes.size() <= host.appNode().node().payloadLimits().bestEffort) {
            host.submitCommand(
                sim::kInternalCommandId,
                swim::SendToAddress{m_cluster.addressOf(echo.to), std::move(echo.bytes)});
            continue;
        }
        auto bytes = host.appNode().protocol().wrapMessage(echo.bytes, "text/plain",
                                                           std::chrono::system_clock::now());
        if (bytes) {
            // A message can arrive before the gossip that adds its sender to the member list.
            const std::string& name = m_cluster.truth().host(echo.to).name;
            host.submitCommand(
                sim::kInternalCommandId,
                swim::SendReliable{name, *std::move(bytes), m_cluster.addressOf(echo.to)});
        }
    }
}

sim::HostId MessageEcho::findExternalSender(sim::HostId receiver,
                                            const apps::AppMessage& message) const {
    const sim::GroundTruth& truth = m_cluster.truth();
    if (message.hasEnvelope || message.via == swim::MessageTransport::Packet) {
        const sim::HostId sender =
            message.hasEnvelope ? truth.find(message.sender) : m_cluster.findSender(message.from);
        return sender != sim::kNoHost && truth.host(sender).external ? sender : sim::kNoHost;
    }
    // A raw TCP message comes from an ephemeral port and does not name its sender. Assume that the
    // sender is the first external node that is alive, or else the newest one.
    sim::HostId newest = sim::kNoHost;
    for (sim::HostId id = 1; id <= truth.size(); ++id) {
        if (!truth.host(id).external) {
            continue;
        }
        const auto member = m_cluster.node(receiver)->find(truth.host(id).name);
        if (member && member->state == swim::State::Alive) {
            return id;
        }
        newest = id;
    }
    return newest;
}

}  // namespace swimscope::session
