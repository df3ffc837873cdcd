// Tests Analyzer::saveState() and loadState(). AnalyzerFixture also checks them in the rule tests.
#include <algorithm>
#include <deque>
#include <functional>
#include <map>

#include <gtest/gtest.h>

#include "engine/base/random.h"
#include "engine/diagnosis/analyzer.h"
#include "engine/diagnosis/archive/archive.h"
#include "tests/support/analyzed_cluster.h"
#include "tests/support/analyzer_fixture.h"
#include "tests/support/loaded_state.h"
#include "tests/support/ring_state.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

/// Passes the poller's events of a simulated cluster to an uninterrupted analyzer and to analyzers
/// that have loaded its state at different times, and expects the same results from all.
class RestoredAnalyzers {
public:
    RestoredAnalyzers(std::uint64_t seed, bool isSerf)
        : m_analysis(makeOptions(seed, isSerf)), m_random(seed) {
        m_analysis.polled.onEvent = [this](const poller::PollerEvent& event) {
            if (const auto input = toInput(event)) {
                apply(*input);
            }
        };
        apply(WallClockSynced{base::WallTime(1h)});
        apply(HistoryRestored{{{"retired", {}, Verdict::Dead, {}}}});
        restore();
    }

    void inject(const sim::Fault& fault) { EXPECT_TRUE(cluster().apply(fault)); }
    void apply(const Input& input) {
        const bool isDirty = m_original.apply(cluster().now(), input);
        for (const auto& restored : m_restored) {
            EXPECT_EQ(restored->apply(cluster().now(), test::copyDeeply(input)), isDirty);
        }
    }
    void run(base::Duration duration) {
        const base::Instant end = cluster().now() + duration;
        while (cluster().now() < end && !::testing::Test::HasFailure()) {
            cluster().runFor(700ms);
            // The state is saved with unevaluated inputs, with pending changes, or with neither.
            const std::uint64_t savePoint = m_random.nextBelow(24);
            if (savePoint == 0) {
                restore();
            }
            const ClusterStatusRef status = m_original.evaluate(cluster().now());
            if (savePoint == 1) {
                restore();
            }
            compare(*status);
            if (savePoint == 2) {
                restore();
            }
        }
    }

    std::vector<base::Bytes> states;

private:
    static sim::ClusterOptions makeOptions(std::uint64_t seed, bool isSerf) {
        sim::ClusterOptions options = test::convergedCluster(7, seed);
        options.simulateSerf = isSerf;
        return options;
    }
    sim::Cluster& cluster() { return m_analysis.polled.cluster; }

    /// Keeps the first restored analyzer until the end, and the two latest.
    void restore() {
        states.push_back(m_original.saveState());
        m_restored.push_back(test::restoreAnalyzer(m_original));
        EXPECT_TRUE(m_restored.back()->saveState() == states.back());
        if (m_restored.size() > 3) {
            m_restored.erase(m_restored.begin() + 1);
        }
    }
    void compare(const ClusterStatus& status) {
        SCOPED_TRACE(std::to_string(base::toSeconds(cluster().now() - base::Instant{})) + " s");
        const std::vector<Change> changes = m_original.takeChanges();
        const std::size_t suspicionChanges = m_original.takeSuspicionChanges().size();
        for (const auto& restored : m_restored) {
            test::expectSameStatus(*restored->evaluate(cluster().now()), status);
            EXPECT_EQ(restored->takeChanges(), changes);
            EXPECT_EQ(restored->takeSuspicionChanges().size(), suspicionChanges);
            EXPECT_EQ(restored->saveHistory().members, m_original.saveHistory().members);
        }
    }

    test::AnalyzedCluster m_analysis;
    base::Random m_random;
    Analyzer m_original;
    std::deque<std::unique_ptr<Analyzer>> m_restored;
};

/// Runs a failure, a restart, a leave, a join and a partition. Returns the states saved on the way.
std::vector<base::Bytes> runRestoredIncidents(std::uint64_t seed, bool isSerf) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    RestoredAnalyzers analyzers(seed, isSerf);
    analyzers.run(10s);
    analyzers.inject(sim::Kill{7});
    analyzers.run(20s);
    analyzers.apply(NodeAcknowledged{"n-0007"});
    analyzers.inject(sim::Restart{5});
    analyzers.inject(sim::LeaveGracefully{6});
    analyzers.inject(sim::AddHost{});
    analyzers.run(30s);
    for (const sim::HostId left : {1, 2, 8}) {
        for (const sim::HostId right : {3, 4, 5}) {
            analyzers.inject(sim::Cut{left, right});
        }
    }
    analyzers.run(50s);
    analyzers.apply(SystemResumed{});
    analyzers.run(40s);
    return std::move(analyzers.states);
}

/// Returns the state after polls of three nodes that send `userState`.
base::Bytes saveWithUserState(const base::Bytes& userState) {
    test::AnalyzerFixture fixture;
    for (int round = 0; round < 2; ++round) {
        test::pollWithUserState(fixture, {"a", "b", "c"}, 1,
                                [&](const auto&) { return userState; });
        fixture.feedNoResponse("c", poller::FetchError::Unresponsive).status();
    }
    return fixture.analyzer().saveState();
}

TEST(AnalyzerState, RestoredAnalyzerMatchesOriginalInPlainCluster) {
    EXPECT_GT(runRestoredIncidents(1, /*isSerf=*/false).size(), 10U);
}

TEST(AnalyzerState, RestoredAnalyzerMatchesOriginalInSerfCluster) {
    EXPECT_GT(runRestoredIncidents(2, /*isSerf=*/true).size(), 10U);
}

TEST(AnalyzerState, KeepsUnlimitedViewAgeOfSampledRound) {
    poller::PollProgress progress;
    progress.staleBefore = base::Instant::min();
    Analyzer original;
    original.apply(base::Instant{}, progress);
    original.evaluate(base::Instant{});
    EXPECT_FALSE(test::restoreAnalyzer(original)->apply(base::Instant{}, progress));
}

TEST(AnalyzerState, OmitsUserState) {
    const base::Bytes state = saveWithUserState(base::toBytes("confidential payload"));
    EXPECT_EQ(base::asText(state).find("confidential"), std::string_view::npos);
}

TEST(AnalyzerState, FailedLoadLeavesAnalyzerUnchanged) {
    const base::Bytes state = saveWithUserState({});
    Analyzer analyzer;
    ASSERT_TRUE(analyzer.loadState(state));
    for (std::size_t size = 0; size < state.size(); size += 7) {
        ASSERT_FALSE(analyzer.loadState(base::BytesView(state).first(size))) << size;
    }
    base::Bytes changed = state;
    changed.push_back(0);
    EXPECT_EQ(analyzer.loadState(changed).error(),
              "Cannot load the analyzer state: the data is damaged");
    changed.front() ^= 1;
    EXPECT_EQ(analyzer.loadState(changed).error(),
              "Cannot load the analyzer state: it was saved by another version");
    EXPECT_TRUE(analyzer.saveState() == state);
}

TEST(AnalyzerState, EqualViewsAreNotSavedRepeatedly) {
    const auto measure = [](std::size_t nodes) {
        test::AnalyzerFixture fixture;
        fixture.pollRound(test::memberNames("node", nodes)).status();
        return fixture.analyzer().saveState().size();
    };
    EXPECT_LT(measure(40), 4 * measure(10));
}

TEST(AnalyzerState, MutatedStateIsRejectedOrUsable) {
    constexpr std::uint64_t kSeed = 3;
    std::vector<base::Bytes> states = runRestoredIncidents(kSeed, /*isSerf=*/true);
    states.push_back(saveWithUserState(
        test::RingBuilder("ring").instance("a", "10.0.0.1:9095", 0, "eu", 1000).build()));
    states.push_back(saveWithUserState(
        test::AlertmanagerBuilder().silence("id", "upgrade", base::WallTime(1h)).build()));
    base::Random random(kSeed);
    std::size_t accepted = 0;
    for (std::size_t i = 0; i < 1500; ++i) {
        base::Bytes state = states[i % states.size()];
        const auto at =
            state.begin() + static_cast<std::ptrdiff_t>(random.nextBelow(state.size() - 10));
        switch (random.nextBelow(4)) {
            case 0:
                *at ^= static_cast<std::uint8_t>(1 << random.nextBelow(8));
                break;
            case 1:
                *at = static_cast<std::uint8_t>(random.nextBelow(4));
                break;
            case 2:  // Removes an optional value.
                *at = 0;
                state.erase(at + 1, at + 1 + static_cast<std::ptrdiff_t>(random.nextBelow(9)));
                break;
            default:  // Makes a number very large.
                state.insert(at, 1 + random.nextBelow(9), 0xff);
        }
        accepted += test::loadAndExercise(state) ? 1 : 0;
    }
    EXPECT_GT(accepted, 100U);
}

template <typename... Fields>
using Nested = std::vector<std::pair<Fields...>>;

TEST(AnalyzerArchive, RejectsAnotherLayout) {
    enum class Before : std::uint8_t { First, Second };
    enum class After : std::uint8_t { Second, First };
    const base::Bytes bytes = Archive::save(Nested<Before, std::optional<std::uint32_t>>());
    const auto load = [&bytes](auto value) { return Archive::load(bytes, value); };
    using enum Archive::LoadResult;
    EXPECT_EQ(load(Nested<Before, std::optional<std::uint32_t>>()), Loaded);
    EXPECT_EQ(load(Nested<After, std::optional<std::uint32_t>>()), OtherLayout);
    EXPECT_EQ(load(Nested<Before, std::optional<std::uint64_t>>()), OtherLayout);
    EXPECT_EQ(load(Nested<Before, std::uint32_t>()), OtherLayout);
}

TEST(AnalyzerArchive, RejectsUnknownEnumerator) {
    base::Bytes bytes = Archive::save(Severity::Critical);
    Severity severity{};
    EXPECT_EQ(Archive::load(bytes, severity), Archive::LoadResult::Loaded);
    ++bytes.back();
    EXPECT_EQ(Archive::load(bytes, severity), Archive::LoadResult::Malformed);
}

TEST(AnalyzerArchive, ClampsTimesExceptDefaultValues) {
    struct Times {
        base::Instant never = base::Instant::min();
        base::Instant at{};
        base::Duration rtt{};
    } times;
    const Times extreme{base::Instant::min(), base::Instant::min(), base::Duration::max()};
    ASSERT_EQ(Archive::load(Archive::save(extreme), times), Archive::LoadResult::Loaded);
    EXPECT_EQ(times.never, base::Instant::min());
    EXPECT_EQ(times.at, base::Instant(-Archive::kMaxInstant));
    EXPECT_EQ(times.rtt, Archive::kMaxDuration);
}

TEST(AnalyzerArchive, RejectsExcessiveExpansion) {
    using Texts = std::vector<base::Ref<std::string>>;
    const auto text = base::Ref<std::string>::make(100'000, 'x');
    Texts few;
    Texts many;
    EXPECT_EQ(Archive::load(Archive::save(Texts(10, text)), few), Archive::LoadResult::Loaded);
    EXPECT_EQ(few.front(), few.back());
    EXPECT_EQ(Archive::load(Archive::save(Texts(5000, text)), many),
              Archive::LoadResult::Malformed);
}

}  // namespace
}  // namespace swimscope::diagnosis
