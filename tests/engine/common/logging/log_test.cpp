#include "engine/common/logging/log.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tests/support/file_size_limit.h"

namespace swimscope::logging {
namespace {

namespace fs = std::filesystem;

class LogTest : public testing::Test {
protected:
    void SetUp() override { fs::create_directories(m_directory); }
    void TearDown() override {
        close();
        fs::remove_all(m_directory);
    }

    static void close() { ASSERT_TRUE(configure({})); }
    /// Returns what a debug line and an info line write to stderr.
    static std::string captureStderr(const Options& options) {
        testing::internal::CaptureStderr();
        EXPECT_TRUE(configure(options));
        write(Level::Debug, "test", "detail");
        write(Level::Info, "test", "summary");
        close();
        return testing::internal::GetCapturedStderr();
    }
    std::string readFile() const {
        std::ostringstream text;
        text << std::ifstream(m_file).rdbuf();
        return text.str();
    }

    const fs::path m_directory = testing::TempDir() + "log-test-" + std::to_string(::getpid());
    const std::string m_file = m_directory / "swimscope.log";
};

TEST_F(LogTest, KeepsLinesInMemoryOnlyByDefault) {
    EXPECT_EQ(captureStderr({}), "");
    EXPECT_TRUE(recentLines().ends_with(" info    test: summary\n")) << recentLines();
}

TEST_F(LogTest, VerbositySelectsLevels) {
    const std::string verbose = captureStderr({1, ""});
    EXPECT_NE(verbose.find("summary"), std::string::npos);
    EXPECT_EQ(verbose.find("detail"), std::string::npos);
    EXPECT_NE(captureStderr({2, ""}).find("debug   test: detail"), std::string::npos);
}

TEST_F(LogTest, BoundsRecentLines) {
    for (std::size_t i = 0; i < 2 * kRecentLines; ++i) {
        write(Level::Info, "test", std::string(5000, 'x'));
    }
    const std::string text = recentLines();
    EXPECT_EQ(static_cast<std::size_t>(std::ranges::count(text, '\n')), kRecentLines);
    EXPECT_LT(text.size(), kRecentLines * 2200);
}

TEST_F(LogTest, EscapesText) {
    write(Level::Error, "test", "a\nb\x1b[2J {} %v");
    EXPECT_TRUE(recentLines().ends_with("test: a\\x0ab\\x1b[2J {} %v\n")) << recentLines();
}

TEST_F(LogTest, AppendsToAFileAndKeepsItsMode) {
    std::ofstream(m_file) << "earlier\n";
    fs::permissions(m_file, fs::perms::all);
    EXPECT_EQ(captureStderr({1, m_file}), "");
    EXPECT_TRUE(readFile().starts_with("earlier\n"));
    EXPECT_TRUE(readFile().ends_with("test: summary\n"));
    EXPECT_EQ(fs::status(m_file).permissions(), fs::perms::all);
}

TEST_F(LogTest, CreatesAPrivateFile) {
    captureStderr({0, m_file});
    EXPECT_EQ(fs::status(m_file).permissions(), fs::perms::owner_read | fs::perms::owner_write);
}

TEST_F(LogTest, ReportsAFullDiskAndKeepsEarlierLines) {
    const std::string earlier(1000, 'x');
    std::ofstream(m_file) << earlier;
    const std::string errors =
        test::withFileSizeLimit(earlier.size() + 5, [&] { return captureStderr({0, m_file}); });
    EXPECT_NE(errors.find(m_file), std::string::npos) << errors;
    EXPECT_TRUE(readFile().starts_with(earlier));
}

TEST_F(LogTest, RotatesFullFile) {
    std::ofstream(m_file).close();
    fs::resize_file(m_file, kMaxFileBytes);
    captureStderr({0, m_file});
    EXPECT_LT(fs::file_size(m_file), 100U);
    EXPECT_EQ(fs::file_size(m_directory / "swimscope.1.log"), kMaxFileBytes);
    EXPECT_EQ(fs::status(m_file).permissions(), fs::perms::owner_read | fs::perms::owner_write);
}

TEST_F(LogTest, RejectsUnusablePath) {
    const std::string missing = m_directory / "missing" / "x.log";
    EXPECT_EQ(configure({0, missing}).error().english(),
              "Cannot open log file " + missing + ": No such file or directory");
    ASSERT_EQ(::mkfifo(m_file.c_str(), 0600), 0);
    EXPECT_EQ(configure({0, m_file}).error().english(),
              "Cannot open log file " + m_file + ": not a regular file");
}

TEST_F(LogTest, RejectsEveryLinkAndLeavesItsTargetUnchanged) {
    std::ofstream(m_file) << "earlier\n";
    const std::string link = m_directory / "link.log";
    for (const char* target : {"swimscope.log", "missing.log", "link.log", ".", "/dev/null"}) {
        SCOPED_TRACE(target);
        fs::remove(link);
        fs::create_symlink(target, link);
        const base::Status status = configure({0, link});
        ASSERT_FALSE(status);
        EXPECT_EQ(status.error().english(),
                  "Cannot open log file " + link + ": not a regular file");
        EXPECT_EQ(fs::read_symlink(link), target);
    }
    EXPECT_EQ(readFile(), "earlier\n");
    EXPECT_FALSE(fs::exists(m_directory / "missing.log"));
}

[[noreturn]] void logToUnreadPipeAndExit() {
    int ends[2] = {};
    if (::pipe(ends) != 0 || ::dup2(ends[1], STDERR_FILENO) < 0 || !configure({1, ""})) {
        std::exit(1);
    }
    for (int i = 0; i < 20000; ++i) {
        write(Level::Info, "test", "line");
    }
    std::exit(0);
}

TEST(LogDeathTest, BlockedStderrStallsNeitherWriterNorExit) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    EXPECT_EXIT(logToUnreadPipeAndExit(), testing::ExitedWithCode(0), "");
}

}  // namespace
}  // namespace swimscope::logging
