#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace swimscope::base {

using Bytes = std::vector<std::uint8_t>;
/// Borrowed bytes; whoever hands them out says how long they live.
using BytesView = std::span<const std::uint8_t>;

/// Bytes of a text, borrowed: valid as long as the text is.
inline BytesView asBytes(std::string_view text) {
    return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}
/// Bytes seen as text, borrowed; no encoding is implied (names on the wire are not always UTF-8).
inline std::string_view asText(BytesView bytes) {
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}
Bytes toBytes(BytesView bytes);
Bytes toBytes(std::string_view text);

bool equal(BytesView a, BytesView b);

/// Lower case hexadecimal, two digits a byte, no separators.
std::string toHex(BytesView bytes);
/// Reads hexadecimal in either case; blanks and colons between digits are skipped.
/// False, with `out` empty, on any other character or an odd number of digits.
bool fromHex(std::string_view text, Bytes& out);

/// Standard base64 with padding (RFC 4648 section 4).
std::string toBase64(BytesView bytes);
/// Reads base64, with or without padding; surrounding blanks are skipped.
bool fromBase64(std::string_view text, Bytes& out);

/// Takes a number as protobuf and snappy write it, seven bits a byte, off the front; nothing when
/// it is cut off or too long.
std::optional<std::uint64_t> takeVarint(BytesView& bytes);

/// Length of the well-formed UTF-8 sequence at the start of `bytes`, which are not empty; 0 when
/// there is none. Overlong forms, surrogates and anything past U+10FFFF are not well formed.
std::size_t utf8Length(BytesView bytes);

/// The letter that a well-formed sequence stands for.
char32_t codePoint(BytesView sequence);

/// True for letters that a reader cannot see or is deceived by: those that show nothing, look like
/// a blank, turn the direction of writing, or have no meaning that all agree on.
bool isDeceptive(char32_t code);

/// True for letters of another script that are drawn like a Latin one.
bool isLatinHomoglyph(char32_t code);

/// True when everybody reads the text as Latin letters, and some are of another script: a "c1" that
/// begins with a Cyrillic letter. A word that is plainly of its script is none.
bool isLatinSpoof(std::string_view text);

/// The text on one line, with every byte written as "\xff" that is no UTF-8 or belongs to a control
/// character or a deceptive letter. What needs none of it stays as it is.
std::string printable(std::string_view text);

/// A name as printable(), where a blank at an end, a tab and letters that pass for Latin ones are
/// seen too: "db-1" and "db-1 " are two. Never empty: "(no name)" then.
std::string printableName(std::string_view name);

/// The text, or its first `max` bytes and "..." when it is longer; no UTF-8 sequence is cut.
std::string truncateText(std::string_view text, std::size_t max);

/// True when the bytes are well-formed UTF-8 without control characters other than tab and newline.
bool isPrintableUtf8(BytesView bytes);

}  // namespace swimscope::base
