#include "engine/cli/commands/lab_program.h"

#include <array>
#include <string>
#include <thread>

#include <fcntl.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <unistd.h>

namespace swimscope::cli {
namespace {

struct LabPipe {
    LabPipe() { EXPECT_EQ(pipe2(ends.data(), O_CLOEXEC), 0); }
    ~LabPipe() {
        ::close(ends[0]);
        ::close(ends[1]);
    }
    void write(const std::string& text) const {
        EXPECT_EQ(::write(ends[1], text.data(), text.size()), static_cast<ssize_t>(text.size()));
    }
    std::array<int, 2> ends{-1, -1};
};

/// Runs the lab program on a separate thread.
class LabUnderTest {
public:
    explicit LabUnderTest(LabProgramOptions options) {
        m_thread = std::thread([this, options = std::move(options)]() mutable {
            m_result = runLab(std::move(options), {input.ends[0], output.ends[1], output.ends[1]});
        });
    }
    ~LabUnderTest() {
        if (m_thread.joinable()) {
            sendLine("quit");
            m_thread.join();
        }
    }
    void sendLine(const std::string& line) { input.write(line + "\n"); }
    /// Waits up to a minute for the output to contain `text`.
    bool awaitOutput(const std::string& text) {
        const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(1);
        while (m_printed.find(text) == std::string::npos) {
            pollfd fd{output.ends[0], POLLIN, 0};
            if (std::chrono::steady_clock::now() > end) {
                return false;
            }
            if (::poll(&fd, 1, 200) > 0) {
                std::array<char, 65536> buffer;
                const ssize_t size = ::read(fd.fd, buffer.data(), buffer.size());
                m_printed.append(buffer.data(), size > 0 ? static_cast<std::size_t>(size) : 0);
            }
        }
        return true;
    }
    int end() {
        m_thread.join();
        return m_result;
    }

    LabPipe input;
    LabPipe output;

private:
    std::thread m_thread;
    std::string m_printed;
    int m_result = -1;
};

LabProgramOptions liveOptions() {
    LabProgramOptions options;
    options.settings.live = true;
    options.settings.nodes = 3;
    options.settings.timing = swim::Timing::Local;
    return options;
}

TEST(LabProgram, PrintsJoinAddressAndExecutesCommands) {
    LabUnderTest lab(liveOptions());
    EXPECT_TRUE(lab.awaitOutput("Live lab started at 127.0.0.1:"));
    EXPECT_TRUE(lab.awaitOutput("n-0003: Alive at"));
    lab.sendLine("kill n-0003");
    EXPECT_TRUE(lab.awaitOutput("kill n-0003"));
    EXPECT_TRUE(lab.awaitOutput("killed, reported as suspect"));
    lab.sendLine("halt");
    EXPECT_TRUE(lab.awaitOutput("a live lab cannot be paused"));
    lab.sendLine("gibberish");
    EXPECT_TRUE(lab.awaitOutput("failed     "));
    lab.sendLine("quit");
    EXPECT_EQ(lab.end(), 0);
}

TEST(LabProgram, SimulationPausesAndStepsWithJsonOutput) {
    LabProgramOptions options;
    options.settings.nodes = 5;
    options.json = true;
    LabUnderTest lab(std::move(options));
    lab.sendLine("halt");
    EXPECT_TRUE(lab.awaitOutput("playback paused at"));
    lab.sendLine("step 3");
    EXPECT_TRUE(lab.awaitOutput("\"step completed\""));
    lab.sendLine("nodes");
    EXPECT_TRUE(lab.awaitOutput("\"live\":false"));
}

TEST(LabProgram, ReportsMissingScript) {
    LabProgramOptions options;
    options.script = "/nowhere/at/all.demo";
    LabUnderTest lab(std::move(options));
    EXPECT_TRUE(lab.awaitOutput("Cannot read /nowhere/at/all.demo"));
    EXPECT_EQ(lab.end(), 2);
}

}  // namespace
}  // namespace swimscope::cli
