#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/monitor/poller/limits.h"
#include "engine/monitor/poller/poller.h"
#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/support/heap_meter.h"
#include "tests/support/securities.h"

/// Tests that malicious peers cause only bounded memory use, bounded delay and one readable error.
namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t kMiB = std::size_t{1} << 20;
const base::Endpoint kHostileAddress{base::IpAddress::v4(10, 0, 0, 66), 7946};

/// Runs a poller against a peer whose responses are fully controlled by the test.
class HostilePeer {
public:
    explicit HostilePeer(std::vector<base::Bytes> keys = {},
                         PollerCommand command = FetchMembers{"10.0.0.66"},
                         const PollerOptions& options = {})
        : m_poller(options, test::makeSecurity(keys), /*seed=*/1) {
        m_poller.submitCommand(m_now, 1, std::move(command));
        drain();
        test::g_heap.peak = test::g_heap.current;
        m_before = test::g_heap.current;
    }

    /// Sends bytes to the poller. Returns false once the poller has closed the stream.
    bool feed(base::BytesView bytes) {
        if (!m_stream) {
            return false;
        }
        m_fed += bytes.size();
        m_poller.streamData(m_now, *m_stream, bytes);
        drain();
        return m_stream.has_value();
    }
    void close() {
        if (m_stream) {
            const auto stream = *std::exchange(m_stream, std::nullopt);
            m_poller.streamEnded(m_now, stream);
            drain();
        }
    }
    void reset() {
        if (m_stream) {
            const auto stream = *std::exchange(m_stream, std::nullopt);
            m_poller.streamFailed(m_now, stream,
                                  {io::Failure::Reset, base::verbatim("connection reset by peer")});
            drain();
        }
    }
    void wait(base::Duration time) {
        m_now += time;
        m_poller.expire(m_now);
        drain();
    }
    /// Advances time without responding until the poller emits its final result.
    void runUntilDone() {
        for (int i = 0; i < 200 && !m_result; ++i) {
            const auto due = m_poller.deadline();
            if (!due) {
                break;
            }
            m_now = std::max(m_now, *due);
            m_poller.expire(m_now);
            drain();
        }
    }

    bool isDone() const { return m_result.has_value(); }
    const PollerResult& result() const { return *m_result; }
    const MemberViewRef& view() const { return m_view; }
    const base::LocalizedText& reason() const { return m_reason; }
    base::Duration elapsed() const { return m_now - base::Instant{}; }
    std::size_t streams() const { return m_streams; }
    std::size_t fed() const { return m_fed; }
    /// Returns the peak heap growth in bytes since the start of the fetch.
    std::size_t peakMemory() const { return test::g_heap.peak - m_before; }
    Poller& poller() { return m_poller; }

private:
    void drain() {
        std::vector<io::Action> actions;
        do {
            m_poller.takeActions(actions);
            for (const io::Action& action : actions) {
                if (const auto* open = std::get_if<io::OpenStream>(&action)) {
                    m_stream = open->id;
                    ++m_streams;
                    m_poller.streamOpened(m_now, open->id);
                } else if (const auto* close = std::get_if<io::CloseStream>(&action);
                           close != nullptr && m_stream == close->id) {
                    m_stream.reset();
                }
            }
        } while (!actions.empty());
        std::vector<PollerEvent> events;
        m_poller.takeEvents(events);
        for (const PollerEvent& event : events) {
            if (const auto* answered = std::get_if<FetchSucceeded>(&event)) {
                m_view = answered->view;
                m_reason = answered->view->reason;
            } else if (const auto* unanswered = std::get_if<FetchFailed>(&event)) {
                m_reason = unanswered->reason;
            } else if (const auto* result = std::get_if<PollerResult>(&event)) {
                EXPECT_FALSE(m_result) << "more than one result";
                m_result = *result;
            }
        }
    }

    base::Instant m_now{};
    Poller m_poller;
    std::optional<io::ExchangeId> m_stream;
    std::optional<PollerResult> m_result;
    MemberViewRef m_view;
    base::LocalizedText m_reason;
    std::size_t m_streams = 0;
    std::size_t m_fed = 0;
    std::size_t m_before = 0;
};

void expectReadableError(const HostilePeer& peer) {
    ASSERT_TRUE(peer.isDone());
    const std::string& text = peer.result().text;
    EXPECT_FALSE(text.empty());
    EXPECT_LT(text.size(), 400u) << text;
    EXPECT_EQ(text.find('\n'), std::string::npos) << text;
    EXPECT_TRUE(base::isPrintableUtf8(base::asBytes(text))) << text;
    if (peer.view()) {
        EXPECT_TRUE(peer.view()->partial);
        EXPECT_FALSE(peer.view()->reason.empty());
    }
}

base::Bytes header(std::int64_t nodes, std::int64_t state) {
    return wire::encoded(wire::PushPullHeader{nodes, state, false});
}

base::Bytes nodeNamed(const std::string& name) {
    static const base::Bytes kRowAddress = {10, 0, 0, 66};
    base::Bytes out;
    wire::encode(wire::PushNodeState{name, kRowAddress, 7946, {}, 1, 0, {}}, out);
    return out;
}

TEST(Hostile, InflatedNodeCountAllocatesNothing) {
    for (const std::int64_t claimed :
         {std::int64_t{1048576}, std::int64_t{1} << 40, std::int64_t{-1}}) {
        HostilePeer peer;
        peer.feed(header(claimed, 0));
        peer.feed(nodeNamed("evil"));
        peer.close();
        peer.runUntilDone();
        expectReadableError(peer);
        EXPECT_LT(peer.peakMemory(), kMiB / 4);
    }
}

TEST(Hostile, TruncatesEndlessNodeList) {
    HostilePeer peer;
    peer.feed(header(1048576, 0));
    base::Bytes chunk;
    for (std::size_t i = 0; !peer.isDone() && peer.fed() < 80 * kMiB; ++i) {
        const base::Bytes node = nodeNamed("evil-" + std::to_string(i));
        chunk.insert(chunk.end(), node.begin(), node.end());
        if (chunk.size() > kMiB) {
            if (!peer.feed(chunk)) {
                break;
            }
            chunk.clear();
        }
    }
    peer.runUntilDone();
    expectReadableError(peer);
    ASSERT_TRUE(peer.view());
    EXPECT_LE(peer.view()->rows.size(), kMaxRows);
    EXPECT_LT(peer.peakMemory(), 320 * kMiB);
}

TEST(Hostile, BoundsMemoryForTinyNodes) {
    HostilePeer peer;
    peer.feed(header(1048576, 0));
    // Each 0x80 byte is an empty msgpack map, which decodes as a node without a name. This packs
    // the most nodes into the fewest bytes.
    peer.feed(base::Bytes(1048576, 0x80));
    peer.runUntilDone();
    ASSERT_TRUE(peer.isDone());
    ASSERT_TRUE(peer.view());
    EXPECT_EQ(peer.view()->rows.size(), 1u);
    EXPECT_LT(peer.peakMemory(), 32 * kMiB);
}

TEST(Hostile, TruncatesEndlessUserState) {
    HostilePeer peer;
    peer.feed(header(1, 20 * static_cast<std::int64_t>(kMiB)));
    peer.feed(nodeNamed("evil"));
    const base::Bytes chunk(kMiB / 4, 7);
    while (peer.feed(chunk)) {
        peer.wait(200ms);
    }
    peer.runUntilDone();
    ASSERT_TRUE(peer.isDone());
    EXPECT_LE(peer.elapsed(), 21s);
    EXPECT_LT(peer.peakMemory(), 100 * kMiB);
}

TEST(Hostile, LimitsDecompressionBomb) {
    base::Bytes bomb = header(3, 0);
    const base::Bytes node = nodeNamed("evil");
    bomb.insert(bomb.end(), node.begin(), node.end());
    bomb.resize(90 * kMiB);
    const base::Bytes stream = wire::encodeStream(bomb, {}, /*compress=*/true, {});
    bomb = {};
    HostilePeer peer;
    peer.feed(stream);
    peer.runUntilDone();
    expectReadableError(peer);
    EXPECT_LT(stream.size(), kMiB);
    EXPECT_LT(peer.peakMemory(), 100 * kMiB);
    EXPECT_NE(peer.reason().find("decompressed message exceeds the size limit"), std::string::npos)
        << peer.reason();
}

TEST(Hostile, DecompressionCountsTowardTheRateLimit) {
    base::Bytes bomb = header(1, 8 * static_cast<std::int64_t>(kMiB));
    const base::Bytes node = nodeNamed("evil");
    bomb.insert(bomb.end(), node.begin(), node.end());
    bomb.resize(bomb.size() + 8 * kMiB);
    const base::Bytes stream = wire::encodeStream(bomb, {}, /*compress=*/true, {});
    PollerOptions options;
    options.bytesPerSecond = 32'000;
    ASSERT_LT(static_cast<double>(stream.size()), options.bytesPerSecond);
    HostilePeer peer({}, FetchMembers{"10.0.0.66"}, options);
    peer.feed(stream);
    // Fail the pings that would identify the node.
    for (int i = 0; i < 10 && !peer.isDone(); ++i) {
        peer.reset();
    }
    ASSERT_TRUE(peer.isDone());

    const std::size_t streams = peer.streams();
    peer.poller().submitCommand(base::Instant{} + peer.elapsed(), 2, FetchMembers{"10.0.0.66"});
    peer.wait(5s);
    EXPECT_EQ(peer.streams(), streams);
    peer.wait(15s);
    EXPECT_GT(peer.streams(), streams);
}

TEST(Hostile, SlowResponseTimesOutAsPartial) {
    base::Bytes stream = header(3, 0);
    for (const char* name : {"a", "b", "c"}) {
        const base::Bytes node = nodeNamed(name);
        stream.insert(stream.end(), node.begin(), node.end());
    }
    HostilePeer peer;
    const std::size_t front = stream.size() / 2;
    peer.feed(base::BytesView(stream).first(front));
    for (std::size_t i = front; i < stream.size() && !peer.isDone(); ++i) {
        peer.wait(1s);
        peer.feed(base::BytesView(stream).subspan(i, 1));
    }
    peer.runUntilDone();
    expectReadableError(peer);
    ASSERT_TRUE(peer.view());
    EXPECT_EQ(peer.view()->rows.size(), 1u);
    EXPECT_NE(peer.reason().find("response incomplete after 10 s"), std::string::npos)
        << peer.reason();
    EXPECT_LE(peer.elapsed(), 21s);
}

TEST(Hostile, SilentOrClosingPeerYieldsOneError) {
    for (const int kind : {0, 1, 2}) {
        HostilePeer peer;
        if (kind == 0) {
            peer.close();
        } else if (kind == 1) {
            peer.reset();
        }
        peer.runUntilDone();
        expectReadableError(peer);
        EXPECT_FALSE(peer.view());
        EXPECT_LE(peer.elapsed(), 21s);
        EXPECT_LT(peer.peakMemory(), kMiB);
    }
}

TEST(Hostile, BoundsMemoryForUnfinishedEncryptedBlock) {
    HostilePeer peer({test::testKey('A')});
    peer.feed(base::Bytes{10, 0x01, 0x40, 0x00, 0x00});
    const base::Bytes chunk(kMiB, 9);
    for (int i = 0; i < 19; ++i) {
        peer.feed(chunk);
    }
    peer.runUntilDone();
    expectReadableError(peer);
    EXPECT_LT(peer.peakMemory(), 64 * kMiB);
}

TEST(Hostile, LimitsTheBytesOfAllIncompleteResponses) {
    constexpr std::size_t kStateBytes = 16 * kMiB;
    constexpr std::size_t kPeers = kMaxBufferedBytes / kStateBytes + 1;
    base::Bytes incomplete = header(0, kStateBytes + 1);
    incomplete.resize(incomplete.size() + kStateBytes);
    Poller poller({}, test::makeSecurity({}), /*seed=*/1);
    for (std::size_t i = 1; i <= kPeers; ++i) {
        poller.submitCommand({}, i, FetchMembers{"10.0.0." + std::to_string(i)});
    }
    const base::Instant now = base::Instant{} + 1s;
    std::vector<io::ExchangeId> streams;
    std::vector<io::Action> actions;
    for (base::Instant time{}; time <= now; time += 10ms) {
        poller.expire(time);
        poller.takeActions(actions);
        for (const io::Action& action : actions) {
            if (const auto* open = std::get_if<io::OpenStream>(&action)) {
                streams.push_back(open->id);
            }
        }
    }
    ASSERT_EQ(streams.size(), kPeers);
    for (const io::ExchangeId stream : streams) {
        poller.streamOpened(now, stream);
        poller.streamData(now, stream, incomplete);
    }
    poller.expire(now);
    poller.takeActions(actions);
    const auto closed = std::ranges::count_if(actions, [](const io::Action& action) {
        return std::holds_alternative<io::CloseStream>(action);
    });
    EXPECT_EQ(closed, 2) << "only as many responses as exceed the limit";
}

TEST(Hostile, LimitsNameGuesses) {
    base::Bytes stream = header(5000, 0);
    for (int i = 0; i < 5000; ++i) {
        const base::Bytes node = nodeNamed("evil-" + std::to_string(i));
        stream.insert(stream.end(), node.begin(), node.end());
    }
    HostilePeer peer;
    peer.feed(stream);
    for (int i = 0; i < 10000 && !peer.isDone(); ++i) {
        peer.close();
    }
    ASSERT_TRUE(peer.isDone());
    EXPECT_LE(peer.streams(), 1 + kMaxNameGuesses);
    ASSERT_TRUE(peer.view());
    EXPECT_EQ(peer.view()->observer, "");
    EXPECT_EQ(peer.view()->rows.size(), 5000u);
}

TEST(Hostile, TruncatesLongErrorText) {
    HostilePeer peer;
    const std::string text(100000, 'x');
    peer.feed(wire::encoded(wire::Err{text}));
    peer.runUntilDone();
    expectReadableError(peer);
}

TEST(Hostile, RandomBytesNeverDoHarm) {
    const std::uint64_t seed =
        testing::UnitTest::GetInstance()->random_seed() == 0
            ? 4242
            : static_cast<std::uint64_t>(testing::UnitTest::GetInstance()->random_seed());
    SCOPED_TRACE("repeat with --gtest_filter=Hostile.RandomBytesNeverDoHarm --gtest_random_seed=" +
                 std::to_string(seed));
    base::Random random(seed);
    base::Bytes whole = header(20, 5);
    for (int i = 0; i < 20; ++i) {
        const base::Bytes node = nodeNamed("node-" + std::to_string(i));
        whole.insert(whole.end(), node.begin(), node.end());
    }
    whole.insert(whole.end(), {1, 2, 3, 4, 5});
    const wire::Security plain;
    const wire::Security key = test::makeSecurity({test::testKey('A')});
    for (int run = 0; run < 1000; ++run) {
        const bool keyed = random.nextBelow(2) == 0;
        base::Bytes bytes =
            random.nextBelow(4) == 0
                ? base::Bytes(random.nextBelow(300))
                : wire::encodeStream(whole, *(keyed ? &key : &plain), random.nextBelow(2) == 0, {});
        if (bytes.size() <= 300 && random.nextBelow(2) == 0) {
            random.fill(bytes);
        }
        for (std::uint64_t i = random.nextBelow(6); i > 0 && !bytes.empty(); --i) {
            bytes[random.nextBelow(bytes.size())] = static_cast<std::uint8_t>(random.next());
        }
        bytes.resize(random.nextBelow(bytes.size() + 1));
        HostilePeer peer(keyed ? std::vector<base::Bytes>{test::testKey('A')}
                               : std::vector<base::Bytes>{});
        for (base::BytesView rest = bytes; !rest.empty();) {
            const std::size_t piece = 1 + random.nextBelow(rest.size());
            peer.feed(rest.first(piece));
            rest = rest.subspan(piece);
        }
        if (random.nextBelow(2) == 0) {
            peer.close();
        } else {
            peer.reset();
        }
        // The poller follows up with TCP pings for the listed names. Reply to them with the same
        // bytes.
        for (int i = 0; i < 100 && !peer.isDone(); ++i) {
            peer.feed(bytes);
            peer.close();
        }
        peer.runUntilDone();
        ASSERT_TRUE(peer.isDone()) << "run " << run;
        ASSERT_LT(peer.peakMemory(), 8 * kMiB) << "run " << run;
    }
}

TEST(Hostile, SurvivesRandomPackets) {
    constexpr std::uint64_t kSeed = 77;
    base::Random random(kSeed);
    Poller poller({}, {}, /*seed=*/1);
    std::vector<PollerEvent> events;
    for (int run = 0; run < 20000; ++run) {
        base::Bytes bytes(random.nextBelow(64));
        random.fill(bytes);
        if (!bytes.empty() && random.nextBelow(2) == 0) {
            bytes[0] = static_cast<std::uint8_t>(random.nextBelow(14));
        }
        poller.datagram({}, kHostileAddress, bytes);
        poller.takeEvents(events);
    }
    EXPECT_GT(poller.counters().rejected, 0u);
}

}  // namespace
}  // namespace swimscope::poller
