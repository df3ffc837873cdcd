#include "engine/programs/cli/commands/node_program.h"

#include <array>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <optional>
#include <string>
#include <thread>

#include <fcntl.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <poll.h>
#include <unistd.h>

#include "engine/common/platform/descriptor.h"
#include "engine/programs/cli/terminal/line_reader.h"
#include "tests/support/loopback_address.h"

namespace swimscope::cli {
namespace {

using Json = nlohmann::json;

struct Pipe {
    Pipe() {
        platform::Pipe created = platform::createPipe();
        EXPECT_TRUE(created.reader);
        ends = {created.reader.release(), created.writer.release()};
    }
    ~Pipe() {
        closeWriter();
        ::close(ends[0]);
    }
    void write(const std::string& text) const {
        EXPECT_EQ(::write(ends[1], text.data(), text.size()), static_cast<ssize_t>(text.size()));
    }
    /// Writes more than the pipe's capacity, blocking while the program reads.
    void writeAll(std::string_view text) const {
        while (!text.empty()) {
            const ssize_t size = ::write(ends[1], text.data(), text.size());
            ASSERT_GT(size, 0);
            text.remove_prefix(static_cast<std::size_t>(size));
        }
    }
    void closeWriter() {
        if (ends[1] >= 0) {
            ::close(ends[1]);
            ends[1] = -1;
        }
    }
    std::array<int, 2> ends{-1, -1};
};

/// Runs the node program on a separate thread, with pipes as its standard streams.
class Program {
public:
    explicit Program(const std::string& bind = test::anyPort()) {
        options.json = true;
        options.settings.mode = session::AccessMode::Join;
        options.settings.name = "solo";
        options.settings.bind = bind;
        options.settings.timing = swim::Timing::Local;
    }
    ~Program() {
        if (m_thread.joinable()) {
            input.write("quit\n");
            m_thread.join();
        }
    }
    void start() {
        m_thread = std::thread([this] {
            code = runNode(options, {input.ends[0], output.ends[1], errors.ends[1]});
            output.closeWriter();
            errors.closeWriter();
        });
    }
    int end() {
        m_thread.join();
        return code;
    }
    /// Returns the next line with this event name. Null if the output ends or a minute passes.
    Json await(const std::string& event) {
        while (const auto line = nextLine()) {
            const Json object = Json::parse(*line, nullptr, /*allow_exceptions=*/false);
            EXPECT_TRUE(!object.is_object() || object.contains("at")) << *line;
            EXPECT_TRUE(!object.is_object() || line->starts_with(R"({"schema":4,)")) << *line;
            if (object.is_object() && object["event"] == event) {
                return object;
            }
        }
        return nullptr;
    }

    /// Waits up to a minute for the output pipe to fill.
    bool awaitOutputFull() const {
        pollfd fd{output.ends[1], POLLOUT, 0};
        const auto limit = std::chrono::steady_clock::now() + std::chrono::minutes(1);
        while (poll(&fd, 1, 0) > 0) {
            if (std::chrono::steady_clock::now() > limit) {
                return false;
            }
            std::this_thread::yield();
        }
        return true;
    }

    NodeProgramOptions options;
    Pipe input;
    Pipe output;
    Pipe errors;
    int code = -1;

    static std::string readAll(int fd) {
        std::string text;
        std::array<char, 4096> buffer;
        ssize_t size = 0;
        while ((size = ::read(fd, buffer.data(), buffer.size())) > 0) {
            text.append(buffer.data(), static_cast<std::size_t>(size));
        }
        return text;
    }

private:
    std::optional<std::string> nextLine() {
        std::size_t end = 0;
        while ((end = m_text.find('\n')) == std::string::npos) {
            pollfd fd{output.ends[0], POLLIN, 0};
            std::array<char, 4096> buffer;
            if (poll(&fd, 1, 60000) <= 0) {
                return std::nullopt;
            }
            const ssize_t size = ::read(output.ends[0], buffer.data(), buffer.size());
            if (size <= 0) {
                return std::nullopt;
            }
            m_text.append(buffer.data(), static_cast<std::size_t>(size));
        }
        std::string line = m_text.substr(0, end);
        m_text.erase(0, end + 1);
        return line;
    }

    std::string m_text;
    std::thread m_thread;
};

TEST(NodeProgram, AnswersCommandsAndLeavesOnQuit) {
    Program program;
    program.start();
    EXPECT_EQ(program.await("started")["node"], "solo");
    EXPECT_EQ(program.await("joined")["node"], "solo");
    program.input.write("members\n");
    EXPECT_EQ(program.await("result")["members"][0]["state"], "alive");
    program.input.write("frobnicate\n\nhealth\n");
    EXPECT_EQ(program.await("result")["ok"], false);
    EXPECT_EQ(program.await("result")["id"], 2);
    program.input.write("help\n");
    EXPECT_NE(program.await("help")["text"].get<std::string>().find("broadcast"),
              std::string::npos);
    program.input.write("quit\n");
    EXPECT_EQ(program.await("left")["node"], "solo");
    EXPECT_FALSE(program.await("ended").is_null());
    EXPECT_EQ(program.end(), 1) << "the script contained an invalid command";
}

TEST(NodeProgram, PrintsItsOwnVerdict) {
    Program program;
    program.start();
    EXPECT_EQ(program.await("verdict")["verdict"], "alive");
}

TEST(NodeProgram, PipedCommandsWaitForTheJoin) {
    Program peer;
    peer.options.settings.name = "peer";
    peer.options.settings.app = "plain";
    peer.start();
    Program script;
    script.options.settings.seeds = {peer.await("started")["address"]};
    script.input.write("send peer hello\nquit\n");
    script.start();
    EXPECT_EQ(peer.await("message")["text"], "hello");
    EXPECT_EQ(script.end(), 0);
}

TEST(NodeProgram, PipedCommandsWaitForModeChanges) {
    Program peer;
    peer.options.settings.name = "peer";
    peer.options.settings.app = "plain";
    peer.start();
    Program script;
    script.options.settings.seeds = {peer.await("started")["address"]};
    script.input.write("mode observe-tcp\nmode join\nsend peer hello\nquit\n");
    script.start();
    EXPECT_EQ(peer.await("message")["text"], "hello");
    EXPECT_EQ(script.end(), 0);
}

TEST(NodeProgram, PipedCommandDoesNotOvertakeAChangeToObserveMode) {
    Program program;
    program.input.write("mode observe-tcp\nbroadcast late\nquit\n");
    program.start();
    EXPECT_EQ(program.end(), 1);
    const std::string output = Program::readAll(program.output.ends[0]);
    EXPECT_NE(output.find("requires Join mode"), std::string::npos) << output;
}

TEST(NodeProgram, RejectsAMessageAfterALeave) {
    Program program;
    program.input.write("leave\nbroadcast late\nquit\n");
    program.start();
    EXPECT_EQ(program.await("result")["ok"], true);
    EXPECT_EQ(program.await("result")["text"], "The local node has already left");
    EXPECT_EQ(program.end(), 1);
}

TEST(NodeProgram, PipedQuitWaitsForALeave) {
    Program program;
    program.input.write("leave\nquit\n");
    program.start();
    EXPECT_EQ(program.end(), 0);
    const std::string output = Program::readAll(program.output.ends[0]);
    EXPECT_EQ(output.find("already"), std::string::npos) << output;
}

TEST(NodeProgram, ScriptExitsWithOneAfterAFailedCommand) {
    Program program;
    program.input.write("send absent hello\nquit\n");
    program.start();
    EXPECT_EQ(program.await("result")["ok"], false);
    EXPECT_EQ(program.end(), 1);
}

TEST(NodeProgram, LeavesWhenOutputIsClosed) {
    Program program;
    program.start();
    ASSERT_FALSE(program.await("started").is_null());
    ::close(std::exchange(program.output.ends[0], -1));
    program.input.write("help\n");
    EXPECT_EQ(program.end(), 0);
}

TEST(NodeProgram, LeavesOnASignal) {
    Program program;
    program.start();
    ASSERT_FALSE(program.await("started").is_null());
    std::raise(SIGTERM);
    EXPECT_EQ(program.await("left")["node"], "solo");
    EXPECT_EQ(program.end(), 0);
}

TEST(NodeProgram, TextOutputHidesOwnJoinAndLeave) {
    Program program;
    program.options.json = false;
    program.start();
    program.input.write("quit\n");
    EXPECT_EQ(program.end(), 0);
    const std::string output = Program::readAll(program.output.ends[0]);
    EXPECT_NE(output.find(" session    solo: Started"), std::string::npos) << output;
    EXPECT_EQ(output.find(" join   "), std::string::npos) << output;
    EXPECT_EQ(output.find(" leave  "), std::string::npos) << output;
}

TEST(NodeProgram, KeepsRunningAfterEndOfInput) {
    Program program;
    program.start();
    program.input.write("health\n");
    program.input.closeWriter();
    EXPECT_EQ(program.await("result")["id"], 1);
    std::raise(SIGTERM);
    EXPECT_FALSE(program.await("ended").is_null());
    EXPECT_EQ(program.end(), 0);
}

TEST(NodeProgram, KeepsRunningAfterLeaveUntilQuit) {
    Program program;
    program.start();
    program.input.write("leave\n");
    EXPECT_FALSE(program.await("ended").is_null());
    program.input.write("members\n");
    EXPECT_EQ(program.await("result")["id"], 2);
    program.input.write("quit\n");
    EXPECT_EQ(program.end(), 0);
}

TEST(NodeProgram, PrintsStartupError) {
    Program first;
    first.start();
    const std::string address = first.await("started")["address"];
    Program second(address);
    second.start();
    EXPECT_EQ(second.end(), 1);
    EXPECT_EQ(Program::readAll(second.errors.ends[0]),
              "swimscope-node: Cannot listen on " + address + ": address already in use\n");
}

TEST(NodeProgram, ExecutesLastLineWithoutNewline) {
    Program program;
    program.start();
    program.input.write("quit");
    program.input.closeWriter();
    EXPECT_EQ(program.await("left")["node"], "solo");
    EXPECT_EQ(program.end(), 0);
}

TEST(NodeProgram, HandlesSignalWhileOutputIsBlocked) {
    Program program;
    program.start();
    ASSERT_FALSE(program.await("started").is_null());
    std::string lines;
    for (int i = 0; i < 2000; ++i) {
        lines += "help\n";
    }
    program.input.write(lines);
    // Send the signal only after the output pipe is full.
    ASSERT_TRUE(program.awaitOutputFull());
    std::raise(SIGTERM);
    EXPECT_EQ(program.end(), 0);
}

TEST(NodeProgram, WaitsForFullNonBlockingOutput) {
    Program program;
    fcntl(program.output.ends[1], F_SETFL, O_NONBLOCK);
    program.start();
    ASSERT_FALSE(program.await("started").is_null());
    std::string lines;
    for (int i = 0; i < 500; ++i) {
        lines += "help\n";
    }
    program.input.write(lines + "health\n");
    ASSERT_TRUE(program.awaitOutputFull());
    EXPECT_EQ(program.await("result")["id"], 1) << "output resumes after the pipe is drained";
    program.input.write("quit\n");
    EXPECT_FALSE(program.await("ended").is_null());
    EXPECT_EQ(program.end(), 0);
}

TEST(NodeProgram, RejectsOverlongLineAndTruncatesEcho) {
    Program program;
    program.start();
    program.input.writeAll(std::string(LineReader::kMaxLine + 1, 'x') + "\n");
    EXPECT_NE(program.await("result")["text"].get<std::string>().find("too long"),
              std::string::npos);
    program.input.writeAll(std::string(3000, 'x') + "\n");
    EXPECT_LT(program.await("result")["text"].get<std::string>().size(), 200u);
}

TEST(NodeProgram, LeavesTheTerminalToTheViaCommandWhileConnecting) {
    Program program;
    ::close(program.input.ends[0]);
    program.input.closeWriter();
    const int terminal = program.input.ends[1] = ::posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
    ASSERT_EQ(::unlockpt(terminal), 0);
    const std::string device = ::ptsname(terminal);
    program.input.ends[0] = ::open(device.c_str(), O_RDWR | O_NOCTTY | O_CLOEXEC);
    const std::string pidFile = testing::TempDir() + "via-pid-" + std::to_string(::getpid());
    program.options.settings.source = session::ViaSource{
        "echo $$ >" + pidFile + "; read -r script; head -n 1 " + device +
        " | grep -qx password || exit 255; " + "exec '" SWIMSCOPE_NODE "' stream #"};
    program.input.write("password\n");
    program.start();
    ASSERT_TRUE(program.await("started").is_object());
    program.input.write("keys\n");
    EXPECT_EQ(program.await("result")["ok"], true);

    int pid = 0;
    ASSERT_TRUE(std::ifstream(pidFile) >> pid);
    ::kill(pid, SIGKILL);
    Json state;
    do {
        state = program.await("connection");
    } while (state.is_object() && state["state"] != "reconnecting");
    program.input.write("password\n");
    EXPECT_TRUE(program.await("started").is_object());
    std::remove(pidFile.c_str());
}

}  // namespace
}  // namespace swimscope::cli
