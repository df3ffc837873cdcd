#include "engine/observe/batch.h"

#include <gtest/gtest.h>

namespace swimscope::observe {
namespace {

swim::Member memberNamed(std::string_view name) {
    return {swim::Identity::of({name}), 1, swim::State::Alive, {}};
}

TEST(Batch, ManyWhoArriveAtOnceBecomeAReportEach) {
    std::vector<Report> reports = {
        {0, {}, {}, DemoNode{}},
        {3,
         base::Instant(std::chrono::seconds(1)),
         {},
         swim::Event(swim::Arrived{{memberNamed("a"), memberNamed("b")}})},
        {0, {}, {}, Ended{}}};
    tellOneByOne(reports);
    ASSERT_EQ(reports.size(), 4u);
    for (const auto& [at, name] : {std::pair(1, "a"), std::pair(2, "b")}) {
        const Report& report = reports[static_cast<std::size_t>(at)];
        EXPECT_EQ(std::get<swim::Joined>(std::get<swim::Event>(report.event)).member.name(), name);
        EXPECT_EQ(report.observer, 3u);
        EXPECT_EQ(report.instant, base::Instant(std::chrono::seconds(1)));
    }
    EXPECT_TRUE(std::holds_alternative<Ended>(reports.back().event));
}

TEST(Batch, ManyNewcomersBecomeAChangeEach) {
    diagnosis::Change many;
    many.newcomers = {memberNamed("a").identity, memberNamed("b").identity};
    std::vector<Report> reports = {{0, {}, {}, many}};
    tellOneByOne(reports);
    ASSERT_EQ(reports.size(), 2u);
    const auto& second = std::get<diagnosis::Change>(reports[1].event);
    EXPECT_EQ(second.node, "b");
    EXPECT_TRUE(second.text.english().starts_with("b came"));
}

}  // namespace
}  // namespace swimscope::observe
