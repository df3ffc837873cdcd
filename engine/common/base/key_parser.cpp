#include "engine/common/base/key_parser.h"

#include <algorithm>
#include <cctype>
#include <string>
#include <utility>

#include "engine/common/base/config_scanner.h"
#include "engine/common/base/text_file.h"

namespace swimscope::base {

namespace {

constexpr std::string_view kKeySeparators = " \t\r\n,;'\"[]{}";

using Tokens = std::vector<std::string_view>;

std::string_view skipLeading(std::string_view front, std::string_view text) {
    return text.substr(std::min(text.find_first_not_of(front), text.size()));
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

/// Appends the values of `encrypt` and `encrypt_key`. Also searches `depth` levels of quoted text,
/// because a unit file or a manifest embeds the agent's options in a string.
void appendEncryptValues(std::string_view text, int depth, std::vector<std::string>& values) {
    for (const ConfigEntry& entry : scanConfig(text).entries) {
        const std::string name = entry.path.substr(entry.path.find_last_of(".-") + 1);
        if (name == "encrypt" || name == "encrypt_key") {
            values.push_back(entry.value);
        } else if (depth > 0) {
            appendEncryptValues(entry.value, depth - 1, values);
        }
    }
}

/// Lists the words of a JSON object that may be gossip keys: the names in a map of keys, as in
/// Consul's keyring API, and the values that are named as a key. Other values, such as Serf's
/// `rpc_auth`, can have the form of a key too.
std::vector<std::string> listKeyCandidates(std::string_view object) {
    const auto namesKey = [](std::string path) {
        for (char& letter : path) {
            letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
        }
        return path.find("key") != path.npos || path.find("gossip") != path.npos;
    };
    std::vector<std::string> words;
    for (const ConfigEntry& entry : scanConfig(object).entries) {
        const std::size_t dot = entry.path.rfind('.');
        if (dot != std::string::npos && namesKey(entry.path.substr(0, dot))) {
            words.push_back(entry.path.substr(dot + 1));
        }
        if (entry.path.empty() || namesKey(entry.path)) {
            words.push_back(entry.value);
        }
    }
    return words;
}

/// Returns true for the output of the commands of Serf, Consul and Nomad that list the installed
/// keys, in which other words are not errors.
bool isKeyListing(std::string_view text, const Tokens& tokens) {
    const bool hasListingTitle = text.find("installed encryption keys") != text.npos ||
                                 text.find("listing cluster keys") != text.npos;
    const bool hasTableHeader = !tokens.empty() && tokens.front() == "Key";
    return hasListingTitle || hasTableHeader;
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
    const Result<std::string> decoded = decodeText(text);
    if (!decoded) {
        return decoded.error();
    }
    const std::string& plain = *decoded;
    Tokens tokens;
    std::vector<std::string> encrypt;
    appendEncryptValues(plain, /*depth=*/3, encrypt);
    for (const std::string& value : encrypt) {
        appendTokens(value, tokens);
    }
    for (std::string_view rest = plain; encrypt.empty() && !rest.empty();) {
        const std::string_view line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
        appendTokens(withoutComment(line), tokens);
    }
    const bool hasText = !tokens.empty();
    const bool isObject = encrypt.empty() && plain.find('{') < plain.find('"');
    std::vector<std::string> candidates;
    if (isObject) {
        candidates = listKeyCandidates(plain);
        tokens.assign(candidates.begin(), candidates.end());
    }
    std::vector<Bytes> keys;
    std::size_t number = 0;
    const bool isListing = isObject || (encrypt.empty() && isKeyListing(plain, tokens));
    for (const std::string_view word : tokens) {
        if (Status status = addKey(word, ++number, keys); !status && !isListing) {
            // An unencoded key may contain separators, and then spans all words.
            const bool mayBeWholeText = keys.empty() && resemblesGoSecretKey(plain);
            return makeKeyError(status.error().phrase(),
                                mayBeWholeText || resemblesGoSecretKey(word));
        }
    }
    if (keys.empty()) {
        return makeKeyError(phrase("no gossip key found"), hasText && resemblesGoSecretKey(plain));
    }
    return keys;
}

}  // namespace swimscope::base
