#include "engine/session/demo/demo_echo.h"

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

class DemoEchoTest : public testing::Test {
protected:
    using Responders = DemoEcho::Responders;

    DemoEchoTest() { message.bytes = base::toBytes(std::string_view("hello")); }

    Responders receive(int milliseconds, const std::string& node) {
        const base::Instant now(std::chrono::milliseconds{milliseconds});
        return m_echo.handleMessage(now, node, message).responders;
    }

    app_protocols::AppMessage message;

private:
    DemoEcho m_echo{std::chrono::seconds(1)};
};

TEST_F(DemoEchoTest, RawBroadcastIsReturnedAgainAfterTheCopyWindow) {
    for (const int start : {0, 1000}) {
        EXPECT_EQ(receive(start, "a"), Responders::Receiver);
        EXPECT_EQ(receive(start + 1, "a"), Responders::None);
        EXPECT_EQ(receive(start + 2, "b"), Responders::Others);
        EXPECT_EQ(receive(start + 200, "c"), Responders::None);
    }
}

TEST_F(DemoEchoTest, LateCopyOfAnEnvelopeGetsNoEcho) {
    message.id = "01";
    EXPECT_EQ(receive(0, "a"), Responders::Receiver);
    EXPECT_EQ(receive(1, "b"), Responders::Others);
    EXPECT_EQ(receive(60'000, "c"), Responders::None);
}

TEST_F(DemoEchoTest, EchoGetsNoEcho) {
    message.bytes = base::toBytes(std::string_view("echo: hello"));
    EXPECT_EQ(receive(0, "a"), Responders::None);
}

}  // namespace
}  // namespace swimscope::session
