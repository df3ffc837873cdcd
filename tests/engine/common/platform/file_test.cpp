#include "engine/common/platform/file.h"

#include <cerrno>
#include <filesystem>

#include <fcntl.h>
#include <grp.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/common/platform/unix_socket.h"
#include "tests/support/file_size_limit.h"
#include "tests/support/scratch_folder.h"

namespace swimscope::platform {
namespace {

class WrittenFile : public testing::Test {
protected:
    static constexpr uid_t kNobody = 65534;

    static struct stat statusOf(const std::string& path) {
        struct stat status{};
        EXPECT_EQ(::lstat(path.c_str(), &status), 0) << path;
        return status;
    }
    static mode_t modeOf(const std::string& path) { return statusOf(path).st_mode & 0777; }
    static std::error_code writeNew(const std::string& path) {
        return writeFile(path, "new contents", NewFileMode::Private);
    }
    /// Ends the process with the error number of a write by a user without privileges.
    [[noreturn]] static void exitWithUnprivilegedWrite(const std::string& path) {
        if (::geteuid() == 0 &&
            (::setgroups(0, nullptr) != 0 || ::setgid(kNobody) != 0 || ::setuid(kNobody) != 0)) {
            ::_exit(255);
        }
        ::_exit(writeNew(path).value());
    }

    const test::ScratchFolder folder;
};

TEST_F(WrittenFile, IsPrivateOrFollowsTheUmaskIfNew) {
    const mode_t previous = ::umask(0027);
    EXPECT_FALSE(writeFile(folder / "private", "a", NewFileMode::Private));
    EXPECT_FALSE(writeFile(folder / "default", "a", NewFileMode::Default));
    ::umask(previous);
    EXPECT_EQ(modeOf(folder / "private"), 0600U);
    EXPECT_EQ(modeOf(folder / "default"), 0640U);
    EXPECT_EQ(folder.countFiles(), 2);
}

TEST_F(WrittenFile, KeepsItsModeAndOwner) {
    const std::string path = folder.write("file", "old");
    // Only root may give a file to another user.
    const uid_t owner = ::chown(path.c_str(), kNobody, kNobody) == 0 ? kNobody : ::geteuid();
    const gid_t group = statusOf(path).st_gid;
    ASSERT_EQ(::chmod(path.c_str(), 0664), 0);
    EXPECT_FALSE(writeNew(path));
    EXPECT_EQ(folder.read("file"), "new contents");
    EXPECT_EQ(modeOf(path), 0664U);
    EXPECT_EQ(statusOf(path).st_uid, owner);
    EXPECT_EQ(statusOf(path).st_gid, group);
}

TEST_F(WrittenFile, IsIntactAfterAWriteThatFailsPartway) {
    const std::string path = folder.write("file", "old");
    for (const std::string& target : {path, folder / "missing"}) {
        const std::error_code error = test::withFileSizeLimit(5, [&] { return writeNew(target); });
        EXPECT_EQ(error, std::errc::file_too_large);
    }
    EXPECT_EQ(folder.read("file"), "old");
    EXPECT_EQ(folder.countFiles(), 1);
}

TEST_F(WrittenFile, MayHaveTheLongestName) {
    EXPECT_FALSE(writeNew(folder / std::string(255, 'a')));
}

TEST_F(WrittenFile, StaysBehindItsLinks) {
    std::filesystem::create_symlink("second", folder / "first");
    std::filesystem::create_symlink("file", folder / "second");
    EXPECT_FALSE(writeFile(folder / "first", "created", NewFileMode::Private));
    EXPECT_EQ(folder.read("file"), "created");
    EXPECT_FALSE(writeNew(folder / "first"));
    EXPECT_EQ(folder.read("file"), "new contents");
    EXPECT_TRUE(std::filesystem::is_symlink(folder / "first"));
    EXPECT_TRUE(std::filesystem::is_symlink(folder / "second"));

    std::filesystem::create_symlink("loop", folder / "loop");
    EXPECT_EQ(writeNew(folder / "loop"), std::errc::too_many_symbolic_link_levels);
}

TEST_F(WrittenFile, MustBeARegularFile) {
    // The socket stands in for a device.
    const Descriptor socket = listenUnixSocket(folder / "socket");
    const mode_t mode = statusOf(folder / "socket").st_mode;
    std::filesystem::create_symlink("socket", folder / "link");
    std::filesystem::create_directory(folder / "folder");
    for (const char* name : {"socket", "link", "folder"}) {
        EXPECT_EQ(writeNew(folder / name), std::errc::not_supported) << name;
    }
    EXPECT_EQ(statusOf(folder / "socket").st_mode, mode);
    EXPECT_EQ(folder.countFiles(), 3);
}

TEST_F(WrittenFile, IsUnchangedIfItOrItsFolderIsReadOnly) {
    const std::string path = folder.write("file", "old");
    for (const auto& [fileMode, folderMode] : {std::pair(0444U, 0777U), {0666U, 0555U}}) {
        ::chmod(path.c_str(), fileMode);
        ::chmod(folder.path().c_str(), folderMode);
        EXPECT_EXIT(exitWithUnprivilegedWrite(path), testing::ExitedWithCode(EACCES), "");
        EXPECT_EQ(folder.read("file"), "old");
    }
    ::chmod(folder.path().c_str(), 0700);
}

TEST_F(WrittenFile, CanBeAPipe) {
    const std::string path = folder / "pipe";
    ASSERT_EQ(::mkfifo(path.c_str(), 0600), 0);
    const Descriptor reader(::open(path.c_str(), O_RDONLY | O_NONBLOCK));
    ASSERT_FALSE(writeNew(path));
    std::string text;
    EXPECT_FALSE(readToEnd(reader.get(), 100, text));
    EXPECT_EQ(text, "new contents");
    EXPECT_TRUE(std::filesystem::is_fifo(path));
}

TEST_F(WrittenFile, CanBeRedirectedStandardOutput) {
    const std::string path = folder.write("output", "earlier output, ");
    const auto writeToRedirectedOutput = [&] {
        ::dup2(::open(path.c_str(), O_WRONLY | O_APPEND), STDOUT_FILENO);
        ::_exit(writeNew("/proc/self/fd/1").value());
    };
    std::fflush(stdout);
    EXPECT_EXIT(writeToRedirectedOutput(), testing::ExitedWithCode(0), "");
    EXPECT_EQ(folder.read("output"), "earlier output, new contents");
}

TEST_F(WrittenFile, CanBeAnOpenDescriptor) {
    for (const std::string prefix : {"/dev/fd/", "/proc/self/fd/"}) {
        const Descriptor file = openForAppending(folder.write("output", "earlier output, "));
        EXPECT_FALSE(writeNew(prefix + std::to_string(file.get())));
        EXPECT_EQ(folder.read("output"), "earlier output, new contents") << prefix;
    }
}

TEST(FileLock, DeletesOnlyALockFile) {
    const test::ScratchFolder folder;
    ASSERT_FALSE(createPrivateFile(folder / "left-by-a-crash"));
    ASSERT_FALSE(writeFile(folder / "notes", "text", NewFileMode::Private));
    ASSERT_EQ(::chmod(folder.write("marker", "").c_str(), 0644), 0);
    for (const char* name : {"new", "left-by-a-crash", "notes", "marker"}) {
        FileLock lock;
        EXPECT_FALSE(lock.acquire(folder / name));
        EXPECT_EQ(FileLock().acquire(folder / name), std::errc::operation_would_block);
    }
    EXPECT_EQ(folder.read("notes"), "text");
    EXPECT_TRUE(std::filesystem::exists(folder / "marker"));
    EXPECT_EQ(folder.countFiles(), 2);
}

TEST(UnixSocket, ReplacesOnlyASocketWithoutAListener) {
    const test::ScratchFolder folder;
    const Descriptor running = listenUnixSocket(folder / "running");
    ASSERT_TRUE(running);
    folder.write("file", "text");
    std::filesystem::create_directory(folder / "folder");
    std::filesystem::create_symlink("running", folder / "link");
    for (const char* name : {"running", "file", "folder", "link"}) {
        const Descriptor second = listenUnixSocket(folder / name);
        const int error = errno;
        EXPECT_FALSE(second) << name;
        EXPECT_EQ(error, EADDRINUSE) << name;
    }
    EXPECT_EQ(folder.read("file"), "text");
    EXPECT_TRUE(connectUnixSocket(folder / "running"));

    // Closing a listener leaves its file behind, as a crash does.
    ASSERT_TRUE(listenUnixSocket(folder / "stale"));
    ASSERT_TRUE(std::filesystem::is_socket(folder / "stale"));
    const Descriptor successor = listenUnixSocket(folder / "stale");
    const Descriptor client = connectUnixSocket(folder / "stale");
    EXPECT_TRUE(acceptConnection(successor));
}

}  // namespace
}  // namespace swimscope::platform
