#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.h"
#include "engine/session/session.h"

namespace swimscope::cli {

/// What is asked of a cluster without joining it.
enum class PollSubcommand : std::uint8_t { Fetch, Poll, SampleGossip, Connectivity, Doctor };

struct PollProgramOptions {
    PollSubcommand subcommand = PollSubcommand::Fetch;
    /// Its seeds are the addresses that were asked for.
    session::LiveSettings settings;
    /// Who is expected there, for the doctor; "" takes anybody.
    std::string name;
    bool json = false;
    /// Again and again, this long after the last time, until told to end.
    std::optional<base::Duration> interval;
    /// Ends after this at the latest.
    std::optional<base::Duration> duration;
    /// Pings of the tap in all; requests to one helper for links. 0 is the standard.
    double perSecond = 0;
};

/// As ParsedNodeOptions.
struct ParsedPollOptions {
    std::optional<PollProgramOptions> options;
    int exitCode = 0;
    std::string output;
    std::string error;
};

/// `arguments` without the program's name and the verb.
ParsedPollOptions parsePollOptions(PollSubcommand subcommand, std::vector<std::string> arguments,
                                   const std::optional<std::string>& keysFromEnvironment);

}  // namespace swimscope::cli
