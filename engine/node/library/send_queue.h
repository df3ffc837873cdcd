#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "engine/node/library/completion.h"
#include "engine/node/library/limits.h"
#include "engine/node/swim/command.h"

namespace swimscope::library {

/// Why waiting messages fail.
struct SendFailure {
    base::ErrorCode code;
    std::string_view reason;
};

/// TCP messages that wait for a connection. Members take turns, and each member's messages start in
/// order. Four rules keep unresponsive members from affecting the others:
///
/// 1. A member's window limits its messages in progress. Each success increases the window up to
///    kMaxSendWindow, and a failure reduces it to one.
/// 2. The connections beyond kMaxSharedSends are reserved for members that have no message in
///    progress and whose last message did not fail.
/// 3. A full queue fails the newest messages of the largest backlog. Backlogs without a success for
///    kSendStallTime come first, so that a responsive member can use the whole queue.
/// 4. If all messages to a member have failed for kSendTimeoutsWithoutSuccess TCP timeouts, its
///    waiting messages fail. Otherwise a member that acks UDP but drops TCP would lose one message
///    per timeout, for days.
///
/// The copies of a message to several members count once toward kMaxQueuedBytes.
///
/// The state of a member is discarded with its last message. Callbacks must not call the queue. Not
/// thread-safe.
class SendQueue {
public:
    struct Send {
        swim::SendReliable command;
        CompletionCallback done;
    };

    SendQueue(std::function<base::Instant()> clock, base::Duration tcpTimeout)
        : m_clock(std::move(clock)), m_tcpTimeout(tcpTimeout) {}

    /// Queues `send`. If the waiting messages would exceed kMaxQueuedMessages or kMaxQueuedBytes,
    /// completes `send` or messages to other members with a failure.
    void add(Send send);
    /// Removes the next message that may start, or returns nullopt. The message counts as in
    /// progress until its callback is invoked, which must happen while this queue exists.
    std::optional<Send> takeNext();
    /// Fails the waiting messages of `member`. Those in progress still count toward its window.
    void failWaiting(std::string_view member, SendFailure failure);
    /// Fails the waiting messages of `member`. Later messages do not wait for those in progress,
    /// because the member may restart at another address.
    void removeMember(std::string_view member, SendFailure failure);
    /// Returns the number of waiting messages.
    std::size_t size() const { return m_waiting; }

private:
    struct Turn {
        bool needsSharedConnection = false;
        std::uint64_t sequence = 0;

        auto operator<=>(const Turn&) const = default;
    };
    struct Recipient {
        std::string name;
        /// Distinguishes the recipient from a removed one with the same name.
        std::uint64_t id = 0;
        /// Time of the last success, or of the first message.
        base::Instant progressAt{};
        /// Start of the period in which messages were in progress and none succeeded. Waiting for
        /// a free connection does not start it.
        std::optional<base::Instant> tryingSince{};
        std::deque<Send> waiting{};
        std::size_t waitingBytes = 0;
        std::size_t active = 0;
        std::size_t window = kInitialSendWindow;
        /// The key in m_turns, if the next message fits in the window.
        std::optional<Turn> turn{};
    };

    /// Returns false if the new message to `recipient` is the one that must fail.
    bool makeRoom(Recipient& recipient, const swim::ReliableMessage& message);
    Recipient& selectBacklogToTrim(Recipient& requester);
    void failNewest(Recipient& recipient, SendFailure failure);
    void subtractWaiting(Recipient& recipient, const Send& send);
    void release(const std::string& member, std::uint64_t id, bool isSent);
    /// Updates m_turns after a change of `recipient`, and erases a recipient without messages.
    void reschedule(Recipient& recipient);

    std::function<base::Instant()> m_clock;
    base::Duration m_tcpTimeout;
    std::map<std::string, Recipient, std::less<>> m_recipients;
    std::map<Turn, Recipient*> m_turns;
    std::uint64_t m_sequence = 0;
    std::size_t m_waiting = 0;
    /// Number of waiting copies of each message, by its identity.
    std::unordered_map<const void*, std::size_t> m_copies;
    std::size_t m_waitingBytes = 0;
    std::size_t m_active = 0;
};

}  // namespace swimscope::library
