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

    std::string program() const { return std::string("swimscope-node ") + name; }
};

inline constexpr Subcommand kFetch{"peek", "Reads members' tables without joining."};
inline constexpr Subcommand kPoll{
    "sweep", "Reads the table of every member that any of them names, without joining."};
inline constexpr Subcommand kSampleGossip{
    "tap", "Pings members in turn and shows the gossip on their answers, without joining."};
inline constexpr Subcommand kConnectivity{
    "links", "Asks every member to ping every other, without joining."};
inline constexpr Subcommand kDoctor{"doctor", "Finds out why a contact fails."};
inline constexpr Subcommand kLab{"lab", "A cluster to learn on: simulated, or live on loopback."};
inline constexpr Subcommand kSimulate{"simulate", "A cluster of real nodes in virtual time."};
inline constexpr Subcommand kStudy{
    "study", "Experiments in simulation only: the papers', and our own diagnosis's."};

inline constexpr std::array<Subcommand, 8> kSubcommands{
    kFetch, kPoll, kSampleGossip, kConnectivity, kDoctor, kLab, kSimulate, kStudy};

}  // namespace swimscope::cli
