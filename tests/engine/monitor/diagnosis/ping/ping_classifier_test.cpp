#include "engine/monitor/diagnosis/ping/ping_classifier.h"

#include <map>

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/monitor/poller/limits.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

TEST(PingClassifier, TimeoutBecomesAResultOnlyAfterTheLateAckTime) {
    const base::Instant timeout(3s);
    PingClassifier classifier;
    classifier.add(*readPing(timeout, swim::ProbeAnswered{"a", swim::ProbeKind::Indirect, {}, {}}));
    EXPECT_TRUE(classifier.takeResults(timeout + poller::kLateAckTime).empty());
    const auto results = classifier.takeResults(timeout + poller::kLateAckTime + 1ms);
    ASSERT_EQ(results.size(), 1u);
    EXPECT_EQ(results[0].outcome, PingOutcome::Indirect);
    EXPECT_EQ(results[0].at, timeout);
}

TEST(PingClassifier, IgnoresTcpPings) {
    EXPECT_FALSE(readPing({}, poller::PingCompleted{"a", {}, 1ms, {}, /*viaTcp=*/true}));
}

TEST(PingClassifier, EachPingHasOneResultWhateverTheDelays) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        base::Random random(seed);
        std::multimap<base::Instant, PingResult> reports;
        std::map<std::pair<std::string, PingOutcome>, int> expected;
        for (base::Instant sent{}; sent < base::Instant(1min); sent += 250ms) {
            const std::string node = "n" + std::to_string(random.nextBelow(3));
            const base::Duration rtt = std::chrono::milliseconds(random.nextBelow(14'000));
            PingOutcome outcome = PingOutcome::Acked;
            if (rtt > 1s) {
                reports.emplace(sent + 1s, PingResult{node, sent + 1s, PingOutcome::Lost});
                outcome = rtt < 1s + poller::kLateAckTime ? PingOutcome::Late : PingOutcome::Lost;
            }
            if (outcome != PingOutcome::Lost) {
                reports.emplace(sent + rtt, PingResult{node, sent + rtt, outcome, rtt});
            }
            ++expected[{node, outcome}];
        }

        PingClassifier classifier;
        decltype(expected) counted;
        const auto countResults = [&](base::Instant now) {
            for (const PingResult& result : classifier.takeResults(now)) {
                ++counted[{result.node, result.outcome}];
            }
        };
        for (const auto& [at, report] : reports) {
            classifier.add(report);
            countResults(at);
        }
        countResults(base::Instant(2min));
        EXPECT_EQ(counted, expected);
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
