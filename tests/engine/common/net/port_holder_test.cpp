#include "engine/common/net/port_holder.h"

#include <optional>

#include <gtest/gtest.h>

#include "engine/common/net/sockets.h"
#include "tests/engine/common/net/run_until.h"

namespace swimscope::net {
namespace {

TEST(PortHolder, ReservesPortUntilDestroyed) {
    Loop loop;
    auto sockets = Sockets::bind(loop, kAnyLoopbackPort);
    ASSERT_TRUE(sockets);
    const base::Endpoint at = (*sockets)->localEndpoint();
    sockets->reset();
    std::optional<PortHolder> holder(std::in_place, loop, at);
    const auto taken = Sockets::bind(loop, at);
    ASSERT_FALSE(taken);
    EXPECT_EQ(taken.error().text, "Cannot listen on " + at.toString() + ": address already in use");
    holder.reset();
    EXPECT_TRUE(Sockets::bind(loop, at));
}

TEST(PortHolder, IgnoresPortInUse) {
    Loop loop;
    const auto sockets = Sockets::bind(loop, kAnyLoopbackPort);
    ASSERT_TRUE(sockets);
    const PortHolder holder(loop, (*sockets)->localEndpoint());
    EXPECT_FALSE(Sockets::bind(loop, (*sockets)->localEndpoint()));
}

}  // namespace
}  // namespace swimscope::net
