#include "engine/session/live/state_file.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <unistd.h>

namespace swimscope::session {
namespace {

namespace fs = std::filesystem;

struct StateFileTest : testing::Test {
    StateFileTest()
        : folder(fs::temp_directory_path() / ("record-" + std::to_string(::getpid()))) {}
    ~StateFileTest() override { fs::remove_all(folder); }

    std::string path() const { return (folder / "state" / "prod").string(); }
    const fs::path folder;
    const std::vector<diagnosis::SavedMember> members{
        {"db", *base::Endpoint::parse("10.0.0.1:7946"), diagnosis::Verdict::Dead, {}, {}}};
};

TEST_F(StateFileTest, MissingFileIsEmpty) {
    EXPECT_TRUE(StateFile(path()).read()->empty());
    EXPECT_TRUE(StateFile("").read()->empty());
}

TEST_F(StateFileTest, RoundTripsWithOwnerOnlyPermissions) {
    ASSERT_TRUE(StateFile(path()).write(members));
    EXPECT_EQ(*StateFile(path()).read(), members);
    EXPECT_EQ(fs::status(path()).permissions(), fs::perms::owner_read | fs::perms::owner_write);
    EXPECT_EQ(fs::status(folder / "state").permissions(), fs::perms::owner_all);
    const auto files = fs::directory_iterator(folder / "state");
    EXPECT_EQ(std::distance(begin(files), end(files)), 1) << "no temporary file remains";
}

TEST_F(StateFileTest, InvalidFileErrorIncludesPath) {
    fs::create_directories(folder / "state");
    std::ofstream(path()) << "{}";
    const auto read = StateFile(path()).read();
    ASSERT_FALSE(read);
    EXPECT_NE(read.error().find(path()), std::string::npos);
}

TEST_F(StateFileTest, NeverOverwritesInvalidFile) {
    fs::create_directories(folder / "state");
    std::ofstream(path()) << "unrelated content";
    StateFile file(path());
    EXPECT_FALSE(file.read());
    EXPECT_TRUE(file.write(members));
    std::string line;
    std::ifstream left(path());
    std::getline(left, line);
    EXPECT_EQ(line, "unrelated content");
}

TEST_F(StateFileTest, FailsOnUnwritablePath) {
    fs::create_directories(folder);
    std::ofstream(folder / "state") << "a file where a folder should be";
    EXPECT_FALSE(StateFile(path()).write(members));
}

}  // namespace
}  // namespace swimscope::session
