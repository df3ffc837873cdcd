#include "engine/programs/cli/terminal/write_text.h"

#include <cerrno>
#include <csignal>
#include <string>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/ioctl.h>
#include <unistd.h>

namespace swimscope::cli {
namespace {

struct TextPipe {
    int ends[2] = {-1, -1};
    TextPipe() { EXPECT_EQ(::pipe(ends), 0); }
    ~TextPipe() {
        ::close(ends[0]);
        ::close(ends[1]);
    }
};

TEST(WriteText, WritesEverythingToSlowNonBlockingPipe) {
    TextPipe pipe;
    ::fcntl(pipe.ends[1], F_SETFL, O_NONBLOCK);
    const std::string text(1 << 20, 'x');
    std::string read;
    std::thread reader([&] {
        char buffer[4096];
        while (read.size() < text.size()) {
            const ssize_t got = ::read(pipe.ends[0], buffer, sizeof buffer);
            if (got <= 0) {
                return;
            }
            read.append(buffer, static_cast<std::size_t>(got));
        }
    });
    writeText(pipe.ends[1], text);
    reader.join();
    EXPECT_EQ(read, text);
}

TEST(WriteText, ErrorsMaskKeysButNotPaths) {
    TextPipe pipe;
    const std::string path = "/var/lib/swimscope/history/prod1";
    printError(pipe.ends[1], "Cannot open MDEyMzQ1Njc4OWFiY2RlZg== in " + path);
    std::string text(200, '\0');
    text.resize(static_cast<std::size_t>(::read(pipe.ends[0], text.data(), text.size())));
    EXPECT_EQ(text, "swimscope-node: Cannot open " + std::string(22, '*') + "== in " + path + "\n");
}

TEST(WriteText, StopsWhenReaderIsGone) {
    std::signal(SIGPIPE, SIG_IGN);
    TextPipe pipe;
    ::close(std::exchange(pipe.ends[0], -1));
    EXPECT_EQ(writeText(pipe.ends[1], "unread output"), 0);
    EXPECT_EQ(errno, EPIPE);
}

TEST(WriteText, ReportsFullDisk) {
    TextPipe pipe;
    const int full = ::open("/dev/full", O_WRONLY);
    ASSERT_GE(full, 0);
    EXPECT_EQ(exitCodeAfterWrite(writeText(full, "lost"), pipe.ends[1], 0), 1);
    ::close(full);
    char output[256];
    const ssize_t size = ::read(pipe.ends[0], output, sizeof output);
    EXPECT_NE(std::string(output, static_cast<std::size_t>(size)).find("Cannot write output"),
              std::string::npos);
}

TEST(TextStyle, UsesColorAndWidthOnlyOnATerminal) {
    const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY);
    const winsize size{24, 100, 0, 0};
    ASSERT_EQ(::ioctl(terminal, TIOCSWINSZ, &size), 0);
    ::setenv("TERM", "xterm", 1);
    ::unsetenv("NO_COLOR");
    EXPECT_TRUE(detectTextStyle(terminal).color);
    EXPECT_FALSE(detectTextStyle(TextPipe().ends[1]).color);
    EXPECT_EQ(detectTextStyle(TextPipe().ends[1]).width, 0u);
    ::setenv("NO_COLOR", "1", 1);
    EXPECT_FALSE(detectTextStyle(terminal).color);
    EXPECT_EQ(detectTextStyle(terminal).width, 100u);
    ::close(terminal);
}

}  // namespace
}  // namespace swimscope::cli
