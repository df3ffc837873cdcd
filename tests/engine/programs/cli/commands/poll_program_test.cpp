#include "engine/programs/cli/commands/poll_program.h"

#include <array>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <memory>
#include <optional>
#include <thread>

#include <fcntl.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/common/platform/descriptor.h"
#include "engine/monitor/session/session.h"
#include "tests/engine/programs/cli/json_lines.h"
#include "tests/support/file_size_limit.h"
#include "tests/support/loopback_address.h"

namespace swimscope::cli {
namespace {

using Json = nlohmann::json;
using namespace std::chrono_literals;

/// A real single-node cluster on a loopback port.
class SingleNode {
public:
    explicit SingleNode(const std::string& label = {}, std::vector<base::Bytes> keys = {}) {
        session::LiveSettings settings;
        settings.mode = session::AccessMode::Join;
        settings.name = "alone";
        settings.bind = test::anyPort();
        settings.timing = swim::Timing::Local;
        settings.label = label;
        settings.keys = std::move(keys);
        m_session = *session::startLive(std::move(settings), [] {});
        events::FeedBatch batch;
        while (address.empty()) {
            m_session->takeFeed(batch);
            for (const events::FeedRecord& report : batch.records) {
                if (const auto* update = report.asChangeOf(events::SessionUpdate::Part::Start)) {
                    address = update->started->address.toString();
                }
            }
            std::this_thread::yield();
        }
    }
    std::string address;

private:
    std::unique_ptr<session::Session> m_session;
};

/// Exit code and output of a run. The output is captured in files, so its size is not limited.
struct PollOutput {
    int code = -1;
    std::string output;
    std::string errors;

    std::vector<Json> eventsNamed(const std::string& event) const {
        return selectLines(output, event);
    }
    /// Returns a value of the report. Throws unless the output is one object with that key.
    Json report(const std::string& key) const { return Json::parse(output).at(key); }
};

std::string readFile(std::FILE* file) {
    std::rewind(file);
    std::string text;
    for (int c = 0; (c = std::fgetc(file)) != EOF;) {
        text += static_cast<char>(c);
    }
    std::fclose(file);
    return text;
}

/// Returns options for JSON output. For `status`, they include --tcp-only and --expect=1.
PollProgramOptions makeOptions(PollSubcommand subcommand, const std::string& address,
                               std::vector<std::string> arguments = {}) {
    arguments.insert(arguments.end(), {address, "--json", "--bind", test::anyPort()});
    if (subcommand == PollSubcommand::Status) {
        arguments.insert(arguments.end(), {"--tcp-only", "--expect=1"});
    }
    return parsePollOptions(subcommand, std::move(arguments), std::nullopt).options.value();
}

/// Returns the options that the command line `status ADDRESS --expect=1 ARGUMENTS...` selects.
PollProgramOptions parseStatus(const std::string& address, std::vector<std::string> arguments) {
    arguments.insert(arguments.end(), {address, "--expect=1", "--bind", test::anyPort()});
    return parsePollOptions(PollSubcommand::Status, std::move(arguments), std::nullopt)
        .options.value();
}

PollOutput run(const PollProgramOptions& options, std::FILE* output = std::tmpfile()) {
    std::FILE* errors = std::tmpfile();
    PollOutput result;
    result.code = runPoll(options, {-1, fileno(output), fileno(errors)});
    result.output = readFile(output);
    result.errors = readFile(errors);
    return result;
}

TEST(PollProgram, FailsIfTheRemoteEngineStopsRespondingBeforeTheEnd) {
    const SingleNode node;
    // The filter forwards the start request and discards all commands.
    const std::string via =
        "read -r script; { dd bs=65536 count=1 2>/dev/null; cat >/dev/null; :; } | '" SWIMSCOPE_NODE
        "' stream #";
    const PollOutput result =
        run(makeOptions(PollSubcommand::Status, node.address, {"--via", via}));
    EXPECT_EQ(result.code, kExitUnreachable);
    EXPECT_EQ(result.report("healthy"), false);
    EXPECT_NE(result.errors.find("stopped responding"), std::string::npos) << result.errors;
}

TEST(PollProgram, FetchesOnceAndExits) {
    SingleNode member;
    const PollOutput result = run(makeOptions(PollSubcommand::Members, member.address));
    EXPECT_EQ(result.code, 0) << result.errors;
    ASSERT_EQ(result.report("memberLists").size(), 1u);
    EXPECT_EQ(result.report("memberLists").front()["observer"], "alone");
    EXPECT_EQ(result.report("traffic")["polls"], 1);
}

TEST(PollProgram, UsesTheKeyThatTheNodeAccepts) {
    const base::Bytes wrongKey(16, 1);
    const base::Bytes right(16, 2);
    SingleNode member({}, {right});
    for (const PollSubcommand subcommand : {PollSubcommand::Members, PollSubcommand::Status}) {
        PollProgramOptions options = makeOptions(subcommand, member.address);
        options.settings.keys = {wrongKey, right};
        const PollOutput result = run(options);
        EXPECT_EQ(result.code, 0) << result.errors;
        EXPECT_EQ(result.report("verdicts").size(), 1u);
    }
}

TEST(PollProgram, DiagnosesUnreachableAddress) {
    const std::string address = test::closedAddress(2);
    for (const PollProgramOptions& options :
         {makeOptions(PollSubcommand::Members, address),
          makeOptions(PollSubcommand::Status, address), parseStatus(address, {"--json"}),
          makeOptions(PollSubcommand::Connectivity, address),
          makeOptions(PollSubcommand::Doctor, address)}) {
        const PollSubcommand subcommand = options.subcommand;
        const PollOutput result = run(options);
        EXPECT_EQ(result.code, 3) << static_cast<int>(subcommand);
        EXPECT_EQ(result.report("healthy"), false);
        EXPECT_EQ(result.report("ok"), false);
        ASSERT_EQ(result.report("diagnoses").size(), 1u) << static_cast<int>(subcommand);
        EXPECT_EQ(result.report("diagnoses").front()["verdict"], "nothing-listens");
        EXPECT_EQ(result.errors.find("Connection refused at") != std::string::npos,
                  subcommand != PollSubcommand::Doctor);
    }
}

TEST(PollProgram, SingleStatusRunReportsALoneNode) {
    const SingleNode node;
    const auto parsed = parsePollOptions(PollSubcommand::Status,
                                         {node.address, "--json", "--bind", test::anyPort()}, {});
    const PollOutput result = run(parsed.options.value());
    EXPECT_EQ(result.code, kExitFindings);
    ASSERT_FALSE(result.report("findings").empty()) << result.output;
    EXPECT_EQ(result.report("findings").back()["text"], "Too few nodes: 1 node without a peer");
}

TEST(PollProgram, ASessionThatCannotStartHasAReport) {
    const SingleNode node;
    PollProgramOptions options = parseStatus(node.address, {"--json"});
    options.settings.bind = node.address;
    const PollOutput result = run(options);
    EXPECT_EQ(result.report("healthy"), false);
    EXPECT_NE(result.report("error").dump().find("in use"), std::string::npos);
}

TEST(PollProgram, PacketsAndGossipAreStreamsWithAReport) {
    const SingleNode node;
    for (const char* option : {"--packets", "--gossip"}) {
        const PollOutput result = run(parseStatus(node.address, {"--json", option}));
        EXPECT_FALSE(result.eventsNamed("memberList").empty());
        EXPECT_EQ(result.eventsNamed("report").size(), 1u);
    }
}

TEST(PollProgram, PrintsTextTable) {
    SingleNode member;
    PollProgramOptions options = makeOptions(PollSubcommand::Status, member.address);
    options.json = false;
    const PollOutput result = run(options);
    EXPECT_EQ(result.code, 0) << result.errors;
    EXPECT_NE(result.output.find("1/1"), std::string::npos) << result.output;
}

TEST(PollProgram, RepeatsUntilTimeLimit) {
    SingleNode member;
    const PollOutput result = run(
        makeOptions(PollSubcommand::Status, member.address, {"--watch", "10ms", "--for", "1s"}));
    EXPECT_EQ(result.code, 0) << result.errors;
    EXPECT_GE(result.eventsNamed("memberList").size(), 2u);
}

TEST(PollProgram, WatchEndsWhenTheReaderExits) {
    SingleNode member;
    platform::Pipe created = platform::createPipe();
    ASSERT_TRUE(created.reader);
    const std::array ends{created.reader.release(), created.writer.release()};
    // The first report is the only output, because the cluster does not change.
    std::thread reader([fd = ends[0]] {
        char first = 0;
        EXPECT_EQ(::read(fd, &first, 1), 1);
        ::close(fd);
    });
    EXPECT_EQ(runPoll(parseStatus(member.address, {"--watch", "100ms"}), {-1, ends[1], -1}), 0);
    ::close(ends[1]);
    reader.join();
}

TEST(PollProgram, StatusReportsADeadSeedOnlyAsAFinding) {
    SingleNode member;
    const std::string closed = test::closedAddress(2);
    const PollOutput result = run(parseStatus(member.address, {closed}));
    EXPECT_EQ(result.code, 1);
    EXPECT_NE(result.output.find("No node responds at " + closed), std::string::npos)
        << result.output;
    EXPECT_EQ(result.errors, "");
}

TEST(PollProgram, StatusReportsASeedThatDoesNotResolve) {
    SingleNode member;
    // The resolver rejects a label of more than 63 characters without sending a query.
    const std::string name(64, 'x');
    const PollOutput result = run(parseStatus(member.address, {name}));
    EXPECT_EQ(result.code, 1);
    EXPECT_NE(result.output.find("Cannot resolve " + name), std::string::npos) << result.output;
    EXPECT_EQ(result.errors, "");
}

TEST(PollProgram, ExitsWithThreeAfterAWriteError) {
    SingleNode member;
    const int full = ::open("/dev/full", O_WRONLY);
    EXPECT_EQ(runPoll(makeOptions(PollSubcommand::Members, member.address), {-1, full, -1}), 3);
    ::close(full);
}

TEST(PollProgram, StatusExitsWithFourIfARequiredCheckWasNotMade) {
    const SingleNode node;
    PollProgramOptions options = makeOptions(PollSubcommand::Status, node.address);
    options.settings.agent.location = diagnosis::ConfiguredAgent::Location::Unknown;
    const PollOutput result = run(options);
    EXPECT_EQ(result.code, kExitInconclusive);
    EXPECT_EQ(result.report("status"), "incomplete");
    EXPECT_EQ(result.report("ok"), false);
}

TEST(PollProgram, StatusExitsWithThreeIfTheRecordingIsNotSavedAtTheEnd) {
    const SingleNode node;
    const std::string file = testing::TempDir() + "full-" + std::to_string(::getpid());
    const PollProgramOptions options = parseStatus(
        node.address, {"--tcp-only", "--watch", "200ms", "--for", "5m", "--record", file});
    std::FILE* output = std::tmpfile();
    std::optional<test::FileSizeLimit> fullDisk;
    // The first output shows that the file was opened and that the signal handler is installed.
    std::thread filler([&fullDisk, fd = fileno(output)] {
        const auto limit = std::chrono::steady_clock::now() + 1min;
        struct stat written{};
        while (::fstat(fd, &written) == 0 && written.st_size == 0 &&
               std::chrono::steady_clock::now() < limit) {
            std::this_thread::yield();
        }
        fullDisk.emplace(4000);
        std::raise(SIGTERM);
    });
    const PollOutput result = run(options, output);
    filler.join();
    fullDisk.reset();
    for (const char* suffix : {"", "-wal", "-shm"}) {
        std::filesystem::remove(file + suffix);
    }
    EXPECT_EQ(result.code, kExitUnreachable);
    EXPECT_TRUE(result.errors.contains("The recording is incomplete")) << result.errors;
}

TEST(PollProgram, StatusPrintsRttByDefault) {
    SingleNode member;
    const PollOutput result = run(parseStatus(member.address, {}));
    EXPECT_EQ(result.code, 0) << result.errors;
    EXPECT_NE(result.output.find("AGREE  RTT"), std::string::npos) << result.output;
    const std::size_t row = result.output.find("\nalone ");
    ASSERT_NE(row, std::string::npos) << result.output;
    EXPECT_LT(result.output.find(" ms", row), result.output.find('\n', row + 1)) << result.output;
    EXPECT_EQ(result.output.find(" traffic    "), std::string::npos) << result.output;
}

TEST(PollProgram, StatusJsonIncludesPings) {
    SingleNode member;
    const PollOutput result = run(parseStatus(member.address, {"--json"}));
    EXPECT_EQ(result.code, 0) << result.errors;
    const Json pings = result.report("pings");
    ASSERT_FALSE(pings.empty()) << result.output;
    EXPECT_EQ(pings.front().at("node"), "alone");
    EXPECT_EQ(pings.front().at("via"), "udp");
    EXPECT_GE(result.report("traffic").at("packetsSent"), pings.size());
    EXPECT_EQ(result.report("healthy"), true) << result.output;
    EXPECT_EQ(result.report("verdicts").size(), 1u) << result.output;
}

TEST(PollProgram, TcpOnlyStatusSendsNoPings) {
    SingleNode member;
    const PollOutput text = run(parseStatus(member.address, {"--tcp-only"}));
    EXPECT_EQ(text.code, 0) << text.errors;
    EXPECT_NE(text.output.find("AGREE  TAGS"), std::string::npos) << text.output;
    EXPECT_EQ(text.output.find("RTT"), std::string::npos) << text.output;

    const PollOutput watched = run(
        parseStatus(member.address, {"--tcp-only", "--json", "--watch", "100ms", "--for", "1s"}));
    EXPECT_EQ(watched.code, 0) << watched.errors;
    EXPECT_TRUE(watched.eventsNamed("ping").empty()) << watched.output;
    const std::vector<Json> traffic = watched.eventsNamed("traffic");
    ASSERT_EQ(traffic.size(), 1u) << watched.output;
    EXPECT_GE(traffic.front().at("polls"), 1);
    EXPECT_EQ(traffic.front().at("packetsSent"), 0);
}

TEST(PollProgram, SignalStopsGossipSampling) {
    SingleNode member;
    const PollProgramOptions options =
        parseStatus(member.address, {"--json", "--gossip", "--watch", "30s", "--for", "5m"});
    std::FILE* output = std::tmpfile();
    // The first output shows that the signal handler is installed.
    std::thread signaler([fd = fileno(output)] {
        const auto limit = std::chrono::steady_clock::now() + 1min;
        struct stat file{};
        while (::fstat(fd, &file) == 0 && file.st_size == 0 &&
               std::chrono::steady_clock::now() < limit) {
            std::this_thread::yield();
        }
        std::raise(SIGTERM);
    });
    const PollOutput result = run(options, output);
    signaler.join();
    EXPECT_FALSE(result.eventsNamed("traffic").empty());
}

TEST(PollProgram, DoctorReportsNodeWithoutPeers) {
    SingleNode member;
    const PollOutput result = run(makeOptions(PollSubcommand::Doctor, member.address));
    EXPECT_EQ(result.code, 1) << result.errors;
    EXPECT_EQ(result.report("diagnoses").front()["verdict"], "isolated");
    EXPECT_EQ(result.report("diagnoses").front()["inboundUdp"], "yes");
}

TEST(PollProgram, DoctorPrintsNoBytesOfAValidResponse) {
    SingleNode member;
    PollProgramOptions options = makeOptions(PollSubcommand::Doctor, member.address);
    options.json = false;
    const std::string output = run(options).output;
    EXPECT_NE(output.find("received a member list"), std::string::npos) << output;
    EXPECT_EQ(output.find("Received bytes"), std::string::npos) << output;
}

TEST(PollProgram, PrintsAKeyErrorOnce) {
    SingleNode member({}, {base::Bytes(16, 2)});
    const PollOutput result = run(parseStatus(member.address, {}));
    EXPECT_EQ(result.code, 3);
    EXPECT_NE(result.errors.find("no gossip key"), std::string::npos) << result.errors;
    EXPECT_EQ(result.output.find("no gossip key"), std::string::npos) << result.output;
}

TEST(PollProgram, DiagnosesMissingLabel) {
    SingleNode member("blue");
    const PollOutput result = run(makeOptions(PollSubcommand::Members, member.address));
    EXPECT_EQ(result.code, 3);
    EXPECT_NE(result.errors.find("label"), std::string::npos) << result.errors;
}

TEST(PollProgram, ExplainsARunThatEndsBeforeAnyResponse) {
    const PollOutput result = run(parseStatus(test::closedAddress(2), {"--for", "1ms"}));
    EXPECT_EQ(result.code, 3);
    EXPECT_NE(result.errors, "");
}

TEST(PollProgram, ParsesTheRateLimit) {
    const auto parse = [](const char* rate) {
        return parseStatus("10.0.0.1", {"--rate-limit", rate}).settings.rateLimit;
    };
    EXPECT_EQ(parse("1.5M"), 1'500'000u);
    EXPECT_EQ(parse("64K"), 64'000u);
    EXPECT_EQ(parse("2g"), 2'000'000'000u);
    for (const auto& [rate, expected] :
         {std::pair("9999999G", "expected 1k to 100G"), std::pair("0.5k", "expected 1k to 100G"),
          std::pair("1.2.3", "expected 1k to 100G")}) {
        const auto parsed = parsePollOptions(PollSubcommand::Status,
                                             {"10.0.0.1", "--rate-limit", rate}, std::nullopt);
        EXPECT_NE(parsed.error.find(expected), std::string::npos) << parsed.error;
    }
}

}  // namespace
}  // namespace swimscope::cli
