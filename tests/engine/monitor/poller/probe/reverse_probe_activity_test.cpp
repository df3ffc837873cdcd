#include "engine/monitor/poller/probe/reverse_probe_activity.h"

#include <algorithm>
#include <regex>
#include <set>

#include <gtest/gtest.h>

#include "engine/node/wire/message_codec.h"
#include "tests/support/polled_cluster.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;
using test::convergedCluster;
using test::PolledCluster;

PollerOptions reverseProbeOptions() {
    PollerOptions options;
    options.self = test::kPollerAddress;
    return options;
}

PollerCommandId startReverseProbes(PolledCluster& polled) {
    polled.run(FetchMembers{polled.addressOf(sim::HostId{1})});
    return polled.command(RunReverseProbes{2s});
}

TEST(ReverseProbe, ReportsNameAddressAndProbeRate) {
    PolledCluster polled(convergedCluster(4), reverseProbeOptions());
    startReverseProbes(polled);
    polled.cluster.runFor(30s);
    std::set<std::string> names;
    for (const ReverseProbeReceived& probe : polled.all<ReverseProbeReceived>()) {
        names.insert(probe.node);
        EXPECT_EQ(probe.advertisedName, probe.node);
        EXPECT_EQ(probe.advertisedAddress, probe.source);
        EXPECT_FALSE(probe.restarted);
        ASSERT_TRUE(probe.probeTimeout);
        EXPECT_NEAR(base::toMilliseconds(*probe.probeTimeout), 500, 5) << "LAN preset";
    }
    EXPECT_EQ(names.size(), 4u);
    const auto last = polled.all<ReverseProbeReceived>().back();
    ASSERT_TRUE(last.probeCount);
    EXPECT_GE(last.probeCount->perSecond(), 0.4);
    EXPECT_LE(last.probeCount->perSecond(), 1.6);
}

TEST(ReverseProbe, ExcludesRequestedPingsFromProbeRate) {
    PolledCluster polled(convergedCluster(3), reverseProbeOptions());
    startReverseProbes(polled);
    polled.command(SampleLinks{});
    polled.cluster.runFor(40s);
    double sum = 0;
    double count = 0;
    for (const ReverseProbeReceived& probe : polled.all<ReverseProbeReceived>()) {
        sum += probe.probeCount ? probe.probeCount->perSecond() : 0;
        count += probe.probeCount ? 1 : 0;
    }
    ASSERT_GT(count, 5);
    EXPECT_GE(sum / count, 0.7);
    EXPECT_LE(sum / count, 1.3) << "the LAN preset probes once per second";
}

TEST(ReverseProbe, DetectsRestart) {
    PolledCluster polled(convergedCluster(3), reverseProbeOptions());
    startReverseProbes(polled);
    polled.cluster.runFor(30s);
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{sim::HostId{2}}));
    ASSERT_TRUE(polled.cluster.apply(sim::Restart{sim::HostId{2}, false, {}}));
    const std::string name = sim::defaultHostName(sim::HostId{2});
    EXPECT_TRUE(polled.cluster.runUntil(
        [&] {
            const auto all = polled.all<ReverseProbeReceived>();
            return std::any_of(all.begin(), all.end(), [&](const ReverseProbeReceived& probe) {
                return probe.node == name && probe.restarted;
            });
        },
        30s));
}

TEST(ReverseProbe, RandomSequenceNumbersShowNoRestartOrProbeRate) {
    // The node's own pings go to an unused address, and the test sends others in their place.
    PollerOptions options;
    options.self = *base::Endpoint::parse("198.51.100.7:7946");
    PolledCluster polled(convergedCluster(1), options);
    std::string token;
    polled.spy.onAction = [&token](const io::Action& action) {
        if (const auto* packet = std::get_if<io::SendDatagram>(&action)) {
            const std::string text(packet->bytes.begin(), packet->bytes.end());
            std::smatch match;
            if (std::regex_search(text, match, std::regex("swimscope-pulse-[0-9]+"))) {
                token = match.str();
            }
        }
    };
    startReverseProbes(polled);
    for (const std::uint32_t seqNo : {2'900'000'000U, 70'000'000U, 1'300'000'000U}) {
        ASSERT_TRUE(polled.cluster.runUntil([&token] { return !token.empty(); }, 30s));
        wire::Ping ping;
        ping.seqNo = seqNo;
        ping.node = token;
        polled.poller().datagram(polled.cluster.now(), polled.cluster.host(1).address(),
                                 wire::encoded(ping));
        token.clear();
    }
    polled.cluster.runFor(10s);
    ASSERT_EQ(polled.all<ReverseProbeReceived>().size(), 3u);
    for (const ReverseProbeReceived& probe : polled.all<ReverseProbeReceived>()) {
        EXPECT_FALSE(probe.restarted);
        EXPECT_FALSE(probe.probeCount);
    }
}

TEST(ReverseProbe, FailsWithoutLocalAddress) {
    PolledCluster polled(convergedCluster(3));
    const auto result = polled.run(RunReverseProbes{});
    ASSERT_TRUE(result);
    EXPECT_FALSE(result->ok);
    EXPECT_NE(result->text.find("address"), std::string::npos);
}

TEST(ReverseProbe, WarnsOnceIfNoPingArrives) {
    PollerOptions options;
    options.self = *base::Endpoint::parse("198.51.100.7:7946");
    PolledCluster polled(convergedCluster(3), options);
    const PollerCommandId id = startReverseProbes(polled);
    polled.cluster.runFor(60s);
    EXPECT_TRUE(polled.all<ReverseProbeReceived>().empty());
    const auto results = polled.all<PollerResult>();
    EXPECT_EQ(std::count_if(results.begin(), results.end(),
                            [&](const PollerResult& result) {
                                return result.id == id && !result.final && !result.ok;
                            }),
              1);
}

}  // namespace
}  // namespace swimscope::poller
