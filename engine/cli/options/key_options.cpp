#include "engine/cli/options/key_options.h"

#include <CLI/CLI.hpp>

namespace swimscope::cli {

void declareKeys(CLI::App& app, session::KeySources& sources) {
    // Each option takes exactly one value, because the next argument may be an address.
    app.add_option("--key", sources.keys,
                   "Gossip key in base64 or hex, the first encrypts; repeatable")
        ->type_name("KEY")
        ->allow_extra_args(false);
    app.add_option("--key-file", sources.file,
                   "Keys, one a line, a keyring of Serf's or Consul's, or a configuration")
        ->type_name("FILE");
}

}  // namespace swimscope::cli
