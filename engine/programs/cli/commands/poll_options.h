#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/common/base/time.h"
#include "engine/monitor/session/session.h"
#include "engine/payload/schema.h"

namespace swimscope::cli {

/// Subcommands that inspect a cluster without joining it.
enum class PollSubcommand : std::uint8_t { Members, Status, Connectivity, Doctor };

struct PollProgramOptions {
    PollSubcommand subcommand = PollSubcommand::Members;
    /// Session settings. The seeds are the addresses from the command line.
    session::LiveSettings settings;
    payload::SchemaRef schema;
    /// Node name that `doctor` expects at the address. Empty accepts any node.
    std::string name;
    bool json = false;
    /// Lifts the limits on the length of the text report of `status` (--all).
    bool showAll = false;
    /// Prints the piggybacked gossip that `status` receives (--gossip).
    bool printGossip = false;
    bool printsPackets = false;
    /// True if `status` or `doctor` may probe an unknown program over UDP once (--test-udp).
    bool testsUdp = false;
    /// True if the user has stated the size of the cluster. An expectation of two nodes is also
    /// the default for finding a lone node.
    bool isNodeCountGiven = false;
    /// If set, `status` polls at this interval until the program is stopped (--watch).
    std::optional<base::Duration> interval;
    /// Maximum run time (--for).
    std::optional<base::Duration> duration;
    /// Requests per second. For `status`, this is the total ping rate. For a connectivity
    /// measurement, it is the rate per node that is asked to probe. Zero selects the default.
    double perSecond = 0;

    /// Returns true if the command prints the feed as it arrives.
    bool isStream() const {
        const bool hasJsonPackets = json && printsPackets;
        return interval || printGossip || hasJsonPackets;
    }
    /// Returns true if the output ends with a `report` object.
    bool hasJsonReport() const { return json && !interval; }
    /// Returns true if the command pings the nodes in addition to polling them.
    bool sendsPings() const {
        return subcommand == PollSubcommand::Status &&
               settings.mode != session::AccessMode::ObserveTcp;
    }
};

}  // namespace swimscope::cli
