#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/io/state_machine.h"

namespace swimscope::io {

/// In-memory network with virtual time and fault injection, for testing state machines. Minutes of
/// cluster time take milliseconds, and runs are deterministic for a given seed and set of machines.
/// Single-threaded.
class MemoryNetwork {
public:
    /// `seed` determines which packets are lost.
    explicit MemoryNetwork(std::uint64_t seed);
    ~MemoryNetwork();

    /// One-way latency of packets and stream data.
    base::Duration delay = std::chrono::milliseconds(1);
    /// UDP packet loss, from 0 to 100.
    std::uint32_t lossPercent = 0;
    /// Host name table. Names that are not listed fail to resolve.
    std::map<std::string, std::vector<base::Endpoint>> names;
    /// Called for every packet that is sent. The bytes are valid only during the call.
    std::function<void(const base::Endpoint& from, const base::Endpoint& to, base::BytesView)>
        onPacket;

    base::Instant now() const;

    /// Attaches a state machine at an unused address. `onDrained` is called after each input, once
    /// all actions are performed; it may take events and submit new work. The machine must stay
    /// alive until it is detached or the network is destroyed.
    void attach(const base::Endpoint& at, StateMachine& machine,
                std::function<void(base::Instant)> onDrained);
    /// Removes a state machine abruptly, like kill -9. Its streams are reset.
    void detach(const base::Endpoint& at);
    /// Performs pending actions. Call after using the state machine directly, such as to start it
    /// or submit a command.
    void flush(const base::Endpoint& at);

    /// Pauses a state machine like SIGSTOP. Its input is queued until thaw().
    void freeze(const base::Endpoint& at);
    void thaw(const base::Endpoint& at);
    /// Drops UDP packets between the two addresses. Streams are unaffected.
    void cutDatagrams(const base::Endpoint& a, const base::Endpoint& b);
    /// Drops packets and times out new streams between the two addresses. Open streams keep
    /// working.
    void cut(const base::Endpoint& a, const base::Endpoint& b);
    /// Restores all links that were cut.
    void heal();

    /// Delivers a packet from an address outside the network.
    void inject(const base::Endpoint& at, const base::Endpoint& from, base::BytesView bytes);
    /// Opens a stream from an outside address, sends `request` and closes it. Returns the bytes
    /// that the state machine wrote in response.
    base::Bytes exchange(const base::Endpoint& at, const base::Endpoint& from,
                         base::BytesView request);

    void run(base::Duration duration);
    /// Runs until `done` returns true or `timeout` elapses, and returns the last result of `done`.
    /// The predicate is evaluated after every step.
    bool runUntil(const std::function<bool()>& done, base::Duration timeout);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::io
