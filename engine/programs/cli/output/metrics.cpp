#include "engine/programs/cli/output/metrics.h"

#include "engine/common/base/time.h"

namespace swimscope::cli {

namespace {

void addTimings(std::vector<NamedMetric>& list, const std::string& name,
                const swim::DurationStats& timings) {
    const double total = base::toMilliseconds(timings.total);
    const auto count = static_cast<double>(timings.count);
    list.push_back({name + ".count", count});
    list.push_back({name + ".meanMs", timings.count == 0 ? 0 : total / count, true});
    list.push_back({name + ".maxMs", base::toMilliseconds(timings.max), true});
}

}  // namespace

std::vector<NamedMetric> listMetrics(const events::NodeMetrics& metrics) {
    const swim::Counters& c = metrics.counters;
    std::vector<NamedMetric> list;
    const auto add = [&](const char* name, std::uint64_t value) {
        list.push_back({name, static_cast<double>(value)});
    };
    add("tcp.accept", c.streamsIn);
    add("tcp.connect", c.streamsOut);
    add("tcp.sent", c.streamBytesOut);
    add("tcp.received", c.streamBytesIn);
    add("udp.sent", c.bytesOut);
    add("udp.received", c.bytesIn);
    add("udp.packetsSent", c.packetsOut);
    add("udp.packetsReceived", c.packetsIn);
    add("udp.lost", metrics.lost);
    for (std::size_t i = 0; i < metrics.members.size(); ++i) {
        const std::string state = swim::stateName(static_cast<swim::State>(i));
        list.push_back({"node.instances." + state, static_cast<double>(metrics.members[i])});
    }
    add("size.local", c.sizeLocal);
    add("size.remote", c.sizeRemote);
    add("health.score", c.health);
    add("degraded.probe", c.probesDegraded);
    add("degraded.timeout", c.timeoutsDegraded);
    add("msg.alive", c.aliveApplied);
    add("msg.suspect", c.suspectApplied);
    add("msg.dead", c.deadApplied);
    add("msg.duplicate", c.duplicates);
    add("msg.rejected", c.rejected);
    add("msg.misdirectedPings", c.misdirectedPings);
    add("refutations", c.refutations);
    add("queue.broadcasts", c.queued);
    addTimings(list, "probeNode", c.probeTimes);
    add("probeNode.failed", c.probesFailed);
    add("gossip.count", c.gossipRounds);
    addTimings(list, "pushPullNode", c.pushPullTimes);
    add("pushPullNode.refused", c.pushPullsRefused);
    add("events.dropped", metrics.dropped);
    return list;
}

}  // namespace swimscope::cli
