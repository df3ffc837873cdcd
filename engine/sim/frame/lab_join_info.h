#pragma once

#include <string>
#include <vector>

#include "engine/base/address.h"

namespace swimscope::sim {

/// An example program that joins a lab. It can be copied to any host that can reach the lab.
struct ExampleProgram {
    /// The language, such as "Python", or the product name for a command line, such as "Serf".
    std::string language;
    /// Suggested file name; empty for a command line.
    std::string file;
    std::string text;
};

/// Information that external nodes need to join a live lab. It does not change while the lab runs.
struct LabJoinInfo {
    /// Address of the lab's first node.
    base::Endpoint address;
    std::string label;
    /// True if other hosts on the same network as `address` can join. Otherwise only programs on
    /// this host can join.
    bool openToNetwork = false;
    /// Example programs that join the lab. The examples are not set up for encryption, so the list
    /// is empty if the lab requires a key.
    std::vector<ExampleProgram> programs;
};

}  // namespace swimscope::sim
