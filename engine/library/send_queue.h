#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "engine/library/completion.h"
#include "engine/swim/command.h"

namespace swimscope::library {

/// TCP messages that wait for a connection. Members take turns, and each member's messages start in
/// order, within kMaxSends and kMaxSendsPerMember. Not thread-safe.
class SendQueue {
public:
    struct Send {
        swim::SendReliable command;
        CompletionCallback done;
    };

    /// Queues `send`, or completes it with a failure if the waiting messages would exceed
    /// kMaxQueuedMessages or kMaxQueuedBytes.
    void add(Send send);
    /// Removes the next message that may start, or returns nullopt. The message counts as in
    /// progress until its callback is invoked, which must happen while this queue exists.
    std::optional<Send> takeNext();
    /// Returns the number of waiting messages.
    std::size_t size() const { return m_waiting; }

private:
    struct Recipient {
        std::deque<Send> waiting;
        std::size_t active = 0;

        bool isReady() const;
    };

    void release(const std::string& member);

    std::map<std::string, Recipient> m_recipients;
    /// Names of exactly those recipients that are ready, in the order of their turns.
    std::deque<std::string> m_turns;
    std::size_t m_waiting = 0;
    std::size_t m_waitingBytes = 0;
    std::size_t m_active = 0;
};

}  // namespace swimscope::library
