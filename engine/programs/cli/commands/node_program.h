#pragma once

#include "engine/monitor/filter/filter.h"
#include "engine/monitor/session/session.h"
#include "engine/payload/schema_files.h"
#include "engine/programs/cli/terminal/write_text.h"
#include "engine/programs/options/parsed.h"

namespace swimscope::cli {

struct NodeProgramOptions {
    session::LiveSettings settings;
    payload::LoadedSchema schema;
    filter::Filter messageFilter;
    bool json = false;
    bool printsPackets = false;
};
using ParsedNodeOptions = options::Parsed<NodeProgramOptions>;

/// Parses the arguments that follow the program name.
ParsedNodeOptions parseNodeOptions(options::Arguments arguments,
                                   const options::EnvironmentKeys& keys);

/// Parses the arguments that follow `join`.
ParsedNodeOptions parseJoinOptions(options::Arguments arguments,
                                   const options::EnvironmentKeys& keys);

/// Runs a local node that reads commands and prints events until it is asked to quit. Returns the
/// exit code: 1 if the node could not start or if a script quits after a failed command, otherwise
/// 0. The end of input quits only on a terminal, so that the program can run as a daemon.
int runNode(const NodeProgramOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
