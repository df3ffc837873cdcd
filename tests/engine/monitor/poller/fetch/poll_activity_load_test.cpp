#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include <gtest/gtest.h>

#include "engine/monitor/poller/fetch/poll_activity.h"
#include "tests/support/polled_cluster.h"

namespace swimscope::poller {
namespace {

using test::convergedCluster;
using test::PolledCluster;
using namespace std::chrono_literals;

/// Records dial times and the peak number of open streams, per host and in total.
struct StreamStats {
    std::map<std::uint64_t, base::Endpoint> open;
    std::map<base::Endpoint, std::size_t> atHost;
    std::size_t maxOpenPerHost = 0;
    std::size_t maxOpen = 0;
    std::map<base::Endpoint, std::vector<base::Instant>> dials;
    std::vector<base::Instant> all;

    void record(base::Instant now, const io::Action& action) {
        if (const auto* dial = std::get_if<io::OpenStream>(&action)) {
            open[dial->id.value] = dial->to;
            maxOpenPerHost = std::max(maxOpenPerHost, ++atHost[dial->to]);
            maxOpen = std::max(maxOpen, open.size());
            dials[dial->to].push_back(now);
            all.push_back(now);
        } else if (const auto* close = std::get_if<io::CloseStream>(&action)) {
            ended(close->id.value);
        }
    }
    void ended(std::uint64_t id) {
        if (const auto found = open.find(id); found != open.end()) {
            --atHost[found->second];
            open.erase(found);
        }
    }
};

TEST(PollLoad, RespectsRateAndConcurrencyLimits) {
    PollerOptions options;
    options.maxConcurrentFetches = 4;
    options.fetchesPerSecond = 20;
    options.minInterval = 2s;
    PolledCluster polled(convergedCluster(40), options);
    StreamStats stats;
    polled.spy.onAction = [&](const io::Action& action) {
        stats.record(polled.cluster.now(), action);
    };
    polled.command(PollCluster{{polled.addressOf(1)}, 10ms});
    polled.cluster.runFor(20s);
    EXPECT_LE(stats.maxOpen, options.maxConcurrentFetches);
    EXPECT_GT(stats.maxOpen, 1u);
    EXPECT_EQ(stats.maxOpenPerHost, 1u);
    // One fetch opens one stream for the push/pull and up to three streams for pings that verify
    // the node's name.
    constexpr std::size_t kStreams = 4;
    for (const auto& [host, dials] : stats.dials) {
        for (std::size_t i = kStreams; i < dials.size(); ++i) {
            EXPECT_GE(dials[i] - dials[i - kStreams], options.minInterval);
        }
    }
    EXPECT_LE(stats.all.size(), kStreams * (20u * 20u + options.maxConcurrentFetches));
    EXPECT_GT(stats.all.size(), 300u);
}

TEST(PollLoad, RetriesFailedHostOncePerRound) {
    PolledCluster polled(convergedCluster(3));
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{2}));
    StreamStats stats;
    polled.spy.onAction = [&](const io::Action& action) {
        stats.record(polled.cluster.now(), action);
    };
    polled.command(PollCluster{{polled.addressOf(2)}, 5s});
    polled.cluster.runFor(60s);
    const auto dials = stats.dials[polled.cluster.host(2).address()].size();
    EXPECT_GE(dials, 8u);
    EXPECT_LE(dials, 13u);
    EXPECT_TRUE(polled.all<FetchSucceeded>().empty());

    ASSERT_TRUE(polled.cluster.apply(sim::Restart{2, false, std::nullopt}));
    polled.cluster.runFor(8s);
    EXPECT_FALSE(polled.all<FetchSucceeded>().empty());
}

TEST(PollLoad, JittersRoundInterval) {
    PolledCluster polled(convergedCluster(3));
    polled.command(PollCluster{{polled.addressOf(1)}, 5s});
    polled.cluster.runFor(200s);
    std::vector<base::Duration> pauses;
    std::optional<base::Instant> last;
    for (const auto& [when, event] : polled.eventLog) {
        const auto* progress = std::get_if<PollProgress>(&event);
        if (progress != nullptr && progress->done) {
            if (last) {
                pauses.push_back(when - *last);
            }
            last = when;
        }
    }
    ASSERT_GE(pauses.size(), 30u);
    const auto [shortest, longest] = std::minmax_element(pauses.begin(), pauses.end());
    EXPECT_GE(*shortest, 4s);
    EXPECT_LE(*longest, 6100ms);
    EXPECT_GT(*longest - *shortest, 1s);
}

TEST(PollLoad, PollsAllOfThousandMembers) {
    PolledCluster polled(convergedCluster(1000));
    StreamStats stats;
    polled.spy.onAction = [&](const io::Action& action) {
        stats.record(polled.cluster.now(), action);
    };
    polled.recordsEvents = false;
    std::set<std::string> names;
    std::size_t rows = 0;
    std::size_t doneCount = 0;
    std::optional<PollerResult> result;
    polled.onEvent = [&](const PollerEvent& event) {
        if (const auto* response = std::get_if<FetchSucceeded>(&event)) {
            names.insert(response->view->observer);
            rows += response->view->rows.size();
        } else if (const auto* progress = std::get_if<PollProgress>(&event)) {
            doneCount += progress->done ? 1 : 0;
        } else if (const auto* end = std::get_if<PollerResult>(&event)) {
            result = *end;
        }
    };
    polled.command(PollCluster{{polled.addressOf(500)}, {}});
    ASSERT_TRUE(polled.cluster.runUntil([&] { return result.has_value(); }, 60s));
    EXPECT_TRUE(result->ok) << result->text;
    EXPECT_EQ(names.size(), 1000u);
    EXPECT_EQ(rows, 1000u * 1000u);
    EXPECT_EQ(doneCount, 1u);
    EXPECT_LE(stats.maxOpen, PollerOptions{}.maxConcurrentFetches);
    EXPECT_EQ(stats.maxOpenPerHost, 1u);
    // Each fetch opens three streams: one for the push/pull, and one each for the pings that verify
    // the node's name before and after it.
    EXPECT_LE(stats.all.size(), 3002u);
}

}  // namespace
}  // namespace swimscope::poller
