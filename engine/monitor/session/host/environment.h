#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/common/io/state_machine.h"
#include "engine/monitor/recording/entry_sink.h"
#include "engine/monitor/session/host/clock_jump_detector.h"
#include "engine/node/swim/node.h"

namespace swimscope::session {

class PeerTraffic;

/// The bound sockets of the poller or the local node; see net::Driver. Whenever network input or a
/// timer has reached the state machine, the owner of the LiveEngine calls LiveEngine::drain(). It
/// never does so from inside a method of this class. The destructor closes the sockets.
class Transport {
public:
    using PeerPredicate = std::function<bool(const base::Endpoint& peer, bool isTcp)>;

    virtual ~Transport() = default;

    virtual base::Endpoint localEndpoint() const = 0;
    /// Connects the sockets to `machine`, which must outlive the transport. The packet capture
    /// uses the callbacks; see capture::Tap::Sources.
    virtual void attach(io::StateMachine& machine, std::function<const wire::Security&()> security,
                        PeerPredicate involvesPoller) = 0;
    virtual void start() = 0;
    /// Performs the actions that the state machine has queued after a direct call.
    virtual void flush() = 0;
    /// Returns true if `from` is the source address of a TCP connection opened by this transport.
    virtual bool hasOutboundStream(const base::Endpoint& from) const = 0;
    /// Returns true if all stream data has been sent and no stream is open.
    virtual bool isIdle() const = 0;
    virtual std::uint64_t droppedPackets() const = 0;
    /// Starts a FallbackPingResponder for `node`, or updates its keys. Its acks carry `ackPayload`.
    /// Returns an error the first time that the responder cannot start; later calls retry.
    virtual base::Status startFallbackResponder(const swim::Node& node,
                                                std::optional<base::Bytes> ackPayload) = 0;
    /// See FallbackPingResponder::sleepFor().
    virtual void pauseFallbackResponder(base::Duration time) = 0;
};

/// The clocks and the recording, which a session needs even if its engine runs elsewhere.
class RecordingEnvironment {
public:
    virtual ~RecordingEnvironment() = default;

    /// Returns the readings of the other clocks at the session's time `now`.
    virtual ClockReading clocksAt(base::Instant now) const = 0;
    /// Returns the destination of the session's recording, or null if it is not recorded.
    virtual recording::EntrySink* recorder() const = 0;
};

/// Everything that a live session needs from this host. LiveDriver implements it with the
/// operating system, and the tests implement it with the simulator.
class Environment : public RecordingEnvironment {
public:
    /// Binds TCP and UDP on all addresses; see net::Sockets::bind().
    virtual base::Result<std::unique_ptr<Transport>> openTransport(
        std::span<const base::Endpoint> listen) = 0;
    /// Returns a started transport on which `machine` can only open TCP connections and resolve
    /// names. Its traffic is not captured.
    virtual std::unique_ptr<Transport> openClientTransport(io::StateMachine& machine) = 0;
    /// Starts to capture the traffic of `addresses` without blocking; see
    /// PeerTraffic::startTcpdump().
    virtual base::Result<std::shared_ptr<PeerTraffic>> startCapture(
        std::vector<base::Endpoint> addresses) = 0;
    /// Returns the addresses of all interfaces that are up.
    virtual std::vector<base::IpAddress> interfaces() const = 0;
    /// Returns the source address of the route to `peer`, or nullopt if there is no route.
    virtual std::optional<base::IpAddress> findRoute(const base::IpAddress& peer) const = 0;
    virtual std::uint64_t drawSeed() = 0;
    /// Returns the CPU time that the session has used.
    virtual base::Duration cpuTime() const = 0;
};

}  // namespace swimscope::session
