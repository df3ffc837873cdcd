#pragma once

#include <string>
#include <vector>

#include "engine/app_protocols/payload_source.h"
#include "engine/cli/terminal/write_text.h"
#include "engine/options/parsed.h"
#include "engine/session/session.h"

namespace swimscope::cli {

struct SendProgramOptions {
    /// The only seed is the address from the command line.
    session::LiveSettings settings;
    /// Node names. If empty and `toAll` is false, the recipient is the node at the seed.
    std::vector<std::string> recipients;
    bool toAll = false;
    bool useUdp = false;
    /// The text to encode, or "-" for the standard input.
    std::string payload;
    app_protocols::PayloadOptions encoding;
    bool json = false;
};

/// Parses the arguments that follow the subcommand.
options::Parsed<SendProgramOptions> parseSendOptions(options::Arguments arguments,
                                                     const options::EnvironmentKeys& keys);

/// Fetches one member list and sends the payload, without joining. Returns the exit code: 0 if
/// every message was sent, 1 if any was not, 2 for an invalid payload, and kExitUnreachable if
/// there is no member list.
int runSend(const SendProgramOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
