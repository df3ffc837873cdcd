#include "engine/monitor/diagnosis/status/view_matrix.h"

#include <type_traits>

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "tests/support/view_builder.h"

namespace swimscope::diagnosis {
namespace {

static_assert(!std::is_convertible_v<ObserverKey, std::string>);
static_assert(!std::is_convertible_v<ObserverKey, std::string_view>);
static_assert(!std::is_convertible_v<std::string, ObserverKey>);

/// Expects the cached summary of each member to match a scan of all columns.
void expectValidSummaries(const ViewMatrix& matrix) {
    for (std::size_t member = 0; member < matrix.members().size(); ++member) {
        std::uint32_t highest = 0;
        for (std::size_t column = 0; column < matrix.observers().size(); ++column) {
            const poller::ViewRow* row = matrix.view(column)->find(matrix.members()[member]);
            EXPECT_EQ(matrix.row(member, column), row);
            highest = std::max(highest, row ? row->incarnation : 0);
        }
        EXPECT_EQ(matrix.newestEntry(member) ? matrix.newestEntry(member)->incarnation : 0,
                  highest);
        EXPECT_EQ(matrix.selfColumn(member), matrix.findObserver(matrix.members()[member]));
    }
}

TEST(ViewMatrix, MatrixAndCopiesStayConsistentUnderChurn) {
    base::Random random(/*seed=*/1);
    const auto randomName = [&random] { return "m-" + std::to_string(random.nextBelow(12)); };
    ViewMatrix matrix;
    for (int step = 0; step < 2000 && !HasFailure(); ++step) {
        SCOPED_TRACE(step);
        matrix.computeSummaries();
        const ViewMatrix before = matrix;
        test::ViewBuilder view(randomName());
        for (int i = 0; i < 3; ++i) {
            view.row(randomName(), wire::NodeState::Alive,
                     1 + static_cast<std::uint32_t>(random.nextBelow(4)));
            if (random.nextBelow(4) == 0) {
                view.address("10.9.9.9:7946");
            }
        }
        matrix.updateView(view.build());
        matrix.removeObserver(ObserverKey(randomName()));
        matrix.removeMembers({randomName(), randomName()});
        const std::vector<std::size_t> listed = matrix.conflictingMembers();
        std::vector<std::size_t> differing;
        for (std::size_t member = 0; member < matrix.members().size(); ++member) {
            if (matrix.hasAddressConflict(member) || matrix.hasMetadataConflict(member)) {
                differing.push_back(member);
            }
        }
        EXPECT_EQ(listed, differing);
        expectValidSummaries(matrix);
        expectValidSummaries(before);
    }
}

TEST(ViewMatrix, SortsNamesAndAddressesBytewise) {
    const poller::MemberViewRef unnamed = test::ViewBuilder("").polledAddress("10.0.0.1:7946");
    ViewMatrix matrix;
    matrix.updateView(unnamed);
    for (const char* name : {"n2", "n10", "1"}) {
        matrix.updateView(test::ViewBuilder(name));
    }
    EXPECT_EQ(matrix.observers(), (std::vector{ObserverKey("1"), ObserverKey(unnamed->address),
                                               ObserverKey("n10"), ObserverKey("n2")}));
    EXPECT_EQ(matrix.findObserver(ObserverKey(*unnamed)), 1u);
    EXPECT_EQ(matrix.findObserver("10.0.0.1:7946"), 1u);
}

TEST(ViewMatrix, KeepsMillisecondStampsOnDay400) {
    const base::Duration uptime = std::chrono::days(400) + std::chrono::milliseconds(7);
    ViewMatrix matrix;
    matrix.updateView(test::ViewBuilder("a").at({}).alive("a").alive("b").alive("c"));
    const poller::MemberViewRef later = test::ViewBuilder("a").at(uptime).alive("a").suspect("b");
    matrix.updateView(later);
    EXPECT_TRUE(matrix.cell(*matrix.findMember("a"), 0).isStartTimeEstimated);
    EXPECT_EQ(matrix.reportStartTime(*matrix.findMember("b"), 0), later->receivedAt);
    EXPECT_EQ(matrix.reportStartTime(*matrix.findMember("c"), 0), later->receivedAt);
}

}  // namespace
}  // namespace swimscope::diagnosis
