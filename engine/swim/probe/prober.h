#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "engine/swim/gossip/gossip.h"
#include "engine/swim/membership/state_updater.h"
#include "engine/swim/node_core.h"
#include "engine/swim/probe/probe.h"
#include "engine/swim/stream/exchange_manager.h"
#include "engine/wire/message.h"

namespace swimscope::swim {

/// The failure detector (protocol.md 5.3): one member after the other is pinged, through
/// others and by stream when it does not answer, and accused when nobody reaches it. Beside its own
/// probe it carries pings for others, and those that a person asks for.
class Prober {
public:
    Prober(NodeCore& core, Gossip& gossip, StateUpdater& updater, ExchangeManager& exchanges)
        : m_core(core), m_gossip(gossip), m_updater(updater), m_exchanges(exchanges) {}

    void start();
    /// A probe period begins.
    void tick();
    /// The direct ping was not answered in time, or could not be sent.
    void probeIndirectly();
    /// The probe's time is up.
    void handleDeadline();

    void ping(CommandId id, const SendPing& command);
    void handlePingTimeout(std::uint32_t seqNo);
    /// Pings `target` for somebody else, who is at `requester`.
    void relay(const wire::IndirectPing& request, const base::Endpoint& target,
               const base::Endpoint& requester);
    void handleRelayTimeout(std::uint32_t seqNo);

    void handleAck(std::uint32_t seqNo, base::BytesView payload);
    void handleNack(std::uint32_t seqNo);
    void handleStreamAck(std::uint32_t seqNo);
    /// No datagram gets to that address.
    void handleSendFailure(const base::Endpoint& to, const io::NetworkError& error);

    const std::optional<Probe>& probe() const { return m_probe; }
    base::Instant nextTick() const { return m_tickAt; }

private:
    /// An indirect ping that we carry out for somebody.
    struct Relay {
        base::Endpoint requester;
        std::uint32_t seqNo = 0;
        bool nack = false;
    };
    /// One that a person asked for.
    struct AppPing {
        CommandId command = 0;
        std::string node;
        base::Endpoint to;
        base::Instant sentAt{};
    };

    void startProbe();
    /// kNone when there is nobody to probe.
    Slot pickTarget();
    void sendTcpPing();
    base::Bytes encodePing(std::uint32_t seqNo, std::string_view node) const;
    void handleProbeAck(base::BytesView payload);
    void finishProbe();

    NodeCore& m_core;
    Gossip& m_gossip;
    StateUpdater& m_updater;
    ExchangeManager& m_exchanges;
    std::optional<Probe> m_probe;
    base::Endpoint m_target;
    /// A period began while the last probe was still running.
    bool m_tickPending = false;
    base::Instant m_tickAt{};
    std::map<std::uint32_t, Relay> m_relays;
    std::map<std::uint32_t, AppPing> m_appPings;
};

}  // namespace swimscope::swim
