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
/// Non-owning view of bytes. The function that provides a view documents its lifetime.
using BytesView = std::span<const std::uint8_t>;

/// Returns a byte view of `text`, valid for as long as `text` is.
inline BytesView asBytes(std::string_view text) {
    return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}
/// Returns a string view of `bytes`. No encoding is implied, because names on the wire are not
/// always UTF-8.
inline std::string_view asText(BytesView bytes) {
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}
Bytes toBytes(BytesView bytes);
Bytes toBytes(std::string_view text);

bool equal(BytesView a, BytesView b);

/// Encodes as lowercase hexadecimal, two digits per byte, without separators.
std::string toHex(BytesView bytes);
/// Decodes hexadecimal in either case, skipping whitespace and colons. Returns false and clears
/// `out` on any other character or an odd number of digits.
bool fromHex(std::string_view text, Bytes& out);

/// Encodes as standard base64 with padding (RFC 4648 section 4).
std::string toBase64(BytesView bytes);
/// Decodes base64 with or without padding, ignoring surrounding whitespace. Returns false for
/// invalid input.
bool fromBase64(std::string_view text, Bytes& out);

/// Returns the unsigned number that at most eight bytes encode, most significant byte first.
inline std::uint64_t readBigEndian(BytesView bytes) {
    std::uint64_t number = 0;
    for (const std::uint8_t byte : bytes) {
        number = number << 8 | byte;
    }
    return number;
}
/// Appends the lowest `width` bytes of `number`, most significant byte first.
inline void appendBigEndian(Bytes& out, std::uint64_t number, int width) {
    for (int shift = 8 * (width - 1); shift >= 0; shift -= 8) {
        out.push_back(static_cast<std::uint8_t>(number >> shift));
    }
}

/// Consumes a protobuf or Snappy varint (seven bits per byte) from the front of `bytes`. Returns
/// nullopt if it is truncated or too long.
std::optional<std::uint64_t> takeVarint(BytesView& bytes);

/// Returns the length of the UTF-8 sequence at the start of `bytes`, which must not be empty, or 0
/// if the sequence is malformed. Overlong forms, surrogates and values above U+10FFFF are
/// malformed.
std::size_t utf8SequenceLength(BytesView bytes);

/// Returns false for a byte that continues a UTF-8 sequence.
constexpr bool startsCodePoint(char byte) {
    return (static_cast<unsigned char>(byte) & 0xc0) != 0x80;
}

/// Decodes a well-formed UTF-8 sequence.
char32_t decodeCodePoint(BytesView sequence);

/// Returns true for code points that can mislead a reader: invisible characters, space lookalikes,
/// bidirectional controls and private-use characters.
bool isDeceptiveCodePoint(char32_t code);

/// Returns true for non-Latin characters that resemble a Latin letter.
bool isLatinHomoglyph(char32_t code);

/// Returns true if the text appears to be Latin but contains homoglyphs, such as "c1" with a
/// Cyrillic first letter. Returns false for text that is clearly in another script.
bool isLatinSpoof(std::string_view text);

/// Returns the text as a single line that is safe to display. Invalid UTF-8, control characters and
/// deceptive characters are escaped byte by byte as "\xff".
std::string printable(std::string_view text);

/// Like printable(), but also escapes leading and trailing spaces, tabs and Latin homoglyphs, so
/// that "db-1" and "db-1 " are distinguishable. Returns "(no name)" for an empty name.
std::string printableName(std::string_view name);

/// Truncates the text to `max` bytes and appends "..." if it is longer. Never splits a UTF-8
/// sequence.
std::string truncateText(std::string_view text, std::size_t max);

/// Returns true if the bytes are valid UTF-8 without control characters other than tab and newline.
bool isPrintableUtf8(BytesView bytes);

}  // namespace swimscope::base
