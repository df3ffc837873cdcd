// Checks that a replay reproduces the live session in every simulator scenario.

#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/recording/replayer.h"
#include "engine/recording/session_writer.h"
#include "tests/studies/incident.h"
#include "tests/studies/scenario.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

/// Records in memory with a keyframe every 30 seconds, and keeps the live results.
class ComparingSink final : public recording::EntrySink {
public:
    void add(recording::Entry entry) override {
        m_now = entry.at;
        if (std::holds_alternative<recording::Keyframe>(entry.content)) {
            m_keyframeAt = entry.at;
        } else if (const auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
            live.add({0, entry.at, entry.wallTime, *event});
        }
        writer.add(std::move(entry));
    }
    bool needsKeyframe() const override { return m_now >= m_keyframeAt + 30s; }

    struct Results {
        void add(const events::EventRecord& record) {
            if (const auto* updated = std::get_if<events::StatusUpdated>(&record.event)) {
                statuses.push_back(updated->status);
                times.push_back(std::chrono::floor<std::chrono::milliseconds>(record.wallTime));
            } else if (const auto* change = std::get_if<diagnosis::Change>(&record.event)) {
                changes.push_back(change->text.english());
            }
        }

        std::vector<diagnosis::ClusterStatusRef> statuses;
        std::vector<base::WallTime> times;
        std::vector<std::string> changes;
    } live;
    recording::SessionWriter writer{recording::RecordingSettings{}};

private:
    base::Instant m_now{};
    base::Instant m_keyframeAt{};
};

testing::AssertionResult isSameStatus(const diagnosis::ClusterStatus& live,
                                      const diagnosis::ClusterStatus& replayed) {
    const auto isSameMember = [](const auto& a, const auto& b) {
        return a.name() == b.name() && *a.evaluation() == *b.evaluation();
    };
    const char* difference =
        live.at != replayed.at                       ? "time"
        : live.findings != replayed.findings         ? "findings"
        : live.pendingNodes != replayed.pendingNodes ? "pending nodes"
        : live.headline != replayed.headline         ? "headline"
        : live.partitions != replayed.partitions     ? "partitions"
        : !std::equal(live.members.begin(), live.members.end(), replayed.members.begin(),
                      replayed.members.end(), isSameMember)
            ? "members"
            : nullptr;
    return difference == nullptr ? testing::AssertionSuccess()
                                 : testing::AssertionFailure()
                                       << "different " << difference << " at "
                                       << base::toSeconds(live.at.time_since_epoch())
                                       << " s; live: " << live.headline.text.english()
                                       << "; replay: " << replayed.headline.text.english();
}

void checkReplay(const std::string& scenario, AccessMode mode) {
    ComparingSink sink;
    const Incident incident{.scenario = scenario, .mode = mode, .maxNodes = 8, .recorder = &sink};
    SCOPED_TRACE(incident.reproCommand());
    runIncident(incident);
    sink.writer.commit();
    auto store = recording::StoreReader::open(sink.writer.state().location);
    ASSERT_TRUE(store) << store.error().text();

    ComparingSink::Results replayed;
    const base::Status played = recording::Replayer(**store).play(
        sink.live.times.back(), [&](const events::EventRecord& record) { replayed.add(record); });
    ASSERT_TRUE(played) << played.error().text();
    ASSERT_EQ(replayed.statuses.size(), sink.live.statuses.size());
    for (std::size_t i = 0; i < replayed.statuses.size(); ++i) {
        ASSERT_TRUE(isSameStatus(*sink.live.statuses[i], *replayed.statuses[i]));
    }
    EXPECT_EQ(replayed.changes, sink.live.changes);

    recording::Replayer replayer(**store);
    for (const std::size_t percent : {99u, 40u, 70u}) {
        const base::WallTime time = sink.live.times[sink.live.times.size() * percent / 100];
        const auto step = replayer.seek(time);
        ASSERT_TRUE(step) << step.error().text();
        const auto last = std::ranges::upper_bound(sink.live.times, time) - 1;
        const auto index = static_cast<std::size_t>(last - sink.live.times.begin());
        EXPECT_TRUE(isSameStatus(*sink.live.statuses[index], *replayer.status()));
    }
}

class Replay : public testing::TestWithParam<std::string> {};

TEST_P(Replay, EqualsLiveSessionInObserveMode) {
    checkReplay(GetParam(), AccessMode::Observe);
}

TEST_P(Replay, EqualsLiveSessionInJoinMode) {
    checkReplay(GetParam(), AccessMode::Join);
}

std::vector<std::string> scenarioNames() {
    std::vector<std::string> names{kHealthy};
    for (const Scenario& scenario : scenarios()) {
        names.emplace_back(scenario.name);
    }
    return names;
}

INSTANTIATE_TEST_SUITE_P(Scenarios, Replay, testing::ValuesIn(scenarioNames()),
                         [](const auto& test) {
                             std::string name = test.param;
                             std::ranges::replace(name, '-', '_');
                             return name;
                         });

}  // namespace
}  // namespace swimscope::sim
