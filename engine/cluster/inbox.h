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
struct Change {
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
    using Item = std::variant<Change, swim::MessageReceived, Notice, Work>;

    Inbox();
    ~Inbox();
    Inbox(const Inbox&) = delete;
    Inbox& operator=(const Inbox&) = delete;

    /// False when this computer has no descriptor to spare.
    bool usable() const { return m_fd >= 0; }
    void put(Item item);
    /// The same for several at once, in their order; leaves `items` empty.
    void put(std::vector<Item>& items);
    /// A Change for each of them.
    void put(swim::Arrived arrived);
    /// The oldest one; nothing when none waits.
    std::optional<Item> next();
    std::size_t size() const;
    /// Until something waits, or somebody wakes us, or the time is over.
    void wait(base::Duration longest) const;
    /// Ends a wait. Safe in a signal handler.
    void wake() const;
    /// Takes a wake-up back, unless something waits.
    void settle();
    /// Readable while something waits.
    int fd() const { return m_fd; }

private:
    template <typename What>
    struct Waiting {
        What what;
        /// Rises with every item.
        std::uint64_t number = 0;
    };

    void add(Item item);
    /// `first`: nothing waited before.
    void added(bool first);
    bool hasRoomFor(const Item& item) const;
    void count(const Item& item, bool added);
    bool empty() const { return m_crowd.empty() && m_changes.empty() && m_others.empty(); }
    Change nextOfCrowd();
    void dropTaken();
    void mergeChanges();

    const int m_fd;
    mutable std::mutex m_mutex;
    /// Who arrived when nothing waited, as the node told it: they come before all else, from the
    /// back.
    std::vector<swim::Member> m_crowd;
    // Apart, because of changes a hundred thousand may wait, and they are small.
    std::vector<Waiting<Change>> m_changes;
    /// So many at the front of m_changes were taken; never all of them.
    std::size_t m_taken = 0;
    std::deque<Waiting<Item>> m_others;
    std::uint64_t m_lastNumber = 0;
    std::size_t m_messages = 0;
    std::size_t m_messageBytes = 0;
    std::size_t m_notices = 0;
    /// When so many wait they are merged.
    std::size_t m_mergeAt;
    std::uint64_t m_dropped = 0;
};

}  // namespace swimscope::cluster
