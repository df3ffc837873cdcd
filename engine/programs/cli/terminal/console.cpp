#include "engine/programs/cli/terminal/console.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "engine/common/base/duration_parser.h"
#include "engine/common/base/key_parser.h"
#include "engine/common/base/seed.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/events/prepared_message.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/programs/cli/terminal/console_tokenizer.h"
#include "engine/programs/cli/terminal/payload_options.h"

namespace swimscope::cli {

namespace {

using ParseResult = base::Result<ConsoleLine>;

ConsoleLine toConsoleLine(session::SessionCommand command) {
    return ConsoleLine(std::move(command));
}

/// Returns the error for an unknown option, so that a mistyped option is not sent as part of the
/// message.
base::Error makeOptionError(ConsoleArguments& arguments) {
    return {
        base::phrase("Invalid option {0}. Run \"help\" to list the options, or put the text in "
                     "quotes to send it as is.",
                     base::truncateText(arguments.takeNext(), session::kMaxQuotedLength))};
}

/// Consumes the options before the first operand, in any order. `takeOther` consumes one option of
/// the command itself, or returns false.
base::Result<PayloadOptions> takeOptions(
    ConsoleArguments& arguments, const std::function<bool()>& takeOther,
    payload::PayloadRole role = payload::PayloadRole::Message) {
    const auto takeName = [&arguments](std::string_view name) { return arguments.takeIf(name); };
    PayloadOptions options{{.schema = {arguments.schema(), role}}};
    while (arguments.isNextOption()) {
        const auto name = std::ranges::find_if(PayloadOptions::kNames, takeName);
        if (name != std::end(PayloadOptions::kNames)) {
            const std::string value = arguments.empty() ? std::string() : arguments.takeNext();
            if (const base::Status status = options.set(*name, value); !status) {
                return status.error();
            }
        } else if (!takeOther()) {
            return makeOptionError(arguments);
        }
    }
    return options;
}

/// Sets `target` to `value` if the next word is `name`.
bool takeFlag(ConsoleArguments& arguments, std::string_view name, auto& target, bool value = true) {
    const bool isNext = arguments.takeIf(name);
    if (isNext) {
        target = value;
    }
    return isNext;
}

/// Encodes the rest of the line, if any, into `payload`, which is part of `command`.
template <typename Command>
ParseResult finishWithPayload(ConsoleArguments& arguments, const PayloadOptions& options,
                              Command& command, base::Bytes& payload) {
    if (!arguments.empty()) {
        auto encoded = options.encode(arguments.takeRestOfLine());
        if (!encoded) {
            return encoded.error();
        }
        payload = *std::move(encoded);
    }
    if constexpr (requires { command.contentType; }) {
        command.contentType = events::selectContentType(payload);
    }
    return toConsoleLine(std::move(command));
}

template <typename Command>
ParseResult parseWithoutArguments(ConsoleArguments& arguments, base::Phrase usage) {
    if (!arguments.empty()) {
        return base::Error{std::move(usage)};
    }
    return toConsoleLine(Command{});
}

ParseResult parseMembers(ConsoleArguments& arguments) {
    return parseWithoutArguments<session::MembersCommand>(arguments,
                                                          base::phrase("Usage: members"));
}

ParseResult parseJoin(ConsoleArguments& arguments) {
    if (arguments.empty()) {
        return base::Error{base::phrase("Usage: join [--merge] [NAME/]HOST[:PORT] ...")};
    }
    const bool allowMerge = arguments.takeIf("--merge");
    return toConsoleLine(
        session::JoinCommand{base::splitAddresses(arguments.takeAll()), allowMerge});
}

ParseResult parseAccept(ConsoleArguments& arguments) {
    return parseWithoutArguments<session::AcceptJoinCommand>(arguments,
                                                             base::phrase("Usage: accept"));
}

ParseResult parseLeave(ConsoleArguments& arguments) {
    return parseWithoutArguments<session::LeaveCommand>(arguments, base::phrase("Usage: leave"));
}

ParseResult parseMode(ConsoleArguments& arguments) {
    if (arguments.empty()) {
        return toConsoleLine(session::SetModeCommand{});
    }
    const auto mode =
        arguments.remaining() == 1 ? events::parseAccessMode(arguments.takeNext()) : std::nullopt;
    if (!mode) {
        return base::Error{base::phrase("Invalid mode: expected observe, observe-tcp or join")};
    }
    return toConsoleLine(session::SetModeCommand{mode});
}

ParseResult parseSend(ConsoleArguments& arguments) {
    session::SendCommand send;
    send.envelope.reset();
    const auto options = takeOptions(arguments, [&] {
        return takeFlag(arguments, "--udp", send.reliable, false) ||
               takeFlag(arguments, "--envelope", send.envelope) ||
               takeFlag(arguments, "--no-envelope", send.envelope, false);
    });
    if (!options) {
        return options.error();
    }
    if (arguments.remaining() < 2) {
        return base::Error{
            base::phrase("Usage: send [--udp] [--envelope | --no-envelope] [ENCODING] NODE TEXT")};
    }
    send.node = arguments.takeNext();
    return finishWithPayload(arguments, *options, send, send.payload);
}

ParseResult parseBroadcast(ConsoleArguments& arguments) {
    session::BroadcastCommand broadcast;
    broadcast.envelope.reset();
    const auto options = takeOptions(arguments, [&] {
        return takeFlag(arguments, "--envelope", broadcast.envelope) ||
               takeFlag(arguments, "--no-envelope", broadcast.envelope, false);
    });
    if (!options) {
        return options.error();
    }
    if (arguments.empty()) {
        return base::Error{
            base::phrase("Usage: broadcast [--envelope | --no-envelope] [ENCODING] TEXT")};
    }
    return finishWithPayload(arguments, *options, broadcast, broadcast.payload);
}

ParseResult parseEvent(ConsoleArguments& arguments) {
    session::UserEventCommand event;
    const auto options =
        takeOptions(arguments, [&] { return takeFlag(arguments, "--coalesce", event.coalesce); });
    if (!options) {
        return options.error();
    }
    if (arguments.empty()) {
        return base::Error{base::phrase("Usage: event [--coalesce] [ENCODING] NAME [PAYLOAD]")};
    }
    event.name = arguments.takeNext();
    return finishWithPayload(arguments, *options, event, event.payload);
}

/// Returns false if the value of the option is invalid.
bool applyQueryOption(std::string_view name, const std::string& value,
                      app_protocols::UserQuery& query) {
    if (name == "--node") {
        query.nodes.push_back(value);
        return true;
    }
    if (name == "--tag") {
        const std::size_t equals = value.find('=');
        query.tags[value.substr(0, equals)] = value.substr(equals + 1);
        return equals != std::string::npos && equals > 0;
    }
    const auto timeout = base::parseDuration(value);
    query.timeout = timeout.value_or(query.timeout);
    return timeout.has_value();
}

ParseResult parseQuery(ConsoleArguments& arguments) {
    session::QueryCommand command;
    bool isValid = true;
    const auto options = takeOptions(arguments, [&] {
        for (const std::string_view name : {"--node", "--tag", "--timeout"}) {
            if (arguments.takeIf(name)) {
                if (arguments.empty() ||
                    !applyQueryOption(name, arguments.takeNext(), command.query)) {
                    isValid = false;
                }
                return true;
            }
        }
        return false;
    });
    if (!options) {
        return options.error();
    }
    if (!isValid || arguments.empty()) {
        return base::Error{base::phrase(
            "Usage: query [--node NODE]... [--tag KEY=VALUE]... [--timeout TIME] NAME [PAYLOAD]")};
    }
    command.query.name = arguments.takeNext();
    return finishWithPayload(arguments, *options, command, command.query.payload);
}

ParseResult parsePing(ConsoleArguments& arguments) {
    if (arguments.remaining() != 1 && arguments.remaining() != 2) {
        return base::Error{base::phrase("Usage: ping NODE [IP[:PORT]]")};
    }
    session::PingCommand ping;
    ping.node = arguments.takeNext();
    ping.address = arguments.empty() ? "" : arguments.takeNext();
    return toConsoleLine(std::move(ping));
}

ParseResult parseAcknowledge(ConsoleArguments& arguments) {
    const bool undo = arguments.takeIf("--undo");
    if (arguments.remaining() != 1) {
        return base::Error{base::phrase("Usage: acknowledge [--undo] NODE|ID")};
    }
    return toConsoleLine(session::AcknowledgeCommand{arguments.takeNext(), !undo});
}

ParseResult parseConnectivity(ConsoleArguments& arguments) {
    const bool confirmed = arguments.takeIf("--yes");
    if (!arguments.empty()) {
        return base::Error{base::phrase("Usage: connectivity [--yes]")};
    }
    return toConsoleLine(session::ConnectivityCommand{confirmed});
}

ParseResult parseMeta(ConsoleArguments& arguments) {
    session::SetMetaCommand set;
    const auto options = takeOptions(
        arguments, [&] { return takeFlag(arguments, "--yes", set.confirmed); },
        payload::PayloadRole::Meta);
    if (!options) {
        return options.error();
    }
    return finishWithPayload(arguments, *options, set, set.meta);
}

ParseResult parseTag(ConsoleArguments& arguments) {
    session::SetTagsCommand set;
    set.confirmed = arguments.takeIf("--yes");
    for (const std::string& pair : arguments.takeAll()) {
        const std::size_t equals = pair.find('=');
        if (equals == std::string::npos || equals == 0) {
            return base::Error{base::phrase("Invalid tag \"{0}\": expected KEY=VALUE",
                                            base::truncateText(pair, session::kMaxQuotedLength))};
        }
        set.tags[pair.substr(0, equals)] = pair.substr(equals + 1);
    }
    if (set.tags.empty()) {
        return base::Error{base::phrase("Usage: tag KEY=VALUE ... (KEY= removes a tag)")};
    }
    return toConsoleLine(std::move(set));
}

ParseResult parseHealth(ConsoleArguments& arguments) {
    return parseWithoutArguments<session::HealthCommand>(arguments, base::phrase("Usage: health"));
}

ParseResult parseVerify(ConsoleArguments& arguments) {
    session::SetVerificationCommand verify;
    if (arguments.empty()) {
        return toConsoleLine(verify);
    }
    const std::string direction = arguments.takeNext();
    const std::string state = arguments.remaining() == 1 ? arguments.takeNext() : "";
    const bool known = direction == "incoming" || direction == "outgoing" || direction == "both";
    if (!known || (state != "on" && state != "off")) {
        return base::Error{base::phrase("Usage: verify [incoming|outgoing|both on|off]")};
    }
    if (direction != "outgoing") {
        verify.incoming = state == "on";
    }
    if (direction != "incoming") {
        verify.outgoing = state == "on";
    }
    return toConsoleLine(verify);
}

ParseResult parseKeys(ConsoleArguments& arguments) {
    if (arguments.empty() || (arguments.takeIf("list") && arguments.empty())) {
        return toConsoleLine(session::KeysCommand{});
    }
    static const std::map<std::string, session::KeysCommand::Action, std::less<>> kActions{
        {"add", session::KeysCommand::Action::Add},
        {"use", session::KeysCommand::Action::Use},
        {"remove", session::KeysCommand::Action::Remove}};
    const auto action = kActions.find(arguments.takeNext());
    if (action == kActions.end() || arguments.remaining() != 1) {
        return base::Error{base::phrase("Usage: keys [list], or keys add|use|remove BASE64")};
    }
    session::KeysCommand keys;
    keys.action = action->second;
    auto read = base::parseKeys(arguments.takeNext());
    if (!read) {
        return read.error();
    }
    keys.key = std::move(read->front());
    return toConsoleLine(std::move(keys));
}

template <bool kPaused>
ParseResult parsePause(ConsoleArguments& arguments) {
    if (!arguments.empty()) {
        return base::Error{kPaused ? base::phrase("Usage: pause") : base::phrase("Usage: resume")};
    }
    return toConsoleLine(session::SetPollingCommand{.paused = kPaused});
}

ParseResult parseTestUdp(ConsoleArguments& arguments) {
    return parseWithoutArguments<session::TestUdpCommand>(arguments,
                                                          base::phrase("Usage: test-udp"));
}

ParseResult parseApprove(ConsoleArguments& arguments) {
    return parseWithoutArguments<session::ApproveCommand>(arguments,
                                                          base::phrase("Usage: approve"));
}

ParseResult parseRefresh(ConsoleArguments& arguments) {
    return parseWithoutArguments<session::RefreshCommand>(arguments,
                                                          base::phrase("Usage: refresh"));
}

ParseResult parseInterval(ConsoleArguments& arguments) {
    const auto interval =
        arguments.remaining() == 1 ? base::parseDuration(arguments.takeNext()) : std::nullopt;
    if (!interval) {
        return base::Error{base::phrase("Usage: interval TIME, such as 500ms, 5s or 1m")};
    }
    return toConsoleLine(session::SetPollingCommand{.interval = interval});
}

ParseResult parseRateLimit(ConsoleArguments& arguments) {
    const auto limit =
        arguments.remaining() == 1 ? session::parseByteRate(arguments.takeNext()) : std::nullopt;
    if (!limit) {
        return base::Error{base::phrase("Usage: rate-limit RATE, such as 64k or 2M")};
    }
    return toConsoleLine(session::SetPollingCommand{.rateLimit = limit});
}

ParseResult parseDoctor(ConsoleArguments& arguments) {
    if (arguments.remaining() != 1 && arguments.remaining() != 2) {
        return base::Error{base::phrase("Usage: doctor HOST[:PORT] [NAME]")};
    }
    poller::CheckEndpoint diagnose;
    diagnose.scope = poller::CheckScope::Node;
    diagnose.address = arguments.takeNext();
    diagnose.name = arguments.empty() ? "" : arguments.takeNext();
    return toConsoleLine(std::move(diagnose));
}

struct CommandSpec {
    const char* name;
    const char* usage;
    base::Phrase description;
    ParseResult (*parse)(ConsoleArguments&);
    bool takesNode = false;
};

const std::vector<CommandSpec>& commandSpecs() {
    static const std::vector<CommandSpec> kSpecs{
        {"members", "members", base::phrase("List all known nodes and their states."),
         parseMembers},
        {"join", "join [--merge] [NAME/]HOST[:PORT] ...",
         base::phrase(
             "Join a cluster through these seeds. Use --merge to allow merging separate clusters."),
         parseJoin},
        {"accept", "accept", base::phrase("Join despite the risks that the refusal has listed."),
         parseAccept},
        {"mode", "mode [observe | observe-tcp | join]",
         base::phrase("Show the connection state, or set the mode: observe polls and pings, "
                      "observe-tcp polls over "
                      "TCP only, and join becomes a cluster member."),
         parseMode},
        {"leave", "leave", base::phrase("Leave the cluster gracefully."), parseLeave},
        {"send", "send [--udp] [--envelope | --no-envelope] [ENCODING] NODE TEXT",
         base::phrase(
             "Send TEXT over TCP, or over UDP with --udp. The envelope adds the sender, the time "
             "and an ID, and is the default between Swimscope members. To keep leading or "
             "trailing whitespace, put "
             "the whole TEXT in double quotes. Inside quotes, a backslash escapes a quote or a "
             "backslash. ENCODING, also for query, is any of --format F, --type-byte N and "
             "--sample "
             "HEX. F is text, hex, json, msgpack, protobuf or gob, and the last three are written "
             "as Swimscope shows them. A copied payload names its format, and needs no "
             "--format. --type-byte puts a byte before the payload, and --sample takes the format "
             "and the types from a received payload."),
         parseSend, true},
        {"broadcast", "broadcast [--envelope | --no-envelope] [ENCODING] TEXT",
         base::phrase("Broadcast TEXT by gossip. Swimscope nodes relay it only in the envelope, "
                      "which is the default if all peers are Swimscope nodes."),
         parseBroadcast},
        {"event", "event [--coalesce] [ENCODING] NAME [PAYLOAD]",
         base::phrase("Send a Serf user event, in Consul's envelope if the cluster runs Consul. "
                      "With --coalesce, "
                      "Serf handlers receive only the last of several events with this name."),
         parseEvent},
        {"query", "query [--node NODE]... [--tag KEY=VALUE]... [--timeout TIME] NAME [PAYLOAD]",
         base::phrase("Send a Serf query to all agents, or to those with these names and tags, and "
                      "list the acks "
                      "and responses until the timeout (default: 5s)."),
         parseQuery, true},
        {"ping", "ping NODE [IP[:PORT]]",
         base::phrase("Ping a node and show the round-trip time. Give an address if the node is "
                      "not listed."),
         parsePing, true},
        {"meta", "meta [--yes] [ENCODING] [TEXT]",
         base::phrase("Send TEXT unchanged as the metadata. Omit TEXT to restore the default."),
         parseMeta},
        {"tag", "tag [--yes] KEY=VALUE ...",
         base::phrase(
             "Set tags of the local node; KEY= removes one. The swimscope tag is always added."),
         parseTag},
        {"health", "health",
         base::phrase("Show the local node's health score (0 is healthy) and metrics."),
         parseHealth},
        {"keys", "keys [list | add BASE64 | use BASE64 | remove BASE64]",
         base::phrase("Show the number of gossip keys, or change the keyring."), parseKeys},
        {"verify", "verify [incoming|outgoing|both on|off]",
         base::phrase("Show or set whether incoming and outgoing traffic must be encrypted. Turn "
                      "both off while "
                      "enabling encryption on a running cluster."),
         parseVerify},
        {"acknowledge", "acknowledge [--undo] NODE|ID",
         base::phrase(
             "Acknowledge an incident or dead node, or forget a node known only from the history."),
         parseAcknowledge, true},
        {"approve", "approve",
         base::phrase("Allow messages after a warning that the nodes may be another cluster."),
         parseApprove},
        {"refresh", "refresh", base::phrase("Poll every node once, even while polling is paused."),
         parseRefresh},
        {"pause", "pause",
         base::phrase("Pause all polls and probes. A joined local node keeps running."),
         parsePause<true>},
        {"resume", "resume", base::phrase("Resume polls and probes."), parsePause<false>},
        {"interval", "interval TIME", base::phrase("Set the interval between poll rounds."),
         parseInterval},
        {"rate-limit", "rate-limit RATE",
         base::phrase("Limit polls and probes to RATE bytes per second, such as 64k or 2M."),
         parseRateLimit},
        {"test-udp", "test-udp",
         base::phrase("Probe over UDP for a short time, in which the nodes of an unknown program "
                      "can miss broadcasts."),
         parseTestUdp},
        {"connectivity", "connectivity [--yes]",
         base::phrase("Measure connectivity between all pairs of nodes. In observe-tcp mode, "
                      "confirm with --yes."),
         parseConnectivity},
        {"doctor", "doctor HOST[:PORT] [NAME]",
         base::phrase("Diagnose why an address cannot be polled or joined."), parseDoctor},
        {"help", "help", base::phrase("List the console commands."), nullptr},
        {"quit", "quit", base::phrase("Leave the cluster and exit."), nullptr},
    };
    return kSpecs;
}

const CommandSpec* findCommandSpec(std::string_view name) {
    for (const CommandSpec& entry : commandSpecs()) {
        if (name == entry.name) {
            return &entry;
        }
    }
    return nullptr;
}

std::string formatCommandHelp(const CommandSpec& entry, const PhraseRenderer& render) {
    return std::string(entry.usage) + "\n    " + render(entry.description) + "\n";
}

std::string formatHelpOverview(const PhraseRenderer& render) {
    const std::vector<std::pair<const char*, base::Phrase>> common{
        {"  members               ",
         base::phrase("List the nodes with their state, RTT and metadata.")},
        {"  ping NODE             ", base::phrase("Measure the RTT to a node.")},
        {"  send NODE TEXT        ",
         base::phrase("Send a reliable message to a plain memberlist node.")},
        {"  broadcast TEXT        ",
         base::phrase("Gossip a message in a plain memberlist cluster.")},
        {"  event NAME [PAYLOAD]  ",
         base::phrase("Send a user event to all Serf or Consul agents.")},
        {"  query NAME [PAYLOAD]  ", base::phrase("Send a Serf query and list the responses.")},
        {"  help COMMAND          ", base::phrase("Describe a command and its options.")},
        {"  quit                  ", base::phrase("Leave the cluster and exit.")},
    };
    std::string text = render(base::phrase("Common commands:")) + "\n";
    for (const auto& [usage, summary] : common) {
        text += usage + render(summary) + "\n";
    }
    std::string names;
    for (const CommandSpec& entry : commandSpecs()) {
        base::appendItem(names, ", ", entry.name);
    }
    return text + "\n" + render(base::phrase("All commands: {0}", names)) + "\n";
}

/// Returns the candidates that start with `prefix`. If any match needs quotes, all matches are
/// quoted. Otherwise the opening quote would leave the matches without a common prefix to complete.
std::vector<std::string> filterByPrefix(const std::vector<std::string>& candidates,
                                        std::string_view prefix, bool inQuotes) {
    std::vector<std::string> found;
    for (const std::string& word : candidates) {
        if (word.starts_with(prefix)) {
            found.push_back(word);
        }
    }
    if (inQuotes || std::any_of(found.begin(), found.end(), needsQuotes)) {
        std::transform(found.begin(), found.end(), found.begin(), quoteToken);
    }
    return found;
}

std::vector<std::string> commandOptions(std::string_view command) {
    static const std::map<std::string_view, std::vector<std::string>> kOptions{
        {"send", {"--envelope", "--format", "--no-envelope", "--sample", "--type-byte", "--udp"}},
        {"broadcast", {"--envelope", "--format", "--no-envelope", "--sample", "--type-byte"}},
        {"event", {"--coalesce", "--format", "--sample", "--type-byte"}},
        {"query", {"--format", "--node", "--sample", "--tag", "--timeout", "--type-byte"}},
        {"acknowledge", {"--undo"}},
        {"connectivity", {"--yes"}},
        {"meta", {"--format", "--sample", "--type-byte", "--yes"}},
        {"tag", {"--yes"}},
        {"verify", {"both", "incoming", "off", "on", "outgoing"}},
        {"mode", {"join", "observe", "observe-tcp"}},
        {"keys", {"add", "list", "remove", "use"}},
    };
    const auto found = kOptions.find(command);
    return found == kOptions.end() ? std::vector<std::string>() : found->second;
}

}  // namespace

base::Result<ConsoleLine> parseConsoleLine(std::string_view text,
                                           const payload::SchemaRef& schema) {
    auto tokens = tokenize(text);
    if (!tokens) {
        return tokens.error();
    }
    if (tokens->empty()) {
        return base::Error{base::phrase("No command entered. Run \"help\" to list the commands.")};
    }
    const std::string name = tokens->front().text;
    ConsoleArguments arguments(text, *std::move(tokens), schema);
    if (name == "help") {
        return ConsoleLine(HelpRequest{arguments.empty() ? "" : arguments.takeNext()});
    }
    if (name == "quit" || name == "exit") {
        return ConsoleLine(QuitRequest{});
    }
    if (const CommandSpec* entry = findCommandSpec(name)) {
        return entry->parse(arguments);
    }
    if (name == "status") {
        return base::Error{
            base::phrase("The console has no \"status\" command. Run \"members\" here, or "
                         "\"swimscope-node status ADDRESS\" in a shell.")};
    }
    return base::Error{base::phrase("Unknown command \"{0}\". Run \"help\" to list the commands.",
                                    base::truncateText(name, session::kMaxQuotedLength))};
}

std::string helpText() {
    std::string text;
    for (const CommandSpec& entry : commandSpecs()) {
        text += formatCommandHelp(entry, &base::Phrase::english);
    }
    return text;
}

std::string formatHelp(const HelpRequest& request, const PhraseRenderer& render) {
    const CommandSpec* entry = findCommandSpec(request.command);
    return entry ? formatCommandHelp(*entry, render) : formatHelpOverview(render);
}

Completion completeConsoleLine(std::string_view text, const std::vector<std::string>& nodeNames) {
    std::vector<ConsoleToken> tokens = scanTokens(text).first;
    if (tokens.empty() || (tokens.back().end < text.size())) {
        tokens.push_back({{}, text.size(), text.size()});
    }
    const ConsoleToken& last = tokens.back();
    const bool inQuotes = text.substr(last.begin).contains('"');
    std::vector<std::string> candidates;
    if (tokens.size() == 1) {
        for (const CommandSpec& entry : commandSpecs()) {
            candidates.emplace_back(entry.name);
        }
    } else {
        const std::string& command = tokens.front().text;
        candidates = commandOptions(command);
        const CommandSpec* entry = findCommandSpec(command);
        if (entry && entry->takesNode) {
            candidates.insert(candidates.end(), nodeNames.begin(), nodeNames.end());
        }
    }
    return {last.begin, filterByPrefix(candidates, last.text, inQuotes)};
}

}  // namespace swimscope::cli
