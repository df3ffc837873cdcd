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

/// Decorator that injects faults into a state machine. A TrafficGate decides the loss and delay of
/// all its traffic, and the machine can be paused. It has no clock or socket, so it behaves the
/// same in tests and on a real network.
class GatedStateMachine final : public io::StateMachine {
public:
    /// `inner` and `gate` must outlive this object.
    GatedStateMachine(io::StateMachine& inner, TrafficGate& gate);

    /// Advances the current time. Call before using the wrapped state machine directly.
    void setCurrentTime(base::Instant now) { m_now = std::max(m_now, now); }
    /// Simulates a stopped process. Inputs are queued and timers do not fire.
    void setPaused(base::Instant now, bool paused);
    bool paused() const { return m_paused; }
    /// Simulates a stalled network interface. Traffic is queued until it is unblocked, but timers
    /// keep firing.
    void setBlocked(base::Instant now, bool blocked);
    bool blocked() const { return m_blocked; }
    /// Ends the simulated processing delay of all queued inputs, so that they are handled
    /// immediately.
    void clearInputDelay(base::Instant now);
    /// Discards or further postpones the delayed packet that `ticket` identifies.
    /// Returns false if there is no such packet.
    bool dropDelayedPacket(std::uint64_t ticket);
    bool postponeDelayedPacket(std::uint64_t ticket, base::Duration by);
    /// Returns the number of packets dropped because a queue was full.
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
    using DeliveryCallback = GatedStreams::DeliveryCallback;
    struct DelayedPacket {
        std::uint64_t ticket = 0;
        base::Endpoint peer;
        base::Bytes bytes;
    };
    using DelayQueue = std::multimap<base::Instant, DelayedPacket>;
    struct Input {
        base::Instant readyAt{};
        std::size_t bytes = 0;
        DeliveryCallback deliver;
    };

    void delayPacket(DelayQueue& queue, base::Instant until, DelayedPacket datagram);
    void enqueueInput(std::size_t bytes, DeliveryCallback deliver);
    void enqueuePacket(const base::Endpoint& from, base::Bytes bytes);
    void routeAction(io::Action& action);
    void sendThroughGate(io::SendDatagram& datagram);
    void releaseDuePackets();
    void deliverReadyInputs();
    static DelayQueue::iterator find(DelayQueue& queue, std::uint64_t ticket);

    io::StateMachine& m_inner;
    TrafficGate& m_gate;
    GatedStreams m_streams;
    base::Instant m_now{};
    bool m_paused = false;
    bool m_blocked = false;
    DelayQueue m_outgoing;
    DelayQueue m_incoming;
    /// Inputs that fault injection has let through but that the wrapped state machine has not
    /// handled yet.
    std::deque<Input> m_inbox;
    std::size_t m_inboxBytes = 0;
    base::Instant m_lastReady{};
    std::uint64_t m_overflowCount = 0;
    std::vector<io::Action> m_innerActions;
    std::vector<io::Action> m_passed;
    /// Outgoing actions that are queued while setBlocked() simulates a stalled network interface.
    std::vector<io::Action> m_outbox;
};

}  // namespace swimscope::net
