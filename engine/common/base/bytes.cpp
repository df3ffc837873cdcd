#include "engine/common/base/bytes.h"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <utility>

#include "engine/common/base/base64_groups.h"

namespace swimscope::base {

namespace {

constexpr std::string_view kBase64Alphabet =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

constexpr std::string_view kBlanks = " \t\n\r";

std::string_view trimmed(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of(kBlanks), text.size()));
    return text.substr(0, text.find_last_not_of(kBlanks) + 1);
}

/// Removes base64 padding. Returns false if the padding or the length is invalid.
bool dropBase64Padding(std::string_view& text) {
    std::size_t pads = 0;
    while (!text.empty() && text.back() == '=') {
        text.remove_suffix(1);
        ++pads;
    }
    const bool isValidPadding = pads == 0 || (pads <= 2 && (text.size() + pads) % 4 == 0);
    return isValidPadding && text.size() % 4 != 1;
}

/// The first and the last code point of a range.
using CodePointRange = std::pair<char32_t, char32_t>;

/// `ranges` must be sorted.
bool isInRanges(char32_t code, std::span<const CodePointRange> ranges) {
    for (const auto& [first, last] : ranges) {
        if (code <= last) {
            return code >= first;
        }
    }
    return false;
}

constexpr auto isNotPrintableAscii = [](std::uint8_t byte) { return byte < ' ' || byte > '~'; };

bool isControl(BytesView sequence) {
    const std::uint8_t first = sequence[0];
    if (sequence.size() == 1) {
        const bool isAsciiControl = first < 0x20 || first == 0x7f;
        return isAsciiControl && first != '\t' && first != '\n';
    }
    // The C1 control characters, U+0080..U+009F.
    return sequence.size() == 2 && first == 0xc2 && sequence[1] < 0xa0;
}

}  // namespace

Bytes toBytes(BytesView bytes) {
    return Bytes(bytes.begin(), bytes.end());
}

Bytes toBytes(std::string_view text) {
    return toBytes(asBytes(text));
}

bool equal(BytesView a, BytesView b) {
    return std::equal(a.begin(), a.end(), b.begin(), b.end());
}

std::string toHex(BytesView bytes) {
    constexpr std::string_view kDigits = "0123456789abcdef";
    std::string out;
    out.reserve(bytes.size() * 2);
    for (const std::uint8_t byte : bytes) {
        out.push_back(kDigits[byte >> 4]);
        out.push_back(kDigits[byte & 15]);
    }
    return out;
}

bool fromHex(std::string_view text, Bytes& out) {
    std::string digits(text);
    std::erase_if(digits, [](char c) { return c == ':' || kBlanks.find(c) != kBlanks.npos; });
    out.resize(digits.size() / 2);
    bool valid = digits.size() % 2 == 0;
    for (std::size_t i = 0; valid && i < out.size(); ++i) {
        const char* const pair = &digits[2 * i];
        valid = std::from_chars(pair, pair + 2, out[i], /*base=*/16).ptr == pair + 2;
    }
    if (!valid) {
        out.clear();
    }
    return valid;
}

bool fromBase64(std::string_view text, Bytes& out) {
    out.clear();
    text = trimmed(text);
    if (!dropBase64Padding(text) || text.find_first_not_of(kBase64Alphabet) != text.npos) {
        return false;
    }
    std::string groups(text);
    groups.resize((text.size() + 3) / 4 * 4, 'A');
    out = decodeBase64Groups(groups);
    out.resize(text.size() * 3 / 4);
    return true;
}

std::optional<std::uint64_t> takeVarint(BytesView& bytes) {
    std::uint64_t value = 0;
    for (int i = 0; i < 10 && !bytes.empty(); ++i) {
        const std::uint8_t byte = bytes.front();
        bytes = bytes.subspan(1);
        value |= static_cast<std::uint64_t>(byte & 0x7f) << (7 * i);
        if ((byte & 0x80) == 0) {
            return value;
        }
    }
    return std::nullopt;
}

std::size_t utf8SequenceLength(BytesView bytes) {
    const std::uint8_t lead = bytes[0];
    if (lead < 0x80) {
        return 1;
    }
    const auto length = static_cast<std::size_t>(std::countl_one(lead));
    if (lead < 0xc2 || lead > 0xf4 || bytes.size() < length) {
        return 0;
    }
    for (std::size_t i = 1; i < length; ++i) {
        if ((bytes[i] & 0xc0) != 0x80) {
            return 0;
        }
    }
    const std::uint8_t second = bytes[1];
    // See the table in RFC 3629, section 4.
    const bool isOverlongThreeBytes = lead == 0xe0 && second < 0xa0;
    const bool isOverlongFourBytes = lead == 0xf0 && second < 0x90;
    if (isOverlongThreeBytes || isOverlongFourBytes) {
        return 0;
    }
    const bool isSurrogate = lead == 0xed && second > 0x9f;
    const bool isBeyondUnicode = lead == 0xf4 && second > 0x8f;
    return isSurrogate || isBeyondUnicode ? 0 : length;
}

char32_t decodeCodePoint(BytesView sequence) {
    if (sequence.size() == 1) {
        return sequence[0];
    }
    char32_t code = sequence[0] & (0x7fu >> sequence.size());
    for (const std::uint8_t byte : sequence.subspan(1)) {
        code = code << 6 | (byte & 0x3fu);
    }
    return code;
}

bool isDeceptiveCodePoint(char32_t code) {
    // Unicode default-ignorable code points, spaces (except the ideographic space), line
    // separators, annotation characters and private-use areas.
    static constexpr std::array<CodePointRange, 24> kRanges{{
        {0xa0, 0xa0},       {0xad, 0xad},       {0x34f, 0x34f},     {0x61c, 0x61c},
        {0x115f, 0x1160},   {0x1680, 0x1680},   {0x17b4, 0x17b5},   {0x180b, 0x180f},
        {0x2000, 0x200f},   {0x2028, 0x202f},   {0x205f, 0x206f},   {0x2800, 0x2800},
        {0x3164, 0x3164},   {0xe000, 0xf8ff},   {0xfe00, 0xfe0f},   {0xfeff, 0xfeff},
        {0xffa0, 0xffa0},   {0xfff0, 0xfffb},   {0xfffe, 0xffff},   {0x1bca0, 0x1bca3},
        {0x1d173, 0x1d17a}, {0xe0000, 0xe0fff}, {0xf0000, 0xfffff}, {0x100000, 0x10ffff},
    }};
    return isInRanges(code, kRanges);
}

bool isLatinHomoglyph(char32_t code) {
    static constexpr std::u32string_view kGreek = U"ΑΒΕΖΗΙΚΜΝΟΡΤΥΧανορυ";
    static constexpr std::u32string_view kCyrillic = U"ЅІЈАВЕКМНОРСТУХаеорсухѕіјһӀӏԁԛԜԝ";
    static constexpr std::u32string_view kArmenian = U"Օհոսօ";
    const bool isWide = code >= 0xff01 && code <= 0xff5e;
    const bool isMathSymbol = code >= 0x1d400 && code <= 0x1d7ff;
    if (isWide || isMathSymbol) {
        return true;
    }
    return kGreek.find(code) != kGreek.npos || kCyrillic.find(code) != kCyrillic.npos ||
           kArmenian.find(code) != kArmenian.npos;
}

bool isLatinSpoof(std::string_view text) {
    constexpr char32_t kLatinEnd = 0x250;
    bool found = false;
    for (BytesView rest = asBytes(text); !rest.empty();) {
        const std::size_t length = utf8SequenceLength(rest);
        if (length > 1) {
            const char32_t code = decodeCodePoint(rest.first(length));
            const bool isHomoglyph = isLatinHomoglyph(code);
            if (code >= kLatinEnd && !isHomoglyph) {
                return false;
            }
            if (isHomoglyph) {
                found = true;
            }
        }
        rest = rest.subspan(std::max<std::size_t>(length, 1));
    }
    return found;
}

namespace {

/// Escapes invalid UTF-8, control characters and every code point for which `isPlain` returns
/// false. Of a run of printable ASCII, which is always plain, `isPlain` receives only the start.
template <typename IsPlain>
std::string escaped(std::string_view text, IsPlain isPlain) {
    std::string out;
    out.reserve(text.size());
    for (BytesView rest = asBytes(text); !rest.empty();) {
        const std::size_t length = utf8SequenceLength(rest);
        const BytesView sequence = rest.first(std::max<std::size_t>(length, 1));
        rest = rest.subspan(sequence.size());
        const bool isPrintable = length > 0 && !isControl(sequence) && sequence[0] != '\n';
        if (isPrintable && isPlain(decodeCodePoint(sequence))) {
            const auto end =
                length == 1 ? std::ranges::find_if(rest, isNotPrintableAscii) : rest.begin();
            const auto runLength = static_cast<std::size_t>(end - rest.begin());
            out += asText(BytesView(sequence.data(), length + runLength));
            rest = rest.subspan(runLength);
            continue;
        }
        for (const std::uint8_t byte : sequence) {
            out += "\\x" + toHex({&byte, 1});
        }
    }
    return out;
}

/// Returns true for combining marks, which are drawn over the preceding character.
bool isCombiningMark(char32_t code) {
    static constexpr std::array<CodePointRange, 6> kRanges{{
        {0x300, 0x36f},
        {0x483, 0x489},
        {0x1ab0, 0x1aff},
        {0x1dc0, 0x1dff},
        {0x20d0, 0x20ff},
        {0xfe20, 0xfe2f},
    }};
    return isInRanges(code, kRanges);
}

/// Returns true for printable ASCII without spaces, which covers nearly all node names.
bool isPlainAscii(std::string_view text) {
    return std::all_of(text.begin(), text.end(),
                       [](char code) { return code > ' ' && code < 0x7f; });
}

}  // namespace

std::string printable(std::string_view text) {
    // Natural languages need at most two combining marks. Taller stacks overlap the lines above.
    constexpr int kMaxCombiningMarks = 2;
    int marks = 0;
    return escaped(text, [&marks](char32_t code) {
        marks = isCombiningMark(code) ? marks + 1 : 0;
        return marks <= kMaxCombiningMarks && !isDeceptiveCodePoint(code);
    });
}

std::string printableName(std::string_view name) {
    if (name.empty()) {
        return "(no name)";
    }
    // A literal "\x" is escaped too, so that it cannot be mistaken for an escaped byte.
    std::string out(name);
    for (std::size_t at = out.find("\\x"); at != std::string::npos; at = out.find("\\x", at + 4)) {
        out.replace(at, 1, "\\x5c");
    }
    if (isPlainAscii(out)) {
        return out;
    }
    out = printable(out);
    if (isLatinSpoof(out)) {
        out = escaped(out, [](char32_t code) { return !isLatinHomoglyph(code); });
    }
    for (std::size_t at = out.find('\t'); at != std::string::npos; at = out.find('\t', at)) {
        out.replace(at, 1, "\\x09");
    }
    constexpr std::string_view kBlank = "\\x20";
    if (!out.empty() && out.back() == ' ') {
        out.replace(out.size() - 1, 1, kBlank);
    }
    if (!out.empty() && out.front() == ' ') {
        out.replace(0, 1, kBlank);
    }
    return out;
}

std::string truncateText(std::string_view text, std::size_t max) {
    if (text.size() <= max) {
        return std::string(text);
    }
    std::size_t end = max;
    while (end > 0 && max - end < 3 && !startsCodePoint(text[end])) {
        --end;
    }
    return std::string(text.substr(0, end)) + "...";
}

bool isPrintableUtf8(BytesView bytes) {
    while (!bytes.empty()) {
        const std::size_t length = utf8SequenceLength(bytes);
        if (length == 0 || isControl(bytes.first(length))) {
            return false;
        }
        bytes = {std::ranges::find_if(bytes.subspan(length), isNotPrintableAscii), bytes.end()};
    }
    return true;
}

}  // namespace swimscope::base
