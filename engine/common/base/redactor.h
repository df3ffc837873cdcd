#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "engine/common/base/bytes.h"

/// Keeps gossip keys out of recordings, reports, logs, settings and DNS queries.
///
/// A *known key* is one that was passed to registerKeys(). It is found anywhere in text or binary
/// data: raw, in Base64 or in hex, also if it is escaped for display or truncated with an ellipsis.
/// Data from peers is searched only for known keys, because hashes and IDs have the shape of a key.
///
/// A *possible key* is a known key, or a word with the shape of a key in Base64 or hex. User input
/// and the errors that quote it are searched for these, because a misplaced key is not registered.
///
/// The known keys belong to the process, because the log and the settings outlive a session. All
/// functions are thread-safe.
namespace swimscope::base {

/// Maximum number of known keys. A Serf cluster can install and remove keys without end.
inline constexpr std::size_t kMaxKnownKeys = 1024;

/// Adds raw keys to the known keys, and ignores those of an invalid length. Beyond kMaxKnownKeys,
/// the least recently registered key is removed.
void registerKeys(std::span<const Bytes> keys);

bool containsKnownKey(std::string_view data);
/// Overwrites each known key with asterisks. The size is unchanged, so that an enclosing format
/// such as msgpack stays valid.
std::string maskKnownKeys(std::string_view data);

bool containsPossibleKey(std::string_view text);
/// Overwrites each possible key with asterisks.
std::string maskPossibleKeys(std::string_view text);

/// Returns true if `address`, in the format of parseSeed(), has a possible key in place of the
/// host. A longer host name may contain a hash, as the names of cloud load balancers do.
bool hasKeyAsHost(std::string_view address);

}  // namespace swimscope::base
