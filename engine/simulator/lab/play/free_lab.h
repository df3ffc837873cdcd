#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/simulator/lab/run/run.h"

namespace swimscope::lab {

/// A number that the user chooses for a free lab. Intervals are in milliseconds.
struct FreeLabParameter {
    /// "nodes", "seed", or the name of a node option in a script.
    std::string_view key;
    base::Phrase label;
    int minimum = 0;
    int maximum = 0;
    /// The increment of an input field. The values in between are valid too.
    int step = 1;
    int defaultValue = 0;
    /// Empty if the protocol uses the parameter.
    base::Phrase disabledReason = {};

    /// Returns true if the timing preset determines the default.
    bool isNodeOption() const { return key != "nodes" && key != "seed"; }
};

struct FreeLabSettings {
    sim::Protocol protocol = sim::Protocol::Swim;
    swim::Timing timing = swim::Timing::Lan;
    /// By FreeLabParameter::key. A missing parameter has its default.
    std::map<std::string, int> values = {};
};

/// Returns the parameters in the order of a form. Ignores `settings.values`.
std::vector<FreeLabParameter> listFreeLabParameters(const FreeLabSettings& settings);
/// Returns the settings of an existing cluster. Its values can be out of range.
FreeLabSettings readFreeLabSettings(const sim::ClusterOptions& cluster);
/// Returns a lesson without steps. Fails if a key is unknown or a value is out of range.
base::Result<Lesson> makeFreeLab(const FreeLabSettings& settings = {});

/// Returns the cluster for an experiment that starts from a free lab. A lesson's options are tuned
/// for its story, so its lab contributes only the protocol.
sim::ClusterOptions chooseExperimentCluster(const Run& run);

/// These number the text, which distinguishes its receivers from those of earlier messages.
sim::Fault makeBroadcast(const Run& run, HostId host);
sim::Fault makeMessage(const Run& run, HostId from, HostId to, bool isReliable);

}  // namespace swimscope::lab
