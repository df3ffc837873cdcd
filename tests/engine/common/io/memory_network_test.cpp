#include "engine/common/io/memory_network.h"

#include <gtest/gtest.h>

namespace swimscope::io {
namespace {

using namespace std::chrono_literals;

/// State machine that ticks once per second and ignores all input.
struct Ticker final : StateMachine {
    void datagram(base::Instant, const base::Endpoint&, base::BytesView) override {}
    void datagramFailed(base::Instant, const base::Endpoint&, const NetworkError&) override {}
    void streamOpened(base::Instant, ExchangeId) override {}
    void streamAccepted(base::Instant, ExchangeId, const base::Endpoint&) override {}
    void streamData(base::Instant, ExchangeId, base::BytesView) override {}
    void streamEnded(base::Instant, ExchangeId) override {}
    void streamFailed(base::Instant, ExchangeId, const NetworkError&) override {}
    void resolved(base::Instant, ResolveId, std::span<const base::Endpoint>,
                  const base::LocalizedText&) override {}
    void expire(base::Instant now) override {
        due = now + 1s;
        ++ticks;
    }
    std::optional<base::Instant> deadline() const override { return due; }
    void takeActions(std::vector<Action>& out) override { out.clear(); }

    base::Instant due;
    int ticks = 0;
};

TEST(MemoryNetwork, AcceptsMaxTimeoutAndEmptyCallback) {
    MemoryNetwork network(1);
    Ticker ticker;
    network.attach({base::IpAddress::v4(10, 0, 0, 1), 7946}, ticker, {});
    EXPECT_TRUE(network.runUntil([&] { return ticker.ticks == 10; }, base::Duration::max()));
}

TEST(MemoryNetwork, TimeIsMonotonic) {
    MemoryNetwork network(1);
    for (const base::Duration duration : {base::Duration::min(), base::Duration(-1s),
                                          base::Duration::max(), base::Duration::max()}) {
        const base::Instant before = network.now();
        network.run(duration);
        EXPECT_GE(network.now(), before);
    }
}

}  // namespace
}  // namespace swimscope::io
