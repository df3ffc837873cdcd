#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "engine/common/base/random.h"
#include "engine/common/io/state_machine.h"

namespace swimscope::session {

/// The conditions for the traffic that a node sends to one peer.
struct LinkConditions {
    /// Delay of each UDP packet.
    base::Duration delay{};
    /// Fraction of the UDP packets that are dropped.
    double loss = 0;
    /// Drops the UDP packets of both directions, and fails new outgoing TCP connections.
    bool isCut = false;
};

/// Stands between a driver and a state machine, and adds network faults to real sockets.
///
/// LinkConditions do not apply to an incoming connection, because its source port does not identify
/// the peer. A complete cut therefore needs an injector at each end.
///
/// A frozen machine gets no input, and its timers do not fire. Like a stopped process, it still
/// accepts connections, and receives their data when it resumes. That backlog is limited by
/// kMaxFrozenStreams and kMaxFrozenStreamBytes. All other input is lost.
class FaultInjector final : public io::StateMachine {
public:
    using PacketHandler = std::function<void(const base::Endpoint& peer, base::BytesView bytes)>;
    struct Sources {
        std::function<base::Instant()> now;
        std::function<LinkConditions(const base::Endpoint& peer)> linkTo;
        /// These receive each UDP packet that leaves for the socket, after its delay, and each that
        /// arrives from it.
        PacketHandler onSent;
        PacketHandler onReceived;
    };

    /// `machine` must outlive the injector.
    FaultInjector(io::StateMachine& machine, Sources sources, std::uint64_t seed)
        : m_machine(machine), m_sources(std::move(sources)), m_random(seed) {}

    void freeze() { m_isFrozen = true; }
    void resume(base::Instant now);

    void datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) override;
    void datagramFailed(base::Instant now, const base::Endpoint& to,
                        const io::NetworkError& error) override;
    void streamOpened(base::Instant now, io::ExchangeId id) override;
    void streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) override;
    void streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override;
    void streamPaused(base::Instant now, io::ExchangeId id) override;
    void streamEnded(base::Instant now, io::ExchangeId id) override;
    void streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) override;
    void resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText& reason) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;
    void takeActions(std::vector<io::Action>& out) override;

private:
    struct WaitingStream {
        base::Endpoint from;
        base::Bytes bytes{};
        bool hasEnded = false;
    };

    void route(base::Instant now, io::Action action);
    void routeDatagram(base::Instant now, io::SendDatagram packet);
    void closeWaitingStream(io::ExchangeId id);

    io::StateMachine& m_machine;
    const Sources m_sources;
    base::Random m_random;
    bool m_isFrozen = false;
    /// The connections that were accepted during the freeze, oldest first.
    std::map<io::ExchangeId, WaitingStream> m_backlog;
    /// By departure time, at most kMaxDelayedPackets.
    std::multimap<base::Instant, io::SendDatagram> m_delayed;
    std::vector<io::Action> m_actions;
};

}  // namespace swimscope::session
