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

#include "engine/base/time.h"
#include "engine/swim/event.h"

namespace swimscope::cluster {

/// What became of a member, as a program counts: there, gone, or different.
struct MemberChange {
    enum class Kind : std::uint8_t { Join, Leave, Update };
    swim::IdentityRef identity;
    swim::State state = swim::State::Dead;
    Kind kind = Kind::Update;
};

/// What an operator should know, in one sentence.
struct Notice {
    std::string text;
};

/// What waits for a program until it asks, and the descriptor that says so. Bounded (limits.h): of
/// messages and notices the newest are dropped, and of changes that pile up the last one of each
/// member is kept. Every function may be called from any thread.
class Inbox {
public:
    using Work = std::function<void()>;
    using Item = std::variant<MemberChange, swim::MessageReceived, Notice, Work>;

    Inbox();
    ~Inbox();
    Inbox(const Inbox&) = delete;
    Inbox& operator=(const Inbox&) = delete;

    /// False when this computer has no descriptor to spare.
    bool isValid() const { return m_fd >= 0; }
    void put(Item item);
    /// The same for several at once, in their order; leaves `items` empty.
    void put(std::vector<Item>& items);
    /// A Change for each of them.
    void put(swim::JoinedBatch arrived);
    /// The oldest one; nothing when none waits.
    std::optional<Item> next();
    std::size_t size() const;
    /// Until something waits, or somebody wakes us, or the time is over.
    void wait(base::Duration timeout) const;
    /// Ends a wait. Safe in a signal handler.
    void wake() const;
    /// Takes a wake-up back, unless something waits.
    void clearWakeup();
    /// Readable while something waits.
    int fd() const { return m_fd; }

private:
    template <typename T>
    struct Entry {
        T value;
        /// Rises with every item.
        std::uint64_t sequence = 0;
    };

    void add(Item item);
    /// `first`: nothing waited before.
    void afterAdd(bool wasEmpty);
    bool hasCapacityFor(const Item& item) const;
    void updateCounters(const Item& item, bool afterAdd);
    bool empty() const { return m_bulkJoins.empty() && m_changes.empty() && m_otherItems.empty(); }
    MemberChange takeBulkJoin();
    void dropTaken();
    void mergeChanges();

    const int m_fd;
    mutable std::mutex m_mutex;
    /// Who arrived when nothing waited, as the node told it: they come before all else, from the
    /// back.
    std::vector<swim::Member> m_bulkJoins;
    // Apart, because of changes a hundred thousand may wait, and they are small.
    std::vector<Entry<MemberChange>> m_changes;
    /// So many at the front of m_changes were taken; never all of them.
    std::size_t m_taken = 0;
    std::deque<Entry<Item>> m_otherItems;
    std::uint64_t m_lastSequence = 0;
    std::size_t m_messages = 0;
    std::size_t m_messageBytes = 0;
    std::size_t m_notices = 0;
    /// When so many wait they are merged.
    std::size_t m_mergeThreshold;
    std::uint64_t m_dropped = 0;
};

}  // namespace swimscope::cluster
