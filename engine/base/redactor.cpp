#include "engine/base/redactor.h"

#include <algorithm>
#include <bitset>
#include <memory>
#include <mutex>
#include <set>
#include <vector>

#include "engine/base/key_parser.h"
#include "engine/base/seed.h"

namespace swimscope::base {

namespace {

/// A truncated key is masked if at least this many characters remain.
constexpr std::size_t kMinKeyPrefix = 8;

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
    const std::string jsonBase64 = replaceCharacter(base64, '/', "\\/");
    std::vector encodings{raw, printable(raw), printableName(raw), base64, urlBase64, jsonBase64};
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

/// Finds all encodings of a set of keys in one pass over the data. Immutable.
class KeyMatcher {
public:
    explicit KeyMatcher(const std::vector<Bytes>& keys) {
        for (const Bytes& key : keys) {
            for (const std::string& encoding : listKeyEncodings(key)) {
                m_firstPairs.set(readPair(encoding));
                m_encodings.insert(encoding);
            }
        }
    }

    std::string mask(std::string_view data) const {
        std::string masked(data);
        for (std::size_t at = 0; at + kMinKeyPrefix <= data.size(); ++at) {
            const std::string_view rest = data.substr(at);
            if (m_firstPairs[readPair(rest)]) {
                std::fill_n(masked.data() + at, measureKey(rest), '*');
            }
        }
        return masked;
    }

private:
    static std::size_t readPair(std::string_view data) {
        return std::size_t{asBytes(data)[0]} << 8 | asBytes(data)[1];
    }

    /// Returns the length of the longest key at the start of `data`, or 0.
    std::size_t measureKey(std::string_view data) const {
        const std::string_view prefix = data.substr(0, kMinKeyPrefix);
        std::size_t longest = 0;
        for (auto encoding = m_encodings.lower_bound(prefix);
             encoding != m_encodings.end() && encoding->starts_with(prefix); ++encoding) {
            const std::string_view rest(std::ranges::mismatch(data, *encoding).in1, data.end());
            const std::size_t length = data.size() - rest.size();
            if (length == encoding->size() || rest.starts_with("...") || rest.starts_with("…")) {
                longest = std::max(longest, length);
            }
        }
        return longest;
    }

    std::set<std::string, std::less<>> m_encodings;
    /// The first two bytes of every encoding.
    std::bitset<1 << 16> m_firstPairs;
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
