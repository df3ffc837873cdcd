#pragma once

#include "engine/session/key_sources.h"

namespace CLI {
class App;
}

namespace swimscope::cli {

/// Help footer for every subcommand that has the key options.
inline constexpr const char* kKeyPrivacyNote =
    "Other users of this host can see --key in the process list. Use --key-file or the\n"
    "SWIMSCOPE_KEYS environment variable to keep keys private.\n";

/// Declares --key and --key-file, which are the same for every subcommand that connects to a
/// cluster.
void declareKeyOptions(CLI::App& app, session::KeySources& sources);

}  // namespace swimscope::cli
