#include "engine/simulator/lab/play/free_lab.h"

#include <algorithm>
#include <chrono>

#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/lab/limits.h"

namespace swimscope::lab {

namespace {

constexpr int kFreeLabNodes = 5;
constexpr int kMaxFreeLabSeed = 999'999;
/// Time for the four hops of an indirect probe, between the probe timeout and the end of the
/// period.
constexpr std::chrono::milliseconds kIndirectProbeTime{300};

int toWholeMilliseconds(base::Duration duration) {
    return static_cast<int>(duration / std::chrono::milliseconds(1));
}

const char* timingKeyword(swim::Timing timing) {
    if (timing == swim::Timing::Lan) {
        return "lan";
    }
    return timing == swim::Timing::Wan ? "wan" : "local";
}

/// Returns the parameters with the values of `cluster` as their defaults.
std::vector<FreeLabParameter> listClusterParameters(const sim::ClusterOptions& cluster) {
    const swim::Options& node = cluster.node;
    base::Phrase noGossip;
    if (sim::restrictToProtocol(node, cluster.protocol).gossipInterval == base::Duration()) {
        noGossip =
            base::phrase("This protocol only piggybacks updates, and sends no gossip packets");
    }
    return {
        {"nodes", base::phrase("Nodes"), 2, kMaxNodes, 1, static_cast<int>(cluster.nodes)},
        {"seed", base::phrase("Random seed"), 1, kMaxFreeLabSeed, 1,
         static_cast<int>(std::min<std::uint64_t>(cluster.seed, kMaxFreeLabSeed))},
        {"probeInterval", base::phrase("ProbeInterval (ms)"),
         toWholeMilliseconds(node.probeTimeout + kIndirectProbeTime), 30'000, 100,
         toWholeMilliseconds(node.probeInterval)},
        {"indirectChecks", base::phrase("IndirectChecks (helpers)"), 0, 10, 1,
         static_cast<int>(node.indirectChecks)},
        {"suspicionMult", base::phrase("SuspicionMult"), 1, 30, 1,
         static_cast<int>(node.suspicionMult)},
        {"gossipNodes", base::phrase("GossipNodes (fan-out)"), 1, 10, 1,
         static_cast<int>(node.gossipNodes), noGossip},
        {"gossipInterval", base::phrase("GossipInterval (ms)"), 50, 5'000, 50,
         toWholeMilliseconds(node.gossipInterval), noGossip},
        {"retransmitMult", base::phrase("RetransmitMult (4 in memberlist)"), 1, 10, 1,
         static_cast<int>(node.retransmitMult)},
    };
}

std::string formatParameterLine(const FreeLabParameter& parameter, int value) {
    const std::string key(parameter.key);
    const std::string line =
        key + " " + std::to_string(value) + (key.ends_with("Interval") ? "ms\n" : "\n");
    return parameter.isNodeOption() ? "option " + line : line;
}

base::Bytes numberMessage(const Run& run, const std::string& prefix) {
    const auto earlier = std::ranges::count_if(run.appliedActions(), [](const Action& action) {
        return std::holds_alternative<sim::BroadcastText>(action.fault) ||
               std::holds_alternative<sim::SendText>(action.fault);
    });
    return base::toBytes(prefix + std::to_string(earlier + 1));
}

}  // namespace

std::vector<FreeLabParameter> listFreeLabParameters(const FreeLabSettings& settings) {
    sim::ClusterOptions cluster;
    cluster.nodes = kFreeLabNodes;
    cluster.seed = 1;
    cluster.protocol = settings.protocol;
    cluster.node = swim::Options::preset(settings.timing);
    // Without gossip packets and push/pulls, a refutation with memberlist's four transmissions
    // often misses a node, and then no suspicion timeout is long enough. All protocols get the same
    // value, so that a comparison changes only the protocol.
    cluster.node.retransmitMult = 10;
    return listClusterParameters(cluster);
}

FreeLabSettings readFreeLabSettings(const sim::ClusterOptions& cluster) {
    FreeLabSettings settings{cluster.protocol};
    // A cluster does not store its preset, but each preset has a different probe timeout.
    for (const swim::Timing timing : {swim::Timing::Wan, swim::Timing::Local}) {
        if (swim::Options::preset(timing).probeTimeout == cluster.node.probeTimeout) {
            settings.timing = timing;
        }
    }
    for (const FreeLabParameter& parameter : listClusterParameters(cluster)) {
        settings.values.emplace(parameter.key, parameter.defaultValue);
    }
    return settings;
}

base::Result<Lesson> makeFreeLab(const FreeLabSettings& settings) {
    // The free lab has the latency of the lessons.
    std::string script = std::string("timing ") + timingKeyword(settings.timing) + "\nprotocol " +
                         std::string(sim::protocolKeyword(settings.protocol)) +
                         "\nshort-names\nstart converged\nlink latency 50ms\n";
    std::map<std::string, int> remaining = settings.values;
    // The disabled parameters apply if the run is repeated with another protocol.
    for (const FreeLabParameter& parameter : listFreeLabParameters(settings)) {
        const auto given = remaining.extract(std::string(parameter.key));
        const int value = given ? given.mapped() : parameter.defaultValue;
        if (value < parameter.minimum || value > parameter.maximum) {
            return base::Error{base::phrase("Invalid value for {0}: expected {1} to {2}",
                                            parameter.label, parameter.minimum, parameter.maximum)};
        }
        script += formatParameterLine(parameter, value);
    }
    if (!remaining.empty()) {
        return base::Error{base::phrase("Unknown parameter: {0}", remaining.begin()->first)};
    }
    return readLesson(script + "run 0s\n");
}

sim::ClusterOptions chooseExperimentCluster(const Run& run) {
    if (run.lesson().steps.empty()) {
        return run.cluster().options();
    }
    return makeFreeLab({run.protocol()})->script.cluster;
}

sim::Fault makeBroadcast(const Run& run, HostId host) {
    const bool hasStore = run.cluster().options().hasKeyValueStore;
    return sim::BroadcastText{host, numberMessage(run, hasStore ? "price=1" : "hi ")};
}

sim::Fault makeMessage(const Run& run, HostId from, HostId to, bool isReliable) {
    return sim::SendText{from, to, numberMessage(run, "hi "), isReliable};
}

}  // namespace swimscope::lab
