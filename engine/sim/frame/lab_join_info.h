#pragma once

#include <string>
#include <vector>

#include "engine/base/address.h"

namespace swimscope::sim {

/// A program that joins a lab, to be copied and started wherever the lab can be reached.
struct ExampleProgram {
    /// "Python"; of a program that is a command, its name: "Serf".
    std::string language;
    /// What to save the text as; empty for a command line.
    std::string file;
    std::string text;
};

/// How programs from outside join a live lab. Stays as it is while the lab runs.
struct LabJoinInfo {
    /// Of its first node.
    base::Endpoint address;
    std::string label;
    /// Whoever is in the network of that address can join; else programs on this computer alone.
    bool openToNetwork = false;
    /// None where a key is needed.
    std::vector<ExampleProgram> programs;
};

}  // namespace swimscope::sim
