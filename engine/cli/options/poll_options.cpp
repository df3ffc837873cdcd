#include "engine/cli/options/poll_options.h"

#include <algorithm>
#include <array>
#include <utility>

#include <CLI/CLI.hpp>

#include "engine/cli/options/key_options.h"
#include "engine/cli/options/subcommands.h"
#include "engine/cli/options/usage_error.h"
#include "engine/session/settings.h"
#include "engine/sim/script/script_values.h"

namespace swimscope::cli {

namespace {

struct PollHelp {
    Subcommand subcommand;
    const char* addresses;
    /// Help text printed after the options and before the common footer.
    const char* footer;
};
constexpr std::array<PollHelp, 4> kHelp{{
    {kMembers, "Fetch the member lists of these nodes",
     "Prints each node's member list and application state, such as Serf's Lamport clocks and\n"
     "recent events or Alertmanager's silences. Works through a port forward.\n"},
    {kStatus, "Discover the cluster through these nodes",
     "Prints each node's state, the number of member views that agree, the ping round-trip time\n"
     "(RTT) and the findings. If the member lists contain more than 256 hosts outside the subnets\n"
     "(/24, or /64 for IPv6) of the given addresses, those hosts are polled only with "
     "--any-subnet.\n"
     "\nEach ack consumes one retransmission of every broadcast that it carries. Without --watch,\n"
     "pinging stops after 2 seconds, and nodes without a result show - as their RTT. If no ping "
     "is\n"
     "acked, the command runs for 7 more seconds to check whether UDP is blocked.\n"},
    {kConnectivity, "Discover the cluster through these nodes",
     "Prints which nodes can reach each other, with round-trip times.\n"},
    {kDoctor, "Check these addresses",
     "Prints the diagnosis, the evidence and the recommended action. Detects problems such as a\n"
     "wrong port, a missing label, keys in the wrong order, a firewall (including one on this\n"
     "host), a hung process or a load balancer.\n"},
}};

/// Raw option values as parsed by CLI11.
struct RawPollOptions {
    session::KeySources keys;
    std::string interval;
    std::string duration;
    unsigned protocol = 2;
};

void declarePollOptions(CLI::App& app, PollProgramOptions& options, RawPollOptions& raw) {
    session::LiveSettings& settings = options.settings;
    const PollHelp& help = kHelp[static_cast<std::size_t>(options.subcommand)];
    app.add_option("address", settings.seeds, help.addresses)->type_name("HOST[:PORT]")->required();
    declareKeyOptions(app, raw.keys);
    app.add_option("--label", settings.label, "Set the cluster label (default: none)");
    app.add_flag("--skip-inbound-label-check", settings.skipInboundLabelCheck,
                 "Expect incoming traffic without a label, for use behind a proxy that removes it");
    app.add_option("--protocol", raw.protocol, "Set the memberlist protocol version (default: 2)")
        ->type_name("1|2|3|4|5");
    app.add_option(
           "--app", settings.app,
           "Decode data for this application; use serf for Consul and Nomad (default: auto)")
        ->type_name("auto|plain|serf|alertmanager");
    app.add_option("--bind", settings.bind,
                   "Listen on this address (default: any address and port)")
        ->type_name("IP:PORT");
    app.add_option("--advertise", settings.advertise,
                   "Set the address at which nodes can reach this host (default: auto-detect)")
        ->type_name("IP:PORT");
    app.add_option("--dns-config", settings.dnsConfig,
                   "Read the DNS server from this file (default: /etc/resolv.conf)")
        ->type_name("FILE");
    app.add_option("--state-file", settings.stateFile,
                   "Save known nodes to this file and restore them at startup; keys and messages "
                   "are not saved")
        ->type_name("FILE");
    app.add_flag(
        "--any-subnet", settings.allowAnySubnet,
        "Poll hosts outside the subnets of the given addresses, even if there are more than 256");
    app.add_flag("--json", options.json, "Print one JSON object per line");
    app.add_option("--watch", raw.interval,
                   "Repeat at this interval, such as 500ms, 5s or 1m (default: run once)")
        ->type_name("TIME");
    app.add_option("--for", raw.duration,
                   "Exit after at most this time, such as 30s (default: no limit)")
        ->type_name("TIME");
    if (options.subcommand == PollSubcommand::Doctor) {
        app.add_option("--name", options.name,
                       "Expect this node at the address (default: any node)")
            ->type_name("NODE");
    } else if (options.subcommand == PollSubcommand::Connectivity) {
        app.add_option("--rate", options.perSecond,
                       "Set the probe requests per second to each node, up to 50 (default: 1)")
            ->type_name("N");
    } else if (options.subcommand == PollSubcommand::Status) {
        app.add_flag("--tcp-only", options.tcpOnly, "Poll over TCP only and do not measure RTT");
        app.add_flag("--gossip", options.printGossip,
                     "Print the gossip piggybacked on acks; add --watch to follow it");
        app.add_option("--rate", options.perSecond,
                       "Set the total pings per second, up to 50 (default: 5 with --watch, "
                       "otherwise 4 per node)")
            ->type_name("N");
        app.add_flag("--locate-failed", settings.lookUpFailed,
                     "Query Serf agents for the addresses of failed nodes that are no longer in "
                     "any member list");
    }
    app.footer(
        help.footer + ("\n" + std::string(kKeyPrivacyNote) + "\n") +
        "This command does not join the cluster. With --watch, it runs until SIGINT or SIGTERM.\n"
        "\nExit status: 0 healthy and fully measured, 1 findings or nodes that could not be "
        "polled,\n"
        "2 invalid arguments, 3 unreachable cluster or system error.");
}

base::Status readDurationOption(const char* option, const std::string& text,
                                std::optional<base::Duration>& into) {
    if (text.empty()) {
        return {};
    }
    into = sim::parseScriptDuration(text);
    if (!into || *into <= base::Duration{}) {
        return base::Error{base::verbatim("Invalid " + std::string(option) + " \"" +
                                          base::truncateText(text, 80) +
                                          "\": expected a duration such as 500ms, 5s or 1m")};
    }
    return {};
}

/// Relaxes the poller's default limits if the user requested a shorter interval or a higher rate.
void applyRateOverrides(PollProgramOptions& options) {
    options.settings.tunePoller = [interval = options.interval, rate = options.perSecond,
                                   subcommand = options.subcommand](poller::PollerOptions& poller) {
        if (interval) {
            poller.minInterval = std::min(poller.minInterval, *interval);
        }
        if (subcommand == PollSubcommand::Connectivity && rate > 0) {
            poller.linksPerHelper = rate;
        }
    };
}

base::Status applyRawOptions(const RawPollOptions& raw, PollProgramOptions& options) {
    if (raw.protocol < 1 || raw.protocol > 5) {
        return base::Error{base::verbatim("Invalid --protocol " + std::to_string(raw.protocol) +
                                          ": expected 1 to 5")};
    }
    options.settings.protocolVersion = static_cast<std::uint8_t>(raw.protocol);
    if (base::Status status = readDurationOption("--watch", raw.interval, options.interval);
        !status) {
        return status;
    }
    if (base::Status status = readDurationOption("--for", raw.duration, options.duration);
        !status) {
        return status;
    }
    if (!(options.perSecond >= 0 && options.perSecond <= kMaxRequestRate)) {
        return base::Error{base::verbatim("Invalid --rate: expected a number up to 50")};
    }
    if (options.tcpOnly && (options.printGossip || options.perSecond > 0)) {
        return base::Error{base::verbatim(std::string("Cannot combine --tcp-only with ") +
                                          (options.printGossip ? "--gossip" : "--rate"))};
    }
    options.settings.autoStart = false;
    if (options.sendsPings()) {
        options.settings.mode = session::AccessMode::Observe;
    }
    applyRateOverrides(options);
    auto checked = session::checkSettings(options.settings);
    if (!checked) {
        return base::Error{checked.error()};
    }
    options.settings = std::move(checked->settings);
    return {};
}

}  // namespace

ParsedPollOptions parsePollOptions(PollSubcommand subcommand, std::vector<std::string> arguments,
                                   const std::optional<std::string>& keysFromEnvironment) {
    const Subcommand& info = kHelp[static_cast<std::size_t>(subcommand)].subcommand;
    CLI::App app(info.description, info.programName());
    PollProgramOptions options;
    options.subcommand = subcommand;
    RawPollOptions raw;
    declarePollOptions(app, options, raw);
    ParsedPollOptions parsed;
    try {
        std::reverse(arguments.begin(), arguments.end());
        app.parse(std::move(arguments));
    } catch (const CLI::CallForHelp&) {
        parsed.output = app.help();
        return parsed;
    } catch (const CLI::ParseError& error) {
        return usageError<ParsedPollOptions>(error.what());
    }
    auto keys = session::readKeySources(raw.keys, keysFromEnvironment);
    if (!keys) {
        return usageError<ParsedPollOptions>(keys.error());
    }
    options.settings.keys = *std::move(keys);
    if (base::Status status = applyRawOptions(raw, options); !status) {
        return usageError<ParsedPollOptions>(status.error());
    }
    parsed.options = std::move(options);
    return parsed;
}

}  // namespace swimscope::cli
