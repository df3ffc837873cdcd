#include "engine/monitor/poller/doctor/endpoint_checker.h"

#include <gtest/gtest.h>

#include "engine/monitor/poller/limits.h"
#include "tests/support/scripted_peer.h"

namespace swimscope::poller {
namespace {

using test::FakeMember;
using test::ScriptedPeer;

constexpr const char* kTargetAddress = "10.0.0.1:7946";

TEST(EndpointChecker, EmitsOneResultPerCommand) {
    ScriptedPeer peer;
    FakeMember member;
    member.attachTo(peer);
    ASSERT_TRUE(peer.checkEndpoint(kTargetAddress));
    std::size_t results = 0;
    for (const PollerEvent& event : peer.events) {
        const auto* result = std::get_if<PollerResult>(&event);
        results += result != nullptr && result->id == 1 && result->final && result->ok;
    }
    EXPECT_EQ(results, 1u);
    EXPECT_FALSE(peer.poller.deadline()) << "no timer is pending";
}

TEST(EndpointChecker, StopCompletesPendingChecks) {
    ScriptedPeer peer;
    peer.command(1, CheckEndpoint{kTargetAddress, ""});
    peer.command(2, StopPolling{});
    std::size_t results = 0;
    for (const PollerEvent& event : peer.events) {
        results += std::holds_alternative<PollerResult>(event);
    }
    EXPECT_EQ(results, 2u);
    EXPECT_FALSE(peer.poller.deadline());
}

TEST(EndpointChecker, RejectsTooManyConcurrentChecks) {
    ScriptedPeer peer;
    for (PollerCommandId id = 1; id <= kMaxEndpointChecks + 1; ++id) {
        peer.command(id, CheckEndpoint{kTargetAddress, ""});
    }
    const auto* result = std::get_if<PollerResult>(&peer.events.back());
    ASSERT_NE(result, nullptr);
    EXPECT_EQ(result->id, kMaxEndpointChecks + 1);
    EXPECT_FALSE(result->ok);
}

}  // namespace
}  // namespace swimscope::poller
