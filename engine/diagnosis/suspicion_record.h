#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/time.h"

namespace swimscope::diagnosis {

/// What an accuser's word is worth.
enum class SuspicionSource : std::uint8_t {
    Direct,   ///< the accuser told us itself
    Relayed,  ///< somebody else gossips the accuser's word
    /// The accuser has it from a table exchange: whoever merges a suspect or dead row accuses in
    /// its own name (protocol.md 6.4).
    PushPull,
};

/// "`accuser` says that the member does not answer", at one incarnation.
struct SuspicionRecord {
    std::string suspecter;
    std::uint32_t incarnation = 0;
    SuspicionSource source = SuspicionSource::Direct;
    /// It was declared dead, not only suspected.
    bool dead = false;
    /// Who told us first.
    std::string sender;
    base::Instant at{};
};

/// Somebody found out that a member does not answer.
struct FirstSuspicion {
    std::string suspecter;
    base::Instant at{};
    /// Its own word came by gossip; else its table showed it.
    bool fromGossip = false;

    bool operator==(const FirstSuspicion&) const = default;
};

/// Who accuses a member by gossip's words, whenever that changed: first hand first. Empty: nothing
/// stands against it any more.
struct SuspectedNode {
    std::string node;
    std::vector<SuspicionRecord> suspicions;
};

}  // namespace swimscope::diagnosis
