#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/session/session.h"
#include "engine/programs/cli/terminal/payload_options.h"
#include "engine/programs/cli/terminal/write_text.h"
#include "engine/programs/options/parsed.h"

namespace swimscope::cli {

struct SendProgramOptions {
    /// The only seed is the address from the command line.
    session::LiveSettings settings;
    /// Node names. If empty and `toAll` is false, the recipient is the node at the seed.
    std::vector<std::string> recipients;
    bool toAll = false;
    bool useUdp = false;
    bool isBroadcast = false;
    /// The name of a Serf user event.
    std::optional<std::string> event;
    /// See session::BroadcastCommand::envelope.
    std::optional<bool> envelope;
    /// The text to encode, or "-" for the standard input.
    std::string payload;
    PayloadOptions encoding;
    bool json = false;

    bool needsJoin() const { return isBroadcast || event; }
};

/// Parses the arguments that follow the subcommand.
options::Parsed<SendProgramOptions> parseSendOptions(options::Arguments arguments,
                                                     const options::EnvironmentKeys& keys);

/// Fetches one member list and sends the payload. Joins only for gossip, and then leaves. Returns
/// the exit code: 0 if every message was sent, 1 if any was not, 2 for an invalid payload, and
/// kExitUnreachable if there is no member list.
int runSend(const SendProgramOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
