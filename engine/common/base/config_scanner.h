#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace swimscope::base {

/// A value, an element of a list or the start of a block.
struct ConfigEntry {
    /// Names from the outermost block inward, such as "ports.serf", truncated to 128 bytes. The
    /// path of a block ends with a dot. A word without an assignment has the path of its scope.
    std::string path;
    /// Without its quotes. Templates are not expanded. May contain a secret.
    std::string value;
};

struct ScannedConfig {
    /// In the order of the text.
    std::vector<ConfigEntry> entries;
    /// False if a block or a list lacks its start or its end.
    bool isBalanced = true;
};

/// Lists the assignments in HCL, JSON or a command line, and skips comments. Accepts any text,
/// because configurations often contain template syntax that a strict parser rejects.
ScannedConfig scanConfig(std::string_view text);

}  // namespace swimscope::base
