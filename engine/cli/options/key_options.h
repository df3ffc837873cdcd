#pragma once

#include "engine/session/key_sources.h"

namespace CLI {
class App;
}

namespace swimscope::cli {

/// What the help of every program with these options says below them.
inline constexpr const char* kKeyPrivacyNote =
    "Everybody on this computer sees --key in the list of processes; --key-file and the\n"
    "environment variable SWIMSCOPE_KEYS are private.\n";

/// --key and --key-file, the same for every verb that speaks to a cluster.
void declareKeys(CLI::App& app, session::KeySources& sources);

}  // namespace swimscope::cli
