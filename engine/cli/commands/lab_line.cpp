#include "engine/cli/commands/lab_line.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <optional>
#include <sstream>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/timeline/lab_action.h"

namespace swimscope::cli {

namespace {

using Tokens = std::vector<std::string>;

Tokens splitTokens(const std::string& line) {
    std::istringstream text(line);
    Tokens tokens;
    for (std::string token; text >> token;) {
        tokens.push_back(std::move(token));
    }
    return tokens;
}

std::optional<sim::HostId> findHost(const std::string& name, const session::LabFrame& frame) {
    const auto& all = *frame.identities;
    const auto found = std::find_if(all.begin(), all.end(),
                                    [&](const auto& identity) { return identity.name == name; });
    return found == all.end() ? std::nullopt
                              : std::optional(static_cast<sim::HostId>(found - all.begin() + 1));
}

/// Joins the tokens into a line of a simulator script, replacing each node name with the numbered
/// host name that scripts use. This is needed because user programs that join the lab can have
/// arbitrary names.
std::string toScriptLine(const Tokens& tokens, const session::LabFrame& frame) {
    std::string text;
    for (const std::string& token : tokens) {
        const auto host = text.empty() ? std::nullopt : findHost(token, frame);
        text += (text.empty() ? "" : " ") + (host ? sim::defaultHostName(*host) : token);
    }
    return text;
}

double parseNumberArgument(const Tokens& tokens, double fallback) {
    double value = fallback;
    if (tokens.size() > 1) {
        const std::string& word = tokens[1];
        std::from_chars(word.data(), word.data() + word.size(), value);
    }
    return value;
}

base::Result<LabLine> parseView(const Tokens& tokens, const session::LabFrame& frame) {
    if (tokens.size() != 2) {
        return base::Error{base::verbatim("usage: viewpoint NODE|all")};
    }
    const auto host = tokens[1] == "all" ? std::optional(sim::kNoHost) : findHost(tokens[1], frame);
    if (!host) {
        return base::Error{base::verbatim("Unknown node: " + tokens[1])};
    }
    return LabLine(session::LabCommand(session::SetViewpoint{*host}));
}

/// Parses a line such as "program python". The language is case-insensitive.
base::Result<LabLine> parseProgram(const Tokens& tokens, const session::LabFrame& frame) {
    if (frame.joinInfo == nullptr || frame.joinInfo->programs.empty()) {
        return base::Error{base::verbatim(
            "example programs are available only for a live lab without encryption")};
    }
    const auto lower = [](std::string word) {
        std::transform(word.begin(), word.end(), word.begin(),
                       [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
        return word;
    };
    const std::vector<session::ExampleProgram>& programs = frame.joinInfo->programs;
    std::string all;
    for (std::size_t i = 0; i < programs.size(); ++i) {
        const std::string language = lower(programs[i].language);
        if (tokens.size() == 2 && lower(tokens[1]) == language) {
            return LabLine(ShowExampleProgram{i});
        }
        all += (i > 0 ? ", " : "") + language;
    }
    return base::Error{base::verbatim("Invalid language: expected one of " + all)};
}

/// Parses a playback command. Returns nullopt for any other command.
std::optional<session::LabCommand> parsePlayback(const Tokens& tokens) {
    const std::string& name = tokens.front();
    if (name == "run") {
        return session::ResumePlayback{};
    }
    if (name == "halt") {
        return session::PausePlayback{};
    }
    if (name == "undo") {
        return session::UndoAction{};
    }
    if (name == "redo") {
        return session::RedoAction{};
    }
    if (name == "speed") {
        return session::SetSpeed{parseNumberArgument(tokens, 1)};
    }
    if (name == "step") {
        const double count = std::clamp(parseNumberArgument(tokens, 1), 1.0, 1e6);
        return session::StepPlayback{session::StepPlayback::Unit::Event,
                                     static_cast<std::uint32_t>(count)};
    }
    return std::nullopt;
}

/// Returns true if the line should be parsed as a simulator script action, such as a fault. Some
/// command names exist both in scripts and in the interactive console of a node. These are treated
/// as console commands, except for `leave NODE`.
bool isScriptCommand(const Tokens& tokens) {
    constexpr std::array kSharedCommands{"leave", "join", "broadcast", "send", "key"};
    const bool isShared = std::find(kSharedCommands.begin(), kSharedCommands.end(),
                                    tokens.front()) != kSharedCommands.end();
    return !isShared || (tokens.front() == "leave" && tokens.size() > 1);
}

}  // namespace

base::Result<LabLine> parseLabLine(const std::string& line, const session::LabFrame& frame) {
    const Tokens tokens = splitTokens(line);
    if (tokens.empty()) {
        return base::Error{base::verbatim("empty command")};
    }
    if (tokens.front() == "nodes" && tokens.size() == 1) {
        return LabLine(ShowNodes{});
    }
    if (tokens.front() == "viewpoint") {
        return parseView(tokens, frame);
    }
    if (tokens.front() == "program") {
        return parseProgram(tokens, frame);
    }
    if (auto command = parsePlayback(tokens)) {
        return LabLine(*std::move(command));
    }
    std::string reason;
    if (isScriptCommand(tokens)) {
        if (auto action = sim::readAction(toScriptLine(tokens, frame))) {
            return LabLine(session::LabCommand(session::ApplyAction{*std::move(action)}));
        } else {
            reason = action.error();
        }
    }
    auto console = session::parseConsoleLine(line);
    if (!console) {
        return base::Error{reason.empty() ? console.error().phrase()
                                          : base::phrase("{0}; {1}", reason, console.error())};
    }
    return std::visit([](auto& parsed) { return LabLine(std::move(parsed)); }, *console);
}

}  // namespace swimscope::cli
