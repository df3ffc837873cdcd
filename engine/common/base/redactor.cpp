#include "engine/common/base/redactor.h"

#include <algorithm>
#include <bitset>
#include <charconv>
#include <cstdint>
#include <cstring>
#include <memory>
#include <mutex>
#include <set>
#include <utility>
#include <vector>

#include "engine/common/base/key_parser.h"
#include "engine/common/base/seed.h"

namespace swimscope::base {

namespace {

/// A truncated key is masked if at least this many characters remain.
constexpr std::size_t kMinKeyPrefix = 8;
/// Number of nested escapings that are undone. A URL in a URL in a JSON string has three.
constexpr int kMaxEscapeDepth = 3;
constexpr std::size_t kMaxEscapeBytes = 10;

/// One byte of unescaped data, and the length of the text that represents it.
struct UnescapedByte {
    char value = 0;
    std::size_t length = 1;
};

struct NumericEscape {
    std::string_view prefix;
    int radix = 16;
    std::size_t maxDigits = 0;
    std::string_view suffix{};
};

/// The escapes of URLs, of JSON, Go and C strings, and of HTML and XML.
constexpr NumericEscape kNumericEscapes[] = {{"%", 16, 2}, {"\\x", 16, 2},      {"\\u", 16, 4},
                                             {"\\", 8, 3}, {"&#x", 16, 4, ";"}, {"&#", 10, 4, ";"}};
constexpr std::pair<std::string_view, char> kNamedEscapes[] = {
    {"\\\\", '\\'},  {"\\/", '/'},     {"\\+", '+'},    {"\\\"", '"'}, {"\\'", '\''},
    {"\\a", '\a'},   {"\\b", '\b'},    {"\\f", '\f'},   {"\\n", '\n'}, {"\\r", '\r'},
    {"\\t", '\t'},   {"\\v", '\v'},    {"&amp;", '&'},  {"&lt;", '<'}, {"&gt;", '>'},
    {"&quot;", '"'}, {"&apos;", '\''}, {"&plus;", '+'}, {"&sol;", '/'}};

bool isEscapeStart(char c) {
    return c == '%' || c == '\\' || c == '&';
}

/// Reads the escape sequence at the start of `text`, or else its first byte.
UnescapedByte readUnescapedByte(std::string_view text) {
    if (!isEscapeStart(text.front())) {
        return {text.front()};
    }
    for (const NumericEscape& escape : kNumericEscapes) {
        if (!text.starts_with(escape.prefix)) {
            continue;
        }
        const std::string_view digits = text.substr(escape.prefix.size(), escape.maxDigits);
        std::uint8_t value = 0;
        const auto [end, error] =
            std::from_chars(digits.data(), digits.data() + digits.size(), value, escape.radix);
        const auto length = static_cast<std::size_t>(end - text.data());
        const bool isComplete = escape.suffix.empty()
                                    ? length == escape.prefix.size() + escape.maxDigits
                                    : text.substr(length).starts_with(escape.suffix);
        if (error == std::errc() && isComplete) {
            return {static_cast<char>(value), length + escape.suffix.size()};
        }
    }
    for (const auto& [name, value] : kNamedEscapes) {
        if (text.starts_with(name)) {
            return {value, name.size()};
        }
    }
    return {text.front()};
}

std::string unescapeOnce(std::string_view text) {
    std::string result;
    while (!text.empty()) {
        const UnescapedByte byte = readUnescapedByte(text);
        result += byte.value;
        text.remove_prefix(byte.length);
    }
    return result;
}

/// Returns true if `text` starts with an ellipsis, or with an escape sequence that one has cut.
bool startsWithTruncation(std::string_view text) {
    const std::string_view start = text.substr(0, kMaxEscapeBytes);
    const std::size_t ellipsis = std::min(start.find("..."), start.find("…"));
    return ellipsis == 0 || (ellipsis != start.npos && isEscapeStart(start.front()));
}

std::string replaceCharacter(std::string_view text, char from, std::string_view to) {
    std::string result;
    for (const char& c : text) {
        result += c == from ? to : std::string_view(&c, 1);
    }
    return result;
}

std::string toSeparatedHex(std::string_view data, std::string_view separator) {
    std::string result;
    for (const std::uint8_t byte : asBytes(data)) {
        result.append(separator).append(toHex({&byte, 1}));
    }
    return result.substr(separator.size());
}

std::vector<std::string> listKeyEncodings(BytesView key) {
    const std::string raw(asText(key));
    const std::string base64 = replaceCharacter(toBase64(key), '=', "");
    const std::string urlBase64 = replaceCharacter(replaceCharacter(base64, '+', "-"), '/', "_");
    std::vector encodings{raw, printable(raw), printableName(raw), base64, urlBase64};
    // Encoding a URL query turns a space into a plus sign, and decoding it does the reverse.
    encodings.push_back(replaceCharacter(raw, ' ', "+"));
    encodings.push_back(replaceCharacter(base64, '+', " "));
    // Binary data is displayed and saved in hex, and can contain the key as text.
    for (const std::string& data : {raw, base64, toHex(key)}) {
        for (const std::string_view separator : {"", " ", ":"}) {
            std::string hex = toSeparatedHex(data, separator);
            encodings.push_back(hex);
            std::ranges::transform(hex, hex.begin(), [](char c) {
                return c >= 'a' ? static_cast<char>(c - 'a' + 'A') : c;
            });
            encodings.push_back(hex);
        }
    }
    return encodings;
}

/// Finds all encodings of a set of keys in one pass per level of escaping. Immutable.
class KeyMatcher {
public:
    explicit KeyMatcher(const std::vector<Bytes>& keys) {
        for (const Bytes& key : keys) {
            for (const std::string& encoding : listKeyEncodings(key)) {
                m_prefixHashes.set(hashPrefix(encoding));
                m_encodings.insert(encoding);
            }
        }
    }

    std::string mask(std::string_view data, int escapeDepth = kMaxEscapeDepth) const {
        std::string masked(data);
        for (std::size_t at = 0; at + kMinKeyPrefix <= data.size(); ++at) {
            if (const std::string_view rest(data.data() + at, data.size() - at);
                m_prefixHashes[hashPrefix(rest)]) {
                std::fill_n(masked.data() + at, measureKey(rest), '*');
            }
        }
        if (escapeDepth > 0 && std::ranges::any_of(data, isEscapeStart)) {
            maskEscaped(data, escapeDepth, masked);
        }
        return masked;
    }

private:
    /// Searches the unescaped `data`, because encoders differ in the characters that they escape.
    void maskEscaped(std::string_view data, int escapeDepth, std::string& masked) const {
        const std::string unescaped = unescapeOnce(data);
        if (unescaped.size() == data.size()) {
            return;
        }
        const std::string maskedUnescaped = mask(unescaped, escapeDepth - 1);
        if (maskedUnescaped == unescaped) {
            return;
        }
        std::size_t at = 0;
        for (const char c : maskedUnescaped) {
            const std::size_t length = readUnescapedByte(data.substr(at)).length;
            if (c == '*') {
                std::fill_n(masked.data() + at, length, '*');
            }
            at += length;
        }
    }

    /// Returns 16 bits for the first kMinKeyPrefix bytes, which every match has.
    static std::size_t hashPrefix(std::string_view data) {
        std::uint64_t prefix = 0;
        static_assert(sizeof(prefix) == kMinKeyPrefix);
        std::memcpy(&prefix, data.data(), sizeof(prefix));
        return static_cast<std::size_t>(prefix * 0x9e3779b97f4a7c15 >> 48);
    }

    /// Returns the length of the longest key at the start of `data`, or 0.
    std::size_t measureKey(std::string_view data) const {
        const std::string_view prefix = data.substr(0, kMinKeyPrefix);
        std::size_t longest = 0;
        for (auto encoding = m_encodings.lower_bound(prefix);
             encoding != m_encodings.end() && encoding->starts_with(prefix); ++encoding) {
            const std::string_view rest(std::ranges::mismatch(data, *encoding).in1, data.end());
            const std::size_t length = data.size() - rest.size();
            if (length == encoding->size() || startsWithTruncation(rest)) {
                longest = std::max(longest, length);
            }
        }
        return longest;
    }

    std::set<std::string, std::less<>> m_encodings;
    std::bitset<1 << 16> m_prefixHashes;
};

struct KeyRegistry {
    std::mutex mutex;
    /// The most recently registered key is last.
    std::vector<Bytes> keys;
    /// Null while there are no keys.
    std::shared_ptr<const KeyMatcher> matcher;
};

KeyRegistry& keyRegistry() {
    // Never destroyed, because other threads can log while the process exits.
    static auto* const registry = new KeyRegistry;
    return *registry;
}

std::shared_ptr<const KeyMatcher> currentKeyMatcher() {
    const std::lock_guard lock(keyRegistry().mutex);
    return keyRegistry().matcher;
}

/// `word` consists of Base64 digits. `isPadded` is true if "=" follows it.
bool hasKeyShape(std::string_view word, bool isPadded) {
    constexpr std::size_t kShortestKey = 22;
    if (Bytes key; fromHex(word, key) && isValidKeyLength(key.size())) {
        return true;
    }
    if (isPadded) {
        return word.size() >= kShortestKey;
    }
    // A random key almost certainly contains an uppercase letter, and a name or path rarely does.
    const bool hasUpper = std::ranges::any_of(word, [](char c) { return c >= 'A' && c <= 'Z'; });
    if (word.size() == kShortestKey) {
        // The last digit of 16 bytes encodes only two bits.
        return hasUpper && word.find_last_of("AQgw") == word.size() - 1;
    }
    const bool isPath = word.find('/') != word.npos && !hasUpper;
    return (word.size() == 32 || word.size() == 43) && !isPath;
}

}  // namespace

void registerKeys(std::span<const Bytes> keys) {
    KeyRegistry& registry = keyRegistry();
    const std::lock_guard lock(registry.mutex);
    const std::size_t previousCount = registry.keys.size();
    for (const Bytes& key : keys) {
        if (isValidKeyLength(key.size())) {
            std::erase(registry.keys, key);
            registry.keys.push_back(key);
        }
    }
    if (registry.keys.size() == previousCount) {
        return;
    }
    while (registry.keys.size() > kMaxKnownKeys) {
        registry.keys.erase(registry.keys.begin());
    }
    registry.matcher = std::make_shared<KeyMatcher>(registry.keys);
}

bool containsKnownKey(std::string_view data) {
    return maskKnownKeys(data) != data;
}

std::string maskKnownKeys(std::string_view data) {
    const auto matcher = currentKeyMatcher();
    return matcher ? matcher->mask(data) : std::string(data);
}

bool containsPossibleKey(std::string_view text) {
    return maskPossibleKeys(text) != text;
}

std::string maskPossibleKeys(std::string_view text) {
    constexpr std::string_view kDigits =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    std::string masked = maskKnownKeys(text);
    for (std::size_t from = text.find_first_of(kDigits); from != text.npos;) {
        const std::size_t end = std::min(text.find_first_not_of(kDigits, from), text.size());
        const std::size_t length = end - from;
        if (hasKeyShape(text.substr(from, length), text.substr(end).starts_with('='))) {
            masked.replace(from, length, length, '*');
        }
        from = text.find_first_of(kDigits, end);
    }
    return masked;
}

bool hasKeyAsHost(std::string_view address) {
    const auto seed = parseSeed(address, /*defaultPort=*/1);
    if (!seed) {
        return containsPossibleKey(address);
    }
    if (seed->ip) {
        return false;
    }
    const std::string& host = seed->host;
    const bool isLongerName = host.find_first_of(".-") != host.npos && host.find('=') == host.npos;
    if (isLongerName) {
        return containsKnownKey(address);
    }
    // A slash is a Base64 digit, so parseSeed() can split a key into a node name and a host.
    return containsPossibleKey(address) || containsPossibleKey(host);
}

}  // namespace swimscope::base
