#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"

namespace swimscope::session {

/// Gossip keys and the key file given on the command line.
struct KeySources {
    std::vector<std::string> keys;
    std::optional<std::string> file;
};

/// Returns the raw keys from the command line, the key file (at most kMaxKeyFile bytes) and
/// SWIMSCOPE_KEYS, in that order. Each source is parsed by base::parseKeys. A source that is given
/// but contains no key is an error, so that the node never joins unencrypted by accident. Error
/// messages never contain a key.
base::Result<std::vector<base::Bytes>> readKeySources(
    const KeySources& sources, const std::optional<std::string>& environment);

/// Reads a key file for a running session. Returns no keys if `path` is empty or a pipe, which can
/// be read only once and could block the engine thread.
base::Result<std::vector<base::Bytes>> rereadKeyFile(const std::string& path);

}  // namespace swimscope::session
