#include "engine/base/key_parser.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace swimscope::base {

namespace {

constexpr std::string_view kWhitespace = " \t\r";
constexpr std::string_view kKeySeparators = " \t\r\n,;'\"[]{}";

using Tokens = std::vector<std::string_view>;

std::string_view skipLeading(std::string_view front, std::string_view text) {
    return text.substr(std::min(text.find_first_not_of(front), text.size()));
}

bool consumePrefix(std::string_view word, std::string_view& text) {
    const bool matches = text.starts_with(word);
    text.remove_prefix(matches ? word.size() : 0);
    return matches;
}

/// Strips a UTF-8 byte order mark and narrows UTF-16 text, both of which Windows tools produce.
std::string withoutByteOrderMark(std::string_view text) {
    if (text.starts_with("\xef\xbb\xbf")) {
        return std::string(text.substr(3));
    }
    std::string plain(text);
    if (text.starts_with("\xff\xfe") || text.starts_with("\xfe\xff")) {
        plain.erase(0, 2);
        std::erase(plain, '\0');
    }
    return plain;
}

/// Strips a trailing comment. A "#" inside quotes is part of a configuration value.
std::string_view withoutComment(std::string_view line) {
    std::size_t at = line.find('#');
    while (at != std::string_view::npos && std::count(line.begin(), line.begin() + at, '"') % 2) {
        at = line.find('#', at + 1);
    }
    return line.substr(0, at);
}

void appendTokens(std::string_view line, Tokens& tokens) {
    while (!(line = skipLeading(kKeySeparators, line)).empty()) {
        tokens.push_back(line.substr(0, line.find_first_of(kKeySeparators)));
        line.remove_prefix(tokens.back().size());
    }
}

bool isIdentifierChar(char c) {
    const bool isLower = c >= 'a' && c <= 'z';
    const bool isUpper = c >= 'A' && c <= 'Z';
    return isLower || isUpper || c == '_';
}

/// Returns the value that a configuration line assigns to `encrypt` or `encrypt_key`. Does not
/// match `auto_encrypt` or `encrypt_verify_incoming`.
std::optional<std::string_view> findEncryptValue(std::string_view line) {
    constexpr std::string_view kName = "encrypt";
    if (skipLeading(kWhitespace, line).starts_with("//")) {
        return std::nullopt;
    }
    for (std::size_t at = line.find(kName); at != line.npos; at = line.find(kName, at + 1)) {
        std::string_view rest = line.substr(at + kName.size());
        consumePrefix("_key", rest);
        consumePrefix("\"", rest);
        rest = skipLeading(kWhitespace, rest);
        const bool startsWord = at == 0 || !isIdentifierChar(line[at - 1]);
        const bool isAssignment = rest.starts_with('=') || rest.starts_with(':');
        if (startsWord && isAssignment) {
            rest = skipLeading(kWhitespace, rest.substr(1));
            if (!consumePrefix("\"", rest)) {
                consumePrefix("'", rest);
            }
            return rest.substr(0, rest.find_first_of(kKeySeparators));
        }
    }
    return std::nullopt;
}

/// Returns true for a listing of the installed keys, in which other words are not errors: the JSON
/// object of Consul's keyring API, or the output of the commands of Serf, Consul and Nomad.
bool isKeyListing(std::string_view text, const Tokens& tokens) {
    const bool isObject = text.find('{') < text.find('"');
    const bool hasListingTitle = text.find("installed encryption keys") != text.npos ||
                                 text.find("listing cluster keys") != text.npos;
    const bool hasTableHeader = !tokens.empty() && tokens.front() == "Key";
    return isObject || hasListingTitle || hasTableHeader;
}

Status addKey(std::string_view word, std::size_t number, std::vector<Bytes>& keys) {
    Bytes hex;
    Bytes base64;
    const bool isHex = fromHex(word, hex);
    const bool isBase64 = fromBase64(word, base64);
    bool usable = false;
    for (Bytes* key : {&hex, &base64}) {
        if (isValidKeyLength(key->size())) {
            usable = true;
            if (std::find(keys.begin(), keys.end(), *key) == keys.end()) {
                keys.push_back(*key);
            }
        }
    }
    if (usable) {
        return {};
    }
    if (!isHex && !isBase64) {
        return Error{phrase("gossip key #{0} is not valid base64 or hex", number)};
    }
    return Error{phrase("gossip key #{0} is {1} bytes long (expected 16, 24 or 32)", number,
                        isBase64 ? base64.size() : hex.size())};
}

/// Returns true if `text` may be the unencoded value of memberlist's Config.SecretKey.
bool resemblesGoSecretKey(std::string_view text) {
    const auto hasKeyLength = [text](std::string_view padding) {
        return isValidKeyLength(skipLeading(padding, text).find_last_not_of(padding) + 1);
    };
    return text.find("[]byte(") != text.npos || hasKeyLength("\r\n") ||
           hasKeyLength(kKeySeparators);
}

Error makeKeyError(const Phrase& reason, bool mayBeUnencoded) {
    if (!mayBeUnencoded) {
        return Error{reason};
    }
    return Error{phrase(
        "{0}. To convert the text of a Go SecretKey, run: printf %s 'TEXT' | base64", reason)};
}

}  // namespace

Result<std::vector<Bytes>> parseKeys(std::string_view text) {
    const std::string plain = withoutByteOrderMark(text);
    Tokens tokens;
    std::optional<Tokens> encrypt;
    for (std::string_view rest = plain; !rest.empty();) {
        const std::string_view line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
        appendTokens(withoutComment(line), tokens);
        if (const auto value = findEncryptValue(withoutComment(line))) {
            appendTokens(*value, encrypt ? *encrypt : encrypt.emplace());
        }
    }
    std::vector<Bytes> keys;
    std::size_t number = 0;
    const bool isListing = !encrypt && isKeyListing(plain, tokens);
    for (const std::string_view word : encrypt ? *encrypt : tokens) {
        if (Status status = addKey(word, ++number, keys); !status && !isListing) {
            // An unencoded key may contain separators, and then spans all words.
            const bool mayBeWholeText = keys.empty() && resemblesGoSecretKey(plain);
            return makeKeyError(status.error().phrase(),
                                mayBeWholeText || resemblesGoSecretKey(word));
        }
    }
    if (keys.empty()) {
        return makeKeyError(phrase("no gossip key found"),
                            !tokens.empty() && resemblesGoSecretKey(plain));
    }
    return keys;
}

}  // namespace swimscope::base
