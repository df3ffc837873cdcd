#include "engine/payload/call_spelling.h"

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "engine/payload/json_scalars.h"
#include "engine/payload/payload_codec.h"

namespace swimscope::payload {

namespace {

enum class FirstArgument : std::uint8_t {
    /// A string, a container or another known call.
    Value,
    /// Also hex digits that lack their quotes.
    HexDigits,
    /// A number that another argument follows.
    Tag,
    /// A number or a string, which ends the call.
    Number,
};

struct KnownCall {
    std::string_view name;
    FirstArgument argument = FirstArgument::Value;
    bool isField = true;
};

std::span<const KnownCall> listKnownCalls() {
    static const std::vector<KnownCall> kCalls = [] {
        std::vector<KnownCall> calls{
            {.name = kTypeByteCall, .argument = FirstArgument::Tag, .isField = false},
            {.name = kExtensionCall, .argument = FirstArgument::Tag},
            {.name = kBytesCall},
            {.name = kStringCall},
            {.name = kBase64Call},
            {.name = kUnpaddedBase64Call},
            {.name = kTimeCall}};
        for (const char* name : {"int", "uint", "float32", "float64"}) {
            calls.push_back({.name = name, .argument = FirstArgument::Number});
        }
        for (const PayloadCodec& codec : listPayloadCodecs()) {
            const auto argument =
                codec.id == kHexCall ? FirstArgument::HexDigits : FirstArgument::Value;
            calls.push_back({.name = codec.id, .argument = argument, .isField = false});
        }
        return calls;
    }();
    return kCalls;
}

/// Reads UTF-8 as the lowercase ASCII that the user meant.
class FoldedText {
public:
    explicit FoldedText(std::string_view text) : m_rest(text) {}

    std::size_t remaining() const { return m_rest.size(); }

    /// Consumes the next character if it is one of `letters`, and returns it. Otherwise returns 0.
    char takeOneOf(std::string_view letters) {
        if (m_rest.empty()) {
            return 0;
        }
        const std::size_t length =
            std::max<std::size_t>(base::utf8SequenceLength(base::asBytes(m_rest)), 1);
        const char letter = toLowerAscii(fold(m_rest.substr(0, length)));
        if (!letters.contains(letter)) {
            return 0;
        }
        m_rest.remove_prefix(length);
        return letter;
    }

    /// Returns true if it has consumed a character.
    bool skipAllOf(std::string_view letters) {
        const std::size_t before = m_rest.size();
        while (takeOneOf(letters) != 0) {
        }
        return m_rest.size() < before;
    }

    void skipSpaces() { skipAllOf(" \t\r\n"); }

private:
    static char fold(std::string_view character) {
        constexpr std::string_view kSpaces[] = {"\u00a0", "\u2009", "\u200b",
                                                "\u202f", "\u3000", "\ufeff"};
        constexpr std::string_view kQuotes[] = {"'", "\u2018", "\u201c", "\u201e"};
        if (std::ranges::count(kSpaces, character) > 0) {
            return ' ';
        }
        if (std::ranges::count(kQuotes, character) > 0) {
            return '"';
        }
        if (character >= "\uff01" && character <= "\uff5e" && character.size() == 3) {
            // The full-width forms have the order of ASCII.
            const int offset = (character[1] & 0x01) << 6 | (character[2] & 0x3f);
            return static_cast<char>(' ' + offset);
        }
        return character.front();
    }

    std::string_view m_rest;
};

/// Consumes a name and its opening parenthesis. Returns null unless they start a known call.
const KnownCall* takeCallName(FoldedText& text) {
    constexpr std::size_t kMaxNameLength = 16;
    std::string name;
    text.skipSpaces();
    while (name.size() < kMaxNameLength) {
        const char letter = text.takeOneOf("abcdefghijklmnopqrstuvwxyz0123456789");
        if (letter == 0) {
            break;
        }
        name += letter;
        text.takeOneOf("_");
    }
    text.skipSpaces();
    if (text.takeOneOf("(") == 0) {
        return nullptr;
    }
    const std::span<const KnownCall> calls = listKnownCalls();
    const auto call = std::ranges::find_if(calls, [&name](const KnownCall& known) {
        return std::ranges::equal(known.name, name, {}, toLowerAscii);
    });
    return call == calls.end() ? nullptr : &*call;
}

/// Returns true if `text` starts with a word of `digits`, which `end` follows.
bool startsWithDigits(FoldedText text, std::string_view digits, std::string_view end) {
    const bool hasDigits = text.skipAllOf(digits);
    text.skipSpaces();
    return hasDigits && text.takeOneOf(end) != 0;
}

bool startsWithArgument(FoldedText text, FirstArgument argument) {
    text.skipSpaces();
    if (argument == FirstArgument::Tag) {
        return startsWithDigits(text, "-0123456789", ",");
    }
    if (argument == FirstArgument::Number) {
        return startsWithDigits(text, "+-.0123456789e", ")") || text.takeOneOf("\"") != 0;
    }
    if (argument == FirstArgument::HexDigits && startsWithDigits(text, "0123456789abcdef", ")")) {
        return true;
    }
    return text.takeOneOf("{[\"") != 0 || takeCallName(text) != nullptr;
}

}  // namespace

char toLowerAscii(char letter) {
    return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
}

std::optional<TypedCall> findTypedCall(std::string_view text) {
    FoldedText folded(text);
    const KnownCall* call = takeCallName(folded);
    if (call == nullptr || !startsWithArgument(folded, call->argument)) {
        return std::nullopt;
    }
    return TypedCall{.name = call->name,
                     .typed = text.substr(0, text.size() - folded.remaining()),
                     .isField = call->isField};
}

std::optional<std::string> narrowWideText(std::string_view bytes) {
    if (bytes.size() < 2) {
        return std::nullopt;
    }
    const bool isBigEndian = bytes.starts_with("\xfe\xff") || bytes[0] == '\0';
    if (!isBigEndian && !bytes.starts_with("\xff\xfe") && bytes[1] != '\0') {
        return std::nullopt;
    }
    std::string text;
    for (std::size_t i = 0; i + 1 < bytes.size(); i += 2) {
        const unsigned high = static_cast<std::uint8_t>(bytes[isBigEndian ? i : i + 1]);
        const unsigned unit = high << 8 | static_cast<std::uint8_t>(bytes[isBigEndian ? i + 1 : i]);
        if (unit >= 0xd800 && unit <= 0xdfff) {
            text += '?';
        } else if (unit != 0) {
            // A zero is the upper half of a character in UTF-32.
            appendUtf8(text, unit);
        }
    }
    return text;
}

}  // namespace swimscope::payload
