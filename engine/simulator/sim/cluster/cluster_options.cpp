#include "engine/simulator/sim/cluster/cluster_options.h"

#include <cstdio>

namespace swimscope::sim {

std::string defaultHostName(HostId id) {
    char text[16];
    std::snprintf(text, sizeof text, "n-%04u", static_cast<unsigned>(id));
    return text;
}

swim::Options ClusterOptions::defaultNodeOptions(swim::Timing timing) {
    swim::Options options = swim::Options::preset(timing);
    options.enableCompression = false;
    return options;
}

}  // namespace swimscope::sim
