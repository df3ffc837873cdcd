#include "engine/diagnosis/opinion_table.h"

#include <gtest/gtest.h>

#include "engine/base/random.h"
#include "tests/support/view_builder.h"

namespace swimscope::diagnosis {
namespace {

/// What a table keeps of each member is what a look at all its columns finds.
void expectSummariesOf(const OpinionTable& table) {
    for (std::size_t member = 0; member < table.members().size(); ++member) {
        std::uint32_t highest = 0;
        for (std::size_t column = 0; column < table.observers().size(); ++column) {
            const watch::Row* row = table.view(column)->find(table.members()[member]);
            EXPECT_EQ(table.row(member, column), row);
            highest = std::max(highest, row ? row->incarnation : 0);
        }
        EXPECT_EQ(table.newest(member) ? table.newest(member)->incarnation : 0, highest);
        EXPECT_EQ(table.ownColumn(member), table.findObserver(table.members()[member]));
    }
}

TEST(OpinionTable, ItAndItsCopiesStayRightWhileObserversAndMembersComeAndGo) {
    base::Random random(/*seed=*/1);
    const auto anybody = [&random] { return "m-" + std::to_string(random.below(12)); };
    OpinionTable table;
    for (int step = 0; step < 2000 && !HasFailure(); ++step) {
        SCOPED_TRACE(step);
        table.settle();
        const OpinionTable before = table;
        test::ViewBuilder view(anybody());
        for (int i = 0; i < 3; ++i) {
            view.row(anybody(), watch::Belief::Alive,
                     1 + static_cast<std::uint32_t>(random.below(4)));
            if (random.below(4) == 0) {
                view.address("10.9.9.9:7946");
            }
        }
        table.put(view.build());
        table.forget(anybody());
        table.drop({anybody(), anybody()});
        const std::vector<std::size_t> listed = table.differing();
        std::vector<std::size_t> differing;
        for (std::size_t member = 0; member < table.members().size(); ++member) {
            if (table.addressDiffers(member) || table.metadataDiffers(member)) {
                differing.push_back(member);
            }
        }
        EXPECT_EQ(listed, differing);
        expectSummariesOf(table);
        expectSummariesOf(before);
    }
}

TEST(OpinionTable, KeepsMillisecondStampsOnDay400) {
    const base::Duration uptime = std::chrono::days(400) + std::chrono::milliseconds(7);
    OpinionTable table;
    table.put(test::ViewBuilder("a").at({}).alive("a").alive("b").alive("c"));
    const watch::ViewRef later = test::ViewBuilder("a").at(uptime).alive("a").suspect("b");
    table.put(later);
    EXPECT_TRUE(table.opinion(*table.findMember("a"), 0).sinceBefore);
    EXPECT_EQ(table.since(*table.findMember("b"), 0), later->answeredAt);
    EXPECT_EQ(table.since(*table.findMember("c"), 0), later->answeredAt);
}

}  // namespace
}  // namespace swimscope::diagnosis
