#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "engine/node/swim/gossip/gossip.h"
#include "engine/node/swim/membership/state_updater.h"
#include "engine/node/swim/node_core.h"
#include "engine/node/swim/probe/probe.h"
#include "engine/node/swim/stream/exchange_manager.h"
#include "engine/node/wire/message.h"

namespace swimscope::swim {

/// The SWIM failure detector (protocol.md 5.3). Pings one member per period, falls back to indirect
/// pings and TCP, and suspects the member if all of them fail. Also relays indirect pings for peers
/// and runs application pings.
class Prober {
public:
    Prober(NodeCore& core, Gossip& gossip, StateUpdater& updater, ExchangeManager& exchanges)
        : m_core(core), m_gossip(gossip), m_updater(updater), m_exchanges(exchanges) {}

    void start();
    /// Starts a probe period.
    void tick();
    /// Sends the indirect and TCP pings after the direct ping timed out or could not be sent.
    void probeIndirectly();
    /// Ends the probe at its deadline and suspects the target unless it responded over TCP.
    void handleDeadline();

    void ping(CommandId id, const SendPing& command);
    void handlePingTimeout(std::uint32_t seqNo);
    /// Pings `target` on behalf of the node at `requester`.
    void relayPing(const wire::IndirectPing& request, const base::Endpoint& target,
                   const base::Endpoint& requester);
    void handleRelayTimeout(std::uint32_t seqNo);

    void handleAck(std::uint32_t seqNo, base::BytesView payload);
    void handleNack(std::uint32_t seqNo);
    void handleStreamAck(std::uint32_t seqNo);
    /// Called when a packet to `to` could not be sent.
    void handleSendFailure(const base::Endpoint& to, const io::NetworkError& error);

    const std::optional<Probe>& probe() const { return m_probe; }
    base::Instant nextTick() const { return m_tickAt; }

private:
    /// An indirect ping in progress on behalf of a peer.
    struct Relay {
        base::Endpoint requester;
        std::uint32_t seqNo = 0;
        bool nack = false;
    };
    /// A pending ping that was requested with the SendPing command.
    struct RequestedPing {
        CommandId command = 0;
        std::string node;
        base::Endpoint to;
        base::Instant sentAt{};
    };

    /// The direct ping of a finished probe, whose ack may still arrive.
    struct OverduePing {
        std::string node;
        base::Endpoint to;
        base::Instant sentAt{};
        base::Instant expiresAt{};
    };

    void startProbe();
    /// Returns the next member to probe, or kNone if there is none.
    Slot pickTarget();
    void sendTcpPing();
    base::Bytes encodePing(std::uint32_t seqNo, std::string_view node) const;
    void handleProbeAck(base::BytesView payload);
    void finishProbe();
    void awaitLateAck();
    void handleLateAck(std::uint32_t seqNo, base::BytesView payload);

    NodeCore& m_core;
    Gossip& m_gossip;
    StateUpdater& m_updater;
    ExchangeManager& m_exchanges;
    std::optional<Probe> m_probe;
    base::Endpoint m_target;
    /// True if a new period started while the previous probe was still running.
    bool m_tickPending = false;
    base::Instant m_tickAt{};
    std::map<std::uint32_t, Relay> m_relays;
    std::map<std::uint32_t, RequestedPing> m_appPings;
    std::map<std::uint32_t, OverduePing> m_overduePings;
};

}  // namespace swimscope::swim
