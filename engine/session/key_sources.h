#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/result.h"

namespace swimscope::session {

/// Where a command line says that gossip keys are.
struct KeySources {
    std::vector<std::string> keys;
    std::optional<std::string> file;
};

/// Raw keys of the command line, of the file, which has at most kMaxKeyFile bytes, then of the
/// variable SWIMSCOPE_KEYS; base::parseKeys reads each of them. A source that is named and holds no
/// key is an error: whoever names one wants encryption, and joining without it would be the wrong
/// surprise. No error repeats a key.
base::Result<std::vector<base::Bytes>> readKeySources(
    const KeySources& sources, const std::optional<std::string>& environment);

}  // namespace swimscope::session
