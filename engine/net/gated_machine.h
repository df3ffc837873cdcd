#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/io/state_machine.h"
#include "engine/net/gated_streams.h"
#include "engine/net/traffic_gate.h"

namespace swimscope::net {

/// A machine behind a gate, for the driver a machine like any other: what the gate says happens to
/// everything that goes in or out, and the machine itself can be stopped. Has no clock and no
/// socket of its own, so it is the same under a test as on the wire.
class GatedMachine final : public io::StateMachine {
public:
    /// Both outlive it.
    GatedMachine(io::StateMachine& inner, TrafficGate& gate);

    /// To be called before the inner machine is spoken to by anybody but the driver.
    void setNow(base::Instant now) { m_now = std::max(m_now, now); }
    /// As a stopped process: neither inputs nor timers are handled; the sockets go on taking.
    void setPaused(base::Instant now, bool paused);
    bool paused() const { return m_paused; }
    /// As a network card that passes nothing for a while, and then everything. Timers go on.
    void setBlocked(base::Instant now, bool blocked);
    bool blocked() const { return m_blocked; }
    /// What still waits may be handled at once: the machine is no longer late.
    void clearInputDelay(base::Instant now);
    /// A datagram that is held will not pass, or later. False when none is held under the ticket.
    bool drop(std::uint64_t ticket);
    bool delay(std::uint64_t ticket, base::Duration by);
    /// Datagrams that had no room while the machine did not take them.
    std::uint64_t overflowCount() const { return m_overflowCount; }

    void datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) override;
    void datagramFailed(base::Instant now, const base::Endpoint& to,
                        const io::NetworkError& error) override;
    void streamOpened(base::Instant now, io::ExchangeId id) override;
    void streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) override;
    void streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override;
    void streamEnded(base::Instant now, io::ExchangeId id) override;
    void streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) override;
    void resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText& reason) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;
    void takeActions(std::vector<io::Action>& out) override;

private:
    using Deliver = GatedStreams::Deliver;
    struct DelayedPacket {
        std::uint64_t ticket = 0;
        base::Endpoint peer;
        base::Bytes bytes;
    };
    using DelayQueue = std::multimap<base::Instant, DelayedPacket>;
    struct Input {
        base::Instant readyAt{};
        std::size_t bytes = 0;
        Deliver deliver;
    };

    void delayPacket(DelayQueue& queue, base::Instant until, DelayedPacket datagram);
    void enqueueInput(std::size_t bytes, Deliver deliver);
    void enqueuePacket(const base::Endpoint& from, base::Bytes bytes);
    void route(io::Action& action);
    void sendThroughGate(io::SendDatagram& datagram);
    void releaseDue();
    void deliverReady();
    static DelayQueue::iterator find(DelayQueue& queue, std::uint64_t ticket);

    io::StateMachine& m_inner;
    TrafficGate& m_gate;
    GatedStreams m_streams;
    base::Instant m_now{};
    bool m_paused = false;
    bool m_blocked = false;
    DelayQueue m_outgoing;
    DelayQueue m_incoming;
    /// Inputs that have arrived and that the machine has not handled.
    std::deque<Input> m_inbox;
    std::size_t m_inboxBytes = 0;
    base::Instant m_lastReady{};
    std::uint64_t m_overflowCount = 0;
    std::vector<io::Action> m_innerActions;
    std::vector<io::Action> m_passed;
    /// Asked for while blocked.
    std::vector<io::Action> m_outbox;
};

}  // namespace swimscope::net
