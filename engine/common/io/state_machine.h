#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/localized_text.h"
#include "engine/common/base/time.h"
#include "engine/common/io/action.h"
#include "engine/common/io/failure.h"

namespace swimscope::io {

/// Interface of a sans-I/O protocol implementation. It takes timestamped inputs and produces
/// actions and one deadline. It owns no clock, socket, thread, lock or entropy source, so the same
/// code runs on real sockets, in the simulator and under a fuzzer.
/// After each input, the caller drains takeActions(), then the events, and then reads deadline().
/// `now` must never decrease. Early or repeated calls to expire() are harmless. Inputs never throw.
class StateMachine {
public:
    virtual ~StateMachine() = default;

    /// Handles a received UDP packet. `bytes` is valid only during the call.
    virtual void datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) = 0;
    /// Called when a UDP packet to `to` could not be sent.
    virtual void datagramFailed(base::Instant now, const base::Endpoint& to,
                                const NetworkError& error) = 0;

    /// Called when a stream requested with OpenStream is connected.
    virtual void streamOpened(base::Instant now, ExchangeId id) = 0;
    /// Called when a peer has opened an inbound stream.
    virtual void streamAccepted(base::Instant now, ExchangeId id, const base::Endpoint& from) = 0;
    virtual void streamData(base::Instant now, ExchangeId id, base::BytesView bytes) = 0;
    /// Called instead of streamData() for a Payload from a peer in the same process.
    virtual void streamPayload(base::Instant now, ExchangeId id, const PayloadRef& payload) {
        static_cast<void>(now);
        static_cast<void>(id);
        static_cast<void>(payload);
    }
    /// Called, possibly repeatedly, when the driver leaves input in the kernel to limit memory. The
    /// pause ends with data, the end of the stream or a failure, without any action by the peer.
    virtual void streamPaused(base::Instant /*now*/, ExchangeId /*id*/) {}
    /// Called when the peer has closed its sending side. The stream is still writable.
    virtual void streamEnded(base::Instant now, ExchangeId id) = 0;
    /// Called when connecting, reading or writing failed. The stream no longer exists.
    virtual void streamFailed(base::Instant now, ExchangeId id, const NetworkError& error) = 0;

    /// Delivers the result of a Resolve action. If `addresses` is empty, `reason` describes the
    /// failure.
    virtual void resolved(base::Instant now, ResolveId id,
                          std::span<const base::Endpoint> addresses,
                          const base::LocalizedText& reason) = 0;

    virtual void expire(base::Instant now) = 0;
    /// Returns when expire() must be called next, or nullopt if no timer is pending.
    virtual std::optional<base::Instant> deadline() const = 0;

    /// Replaces the contents of `out` with the actions queued since the last call, reusing its
    /// storage.
    virtual void takeActions(std::vector<Action>& out) = 0;
};

}  // namespace swimscope::io
