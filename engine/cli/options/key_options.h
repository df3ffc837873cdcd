#pragma once

#include "engine/session/key_sources.h"

namespace CLI {
class App;
}

namespace swimscope::cli {

/// Help footer for every subcommand that has the key options.
inline constexpr const char* kKeyPrivacyNote =
    "Everybody on this computer sees --key in the list of processes; --key-file and the\n"
    "environment variable SWIMSCOPE_KEYS are private.\n";

/// Declares --key and --key-file, which are the same for every subcommand that connects to a
/// cluster.
void declareKeys(CLI::App& app, session::KeySources& sources);

}  // namespace swimscope::cli
