#include "engine/net/gated_streams.h"

#include <gtest/gtest.h>

#include "engine/net/limits.h"
#include "gate_support.h"

namespace swimscope::net {
namespace {

using std::chrono::milliseconds;

constexpr io::ExchangeId kOutbound{1};
constexpr io::ExchangeId kInbound{2};

class GatedStreamsTest : public testing::Test, protected GateFixture {
protected:
    void dial(base::Duration timeout = std::chrono::seconds(10)) {
        perform(io::OpenStream{kOutbound, peer, timeout});
    }
    void write(io::ExchangeId id, const std::string& text) {
        perform(io::SendOnStream{id, base::toBytes(text)});
    }
    void close(io::ExchangeId id) { perform(io::CloseStream{id}); }
    void opened() {
        machine.streamOpened(now, kOutbound);
        drain();
    }
    void accepted() {
        machine.streamAccepted(now, kInbound, peer);
        drain();
    }
};

TEST_F(GatedStreamsTest, OpenGatePassesExchange) {
    dial();
    opened();
    write(kOutbound, "hello");
    data(kOutbound, "answer");
    close(kOutbound);
    EXPECT_EQ(sockets, (Log{"dial", "write hello", "close"}));
    EXPECT_EQ(inner.inputs, (Log{"opened", "data answer"}));
    EXPECT_FALSE(machine.deadline());
}

TEST_F(GatedStreamsTest, DelaysSegmentsInOrder) {
    gate.streamDelay = milliseconds(50);
    dial();
    write(kOutbound, "one");
    gate.streamDelay = milliseconds(5);
    write(kOutbound, "two");
    close(kOutbound);
    advance(milliseconds(49));
    EXPECT_TRUE(sockets.empty());
    advance(milliseconds(1));
    EXPECT_EQ(sockets, (Log{"dial", "write one", "write two", "close"}));
}

TEST_F(GatedStreamsTest, DialTimesOutOnBlockedLink) {
    gate.streamDelay.reset();
    dial(milliseconds(900));
    advance(milliseconds(899));
    EXPECT_TRUE(inner.inputs.empty());
    advance(milliseconds(1));
    EXPECT_EQ(inner.inputs, Log{"failed Connection timed out"});
    EXPECT_TRUE(sockets.empty());
    EXPECT_FALSE(machine.deadline());
}

TEST_F(GatedStreamsTest, DeliversBlockedDataAfterRestore) {
    accepted();
    gate.streamDelay.reset();
    data(kInbound, "question");
    write(kInbound, "answer");
    advance(milliseconds(1000));
    EXPECT_EQ(inner.inputs, Log{"accepted"});
    gate.streamDelay = base::Duration{};
    advance(kGateRetry);
    EXPECT_EQ(inner.inputs, (Log{"accepted", "data question"}));
    EXPECT_EQ(sockets, Log{"write answer"});
}

TEST_F(GatedStreamsTest, CloseDiscardsBlockedData) {
    dial();
    opened();
    gate.streamDelay.reset();
    write(kOutbound, "lost");
    close(kOutbound);
    EXPECT_EQ(sockets, (Log{"dial", "close"}));
    EXPECT_FALSE(machine.deadline());
}

TEST_F(GatedStreamsTest, CloseCancelsBlockedDial) {
    gate.streamDelay.reset();
    dial();
    close(kOutbound);
    gate.streamDelay = base::Duration{};
    advance(milliseconds(20'000));
    EXPECT_TRUE(sockets.empty());
    EXPECT_TRUE(inner.inputs.empty());
}

TEST_F(GatedStreamsTest, ClosedStreamGetsNoInput) {
    accepted();
    gate.streamDelay = milliseconds(50);
    data(kInbound, "late");
    close(kInbound);
    advance(milliseconds(100));
    EXPECT_EQ(inner.inputs, Log{"accepted"});
    EXPECT_EQ(sockets, Log{"close"});
}

TEST_F(GatedStreamsTest, DeliversDataBeforeFailure) {
    accepted();
    gate.streamDelay = milliseconds(50);
    data(kInbound, "last words");
    machine.streamFailed(now, kInbound, {io::Failure::Reset, base::verbatim("reset")});
    advance(milliseconds(100));
    EXPECT_EQ(inner.inputs, (Log{"accepted", "data last words", "failed reset"}));
    EXPECT_FALSE(machine.deadline());
}

TEST_F(GatedStreamsTest, ResetsStreamOnOverflow) {
    accepted();
    machine.setPaused(now, true);
    const std::string large(1u << 20, 'x');
    for (std::size_t bytes = 0; bytes <= kMaxBufferedStreamBytes + large.size();
         bytes += large.size()) {
        data(kInbound, large);
    }
    EXPECT_EQ(sockets, Log{"close"});
    machine.setPaused(now, false);
    EXPECT_EQ(inner.inputs.back(), "failed receive buffer full (the process is not reading)");
}

}  // namespace
}  // namespace swimscope::net
