#include "engine/programs/cli/commands/recording_program.h"

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <random>
#include <set>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "engine/common/base/text_file.h"
#include "engine/monitor/recording/store/database.h"
#include "engine/monitor/recording/store/store_writer.h"
#include "engine/programs/cli/commands/poll_program.h"
#include "tests/engine/programs/cli/json_lines.h"
#include "tests/support/file_size_limit.h"
#include "tests/support/recorded_cluster.h"

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;

class RecordingProgram : public testing::Test {
protected:
    RecordingProgram() { std::filesystem::create_directory(folder); }
    ~RecordingProgram() override { std::filesystem::remove_all(folder); }

    /// Runs a program, stores its output and returns its exit code.
    template <typename Parsed, typename Program>
    int capture(const Parsed& parsed, Program program) {
        if (!parsed.options) {
            errors = parsed.error;
            return parsed.exitCode;
        }
        std::FILE* const out = std::fopen((folder + "/out").c_str(), "w");
        std::FILE* const err = std::fopen((folder + "/err").c_str(), "w");
        const int code = program(*parsed.options, {-1, fileno(out), fileno(err)});
        std::fclose(out);
        std::fclose(err);
        output = *base::readFile(folder + "/out", 100'000'000);
        errors = *base::readFile(folder + "/err", 100'000);
        return code;
    }
    int replay(const options::Arguments& arguments) {
        return capture(parseReplayOptions(arguments), runReplay);
    }
    int report(const options::Arguments& arguments) {
        return capture(parseReportOptions(arguments), runReport);
    }
    std::vector<nlohmann::json> linesOf(const std::string& event) const {
        return selectLines(output, event);
    }
    static bool has(const std::string& text, const std::string& part) {
        return text.find(part) != std::string::npos;
    }
    /// Records two sessions of 10 s with 60 s between them, starting at the epoch.
    void recordTwoSessions() const {
        test::RecordedCluster recorded(3);
        recorded.connect({.file = file, .clusterName = "prod"});
        recorded.run(10s);
        recorded.hosts.back()->entrySink = nullptr;
        recorded.cluster.runFor(60s);
        recorded.connect({.file = file, .clusterName = "prod"});
        recorded.run(10s);
        recorded.hosts.back()->entrySink = nullptr;
    }

    const std::string folder =
        testing::TempDir() + "swimscope-replay-" + std::to_string(std::random_device()());
    const std::string file = folder + "/a.swimscope";
    std::string output;
    std::string errors;
};

TEST_F(RecordingProgram, ReplayStatesGapsAndTheExtent) {
    recordTwoSessions();
    ASSERT_EQ(replay({file}), 0) << errors;
    EXPECT_TRUE(has(output, "Date: 1970-01-01") && has(output, "Not observed until")) << output;
    EXPECT_NE(output.find("3 nodes: 3 alive"), output.rfind("3 nodes: 3 alive")) << output;
    ASSERT_EQ(replay({file, "--json"}), 0);
    EXPECT_EQ(linesOf("gap").size(), 1u);

    for (const char* time : {"+2s", "00:00:05", "-2s", "-0s"}) {
        EXPECT_EQ(replay({file, "--at", time}), 0) << time << errors;
    }
    EXPECT_TRUE(has(output, "3 nodes: 3 alive")) << output;
    ASSERT_EQ(replay({file, "--at", "+5s", "--json"}), 0);
    EXPECT_EQ(nlohmann::json::parse(output).at("verdicts").size(), 3u);
    EXPECT_EQ(replay({file, "--at", "+40s"}), 1);
    EXPECT_TRUE(has(errors, "the cluster was not observed from 1970-01-01 00:00:")) << errors;
    EXPECT_EQ(replay({file, "--at", "+1h"}), 1);
    EXPECT_TRUE(has(errors, "the recording covers 1970-01-01 00:00:00 UTC to")) << errors;
    EXPECT_EQ(replay({file, "--at", "noon"}), options::kExitUsage);
}

TEST_F(RecordingProgram, ReplayAtADamagedTimeReportsTheDamage) {
    recordTwoSessions();
    using recording::storage::Database;
    Database(file, Database::Access::Write, file)
        .run("UPDATE segments SET data = x'00010203' WHERE id = 1");

    EXPECT_EQ(replay({file, "--at", "+5s"}), 1);
    EXPECT_TRUE(has(errors, "is damaged")) << errors;
    EXPECT_FALSE(has(errors, "To create one")) << errors;
    EXPECT_EQ(output, "");
    EXPECT_EQ(replay({file, "--at", "-2s"}), 0) << "the second session is intact: " << errors;
}

TEST_F(RecordingProgram, AdvisesRecordingOnlyForAnotherKindOfFile) {
    std::ofstream(file) << "These notes are not a database.";
    EXPECT_EQ(replay({file}), 1);
    EXPECT_TRUE(has(errors, "not a Swimscope recording. To create one, run")) << errors;
    for (const std::string& other :
         {folder + "/missing", std::string(SWIMSCOPE_VECTORS "/recording_v2.swimscope")}) {
        EXPECT_EQ(replay({other}), 1);
        EXPECT_FALSE(has(errors, "To create one")) << errors;
    }
}

TEST_F(RecordingProgram, ReportCoversTheRequestedRange) {
    recordTwoSessions();
    ASSERT_EQ(report({file}), 0) << errors;
    EXPECT_TRUE(has(output, "Incident report: prod") && has(output, "Not observed: "));
    ASSERT_EQ(report({file, "--from", "-5s", "-o", folder + "/a.html"}), 0) << errors;
    EXPECT_FALSE(has(*base::readFile(folder + "/a.html", 1'000'000), "Not observed: "));

    EXPECT_EQ(report({file, "--from", "+1h"}), 1);
    EXPECT_EQ(report({file, "--from", "+5s", "--until", "+2s"}), 1);
    EXPECT_EQ(report({file, "-o", file}), 1);
    EXPECT_EQ(replay({file}), 0) << "the recording is intact";
    EXPECT_EQ(report({folder + "/a.html"}), 1);
    EXPECT_TRUE(has(errors, "not a Swimscope recording")) << errors;
}

TEST_F(RecordingProgram, FullDiskKeepsAnEarlierReport) {
    recordTwoSessions();
    const std::string html = folder + "/a.html";
    std::ofstream(html) << "earlier";
    // The open reader has created the files that SQLite needs.
    const auto reader = recording::StoreReader::open(file);
    EXPECT_EQ(test::withFileSizeLimit(1000, [&] { return report({file, "-o", html}); }), 1);
    EXPECT_TRUE(has(errors, "Cannot write " + html + ": the disk is full")) << errors;
    EXPECT_EQ(*base::readFile(html, 100), "earlier");
}

TEST_F(RecordingProgram, NoOutputOverwritesARecordingOrACapture) {
    recordTwoSessions();
    const std::string other = folder + "/other";
    std::filesystem::copy_file(file, other);
    std::filesystem::create_symlink(other, folder + "/link");
    const std::string pcap = folder + "/packets";
    std::ofstream(pcap) << "\xd4\xc3\xb2\xa1";
    const std::string before = *base::readFile(other, 10'000'000);
    for (const char* option : {"--output", "--log-file"}) {
        for (const std::string& path : {other, folder + "/link", file + "-wal", pcap}) {
            EXPECT_NE(report({file, option, path}), 0) << option << ' ' << path;
            EXPECT_TRUE(has(errors, path)) << errors;
        }
    }
    EXPECT_EQ(*base::readFile(other, 10'000'000), before);
    EXPECT_EQ(std::filesystem::file_size(pcap), 4U);
}

TEST_F(RecordingProgram, LogFileIsNotAnotherFileOfTheCommand) {
    const std::string keys = folder + "/keys";
    std::ofstream(keys) << "AAECAwQFBgcICQoLDA0ODw==";
    for (const auto& [option, name] : {std::pair("--key-file", "keys"), {"--record", "new"}}) {
        const auto parsed = parsePollOptions(
            PollSubcommand::Status,
            {"127.0.0.1", option, folder + "/" + name, "--log-file", folder + "/./" + name},
            std::nullopt);
        EXPECT_TRUE(has(parsed.error, "Invalid --log-file")) << option << parsed.error;
    }
    EXPECT_FALSE(std::filesystem::exists(folder + "/new"));
}

TEST_F(RecordingProgram, StatusFailsAtTheStartIfItCannotRecord) {
    const auto parse = [](const options::Arguments& arguments) {
        return parsePollOptions(PollSubcommand::Status, arguments, std::nullopt);
    };
    const auto parsed = parse({"127.0.0.1", "--record", folder + "/missing/a.swimscope"});
    EXPECT_EQ(parsed.options->settings.recording->retention, (recording::Retention{0s, 0}));
    EXPECT_EQ(capture(parsed, runPoll), kExitUnreachable);
    EXPECT_TRUE(has(errors, "Cannot write") && output.empty()) << errors;
    EXPECT_FALSE(parse({"127.0.0.1", "--record-payloads"}).options);
    EXPECT_FALSE(parse({"127.0.0.1", "--record", ""}).options);
}

TEST_F(RecordingProgram, RefusesARecordingOfAnEarlyRelease) {
    EXPECT_NE(replay({SWIMSCOPE_VECTORS "/recording_v2.swimscope"}), 0);
    EXPECT_TRUE(has(errors, "requires an older version"));
}

// Every later release must pass this test. Never regenerate the file.
TEST_F(RecordingProgram, ContinuesAndReadsTheHistoryOfRelease030) {
    const std::string fixture = folder + "/history.swimscope";
    std::filesystem::copy_file(SWIMSCOPE_VECTORS "/history_0.3.0.swimscope", fixture);
    ASSERT_TRUE(recording::StoreWriter::open(fixture, "test", /*hasPayloads=*/false));
    ASSERT_EQ(replay({fixture, "--json"}), 0) << errors;
    std::set<std::string> causes;
    for (const nlohmann::json& line : linesOf("finding")) {
        causes.insert(line["cause"].get<std::string>());
    }
    for (const char* cause : {"partition", "dead", "hung"}) {
        EXPECT_TRUE(causes.contains(cause)) << cause;
    }
    std::map<std::string, std::string> verdicts;
    for (const nlohmann::json& line : linesOf("verdict")) {
        verdicts[line["node"].get<std::string>()] = line["verdict"].get<std::string>();
    }
    EXPECT_EQ(verdicts.size(), 7u);
    EXPECT_EQ(verdicts["web-3"], "dead");
    EXPECT_NE(verdicts["db-3"], "alive");
    for (const char* node : {"cache-1", "db-1", "db-2", "web-1", "web-2"}) {
        EXPECT_EQ(verdicts[node], "alive") << node;
    }
    ASSERT_EQ(report({fixture}), 0) << errors;
    EXPECT_TRUE(has(output, "Network partition") && has(output, "role=cache"));
}

TEST_F(RecordingProgram, ContinuesAndReadsTheHistoriesOfLaterReleases) {
    for (const auto& [name, title] :
         {std::pair("/history_0.4.0.swimscope", "Node down: web-3"),
          std::pair("/history_0.6.0.swimscope", "Node down: payment-service-03")}) {
        SCOPED_TRACE(name);
        const std::string fixture = folder + name;
        std::filesystem::copy_file(std::string(SWIMSCOPE_VECTORS) + name, fixture);
        ASSERT_TRUE(recording::StoreWriter::open(fixture, "test", /*hasPayloads=*/false));
        ASSERT_EQ(replay({fixture}), 0) << errors;
        EXPECT_TRUE(has(output, title));
        ASSERT_EQ(report({fixture}), 0) << errors;
        EXPECT_TRUE(has(output, title));
    }
}

}  // namespace
}  // namespace swimscope::cli
