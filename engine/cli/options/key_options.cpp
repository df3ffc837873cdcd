#include "engine/cli/options/key_options.h"

#include <CLI/CLI.hpp>

namespace swimscope::cli {

void declareKeyOptions(CLI::App& app, session::KeySources& sources) {
    // Each option takes exactly one value. Otherwise it would also consume a positional address
    // argument that follows it.
    app.add_option("--key", sources.keys,
                   "Use this gossip key (base64 or hex); repeatable, primary key first")
        ->type_name("KEY")
        ->allow_extra_args(false);
    app.add_option("--key-file", sources.file,
                   "Read gossip keys from a file: one per line, a Serf or Consul keyring, or a "
                   "configuration file")
        ->type_name("FILE");
}

}  // namespace swimscope::cli
