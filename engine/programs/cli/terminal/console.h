#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/common/base/result.h"
#include "engine/monitor/session/command.h"
#include "engine/payload/schema.h"

namespace swimscope::cli {

/// Console commands that the GUI or CLI handles itself instead of submitting them to the session.
struct HelpRequest {
    /// The argument of "help COMMAND", or empty.
    std::string command;
};
struct QuitRequest {};
using ConsoleLine = std::variant<session::SessionCommand, HelpRequest, QuitRequest>;

/// Parses one console line; helpText() describes the grammar. An error states what was expected.
/// Double quotes group words, and `\"` and `\\` are escapes inside them.
base::Result<ConsoleLine> parseConsoleLine(std::string_view line,
                                           const payload::SchemaRef& schema = {});

/// Returns the usage and a short description of every console command.
std::string helpText();

/// Converts a phrase to the language of the front end.
using PhraseRenderer = std::function<std::string(const base::Phrase&)>;

/// Returns the help for an interactive console. Unless `request` names a known command, the help is
/// an overview that fits on one screen.
std::string formatHelp(const HelpRequest& request,
                       const PhraseRenderer& render = &base::Phrase::english);

/// Candidates that can replace the line from byte offset `from` onward. They are quoted where
/// necessary.
struct Completion {
    std::size_t from = 0;
    std::vector<std::string> candidates;
};

/// Completes the last word of the line, which may be empty. Candidates are command names, options
/// and the given node names.
Completion completeConsoleLine(std::string_view line, const std::vector<std::string>& nodeNames);

}  // namespace swimscope::cli
