#include "engine/session/console.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "engine/base/key_parser.h"
#include "engine/base/seed.h"
#include "engine/session/console_poller.h"
#include "engine/session/console_tokenizer.h"
#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

using Parsed = base::Result<ConsoleLine>;

ConsoleLine line(SessionCommand command) {
    return ConsoleLine(std::move(command));
}

base::Result<base::Bytes> readPayload(Arguments& arguments, bool hex) {
    const std::string text = arguments.takeText();
    if (!hex) {
        return base::toBytes(std::string_view(text));
    }
    base::Bytes bytes;
    if (!base::fromHex(text, bytes)) {
        return base::Error{base::phrase("--hex wants pairs of hexadecimal digits")};
    }
    return bytes;
}

/// Options of `send` and `broadcast`. They may appear in any order before the first positional
/// argument.
struct SendOptions {
    bool bestEffort = false;
    bool envelope = false;
    bool hex = false;
};

/// Returns the error for an unknown option, so that a mistyped option is not sent as part of the
/// message.
base::Error makeOptionError(Arguments& arguments) {
    return {base::phrase("Invalid option {0}: run help for the options, or quote the text.",
                         base::truncateText(arguments.take(), kMaxQuotedLength))};
}

SendOptions takeOptions(Arguments& arguments, bool isUnicast) {
    SendOptions options;
    while (true) {
        if (isUnicast && arguments.takeIf("--best-effort")) {
            options.bestEffort = true;
        } else if (arguments.takeIf("--envelope")) {
            options.envelope = true;
        } else if (arguments.takeIf("--hex")) {
            options.hex = true;
        } else {
            return options;
        }
    }
}

Parsed parseMembers(Arguments& arguments) {
    if (!arguments.empty()) {
        return base::Error{base::phrase("members takes no arguments")};
    }
    return line(MembersCommand{});
}

Parsed parseJoin(Arguments& arguments) {
    if (arguments.empty()) {
        return base::Error{
            base::phrase("join wants at least one address: join [--merge] [NAME/]HOST[:PORT] ...")};
    }
    const bool allowMerge = arguments.takeIf("--merge");
    return line(JoinCommand{base::splitAddresses(arguments.takeAll()), allowMerge});
}

Parsed parseLeave(Arguments& arguments) {
    if (!arguments.empty()) {
        return base::Error{base::phrase("leave takes no arguments")};
    }
    return line(LeaveCommand{});
}

Parsed parseMode(Arguments& arguments) {
    if (arguments.empty()) {
        return line(SetModeCommand{});
    }
    const auto mode =
        arguments.remaining() == 1 ? events::parseAccessMode(arguments.take()) : std::nullopt;
    if (!mode) {
        return base::Error{base::phrase("contact is peek, tap or join")};
    }
    return line(SetModeCommand{*mode});
}

Parsed parseSend(Arguments& arguments) {
    const SendOptions options = takeOptions(arguments, /*isUnicast=*/true);
    if (arguments.isAtOption()) {
        return makeOptionError(arguments);
    }
    if (arguments.remaining() < 2) {
        return base::Error{
            base::phrase("send wants a node and a text: send [--best-effort] NODE TEXT")};
    }
    SendCommand send;
    send.node = arguments.take();
    auto payload = readPayload(arguments, options.hex);
    if (!payload) {
        return base::Error{payload.error()};
    }
    send.payload = *std::move(payload);
    send.contentType = options.hex ? "application/octet-stream" : "text/plain";
    send.reliable = !options.bestEffort;
    send.envelope = options.envelope;
    return line(std::move(send));
}

Parsed parseBroadcast(Arguments& arguments) {
    const SendOptions options = takeOptions(arguments, /*isUnicast=*/false);
    if (arguments.isAtOption()) {
        return makeOptionError(arguments);
    }
    if (arguments.empty()) {
        return base::Error{base::phrase("broadcast wants a text: broadcast TEXT")};
    }
    auto payload = readPayload(arguments, options.hex);
    if (!payload) {
        return base::Error{payload.error()};
    }
    BroadcastCommand broadcast;
    broadcast.payload = *std::move(payload);
    broadcast.contentType = options.hex ? "application/octet-stream" : "text/plain";
    broadcast.envelope = options.envelope;
    return line(std::move(broadcast));
}

Parsed parseEvent(Arguments& arguments) {
    UserEventCommand event;
    event.coalesce = arguments.takeIf("--coalesce");
    if (arguments.isAtOption()) {
        return makeOptionError(arguments);
    }
    if (arguments.empty()) {
        return base::Error{base::phrase("event wants a name: event [--coalesce] NAME [PAYLOAD]")};
    }
    event.name = arguments.take();
    if (!arguments.empty()) {
        event.payload = base::toBytes(std::string_view(arguments.takeText()));
    }
    return line(std::move(event));
}

template <typename T>
Parsed parseNode(Arguments& arguments, base::Phrase usage) {
    if (arguments.remaining() != 1) {
        return base::Error{std::move(usage)};
    }
    return line(T{arguments.take()});
}

Parsed parsePing(Arguments& arguments) {
    if (arguments.remaining() != 1 && arguments.remaining() != 2) {
        return base::Error{base::phrase("ping wants one node: ping NODE [IP[:PORT]]")};
    }
    PingCommand ping;
    ping.node = arguments.take();
    ping.address = arguments.empty() ? "" : arguments.take();
    return line(std::move(ping));
}

Parsed parseKill(Arguments& arguments) {
    return parseNode<KillNodeCommand>(arguments,
                                      base::phrase("kill wants one node of the demo: kill NODE"));
}

Parsed parseRestart(Arguments& arguments) {
    return parseNode<RestartNodeCommand>(
        arguments, base::phrase("restart wants one node of the demo: restart NODE"));
}

Parsed parseAcknowledge(Arguments& arguments) {
    const bool undo = arguments.takeIf("--undo");
    if (arguments.remaining() != 1) {
        return base::Error{base::phrase("Invalid arguments: expected acknowledge [--undo] NODE")};
    }
    return line(AcknowledgeCommand{arguments.take(), !undo});
}

Parsed parseFind(Arguments& arguments) {
    if (!arguments.empty()) {
        return base::Error{base::phrase("find takes no arguments")};
    }
    return line(LocateFailedCommand{});
}

Parsed parseConnectivity(Arguments& arguments) {
    const bool confirmed = arguments.takeIf("--yes");
    if (!arguments.empty()) {
        return base::Error{base::phrase("links takes no argument but --yes")};
    }
    return line(ConnectivityCommand{confirmed});
}

Parsed parseMeta(Arguments& arguments) {
    SetMetaCommand set;
    if (!arguments.empty()) {
        set.meta = base::toBytes(std::string_view(arguments.takeText()));
    }
    return line(std::move(set));
}

Parsed parseTag(Arguments& arguments) {
    SetTagsCommand set;
    for (const std::string& pair : arguments.takeAll()) {
        const std::size_t equals = pair.find('=');
        if (equals == std::string::npos || equals == 0) {
            return base::Error{base::phrase("a tag is written KEY=VALUE, \"{0}\" is not",
                                            base::truncateText(pair, kMaxQuotedLength))};
        }
        set.tags[pair.substr(0, equals)] = pair.substr(equals + 1);
    }
    if (set.tags.empty()) {
        return base::Error{base::phrase("tag wants at least one KEY=VALUE; KEY= removes a tag")};
    }
    return line(std::move(set));
}

Parsed parseHealth(Arguments& arguments) {
    if (!arguments.empty()) {
        return base::Error{base::phrase("health takes no arguments")};
    }
    return line(HealthCommand{});
}

Parsed parseVerify(Arguments& arguments) {
    VerifyCommand verify;
    if (arguments.empty()) {
        return line(verify);
    }
    const std::string direction = arguments.take();
    const std::string state = arguments.remaining() == 1 ? arguments.take() : "";
    const bool known = direction == "incoming" || direction == "outgoing" || direction == "both";
    if (!known || (state != "on" && state != "off")) {
        return base::Error{base::phrase("verify wants: verify incoming|outgoing|both on|off")};
    }
    if (direction != "outgoing") {
        verify.incoming = state == "on";
    }
    if (direction != "incoming") {
        verify.outgoing = state == "on";
    }
    return line(verify);
}

Parsed parseKeys(Arguments& arguments) {
    if (arguments.empty() || (arguments.takeIf("list") && arguments.empty())) {
        return line(KeysCommand{});
    }
    static const std::map<std::string, KeysCommand::Action, std::less<>> kActions{
        {"add", KeysCommand::Action::Add},
        {"use", KeysCommand::Action::Use},
        {"remove", KeysCommand::Action::Remove}};
    const auto action = kActions.find(arguments.take());
    if (action == kActions.end() || arguments.remaining() != 1) {
        return base::Error{base::phrase("keys wants: keys [list], or keys add|use|remove BASE64")};
    }
    KeysCommand keys;
    keys.action = action->second;
    auto read = base::parseKeys(arguments.take());
    if (!read) {
        return base::Error{read.error()};
    }
    keys.key = std::move(read->front());
    return line(std::move(keys));
}

template <base::Result<poller::PollerCommand> (*Parse)(Arguments&)>
Parsed parsePollerCommand(Arguments& arguments) {
    auto command = Parse(arguments);
    if (!command) {
        return base::Error{command.error()};
    }
    return line(*std::move(command));
}

struct CommandSpec {
    const char* name;
    const char* usage;
    const char* description;
    Parsed (*parse)(Arguments&);
    bool takesNode = false;
};

constexpr std::array<CommandSpec, 25> kCommandSpecs{{
    {"members", "members", "Shows every known member and its state.", parseMembers},
    {"join", "join [--merge] [NAME/]HOST[:PORT] ...",
     "Joins the cluster of these seeds; only with --merge where that makes one of two.", parseJoin},
    {"contact", "contact [peek | tap | join]",
     "Says where we stand, or changes what we may send: read only, ping too, or be a member.",
     parseMode},
    {"leave", "leave", "Leaves the cluster, so that the others see us as left.", parseLeave},
    {"send", "send [--best-effort] [--envelope] [--hex] NODE TEXT",
     "Send TEXT byte for byte over TCP, or UDP with --best-effort. --envelope adds the sender, the "
     "time and an ID, which only Swimscope nodes decode. To keep leading or trailing whitespace, "
     "put the whole TEXT in double quotes; inside them, a backslash escapes a quote or a "
     "backslash.",
     parseSend, true},
    {"broadcast", "broadcast [--envelope] [--hex] TEXT",
     "Gossip TEXT byte for byte. With --envelope, Swimscope nodes also retransmit it.",
     parseBroadcast},
    {"event", "event [--coalesce] NAME [PAYLOAD]",
     "Send a Serf user event, in Consul's envelope if the cluster runs Consul. With --coalesce, "
     "Serf handlers receive only the last of several events with this name.",
     parseEvent},
    {"ping", "ping NODE [IP[:PORT]]",
     "Asks a node for a sign of life and measures the time; the address is for one not listed.",
     parsePing, true},
    {"meta", "meta [TEXT]",
     "Send TEXT unchanged as the metadata. Omit TEXT to restore the default.", parseMeta},
    {"tag", "tag KEY=VALUE ...",
     "Set tags of the local node; KEY= removes one. The swimscope tag is always added.", parseTag},
    {"health", "health", "Shows how well this node keeps up, 0 is best, and what it has counted.",
     parseHealth},
    {"keys", "keys [list | add BASE64 | use BASE64 | remove BASE64]",
     "Counts or changes the gossip keys.", parseKeys},
    {"verify", "verify [incoming | outgoing | both on | off]",
     "Refuses plaintext, encrypts what we send; both off while a cluster gets its first key.",
     parseVerify},
    {"kill", "kill NODE", "Ends a node of the demo without a leave.", parseKill, true},
    {"restart", "restart NODE", "Brings a killed node of the demo back.", parseRestart, true},
    {"acknowledge", "acknowledge [--undo] NODE",
     "Mark a dead node as known. Its state and its finding do not change.", parseAcknowledge, true},
    {"find", "find", "Asks agents of Serf where those are whom only their own lists remember.",
     parseFind},
    {"peek", "peek HOST[:PORT]", "Reads one member's table without joining.",
     parsePollerCommand<parseFetch>},
    {"sweep", "sweep [everywhere] [HOST[:PORT] ...]",
     "Peeks at everybody that these members name; without an address, at all of our cluster.",
     parsePollerCommand<parsePoll>},
    {"tap", "tap [on | off]", "Pings members in turn and hears their gossip.",
     parsePollerCommand<parseSampleGossip>},
    {"links", "links [--yes]",
     "Asks every member to ping every other; who only reads is asked before, and --yes agrees.",
     parseConnectivity},
    {"doctor", "doctor HOST[:PORT] [NAME]", "Finds out why a contact fails.",
     parsePollerCommand<parseDoctor>},
    {"stop", "stop", "Ends sweeps, the tap, links and pulses.", parsePollerCommand<parseStop>},
    {"help", "help", "Shows this list.", nullptr},
    {"quit", "quit", "Leaves and ends the program.", nullptr},
}};

/// Returns the candidates that start with `prefix`. If one of them needs quotes, all are quoted so
/// that they keep a common prefix.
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
    if (command == "send") {
        return {"--best-effort", "--envelope", "--hex"};
    }
    if (command == "broadcast") {
        return {"--envelope", "--hex"};
    }
    if (command == "event") {
        return {"--coalesce"};
    }
    if (command == "acknowledge") {
        return {"--undo"};
    }
    if (command == "links") {
        return {"--yes"};
    }
    if (command == "verify") {
        return {"both", "incoming", "off", "on", "outgoing"};
    }
    if (command == "tap") {
        return {"off", "on"};
    }
    if (command == "keys") {
        return {"add", "list", "remove", "use"};
    }
    return {};
}

}  // namespace

base::Result<ConsoleLine> parseConsoleLine(std::string_view text) {
    auto tokens = tokenize(text);
    if (!tokens) {
        return base::Error{tokens.error()};
    }
    if (tokens->empty()) {
        return base::Error{base::phrase("nothing to do; help lists the commands")};
    }
    const std::string name = tokens->front().text;
    Arguments arguments(text, *std::move(tokens));
    if (name == "help") {
        return ConsoleLine(HelpRequest{});
    }
    if (name == "quit" || name == "exit") {
        return ConsoleLine(QuitRequest{});
    }
    for (const CommandSpec& entry : kCommandSpecs) {
        if (name == entry.name) {
            return entry.parse(arguments);
        }
    }
    return base::Error{base::phrase("there is no command \"{0}\"; help lists them",
                                    base::truncateText(name, kMaxQuotedLength))};
}

std::string helpText() {
    std::string text;
    for (const CommandSpec& entry : kCommandSpecs) {
        text += std::string(entry.usage) + "\n    " + entry.description + "\n";
    }
    return text;
}

Completion completeConsoleLine(std::string_view text, const std::vector<std::string>& nodeNames) {
    std::vector<ConsoleToken> tokens = scanTokens(text).first;
    if (tokens.empty() || (tokens.back().end < text.size())) {
        tokens.push_back({{}, text.size(), text.size()});
    }
    const ConsoleToken& last = tokens.back();
    const bool inQuotes = text.substr(last.begin).find('"') != std::string_view::npos;
    std::vector<std::string> candidates;
    if (tokens.size() == 1) {
        for (const CommandSpec& entry : kCommandSpecs) {
            candidates.emplace_back(entry.name);
        }
    } else {
        const std::string& command = tokens.front().text;
        candidates = commandOptions(command);
        const auto entry = std::find_if(kCommandSpecs.begin(), kCommandSpecs.end(),
                                        [&](const CommandSpec& e) { return command == e.name; });
        if (entry != kCommandSpecs.end() && entry->takesNode) {
            candidates.insert(candidates.end(), nodeNames.begin(), nodeNames.end());
        }
    }
    return {last.begin, filterByPrefix(candidates, last.text, inQuotes)};
}

}  // namespace swimscope::session
