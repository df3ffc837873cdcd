#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/time.h"
#include "engine/io/state_machine.h"

namespace swimscope::io {

/// A network in memory, in a time that moves only when it is told to: minutes of a cluster pass in
/// milliseconds, and the same seed with the same machines gives the same run. For tests of programs
/// that have machines, with the faults that networks have. Everything is called on one thread.
class MemoryNetwork {
public:
    /// The seed decides which datagrams are lost.
    explicit MemoryNetwork(std::uint64_t seed);
    ~MemoryNetwork();

    /// How long a datagram, or a piece of a stream, is under way.
    base::Duration delay = std::chrono::milliseconds(1);
    /// Of datagrams, 0 to 100.
    std::uint32_t lossPercent = 0;
    /// What host names lead to; others are not found.
    std::map<std::string, std::vector<base::Endpoint>> names;
    /// Sees every datagram that is sent; the bytes are borrowed for the call.
    std::function<void(const base::Endpoint& from, const base::Endpoint& to, base::BytesView)>
        onPacket;

    base::Instant now() const;

    /// Puts a machine at an address that nobody has. `onDrained` is called after every input, with
    /// all actions done, so that the owner can take the events; it may give the machine new work.
    /// The machine must live until it is detached or the network is gone.
    void attach(const base::Endpoint& at, StateMachine& machine,
                std::function<void(base::Instant)> onDrained);
    /// Takes it away as kill -9 does: nothing more is said, and its streams break.
    void detach(const base::Endpoint& at);
    /// The owner changed the machine itself (a start, a command): does its actions.
    void flush(const base::Endpoint& at);

    /// As SIGSTOP and SIGCONT: what comes in meanwhile waits.
    void freeze(const base::Endpoint& at);
    void thaw(const base::Endpoint& at);
    /// Datagrams between the two vanish; streams still work.
    void cutDatagrams(const base::Endpoint& a, const base::Endpoint& b);
    /// Datagrams vanish and new streams time out; those that are open live on.
    void cut(const base::Endpoint& a, const base::Endpoint& b);
    /// Undoes every cut.
    void heal();

    /// A datagram from somebody who is not in the network.
    void inject(const base::Endpoint& at, const base::Endpoint& from, base::BytesView bytes);
    /// A whole stream from such a one, which ends at once: what the machine wrote back by then.
    base::Bytes exchange(const base::Endpoint& at, const base::Endpoint& from,
                         base::BytesView request);

    void run(base::Duration duration);
    /// True when `done` came to hold within `ceiling`; it is asked whenever something happened.
    bool runUntil(const std::function<bool()>& done, base::Duration timeout);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::io
