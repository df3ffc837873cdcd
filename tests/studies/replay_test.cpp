// Checks that a replay reproduces the live session in every simulator scenario.

#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/common/base/format.h"
#include "engine/monitor/events/feed_builder.h"
#include "engine/monitor/recording/replayer.h"
#include "engine/monitor/recording/session_writer.h"
#include "engine/products/products.h"
#include "tests/studies/incident.h"
#include "tests/studies/scenario.h"
#include "tests/support/same_status.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

/// Records in memory with a keyframe every 30 seconds, and keeps the live results. All rules
/// are disabled in the recording, but not in the live session.
class ComparingSink final : public recording::EntrySink {
public:
    void add(recording::Entry entry) override {
        if (recording::canFollowKeyframe(entry) && entry.at >= m_keyframeAt + 30s) {
            m_keyframeAt = entry.at;
            writer.add({entry.at, entry.wallTime, recording::Keyframe{}});
        }
        if (const auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
            std::vector<events::FeedRecord> feed;
            m_builder.add({0, entry.at, entry.wallTime, *event}, feed);
            for (const events::FeedRecord& record : feed) {
                live.add(record);
            }
        }
        const bool isFirstInput = std::holds_alternative<diagnosis::Input>(entry.content) &&
                                  !std::exchange(m_hasInput, true);
        // A reader that recomputed the findings from these inputs would find none.
        for (std::size_t i = 0; isFirstInput && i < products::all().causes().size(); ++i) {
            const diagnosis::RuleDisabled disabled{products::all().causes()[i]};
            writer.add({entry.at, entry.wallTime, diagnosis::Input(disabled)});
        }
        writer.add(std::move(entry));
    }

    struct Results {
        void add(const events::FeedRecord& record) {
            if (const auto* updated = record.as<events::StatusUpdate>()) {
                statuses.push_back(updated->status);
                times.push_back(std::chrono::floor<std::chrono::milliseconds>(record.wallTime));
                for (const diagnosis::Change& change : updated->changes) {
                    changes.push_back(change.text.english());
                }
                for (const diagnosis::FindingEvent& event : updated->findingEvents) {
                    changes.push_back(test::dumpFields(std::tuple(event.kind, event.finding)));
                }
            } else if (const auto* entry = record.as<events::JournalEntry>();
                       entry && !entry->isRoutine) {
                changes.push_back(
                    test::dumpFields(std::tuple(entry->id, entry->kind, entry->text)));
            }
        }

        std::vector<diagnosis::ClusterStatusRef> statuses;
        std::vector<base::WallTime> times;
        std::vector<std::string> changes;
    } live;
    recording::SessionWriter writer{recording::RecordingSettings{}};

private:
    events::FeedBuilder m_builder;
    bool m_hasInput = false;
    base::Instant m_keyframeAt{};
};

void expectSameStatus(const diagnosis::ClusterStatus& live,
                      const diagnosis::ClusterStatus& replayed) {
    SCOPED_TRACE("at " + base::formatDuration(live.at.time_since_epoch()).english());
    test::expectSameStatus(replayed, test::roundAsRecorded(live));
}

void checkReplay(const std::string& scenario, AccessMode mode) {
    ComparingSink sink;
    const Incident incident{.scenario = scenario, .mode = mode, .maxNodes = 8, .recorder = &sink};
    SCOPED_TRACE(incident.reproCommand());
    runIncident(incident);
    sink.writer.commit();
    auto store = recording::StoreReader::open(sink.writer.state().location);
    ASSERT_TRUE(store) << store.error().english();

    ComparingSink::Results replayed;
    const base::Status played = recording::Replayer(**store).play(
        base::WallTime::max(), [&](const events::FeedRecord& record) { replayed.add(record); });
    ASSERT_TRUE(played) << played.error().english();
    ASSERT_EQ(replayed.statuses.size(), sink.live.statuses.size());
    for (std::size_t i = 0; i < replayed.statuses.size() && !testing::Test::HasFailure(); ++i) {
        expectSameStatus(*sink.live.statuses[i], *replayed.statuses[i]);
    }
    EXPECT_EQ(replayed.changes, sink.live.changes);

    recording::Replayer replayer(**store);
    for (const std::size_t percent : {99u, 40u, 70u}) {
        const base::WallTime time = sink.live.times[sink.live.times.size() * percent / 100];
        const auto step = replayer.seek(time);
        ASSERT_TRUE(step) << step.error().english();
        const auto last = std::ranges::upper_bound(sink.live.times, time) - 1;
        const auto index = static_cast<std::size_t>(last - sink.live.times.begin());
        expectSameStatus(*sink.live.statuses[index], *replayer.status());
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
