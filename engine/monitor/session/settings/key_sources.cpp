#include "engine/monitor/session/settings/key_sources.h"

#include <filesystem>

#include "engine/common/base/key_parser.h"
#include "engine/common/base/text_file.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

namespace {

using KeysResult = base::Result<std::vector<base::Bytes>>;

KeysResult readKeyFile(const std::string& path) {
    const auto text = base::readFile(path, kMaxKeyFile);
    if (!text) {
        return text.error();
    }
    KeysResult keys = base::parseKeys(*text);
    return keys ? keys
                : base::Error{
                      base::phrase("Invalid key file {0}: {1}", path, keys.error().phrase())};
}

KeysResult readKeyText(const std::string& text) {
    KeysResult keys = base::parseKeys(text);
    std::error_code ignored;
    if (!keys && std::filesystem::is_regular_file(text, ignored)) {
        return base::Error{base::phrase(
            "Invalid gossip key: expected a key, not the name of a file. Set that name as the key "
            "file.")};
    }
    return keys;
}

KeysResult readEnvironment(const std::string& value) {
    KeysResult keys = base::parseKeys(value);
    return keys ? keys
                : base::Error{base::phrase("Invalid SWIMSCOPE_KEYS: {0}", keys.error().phrase())};
}

}  // namespace

KeysResult readKeySources(const KeySources& sources,
                          const std::optional<std::string>& environment) {
    std::vector<KeysResult> found;
    for (const std::string& key : sources.keys) {
        found.push_back(readKeyText(key));
    }
    if (sources.file) {
        found.push_back(readKeyFile(*sources.file));
    }
    if (environment) {
        found.push_back(readEnvironment(*environment));
    }
    std::vector<base::Bytes> all;
    for (const KeysResult& keys : found) {
        if (!keys) {
            return keys.error();
        }
        all.insert(all.end(), keys->begin(), keys->end());
    }
    return all;
}

KeysResult rereadKeyFile(const std::string& path) {
    std::error_code ignored;
    if (path.empty() || std::filesystem::is_other(path, ignored)) {
        return std::vector<base::Bytes>();
    }
    return readKeyFile(path);
}

}  // namespace swimscope::session
