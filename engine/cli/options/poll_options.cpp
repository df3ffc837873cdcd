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

/// Maximum value of --rate.
constexpr double kMaxRate = 50;

struct PollHelp {
    Subcommand subcommand;
    const char* addresses;
    /// Help text printed after the options and before the common footer.
    const char* footer;
};
constexpr std::array<PollHelp, 5> kHelp{{
    {kFetch, "Members to read",
     "Shows each member's table and what its application keeps: Serf's clocks and recent events,\n"
     "Alertmanager's silences. It works through a port-forward.\n"},
    {kPoll, "Members to begin at",
     "Says what is wrong with the cluster, what each member is after everything that is known of\n"
     "it, and how many agree. Where tables name more than 256 hosts outside of the networks (/24,\n"
     "or /64 of IPv6) of the given addresses, only --everywhere asks these.\n"},
    {kSampleGossip, "Members to begin at",
     "Each answer uses up one retransmission of each rumour on it; the end says how many that\n"
     "were.\n"},
    {kConnectivity, "Members to begin at", "Shows who reaches whom in which time.\n"},
    {kDoctor, "Who does not answer",
     "Says one sentence, the evidence and what to do. It knows another port of a product, a\n"
     "missing label, keys in the wrong order, a firewall (this computer's own too), a process\n"
     "that stands still and a load balancer.\n"},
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
    const PollHelp& printHelp = kHelp[static_cast<std::size_t>(options.subcommand)];
    app.add_option("address", settings.seeds, printHelp.addresses)
        ->type_name("HOST[:PORT]")
        ->required();
    declareKeys(app, raw.keys);
    app.add_option("--label", settings.label, "Cluster label");
    app.add_flag("--skip-inbound-label-check", settings.skipInboundLabelCheck,
                 "A proxy has taken the label off what comes in");
    app.add_option("--protocol", raw.protocol, "memberlist protocol to speak (2)")
        ->type_name("1|2|3|4|5");
    app.add_option("--dialect", settings.app,
                   "How the applications' bytes are read; serf is Consul's and Nomad's too (auto)")
        ->type_name("auto|plain|serf|alertmanager");
    app.add_option("--bind", settings.bind, "Where we listen (any address and port)")
        ->type_name("IP:PORT");
    app.add_option("--advertise", settings.advertise, "Where members reach us (found out)")
        ->type_name("IP:PORT");
    app.add_option("--dns-config", settings.dnsConfig,
                   "File like /etc/resolv.conf that names the DNS server")
        ->type_name("FILE");
    app.add_option("--record", settings.stateFile,
                   "Keeps who was known from one start to the next; no keys and no messages")
        ->type_name("FILE");
    app.add_flag("--everywhere", settings.allowAnySubnet,
                 "Asks also where tables name many hosts outside of the addresses' own networks");
    app.add_flag("--json", options.json, "One JSON object a line on standard output");
    app.add_option("--watch", raw.interval, "Again and again, such as 500ms, 5s, 1m")
        ->type_name("TIME");
    app.add_option("--for", raw.duration, "Ends after this, such as 30s")->type_name("TIME");
    if (options.subcommand == PollSubcommand::Doctor) {
        app.add_option("--name", options.name, "Member that is expected there")->type_name("NODE");
    } else if (options.subcommand == PollSubcommand::SampleGossip) {
        app.add_option("--rate", options.perSecond, "Pings a second in all, at most 50 (5)")
            ->type_name("N");
    } else if (options.subcommand == PollSubcommand::Connectivity) {
        app.add_option("--rate", options.perSecond,
                       "Requests a second to one member, at most 50 (1)")
            ->type_name("N");
    } else if (options.subcommand == PollSubcommand::Poll) {
        app.add_flag("--find-lost", settings.lookUpFailed,
                     "Asks Serf agents where those are whom only their own lists remember");
    }
    app.footer(
        printHelp.footer + ("\n" + std::string(kKeyPrivacyNote)) +
        "Nothing is announced: no member ever lists us. --watch runs until SIGINT or SIGTERM.\n"
        "Exit status: 0 nothing is wrong and all that was asked for was measured, 1 findings or\n"
        "members that could not be read, 2 unusable arguments, 3 unreachable or a system error.");
}

base::Status readDurationOption(const char* option, const std::string& text,
                                std::optional<base::Duration>& into) {
    if (text.empty()) {
        return {};
    }
    into = sim::readDuration(text);
    if (!into || *into <= base::Duration{}) {
        return base::Error{base::verbatim(std::string(option) +
                                          " wants a time such as 500ms, 5s or 1m, \"" +
                                          base::truncateText(text, 80) + "\" is not")};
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
        return base::Error{base::verbatim("the protocol version is 1 to 5, " +
                                          std::to_string(raw.protocol) + " is not")};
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
    if (!(options.perSecond >= 0 && options.perSecond <= kMaxRate)) {
        return base::Error{base::verbatim("--rate is a number of up to 50 a second")};
    }
    options.settings.autoStart = false;
    options.settings.lookUpFailed =
        options.settings.lookUpFailed || options.subcommand == PollSubcommand::SampleGossip;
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
    CLI::App app(info.description, info.program());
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
