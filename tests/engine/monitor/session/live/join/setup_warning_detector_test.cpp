#include "engine/monitor/session/live/join/setup_warning_detector.h"

#include <memory>

#include <gtest/gtest.h>

#include "engine/node/wire/limits.h"

namespace swimscope::session {
namespace {

swim::Member memberAt(const std::string& name, std::string_view address) {
    return {
        swim::Identity::create({name, *base::Endpoint::parse(address)}), 1, swim::State::Alive, {}};
}

swim::NodeJoined joined(const std::string& name, std::string_view address) {
    return {memberAt(name, address)};
}

bool containsText(const std::optional<base::Phrase>& message, std::string_view part) {
    return message && message->english().find(part) != std::string::npos;
}

TEST(SetupWarnings, WarnsOnceAboutLocalLoopback) {
    SetupWarningDetector warnings(*base::Endpoint::parse("127.0.0.1:7946"));
    EXPECT_FALSE(warnings.onEvent(joined("a", "127.0.0.2:7946")));
    EXPECT_TRUE(containsText(warnings.onEvent(joined("b", "10.0.0.2:7946")),
                             "cannot reach unless it runs on this host"));
    EXPECT_FALSE(warnings.onEvent(joined("c", "10.0.0.3:7946")));
}

TEST(SetupWarnings, WarnsOnceAboutPeerLoopback) {
    SetupWarningDetector warnings(*base::Endpoint::parse("10.0.0.1:7946"));
    EXPECT_FALSE(warnings.onEvent(joined("us", "10.0.0.1:7946")));
    EXPECT_FALSE(warnings.onEvent(joined("a", "10.0.0.2:7946")));
    EXPECT_TRUE(containsText(warnings.onEvent(joined("b", "[::1]:7946")), "loopback address ::1"));
    EXPECT_FALSE(warnings.onEvent(joined("c", "127.0.0.1:7946")));
}

TEST(SetupWarnings, WarnsAboutUnspecifiedAddress) {
    SetupWarningDetector warnings(*base::Endpoint::parse("10.0.0.1:7946"));
    EXPECT_TRUE(containsText(warnings.onEvent(joined("b", "0.0.0.0:7946")),
                             "b advertises the wildcard address 0.0.0.0"));
    EXPECT_FALSE(warnings.onEvent(joined("c", "[::]:7946"))) << "the warning is not repeated";
}

TEST(SetupWarnings, WarnsAboutUnrefutableSuspicion) {
    SetupWarningDetector warnings(*base::Endpoint::parse("10.0.0.1:7946"));
    swim::Member member = memberAt("b", "10.0.0.2:7946");
    EXPECT_FALSE(warnings.onEvent(swim::NodeDied{member, "c"}));
    member.incarnation = 4294967295;
    EXPECT_TRUE(containsText(warnings.onEvent(swim::NodeDied{member, "c"}),
                             "b is suspected at the maximum incarnation (4294967295)"));
    EXPECT_FALSE(warnings.onEvent(swim::NodeDied{member, "c"})) << "the warning is not repeated";
    EXPECT_FALSE(warnings.onEvent(swim::SelfRefuted{7, "c"}));
    EXPECT_TRUE(containsText(warnings.onEvent(swim::SelfRefuted{0, "c"}), "cannot be refuted"));
    SetupWarningDetector forged(*base::Endpoint::parse("10.0.0.1:7946"));
    EXPECT_TRUE(containsText(forged.onEvent(swim::SelfRefuted{0, ""}),
                             "Received an alive message for the local node"));
}

TEST(SetupWarnings, WarnsOnceAboutLargeState) {
    SetupWarningDetector warnings(*base::Endpoint::parse("10.0.0.1:7946"));
    swim::Counters counters;
    counters.sizeLocal = wire::kMaxEncryptedStream / 2;
    EXPECT_FALSE(warnings.onMetrics(counters, 0));
    counters.sizeRemote = wire::kMaxEncryptedStream * 6 / 10 + 1;
    EXPECT_TRUE(containsText(warnings.onMetrics(counters, 0), "12 MiB"));
    EXPECT_FALSE(warnings.onMetrics(counters, 0));
}

TEST(SetupWarnings, WarnsOnceAboutDroppedPackets) {
    SetupWarningDetector warnings(*base::Endpoint::parse("10.0.0.1:7946"));
    EXPECT_TRUE(containsText(warnings.onMetrics({}, 3), "3 incoming UDP packets"));
    EXPECT_FALSE(warnings.onMetrics({}, 4));
}

}  // namespace
}  // namespace swimscope::session
