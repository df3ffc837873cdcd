#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <unordered_map>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/time.h"

namespace swimscope::capture {

/// Recognizes the copies of a broadcast. A raw message has no ID, so UDP messages count as copies
/// if they have the same content and arrive within kCopyWindow of the first.
class CopyDetector {
public:
    /// Covers the retransmissions and relays of a broadcast with the WAN preset.
    static constexpr base::Duration kCopyWindow = std::chrono::seconds(10);
    static constexpr std::size_t kMaxMessages = 16'384;
    /// Gossip delivers far fewer, so this only limits the events that a faulty peer can cause.
    static constexpr std::size_t kMaxCountedCopies = 256;

    /// Returns the value for app_protocols::AppMessage::copyGroup. It reveals nothing about the
    /// content, so a recording without payloads can store it. `wallTime` keeps the groups of
    /// sessions apart.
    std::uint64_t findOrAddGroup(base::Instant now, base::WallTime wallTime, base::BytesView bytes);
    /// Counts a copy and returns its group. Returns nullopt if the bytes have no group, or after
    /// kMaxCountedCopies.
    std::optional<std::uint64_t> countCopy(base::BytesView bytes);
    /// Returns a new group for a message that has no copies.
    std::uint64_t makeGroup(base::WallTime wallTime);
    /// Ends the group of `bytes`, if there is one.
    void endGroup(base::BytesView bytes);
    /// Ends `group` and all older groups. Further copies then start new ones.
    void endGroupsUpTo(std::uint64_t group);

    struct Content {
        std::size_t hash = 0;
        /// True only if the session has never sent or received these bytes. The memory is fixed, so
        /// new bytes are occasionally mistaken for known ones, but never the reverse.
        bool isNew = false;
    };
    /// Records a user message that the session sends or receives.
    Content recordContent(base::BytesView bytes);

private:
    static constexpr std::size_t kContentBits = std::size_t{1} << 22;

    struct Group {
        std::uint64_t id = 0;
        std::size_t countedCopies = 0;
    };

    /// One bit per content hash. Empty until the first message.
    std::vector<bool> m_knownContent;
    /// Groups by content hash, and the hashes in the order of their first arrival.
    std::unordered_map<std::size_t, Group> m_groups;
    std::deque<std::pair<base::Instant, std::size_t>> m_arrivals;
    std::uint64_t m_lastGroup = 0;
};

}  // namespace swimscope::capture
