// Insight against clusters of real nodes in virtual time: nothing where all is well, and what is
// wrong where something is.
#include <algorithm>
#include <cstdlib>

#include <gtest/gtest.h>

#include "engine/diagnosis/cluster_record.h"
#include "tests/support/watched_record.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::convergedCluster;
using test::WatchedRecord;

std::string repeat(std::uint64_t seed) {
    return "repeat with SWIMSCOPE_SEED=" + std::to_string(seed) + " diagnosis_test " +
           "--gtest_filter=" +
           ::testing::UnitTest::GetInstance()->current_test_info()->test_suite_name() + "." +
           ::testing::UnitTest::GetInstance()->current_test_info()->name();
}

/// 1 to `count`, or the one that the environment asks for.
std::vector<std::uint64_t> seeds(std::uint64_t count) {
    if (const char* one = std::getenv("SWIMSCOPE_SEED")) {
        return {std::strtoull(one, nullptr, 10)};
    }
    std::vector<std::uint64_t> all;
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        all.push_back(seed);
    }
    return all;
}

/// Work as a healthy cluster does it: messages, changed metadata, each at a moment of its own.
void load(sim::Cluster& cluster, std::uint64_t seed, base::Duration duration) {
    base::Random random(seed);
    for (base::Duration at = 1s; at < duration; at += 500ms) {
        const auto host = static_cast<sim::HostId>(1 + random.below(cluster.size()));
        const std::string text = "work " + std::to_string(random.below(1000000));
        const bool meta = random.below(4) == 0;
        cluster.at(cluster.now() + at, [&cluster, host, text, meta] {
            if (meta) {
                EXPECT_TRUE(cluster.apply(
                    sim::SetMeta{host, base::toBytes(std::string_view("v=" + text))}));
            } else {
                EXPECT_TRUE(
                    cluster.apply(sim::BroadcastText{host, base::toBytes(std::string_view(text))}));
            }
        });
    }
}

TEST(RecordOfClusters, AHealthyOneUnderLoadHasNoFinding) {
    for (const std::uint64_t seed : seeds(100)) {
        SCOPED_TRACE(repeat(seed));
        WatchedRecord look(convergedCluster(3 + seed % 18, seed));
        load(look.watched.cluster, seed, 25s);
        EXPECT_TRUE(look.run(30s, [&] { return !look.seen.empty(); })) << look.all();
        EXPECT_EQ(look.status().opinions.observers().size(), look.watched.cluster.size());
    }
}

TEST(RecordOfClusters, LostAndLatePacketsAreNoFinding) {
    for (const std::uint64_t seed : seeds(25)) {
        SCOPED_TRACE(repeat(seed));
        WatchedRecord look(convergedCluster(3 + seed % 18, seed));
        ASSERT_TRUE(look.watched.cluster.apply(sim::SetLoss{{}, 0.02}));
        ASSERT_TRUE(look.watched.cluster.apply(
            sim::SetLatency{{}, sim::Latency::lognormal(2ms, /*sigmaPercent=*/80)}));
        load(look.watched.cluster, seed, 25s);
        EXPECT_TRUE(look.run(30s, [&] { return !look.seen.empty(); })) << look.all();
    }
}

TEST(RecordOfClusters, MembersThatJoinOneAfterTheOtherAreNoFinding) {
    for (const std::uint64_t seed : seeds(25)) {
        SCOPED_TRACE(repeat(seed));
        auto options = convergedCluster(3 + seed % 18, seed);
        options.converged = false;
        WatchedRecord look(std::move(options));
        EXPECT_TRUE(look.run(20s, [&] { return !look.seen.empty(); })) << look.all();
        EXPECT_EQ(look.status().opinions.observers().size(), look.watched.cluster.size());
    }
}

/// What the member became since the last call, in order.
std::vector<Change::Kind> becameOf(ClusterRecord& record, const std::string& node) {
    using enum Change::Kind;
    std::vector<Change::Kind> kinds;
    for (const Change& change : record.takeChanges()) {
        const bool verdict = change.kind == Suspected || change.kind == Died ||
                             change.kind == Left || change.kind == Returned;
        if (verdict && change.node == node) {
            kinds.push_back(change.kind);
        }
    }
    return kinds;
}

/// Somebody is to be alarmed, and about something else than links.
bool blamesMembers(const Finding& finding) {
    return finding.severity != Severity::Info && finding.cause != CauseCode::LinkBroken;
}

/// The doubts travel by way of the one that reaches everybody, and are refuted the same way. To
/// blame somebody for them would blame the innocent.
TEST(RecordOfClusters, ASplitThatOneMemberBridgesBlamesNobody) {
    std::size_t looks = 0;
    std::size_t wrong = 0;
    std::size_t early = 0;
    std::size_t cutOff = 0;
    for (const std::uint64_t seed : seeds(20)) {
        SCOPED_TRACE(repeat(seed));
        WatchedRecord look(convergedCluster(7, seed), 1s, WatchedRecord::ContactLevel::Peek);
        look.run(10s);
        for (sim::HostId left = 2; left <= 4; ++left) {
            for (sim::HostId right = 5; right <= 7; ++right) {
                ASSERT_TRUE(look.watched.cluster.apply(sim::Cut{left, right}));
            }
        }
        EXPECT_FALSE(look.run(60s, [&] {
            ++early;
            cutOff += look.find(CauseCode::CutOff) ? 1 : 0;
            return look.find(CauseCode::LinkBroken, "cluster") != nullptr;
        })) << look.all();
        look.run(60s, [&] {
            const std::vector<Finding>& now = look.status().findings;
            ++looks;
            wrong += std::any_of(now.begin(), now.end(), blamesMembers) ? 1 : 0;
            return false;
        });
    }
    EXPECT_LT(100 * wrong, looks);
    EXPECT_LT(20 * cutOff, early);
}

TEST(RecordOfClusters, AKilledMemberIsSuspectedThenDeadAndSomebodyNoticedFirst) {
    for (const std::uint64_t seed : seeds(10)) {
        SCOPED_TRACE(repeat(seed));
        WatchedRecord look(convergedCluster(9, seed), 500ms);
        look.run(10s);
        look.record.takeChanges();
        ASSERT_TRUE(look.watched.cluster.apply(sim::Kill{5}));
        EXPECT_FALSE(look.run(60s, [&] {
            return look.status().find("n-0005")->verdict() == Verdict::Dead;
        })) << look.all();
        EXPECT_EQ(becameOf(look.record, "n-0005"),
                  (std::vector{Change::Kind::Suspected, Change::Kind::Died}));
        // Its port refuses, so that the doubts of others are evidence and no finding of their own.
        EXPECT_TRUE(look.finds(CauseCode::Dead, "n-0005", 30s)) << look.all();
        EXPECT_TRUE(look.status().find("n-0005")->past()->noticedFirst) << look.all();
        EXPECT_FALSE(look.status().find("n-0005")->accusers().empty()) << look.all();
        EXPECT_EQ(look.find(CauseCode::Split), nullptr) << look.all();
    }
}

TEST(RecordOfClusters, ASplitIsTwoIslandsAndEndsWhenItHeals) {
    for (const std::uint64_t seed : seeds(10)) {
        SCOPED_TRACE(repeat(seed));
        WatchedRecord look(convergedCluster(10, seed));
        look.run(10s);
        ASSERT_TRUE(
            look.watched.cluster.apply(sim::Partition{{{1, 2, 3, 4, 5, 6}, {7, 8, 9, 10}}}));
        ASSERT_TRUE(look.finds(CauseCode::Split, "cluster", 60s)) << look.all();
        look.run(20s);
        const Finding* split = look.find(CauseCode::Split);
        ASSERT_NE(split, nullptr) << look.all();
        EXPECT_EQ(split->text.english(),
                  "split in two: n-0001, n-0002, n-0003, n-0004 and 2 more | n-0007, n-0008, "
                  "n-0009 and n-0010");
    }
}

TEST(RecordOfClusters, AOneWayCutIsNamedWithItsDirection) {
    for (const std::uint64_t seed : seeds(10)) {
        SCOPED_TRACE(repeat(seed));
        WatchedRecord look(convergedCluster(3 + seed % 8, seed));
        look.run(15s);
        ASSERT_TRUE(look.watched.cluster.apply(sim::Cut{2, 3, /*oneWay=*/true}));
        ASSERT_TRUE(look.finds(CauseCode::LinkOneWay, "n-0002>n-0003", 30s)) << look.all();
        EXPECT_EQ(look.find(CauseCode::LinkOneWay)->text.english(),
                  "packets of n-0002 do not arrive at n-0003; packets of n-0003 arrive at n-0002");
    }
}

TEST(RecordOfClusters, ASlowMemberIsNamed) {
    for (const std::uint64_t seed : seeds(5)) {
        SCOPED_TRACE(repeat(seed));
        WatchedRecord look(convergedCluster(8, seed));
        look.run(10s);
        ASSERT_TRUE(look.watched.cluster.apply(sim::Slow{4, sim::Latency::constant(150ms)}));
        EXPECT_TRUE(look.finds(CauseCode::SlowLink, "n-0004", 60s)) << look.all();
    }
}

TEST(RecordOfClusters, ARestartIsNoticedByThePulse) {
    WatchedRecord look(convergedCluster(6, 3));
    look.run(40s);
    ASSERT_TRUE(look.watched.cluster.apply(sim::Restart{3, false, std::nullopt}));
    EXPECT_TRUE(look.finds(CauseCode::Restarting, "", 60s)) << look.all();
}

TEST(RecordOfClusters, AMemberWithOtherTimingIsNamed) {
    auto options = convergedCluster(6, 2);
    options.nodeOf[5] = sim::ClusterOptions::simulated(swim::Timing::Wan);
    WatchedRecord look(std::move(options));
    EXPECT_TRUE(look.finds(CauseCode::SettingDiffers, "", 120s)) << look.all();
    EXPECT_NE(look.find(CauseCode::SettingDiffers)->text.english().find("n-0005"),
              std::string::npos)
        << look.all();
}

TEST(RecordOfClusters, AThousandMembersAreSweptAndWhatIsWrongIsFound) {
    auto options = convergedCluster(1000, 7);
    WatchedRecord look(std::move(options), 20s);
    look.run(30s);
    EXPECT_TRUE(look.seen.empty()) << look.all();
    EXPECT_EQ(look.status().opinions.observers().size(), 1000u);
    EXPECT_EQ(look.status().opinions.members().size(), 1000u);
    ASSERT_TRUE(look.watched.cluster.apply(sim::Kill{500}));
    ASSERT_TRUE(look.watched.cluster.apply(sim::Kill{501}));
    EXPECT_TRUE(look.finds(CauseCode::Dead, "n-0500", 120s)) << look.all();
    EXPECT_TRUE(look.finds(CauseCode::Dead, "n-0501", 120s)) << look.all();
    EXPECT_EQ(look.find(CauseCode::Split), nullptr) << look.all();
}

}  // namespace
}  // namespace swimscope::diagnosis
