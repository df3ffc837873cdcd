#pragma once

#include <array>
#include <string>

namespace swimscope::cli {

/// A subcommand of swimscope-node, selected by the first argument. Without one, the program runs a
/// node.
struct Subcommand {
    const char* name;
    /// One-sentence description for the program's help and the subcommand's help.
    const char* description;

    std::string programName() const { return std::string("swimscope-node ") + name; }
};

inline constexpr Subcommand kMembers{"members", "Print the member list of one or more nodes."};
inline constexpr Subcommand kStatus{"status", "Show the state of all nodes and diagnose problems."};
inline constexpr Subcommand kConnectivity{"connectivity",
                                          "Measure connectivity between all pairs of nodes."};
inline constexpr Subcommand kDoctor{"doctor",
                                    "Diagnose why an address cannot be polled or joined."};
inline constexpr Subcommand kJoin{"join", "Join a cluster as a node and read console commands."};
inline constexpr Subcommand kSend{"send", "Send a message, a broadcast or a user event."};
inline constexpr Subcommand kServe{"serve",
                                   "Monitor clusters unattended and serve Prometheus metrics."};
inline constexpr Subcommand kReplay{"replay",
                                    "Print the events in a recording or a packet capture."};
inline constexpr Subcommand kReport{"report", "Write an HTML incident report from a recording."};
inline constexpr Subcommand kSimulate{"simulate", "Simulate a cluster in virtual time."};
/// Internal, so the help and the completion omit it.
inline constexpr Subcommand kStream{"stream", "Run the engine for a session that uses --via."};

inline constexpr std::array<Subcommand, 10> kSubcommands{
    kMembers, kStatus, kConnectivity, kDoctor, kJoin, kSend, kServe, kReplay, kReport, kSimulate};

inline constexpr const char* kProgramDescription =
    "Run a headless memberlist node, or inspect a cluster without joining it.";

/// Returns the usage line, the commands and the examples.
std::string formatProgramUsage();
/// Returns the output of --help and of a run without arguments. It fits 80 by 24 characters.
std::string formatProgramOverview();
/// Returns the error for a word that was not accepted as a command, with a suggestion if possible.
std::string formatCommandError(const std::string& word);

}  // namespace swimscope::cli
