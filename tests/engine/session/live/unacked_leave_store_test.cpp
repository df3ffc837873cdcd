#include "engine/session/live/unacked_leave_store.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <unistd.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::session {
namespace {

namespace fs = std::filesystem;
using diagnosis::SavedMember;
using diagnosis::Verdict;

SavedMember makeSavedMember(const std::string& name, Verdict verdict) {
    return {name, test::addressForName(name), verdict, {}, {}};
}

struct UnackedLeaveStoreTest : testing::Test {
    UnackedLeaveStoreTest()
        : folder(fs::temp_directory_path() / ("pending-leaves-" + std::to_string(::getpid()))) {}
    ~UnackedLeaveStoreTest() override { fs::remove_all(folder); }

    /// Returns the nodes that the next start would load.
    std::vector<diagnosis::UnconfirmedLeave> reload() const {
        return UnackedLeaveStore(folder.string()).all();
    }
    std::ptrdiff_t countFiles() const {
        const auto all = fs::directory_iterator(folder);
        return std::distance(begin(all), end(all));
    }

    const fs::path folder;
    const diagnosis::UnconfirmedLeave laptop{makeSavedMember("laptop", Verdict::Dead),
                                             {makeSavedMember("a", Verdict::Alive)}};
    test::AnalyzerFixture events;
};

TEST_F(UnackedLeaveStoreTest, CreatesNoFolderWhenUnused) {
    UnackedLeaveStore nodes(folder.string());
    nodes.prune(events.pollAll({"a", "b"}).status());
    EXPECT_TRUE(nodes.all().empty());
    EXPECT_FALSE(fs::exists(folder));
}

TEST_F(UnackedLeaveStoreTest, PersistsWithOwnerOnlyPermissions) {
    UnackedLeaveStore nodes(folder.string());
    ASSERT_TRUE(nodes.add(laptop));
    ASSERT_TRUE(nodes.add(laptop));
    EXPECT_EQ(reload(), std::vector{laptop});
    ASSERT_EQ(countFiles(), 1);
    EXPECT_EQ(fs::status(fs::directory_iterator(folder)->path()).permissions(),
              fs::perms::owner_read | fs::perms::owner_write);
    std::ofstream(folder / "notes.record") << "unrelated content";
    EXPECT_EQ(reload(), std::vector{laptop});
    EXPECT_TRUE(UnackedLeaveStore(folder.string()).contains("laptop", laptop.node.address));
    EXPECT_FALSE(UnackedLeaveStore(folder.string()).contains("laptop", test::addressForName("a")));
}

TEST_F(UnackedLeaveStoreTest, PrunesNodeNoLongerListedAsFailed) {
    const auto listedAs = [](poller::ReportedState state) {
        return [state](test::ViewBuilder& view) { view.row("laptop", state, 1); };
    };
    UnackedLeaveStore nodes(folder.string());
    ASSERT_TRUE(nodes.add(laptop));
    nodes.prune(test::AnalyzerFixture().pollAll({"other"}).status());
    EXPECT_EQ(reload().size(), 1u) << "another cluster";
    nodes.prune(events.pollAll({"a", "b"}, listedAs(poller::ReportedState::Dead)).status());
    EXPECT_EQ(reload().size(), 1u) << "the node is still listed as dead";
    nodes.prune(events.pollAll({"a", "b"}, listedAs(poller::ReportedState::Left)).status());
    EXPECT_TRUE(reload().empty());
    EXPECT_EQ(countFiles(), 0);
    ASSERT_TRUE(nodes.add(laptop));
    nodes.prune(test::AnalyzerFixture().pollAll({"a", "b"}).status());
    EXPECT_TRUE(reload().empty()) << "the node is no longer listed";
}

}  // namespace
}  // namespace swimscope::session
