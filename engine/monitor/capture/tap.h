#pragma once

#include <functional>
#include <map>

#include "engine/common/io/state_machine.h"
#include "engine/monitor/capture/dissector.h"
#include "engine/monitor/capture/packet_queue.h"

namespace swimscope::capture {

/// Stands between a driver and a state machine, and copies their traffic to a PacketQueue while
/// that is enabled. A TCP connection is captured only if it opens during the capture. memberlist
/// sends one message in each direction, so the bytes of one side form a packet as soon as the other
/// side sends or the connection ends. Use only on the driver's thread.
class Tap final : public io::StateMachine {
public:
    struct Sources {
        /// Returns the settings with which `machine` decodes its input.
        std::function<const wire::Security&()> security;
        std::function<base::Instant()> now;
        std::function<base::WallTime()> wallTime;
        /// Returns true if the poller is one end of the traffic with `peer`.
        std::function<bool(const base::Endpoint& peer, bool isTcp)> involvesPoller;
        /// Receives each dissected packet and may tag it. Returns false to omit it from the queue.
        std::function<bool(Packet& packet)> inspect;
        /// Returns true while `inspect` also needs the UDP packets that the queue does not admit.
        std::function<bool()> inspectsAllDatagrams = [] { return false; };
    };

    /// `machine` and `queue` must outlive the tap.
    Tap(io::StateMachine& machine, PacketQueue& queue, Sources sources)
        : m_machine(machine), m_queue(queue), m_sources(std::move(sources)) {}

    void datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) override;
    void datagramFailed(base::Instant now, const base::Endpoint& to,
                        const io::NetworkError& error) override {
        m_machine.datagramFailed(now, to, error);
    }
    void streamOpened(base::Instant now, io::ExchangeId id) override;
    void streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) override;
    void streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override;
    void streamPaused(base::Instant now, io::ExchangeId id) override;
    void streamEnded(base::Instant now, io::ExchangeId id) override;
    void streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) override;
    void resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText& reason) override {
        m_machine.resolved(now, id, addresses, reason);
    }
    void expire(base::Instant now) override { m_machine.expire(now); }
    std::optional<base::Instant> deadline() const override { return m_machine.deadline(); }
    void takeActions(std::vector<io::Action>& out) override;

private:
    struct Stream {
        base::Endpoint peer;
        /// The side of the local state machine.
        StreamSide localSide = StreamSide::Dialer;
        /// False while a dialed connection is not established, so nothing has been sent yet.
        bool isOpen = false;
        /// The bytes of the side that has sent last. Empty if only their number is kept.
        base::Bytes pending{};
        std::size_t size = 0;
        bool isOutgoing = false;
        base::WallTime since{};
    };

    void captureDatagram(const base::Endpoint& peer, bool isOutgoing, base::BytesView bytes);
    void addStream(io::ExchangeId id, Stream stream);
    void append(io::ExchangeId id, bool isOutgoing, base::BytesView bytes);
    void flush(Stream& stream);
    void endStream(io::ExchangeId id);
    base::Bytes takePending(Stream& stream);
    void addPacket(Packet packet, bool isAdmitted);

    io::StateMachine& m_machine;
    PacketQueue& m_queue;
    const Sources m_sources;
    std::map<io::ExchangeId, Stream> m_streams;
    /// Total size of Stream::pending.
    std::size_t m_pendingBytes = 0;
};

}  // namespace swimscope::capture
