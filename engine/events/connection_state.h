#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/base/phrase.h"
#include "engine/base/time.h"

/// How a live session stands with the cluster.
namespace swimscope::events {

/// What we may send, each level more than the one before. Peek reads tables, and pings who does
/// not answer; Tap pings everybody, and each of its pings uses up one retransmission of each
/// broadcast that rides on the answer. Neither announces anything. Join is a member that the others
/// list and probe.
enum class AccessMode : std::uint8_t { ObserveTcp, Observe, Join };
/// "peek", "tap", "join".
const char* accessModeName(AccessMode mode);
std::optional<AccessMode> parseAccessMode(std::string_view name);

/// Where we stand, whenever that changes.
struct ConnectionState {
    enum class Kind : std::uint8_t {
        Observing,   ///< below Join: nothing is announced
        Connecting,  ///< no member has answered yet
        Joining,     ///< a member has answered, and nobody's table lists us yet
        Joined,      ///< others list us as alive
        Refused,     ///< others answer, and go on not listing us
        Alone,       ///< we are a member, and nobody else is alive
        Offline,     ///< this computer has no network
        Leaving,
        Left,
    };
    AccessMode mode = AccessMode::ObserveTcp;
    Kind kind = Kind::Observing;
    base::Instant since{};
    /// Present members that list us as alive, of all that were read; 0 of 0 when none was.
    std::uint32_t listedBy = 0;
    std::uint32_t observerCount = 0;
    /// Below Join: members whose links are measured for us at this moment.
    std::uint32_t measuredNodes = 0;
    /// Why, and what happens next; one or two sentences.
    base::Phrase text;

    bool operator==(const ConnectionState&) const = default;
};
/// What measuring the links between so many members takes of us when all answer: a ping to each,
/// and each is asked to ping each other one.
constexpr std::uint64_t connectivityPacketCount(std::uint64_t members) {
    return members * members;
}
/// "reading", "looking", ...: stable, for scripts.
const char* connectionStateName(ConnectionState::Kind kind);

}  // namespace swimscope::events
