#include "engine/events/event_batch.h"

#include <gtest/gtest.h>

namespace swimscope::events {
namespace {

swim::Member memberNamed(std::string_view name) {
    return {swim::Identity::create({name}), 1, swim::State::Alive, {}};
}

TEST(EventBatch, ExpandsBulkJoinEvent) {
    std::vector<EventRecord> records = {
        {0, {}, {}, SessionStarted{}},
        {3,
         base::Instant(std::chrono::seconds(1)),
         {},
         swim::Event(swim::NodeJoinBatch{{memberNamed("a"), memberNamed("b")}})},
        {0, {}, {}, SessionEnded{}}};
    expandBulkJoins(records);
    ASSERT_EQ(records.size(), 4u);
    for (const auto& [at, name] : {std::pair(1, "a"), std::pair(2, "b")}) {
        const EventRecord& record = records[static_cast<std::size_t>(at)];
        EXPECT_EQ(std::get<swim::NodeJoined>(std::get<swim::Event>(record.event)).member.name(),
                  name);
        EXPECT_EQ(record.observer, 3u);
        EXPECT_EQ(record.instant, base::Instant(std::chrono::seconds(1)));
    }
    EXPECT_TRUE(std::holds_alternative<SessionEnded>(records.back().event));
}

TEST(EventBatch, ExpandsBulkJoinChange) {
    diagnosis::Change many;
    many.newcomers = {memberNamed("a").identity, memberNamed("b").identity};
    std::vector<EventRecord> records = {{0, {}, {}, many}};
    expandBulkJoins(records);
    ASSERT_EQ(records.size(), 2u);
    const auto& second = std::get<diagnosis::Change>(records[1].event);
    EXPECT_EQ(second.node, "b");
    EXPECT_TRUE(second.text.english().starts_with("b joined"));
}

}  // namespace
}  // namespace swimscope::events
