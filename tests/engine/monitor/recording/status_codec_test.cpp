// Tests how statuses are stored as deltas, and how a replay passes a damaged segment.
#include <filesystem>
#include <random>

#include <gtest/gtest.h>

#include "engine/monitor/recording/codec/segment_codec.h"
#include "engine/monitor/recording/store/database.h"
#include "engine/products/products.h"
#include "tests/support/recorded_cluster.h"
#include "tests/support/same_status.h"
#include "tests/support/status_entry.h"
#include "tests/support/view_builder.h"

namespace swimscope::recording::status_codec_test {
namespace {

using namespace std::chrono_literals;
using diagnosis::ClusterStatus;
using diagnosis::ClusterStatusRef;

/// An encoder and its decoder.
class Pipe {
public:
    /// Returns the decoded entry, and adds its size to `bytes`.
    Entry pass(const Entry& entry) {
        base::Bytes encoded;
        EXPECT_TRUE(m_encoder.encode(entry, encoded));
        bytes += encoded.size();
        base::BytesView rest = encoded;
        const auto decoded = m_decoder.decode(rest);
        EXPECT_TRUE(decoded && *decoded);
        return decoded && *decoded ? **decoded : Entry{{}, {}, test::makeStatusEvent()};
    }
    ClusterStatusRef pass(const ClusterStatus& status) {
        const Entry decoded = pass({status.at, {}, test::makeStatusEvent(status)});
        return std::get<events::StatusEvaluated>(std::get<events::SessionEvent>(decoded.content))
            .status;
    }

    std::size_t bytes = 0;

private:
    SegmentEncoder m_encoder{/*includePayloads=*/false};
    SegmentDecoder m_decoder;
};

ClusterStatus makeRandomStatus(test::ValueGenerator& values) {
    ClusterStatus status;
    const auto fill = [&values]<typename... Fields>(Fields&... fields) {
        ((fields = values.make<Fields>()), ...);
    };
    fill(status.at, status.connectionLostSince, status.isPaused, status.partitions, status.findings,
         status.pendingNodes, status.probeRequests, status.pools, status.productId,
         status.mergedState, status.enginePod, status.isEnginePodIsolated, status.isForwarded,
         status.checks, status.skippedNodeCount, status.failedPollCount, status.headline,
         status.undecidedUntil, status.isUdpWithheld);
    status.successors[values.make<std::string>()] = values.make<std::string>();
    status.podNames[values.make<std::string>()] = values.make<std::string>();
    status.stateVersions[diagnosis::ObserverKey(values.make<std::string>())] =
        values.make<diagnosis::StateVersion>();
    for (const wire::IdentityRef& identity : values.make<std::vector<wire::IdentityRef>>()) {
        const diagnosis::MemberStatus member(identity, values.make<diagnosis::NodeEvaluation>());
        status.members.append(member);
        status.counts.add(member.nodeVerdict());
        status.matrix.addMember(std::string(member.name()));
    }
    return status;
}

TEST(StatusCodec, RoundTripsEveryField) {
    Pipe pipe;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        test::ValueGenerator values(seed);
        const ClusterStatus status = makeRandomStatus(values);
        test::expectSameStatus(*pipe.pass(status), test::roundAsRecorded(status));
    }
    test::expectSameStatus(*pipe.pass(ClusterStatus()), ClusterStatus());
}

TEST(StatusCodec, FollowsRandomChangesOfTheMatrix) {
    constexpr std::uint64_t kSeed = 1;
    SCOPED_TRACE("seed " + std::to_string(kSeed));
    base::Random random(kSeed);
    diagnosis::Analyzer analyzer{products::all()};
    analyzer.apply({}, poller::PollProgress{.interval = 5s});
    Pipe pipe;
    // A remote session records the statuses that it has decoded.
    Pipe secondPipe;
    base::Instant now{};
    for (int step = 0; step < 600 && !HasFailure(); ++step) {
        SCOPED_TRACE("step " + std::to_string(step));
        now += random.nextBelow(20) == 0 ? 20min : base::Duration(1'234'567'891);
        const auto drawName = [&] { return "n" + std::to_string(step / 20 + random.nextBelow(4)); };
        test::ViewBuilder builder(drawName());
        for (std::uint64_t rows = random.nextBelow(5); rows > 0; --rows) {
            builder.row(drawName(), static_cast<wire::NodeState>(random.nextBelow(4)),
                        static_cast<std::uint32_t>(1 + random.nextBelow(2)));
        }
        const auto view =
            std::make_shared<poller::MemberView>(*builder.at(now.time_since_epoch()).build());
        view->partial = random.nextBelow(5) == 0;
        const diagnosis::Input input = poller::FetchSucceeded{view};
        analyzer.apply(now, input);
        secondPipe.pass(pipe.pass({now, {}, input}));
        if (random.nextBelow(3) == 0) {
            const ClusterStatusRef live = analyzer.evaluate(now);
            const ClusterStatus expected = test::roundAsRecorded(*live);
            const ClusterStatusRef decoded = pipe.pass(*live);
            test::expectSameStatus(*decoded, expected);
            test::expectSameStatus(*secondPipe.pass(*decoded), expected);
            // A keyframe.
            test::expectSameStatus(*Pipe().pass(*live), expected);
        }
    }
}

TEST(StatusCodec, SizeOfADeltaDoesNotDependOnTheNumberOfNodes) {
    test::ViewBuilder view("node-0");
    for (int i = 0; i < 500; ++i) {
        view.alive("node-" + std::to_string(i));
    }
    diagnosis::Analyzer analyzer{products::all()};
    Pipe pipe;
    ClusterStatusRef previous;
    for (const base::Duration time : {1s, 2s, 3s}) {
        const diagnosis::Input input = view.at(time).buildEvent();
        analyzer.apply(base::Instant(time), input);
        pipe.pass({base::Instant(time), {}, input});
        pipe.bytes = 0;
        const ClusterStatusRef decoded = pipe.pass(*analyzer.evaluate(base::Instant(time)));
        if (time == 3s) {
            EXPECT_LT(pipe.bytes, 100u);
            EXPECT_TRUE(decoded->members[7] == previous->members[7])
                << "the GUI compares references";
        }
        previous = decoded;
    }
}

TEST(StatusCodec, UnchangedFieldsCountTowardTheDecodedSize) {
    ClusterStatus status;
    status.pendingNodes = {std::string(1'000'000, 'x')};
    SegmentEncoder encoder(/*includePayloads=*/false);
    base::Bytes bytes;
    for (int i = 0; i < 10; ++i) {
        encoder.encode({{}, {}, test::makeStatusEvent(status)}, bytes);
    }
    SegmentDecoder decoder;
    for (base::BytesView rest = bytes; !rest.empty();) {
        ASSERT_TRUE(decoder.decode(rest));
    }
    EXPECT_GT(decoder.expansion(), 10'000'000u);
    EXPECT_GT(encoder.expansion(), 10'000'000u);
}

TEST(StatusCodec, RemovedMembersCountTowardTheSizeOfTheMatrix) {
    ClusterStatus wide;
    const auto evaluation = base::Ref<diagnosis::NodeEvaluation>::make();
    for (int i = 100'000; i < 150'000; ++i) {
        wide.members.append({wire::Identity::create({std::to_string(i)}), evaluation});
    }
    ClusterStatus tall;
    for (int i = 0; i < 1'000; ++i) {
        tall.matrix.updateView(test::ViewBuilder("n" + std::to_string(i)).build());
    }
    SegmentEncoder encoder(/*includePayloads=*/false);
    base::Bytes bytes;
    EXPECT_TRUE(encoder.encode({{}, {}, test::makeStatusEvent(wide)}, bytes));
    EXPECT_FALSE(encoder.encode({{}, {}, test::makeStatusEvent(tall)}, bytes));
    EXPECT_TRUE(encoder.encode({{}, {}, test::makeStatusEvent(tall)}, bytes))
        << "after a new header";
}

TEST(Replayer, DamagedSegmentIsAGap) {
    const std::string path =
        testing::TempDir() + "swimscope-damaged-" + std::to_string(std::random_device()());
    test::RecordedCluster recorded(3);
    recorded.connect({.file = path});
    for (int segment = 0; segment < 3; ++segment) {
        recorded.run(20s);
        recorded.writer->add({recorded.cluster.now(), recorded.now(), Keyframe{}});
    }
    ASSERT_TRUE(recorded.cluster.apply(sim::Kill{3}));
    recorded.run(40s);
    recorded.kill();
    storage::Database(path, storage::Database::Access::Write, path)
        .run("UPDATE segments SET data = x'00010203' WHERE id = 2");

    const auto store = *StoreReader::open(path);
    Replayer replayer(*store);
    const auto gap = replayer.seek(base::WallTime(30s));
    ASSERT_TRUE(gap);
    EXPECT_FALSE(gap->damage.empty());
    EXPECT_FALSE(replayer.status()->headline.isHealthy());
    EXPECT_TRUE(replayer.seek(base::WallTime(50s))->damage.empty());
    EXPECT_EQ(replayer.status()->counts.alive, 3u);

    std::vector<std::string> notices;
    Replayer player(*store);
    EXPECT_TRUE(player.play(recorded.now(), [&](const events::FeedRecord& record) {
        if (const auto* notice = record.as<events::JournalEntry>();
            notice && notice->kind == events::JournalKind::Notice) {
            notices.push_back(notice->text.english());
        }
    }));
    ASSERT_EQ(notices.size(), 1u);
    EXPECT_TRUE(notices[0].starts_with("The history has a gap of 20")) << notices[0];
    EXPECT_EQ(player.status()->counts.dead, 1u);
    std::filesystem::remove(path);
}

}  // namespace
}  // namespace swimscope::recording::status_codec_test
