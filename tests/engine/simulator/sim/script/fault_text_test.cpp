#include "engine/simulator/sim/script/fault_text.h"

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

/// Parses a line and formats the resulting faults again.
std::string roundTrip(std::string_view line) {
    const HostNames names(9);
    TokenReader reader(line, names);
    std::string text;
    for (const Fault& fault : readFaults(reader)) {
        text += (text.empty() ? "" : "; ") + formatFault(fault, defaultHostName);
    }
    return reader.error() ? "error: " + reader.error()->english() : text;
}

TEST(FaultText, RoundTripsEveryFault) {
    for (const char* line : {
             "kill n-0001",
             "pause n-0002",
             "resume n-0002",
             "restart n-0003",
             "restart n-0003 new-address meta role=db  two",
             "restart n-0003 named web-2 advertising 127.0.0.1:7946",
             "leave n-0004",
             "leave n-0004 keep-running",
             "disable tcp n-0005",
             "disable gossip n-0005",
             "enable n-0005",
             "slow n-0005 500ms",
             "slow n-0005 1ms..20ms",
             "stutter n-0005 16s 64ms",
             "stall n-0005 2s 500ms",
             "mtu 1200 at n-0001",
             "rate-limit 1000 at n-0001 n-0002",
             "cut n-0001 n-0002",
             "cut n-0001 n-0002 one-way",
             "restore n-0001 n-0002",
             "partition n-0001 n-0002 | n-0003",
             "heal",
             "block udp",
             "block sends at n-0002",
             "block tcp at n-0001",
             "unblock udp at n-0001 n-0002",
             "loss 5%",
             "loss 12.5% at n-0001",
             "latency 5ms~40% at n-0001 n-0002",
             "duplicate 1%",
             "reorder 10% by 20ms at n-0003",
             "add",
             "add newcomer",
             "add twin named n-0003",
             "join n-0001",
             "join n-0001 through n-0002 n-0003",
             "broadcast n-0001 hello there",
             "send n-0001 n-0002 a letter",
             "send-udp n-0001 n-0002 a card",
             "meta n-0001 role=web",
             "key add n-0001 00112233445566778899aabbccddeeff",
             "key use n-0001 00112233445566778899aabbccddeeff",
             "key remove n-0001 00112233445566778899aabbccddeeff",
         }) {
        EXPECT_EQ(roundTrip(line), line);
    }
}

/// Returns a number up to `max` with a random count of digits and of trailing zeros.
std::uint64_t drawMagnitude(base::Random& random, std::uint64_t max) {
    std::uint64_t number = random.nextBelow((max >> random.nextBelow(50)) + 1);
    for (std::uint64_t unit = 10; unit <= number && random.nextBelow(4) > 0; unit *= 10) {
        number -= number % unit;
    }
    return number;
}

template <typename Type>
Type writeAndRead(const Type& fault) {
    const std::string line = formatFault(fault, defaultHostName);
    const HostNames names(9);
    TokenReader reader(line, names);
    const std::vector<Fault> faults = readFaults(reader);
    EXPECT_FALSE(reader.error()) << line;
    return std::get<Type>(faults.at(0));
}

TEST(FaultText, RoundTripsRandomValues) {
    for (std::uint64_t seed = 1; seed <= 2000 && !HasFailure(); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        base::Random random(seed);
        const auto drawDuration = [&random] {
            return base::Duration(drawMagnitude(random, base::Duration(1000h).count()));
        };
        const double share = static_cast<double>(drawMagnitude(random, 100'000'000'000)) / 1e11;
        const SetReorder reorder{{}, share, drawDuration()};
        EXPECT_EQ(writeAndRead(reorder).probability, share);
        EXPECT_EQ(writeAndRead(reorder).maxDelay, reorder.maxDelay);
        const SetRateLimit limit{{}, drawMagnitude(random, UINT64_MAX - 1)};
        EXPECT_EQ(writeAndRead(limit).bytesPerSecond, limit.bytesPerSecond);
        const base::Duration delay = drawDuration();
        const auto sigma = static_cast<std::uint32_t>(random.nextBelow(101));
        for (const Latency& latency :
             {Latency::constant(delay), Latency::uniform(delay, drawDuration()),
              Latency::lognormal(delay, sigma)}) {
            const Latency read = writeAndRead(Slow{1, latency}).delay;
            EXPECT_EQ(read.shape(), latency.shape());
            EXPECT_EQ(read.low(), latency.low());
            EXPECT_EQ(read.high(), latency.high());
            EXPECT_EQ(read.sigmaPercent(), latency.sigmaPercent());
        }
    }
}

TEST(FaultText, ExpandsMultipleHosts) {
    EXPECT_EQ(roundTrip("kill n-0001..n-0003"), "kill n-0001; kill n-0002; kill n-0003");
    EXPECT_EQ(roundTrip("steady n-0001"), "slow n-0001 0s; stutter n-0001 0s 0s");
}

TEST(FaultText, ReportsParseErrors) {
    EXPECT_EQ(roundTrip("explode n-0001"), "error: unknown action \"explode\"");
    EXPECT_EQ(roundTrip("kill"), "error: unexpected end of line: expected a node name");
    EXPECT_EQ(roundTrip("cut n-0001"), "error: unexpected end of line: expected a node name");
    EXPECT_EQ(roundTrip("slow n-0001 fast"),
              "error: invalid latency \"fast\": expected a value such as 5ms, 1ms..5ms or 5ms~40%");
    EXPECT_EQ(roundTrip("heal now"), "error: unexpected argument \"now\"");
    EXPECT_EQ(roundTrip("key lose n-0001 00"),
              "error: expected \"add\", \"use\" or \"remove\" after \"key\"");
}

TEST(FaultText, KeepsNanosecondPrecision) {
    EXPECT_EQ(formatScriptDuration(90s), "90s");
    EXPECT_EQ(formatScriptDuration(1500ms), "1500ms");
    EXPECT_EQ(formatScriptDuration(1001ns), "1001ns");
    EXPECT_EQ(formatScriptDuration(0ns), "0s");
}

}  // namespace
}  // namespace swimscope::sim
