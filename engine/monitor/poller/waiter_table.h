#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/io/exchange_id.h"
#include "engine/common/io/failure.h"
#include "engine/common/io/scheduler.h"
#include "engine/node/wire/message.h"

namespace swimscope::poller {

/// An input of the poller, as a task receives it. The views and pointers are valid until the task
/// suspends again.
struct Input {
    enum Kind : std::uint8_t {
        Timeout,
        Ack,        ///< Sets `seqNo`, and `bytes` to the payload.
        Nack,       ///< Sets `seqNo`.
        Ping,       ///< Sets `ping` and `from`.
        SendError,  ///< A UDP packet could not be sent. Sets `error`.
        Connected,
        Data,      ///< Sets `bytes`.
        Closed,    ///< The peer has closed the connection.
        Failed,    ///< Connecting, reading or writing has failed. Sets `error`.
        Resolved,  ///< Sets `addresses`, and `error` for the case that there are none.
    };

    Kind kind = Timeout;
    std::uint32_t seqNo = 0;
    base::BytesView bytes = {};
    const wire::Ping* ping = nullptr;
    base::Endpoint from = {};
    std::span<const base::Endpoint> addresses = {};
    const io::NetworkError* error = nullptr;
    /// Time since Inbox::expect(), which is the RTT for a reply.
    base::Duration elapsed = {};
};

struct AckKey {
    std::uint32_t seqNo = 0;
    bool operator<(const AckKey& other) const { return seqNo < other.seqNo; }
};
struct NackKey {
    std::uint32_t seqNo = 0;
    bool operator<(const NackKey& other) const { return seqNo < other.seqNo; }
};
/// A ping that the poller has requested has the helper's sequence number, so a unique target name
/// identifies it.
struct PingKey {
    std::string target;
    bool operator<(const PingKey& other) const { return target < other.target; }
};
struct SendErrorKey {
    explicit SendErrorKey(const base::Endpoint& address)
        : to{address.ip.unmapped(), address.port} {}

    base::Endpoint to;
    bool operator<(const SendErrorKey& other) const { return to < other.to; }
};
/// Identifies the input that a task expects.
using InputKey =
    std::variant<AckKey, NackKey, PingKey, SendErrorKey, io::ExchangeId, io::ResolveId>;

class Inbox;

/// Routes each reply, stream input, DNS result and timeout to the task that waits for it.
class WaiterTable : public io::Scheduler {
public:
    /// Resumes the task that was the first to expect `key`. Nothing is buffered: if no task is
    /// waiting, drops the input and returns false. Must not be called by a task.
    bool deliver(const InputKey& key, Input input);

private:
    friend class Inbox;

    struct Waiter {
        Inbox* inbox = nullptr;
        base::Instant since;
    };
    using Waiters = std::multimap<InputKey, Waiter>;

    Waiters m_waiters;
};

/// The entries of one task in the WaiterTable. The destructor removes them.
class Inbox {
public:
    class [[nodiscard]] Receive : public io::Wait {
    public:
        Receive(Inbox& inbox, base::Instant deadline)
            : Wait(inbox.m_table, deadline, &inbox.m_signal), m_inbox(inbox) {}

        Input await_resume() {
            Wait::await_resume();
            return std::exchange(m_inbox.m_input, {});
        }

    private:
        Inbox& m_inbox;
    };

    explicit Inbox(WaiterTable& table) : m_table(table), m_signal(table) {}
    ~Inbox() { clear(); }

    /// Registers for all inputs of a stream, or for the first input with any other key. A
    /// duplicated packet is therefore received once.
    void expect(InputKey key);
    void clear();
    /// Waits for the next expected input, or returns Input::Timeout at the deadline.
    Receive receive(base::Instant deadline = base::Instant::max()) {
        return Receive(*this, deadline);
    }
    /// Makes receive() time out early.
    void interrupt() { m_signal.notify(); }

private:
    friend class WaiterTable;

    WaiterTable& m_table;
    io::Signal m_signal;
    std::vector<WaiterTable::Waiters::iterator> m_entries;
    Input m_input;
};

}  // namespace swimscope::poller
