#include <gtest/gtest.h>

#include "engine/sim/timeline/lab_action.h"
#include "tests/engine/session/lab/live_lab_harness.h"
#include "tests/engine/session/live/session_harness.h"

namespace swimscope::session {
namespace {

TEST(MessageEcho, RepliesToSenderThatReceiverDoesNotList) {
    LabSettings settings = liveLabSettings(2);
    settings.echo = true;
    settings.options["probeInterval"] = "10m";
    LiveLabHarness lab(settings);
    ASSERT_TRUE(lab.awaitConverged(2));
    // Neither n-0001 nor the sender gossips the join to n-0002.
    ASSERT_TRUE(lab.control(ApplyAction{*sim::readAction("cut n-0001 n-0002")}).ok);
    LiveSettings outsider = memberSettings("outsider");
    outsider.seeds = {lab.lab->frame()->joinInfo->address.toString()};
    outsider.tuneNode = [](swim::Options& node) { node.gossipInterval = node.probeInterval = {}; };
    SessionHarness sender(outsider);
    ASSERT_TRUE(sender.awaitNode<swim::NodeJoined>("n-0002"));
    ASSERT_TRUE(lab.eventually([](const LabFrame& frame) { return frame.nodes.size() == 3; }));
    for (const bool envelope : {false, true}) {
        sender.submit(
            SendCommand{.node = "n-0002", .payload = base::toBytes("hello"), .envelope = envelope});
        EXPECT_TRUE(sender.awaitEvent<apps::AppMessage>([&](const apps::AppMessage& message) {
            return base::asText(message.bytes) == "echo: hello" && message.hasEnvelope == envelope;
        }));
    }
}

}  // namespace
}  // namespace swimscope::session
