#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"

/// Converts between binary times and RFC 3339. Each conversion returns nullopt for invalid input.
/// Only the years 1970 to 2199 and Go's zero time are formatted. Callable from any thread.
namespace swimscope::payload {

/// The bytes are those of Go's Time.MarshalBinary(), which distinguishes "Z" from "+00:00".
std::optional<std::string> formatGoTime(base::BytesView bytes);
std::optional<base::Bytes> encodeGoTime(std::string_view text);

/// The bytes are the content of msgpack's timestamp extension, which has no time zone.
std::optional<std::string> formatTimestamp(base::BytesView bytes);
std::optional<base::Bytes> encodeTimestamp(std::string_view text);

struct UnixTime {
    std::int64_t seconds = 0;
    std::int64_t nanoseconds = 0;

    bool operator==(const UnixTime&) const = default;
};
std::optional<std::string> formatUtcTime(UnixTime time);
std::optional<UnixTime> parseUnixTime(std::string_view text);

/// Returns what the encoders expect, for an error.
base::Phrase describeTimeSyntax();

}  // namespace swimscope::payload
