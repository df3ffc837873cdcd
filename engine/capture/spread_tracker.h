#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/capture/copy_detector.h"
#include "engine/capture/packet.h"
#include "engine/events/spread.h"

namespace swimscope::diagnosis {
class Product;
}

namespace swimscope::capture {

/// Collects the transmissions of each user message from the packets of several nodes. Serf's own
/// protocol messages are ignored. Addresses become names only when a spread is taken, because a
/// name can appear later than the message. Performs no I/O and is not thread-safe.
class SpreadTracker {
public:
    struct Cluster {
        /// Returns the name of the node at `address`, or the address as text. Never empty.
        std::function<std::string(const base::Endpoint& address)> findName;
        /// Returns the nodes that a message to `recipient` at `time` could have reached, sorted.
        /// The names must stay valid until the spread has been taken.
        std::function<std::vector<std::string_view>(const base::Endpoint& recipient,
                                                    base::WallTime time)>
            listNodes;
        std::function<const diagnosis::Product&()> product;
    };

    /// `copies` must outlive the tracker.
    SpreadTracker(CopyDetector& copies, Cluster cluster)
        : m_copies(copies), m_cluster(std::move(cluster)) {}

    /// Records the user messages of `packet`, and sets Packet::copyGroups. Add each packet once.
    /// `now` must not decrease.
    void add(base::Instant now, Packet& packet);

    /// Removes and returns the oldest spread if it has ended before `now`.
    std::optional<events::Spread> takeFinished(base::Instant now);
    /// Returns the oldest unfinished spread that has changed since it was last returned. Beyond
    /// kMaxTransmissions, only a doubling of the copies is a change, so the total work is linear.
    std::optional<events::Spread> takeChanged();
    /// Returns the time of the first transmission of the oldest unfinished spread.
    std::optional<base::WallTime> oldestTime() const;

private:
    struct Copy {
        base::WallTime time;
        base::Endpoint from;
        base::Endpoint to;
        bool isTcp = false;

        bool operator<(const Copy& other) const { return time < other.time; }
    };
    struct Message {
        base::Instant startedAt{};
        /// Unset for a message that is ignored.
        std::optional<app_protocols::AppEvent> content;
        /// Never empty. A TCP message is complete only after later packets have passed.
        std::multiset<Copy> copies;
        std::set<base::Endpoint> recipients;
        std::size_t copyCount = 0;
        /// The share of m_bytes.
        std::size_t bytes = 0;
    };

    void addCopy(Message& message, const Packet& packet);
    events::Spread makeSpread(std::uint64_t group, const Message& message) const;

    CopyDetector& m_copies;
    const Cluster m_cluster;
    /// By copy group, which increases with time.
    std::map<std::uint64_t, Message> m_messages;
    std::set<std::uint64_t> m_changed;
    std::size_t m_bytes = 0;
};

}  // namespace swimscope::capture
