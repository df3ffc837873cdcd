#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/common/base/time.h"

namespace swimscope::diagnosis {

/// How a suspicion became known, from the most to the least reliable source.
enum class SuspicionSource : std::uint8_t {
    Direct,   ///< Received from the suspecting node itself.
    Relayed,  ///< Gossiped by another node on behalf of the suspecting node.
    /// The suspecting node adopted the suspicion from a peer in a push/pull. A node that merges a
    /// suspect or dead entry raises the suspicion in its own name (protocol.md 6.4).
    PushPull,
};

/// Records that `suspecter` suspects a node at one incarnation.
struct SuspicionRecord {
    std::string suspecter;
    std::uint32_t incarnation = 0;
    SuspicionSource source = SuspicionSource::Direct;
    /// True if the node was declared dead, not only suspected.
    bool dead = false;
    /// The node from which this suspicion was first received.
    std::string sender;
    base::Instant at{};
};

/// Records which node was the first to suspect another node, and when.
struct FirstSuspicion {
    std::string suspecter;
    base::Instant at{};
    /// True if the suspicion arrived by gossip, false if it appeared in the suspecter's member
    /// list.
    bool fromGossip = false;

    bool operator==(const FirstSuspicion&) const = default;
};

/// The open suspicions against a node that are known from gossip. Those received directly from the
/// suspecting node come first. Emitted on every change. An empty list means that the node is no
/// longer suspected.
struct SuspectedNode {
    std::string node;
    std::vector<SuspicionRecord> suspicions;
};

}  // namespace swimscope::diagnosis
