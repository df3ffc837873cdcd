#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/common/platform/descriptor.h"
#include "engine/node/library/cluster.h"
#include "engine/node/swim/event.h"

namespace swimscope::library {

/// A membership change to deliver to the application: join, leave or update.
struct MemberChange {
    enum class Kind : std::uint8_t { Join, Leave, Update };
    swim::IdentityRef identity;
    swim::State state = swim::State::Dead;
    Kind kind = Kind::Update;
};

/// The arguments of Config::onRemoteState.
struct RemoteState {
    std::string state;
    bool join = false;
};

/// The arguments of Config::onPingComplete.
struct CompletedPing {
    swim::Member member;
    base::Duration rtt{};
    std::string payload;
};

/// The arguments of Config::onJoinState.
struct JoinStatus {
    JoinState state = JoinState::Joining;
    OperationResult result;
};

/// A one-sentence message for the operator.
struct Notice {
    NoticeLevel level = NoticeLevel::Info;
    std::string text;
};

/// The failure of a message. It goes to `callback`, or else to Config::onNotice.
struct FailedMessage {
    Cluster::Callback callback;
    OperationResult result;
};

/// Thread-safe queue of events for the application, with an eventfd that signals pending items.
/// Each class of items has its own bound (see limits.h), so none can displace another:
/// - TCP messages are never dropped. The producer must pause them while hasRoomForTcpMessage() is
///   false.
/// - UDP messages, acks and conflicts are dropped and counted at their common limit.
/// - States and notices are dropped and counted, each at their own limit.
/// - Accumulated membership changes are merged to one per member.
/// - Of accumulated join states, only the latest is kept.
class Inbox {
public:
    using Work = std::function<void()>;
    using Item = std::variant<MemberChange, swim::MessageReceived, RemoteState, CompletedPing,
                              swim::NodeNameConflict, JoinStatus, Notice, FailedMessage, Work>;

    Inbox();

    /// Returns false if the eventfd could not be created.
    bool isValid() const { return m_wakeup.isValid(); }
    void put(Item item);
    /// Appends a join for each member in the batch.
    void put(swim::NodeJoinBatch arrived);
    /// Removes and returns the oldest item, or nullopt if the queue is empty.
    std::optional<Item> next();
    /// Returns a notice about the items that were dropped since the last call, if there are any.
    std::optional<Notice> takeDropNotice();
    std::size_t size() const;
    /// Returns false while the TCP messages are at their limit.
    bool hasRoomForTcpMessage() const;
    /// Blocks until an item is pending, wake() is called or `timeout` expires.
    void wait(base::Duration timeout) const { platform::waitReadable({fd()}, timeout); }
    /// Interrupts wait(). Async-signal-safe.
    void wake() const { m_wakeup.set(); }
    /// Resets the eventfd unless items are pending.
    void clearWakeup();
    /// Returns the eventfd, which is readable while items are pending.
    int fd() const { return m_wakeup.fd(); }

private:
    struct Usage {
        std::size_t messages = 0;
        std::size_t bytes = 0;
    };

    void putLocked(Item item);
    Usage& findUsage(const Item& item);
    bool hasCapacityFor(const Item& item);
    void updateCounters(const Item& item, bool isAdded);
    bool empty() const { return m_batchedJoins.empty() && m_items.empty(); }
    MemberChange takeBatchedJoin();
    void mergeChanges();

    const platform::WakeupEvent m_wakeup;
    mutable std::mutex m_mutex;
    /// A batch of joins that arrived while the queue was empty, so they are delivered before all
    /// other items. Stored in reverse order so that they can be popped from the back.
    std::vector<swim::Member> m_batchedJoins;
    std::deque<Item> m_items;
    std::size_t m_changes = 0;
    Usage m_reliable;
    Usage m_states;
    Usage m_droppable;
    std::size_t m_notices = 0;
    std::size_t m_joinStates = 0;
    /// When more membership changes than this are pending, they are merged to one change per
    /// member.
    std::size_t m_mergeThreshold;
    std::uint64_t m_dropped = 0;
};

}  // namespace swimscope::library
