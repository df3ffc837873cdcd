#include "engine/programs/cli/simulation/simulate_program.h"

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <string>

#include <gtest/gtest.h>
#include <unistd.h>

#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/lab/run/saved_run.h"

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;

struct RunOutput {
    int code = 0;
    std::string output;
    std::string errors;
};

std::string contents(std::FILE* file) {
    std::string text;
    std::rewind(file);
    for (int c = std::fgetc(file); c != EOF; c = std::fgetc(file)) {
        text.push_back(static_cast<char>(c));
    }
    std::fclose(file);
    return text;
}

RunOutput simulate(const SimulateOptions& options) {
    std::FILE* output = std::tmpfile();
    std::FILE* errors = std::tmpfile();
    RunOutput run;
    run.code = runSimulation(options, {-1, fileno(output), fileno(errors)});
    run.output = contents(output);
    run.errors = contents(errors);
    return run;
}

SimulateOptions tenNodes() {
    SimulateOptions options;
    options.nodes = 10;
    options.duration = 20s;
    return options;
}

TEST(SimulateProgram, PrintsResult) {
    const RunOutput run = simulate(tenNodes());
    EXPECT_EQ(run.code, 0);
    for (const char* word : {"nodes", "converged", "messages", "bytes", "hash"}) {
        EXPECT_NE(run.output.find(word), std::string::npos) << run.output;
    }
}

TEST(SimulateProgram, EscapesAnErrorInAScriptOnce) {
    SimulateOptions options;
    options.script = testing::TempDir() + "swimscope-invisible-" + std::to_string(::getpid());
    std::ofstream(options.script) << "no\u200bdes 3\n";
    const std::string errors = simulate(options).errors;
    std::remove(options.script.c_str());
    EXPECT_NE(errors.find(R"(line 1: unknown keyword "no\xe2\x80\x8bdes")"), errors.npos) << errors;
}

std::string extractHash(const std::string& output) {
    return output.substr(output.rfind("hash"));
}

TEST(SimulateProgram, SameSeedYieldsSameHash) {
    EXPECT_EQ(extractHash(simulate(tenNodes()).output), extractHash(simulate(tenNodes()).output));
    SimulateOptions other = tenNodes();
    other.seed = 2;
    EXPECT_NE(extractHash(simulate(other).output), extractHash(simulate(tenNodes()).output));
}

TEST(SimulateProgram, ColdStartWithoutDurationEndsAtConvergence) {
    SimulateOptions options = tenNodes();
    options.duration.reset();
    options.json = true;
    const RunOutput run = simulate(options);
    EXPECT_EQ(run.code, 0);
    EXPECT_NE(run.output.find("\"converged\":true"), std::string::npos) << run.output;
    // The run must end at convergence, within a second of joining, instead of lasting for the
    // default 60 seconds.
    EXPECT_EQ(run.output.find("\"virtualSeconds\":60.000"), std::string::npos) << run.output;
}

TEST(SimulateProgram, AConvergedStartStaysConverged) {
    SimulateOptions options = tenNodes();
    options.converged = true;
    EXPECT_NE(simulate(options).output.find("since 0.000 s"), std::string::npos);
}

TEST(SimulateProgram, EndsWithOneJsonObject) {
    SimulateOptions options = tenNodes();
    options.json = true;
    const std::string output = simulate(options).output;
    EXPECT_EQ(std::count(output.begin(), output.end(), '\n'), 1);
    EXPECT_TRUE(output.starts_with(R"({"schema":4,)")) << output;
    for (const char* key : {"hash", "nodes", "virtualSeconds", "cpuSeconds", "peakBytes",
                            "converged", "falsePositives", "detectionMs", "messagesPerNode"}) {
        EXPECT_NE(output.find("\"" + std::string(key) + "\":"), std::string::npos) << output;
    }
}

/// Temporary script file. Its name includes the process ID because tests run in parallel.
class ScriptFile {
public:
    explicit ScriptFile(const std::string& text) { std::ofstream(path) << text; }
    ~ScriptFile() { std::remove(path.c_str()); }
    ScriptFile(const ScriptFile&) = delete;
    ScriptFile& operator=(const ScriptFile&) = delete;

    const std::string path =
        testing::TempDir() + "simulate_program_test-" + std::to_string(getpid()) + ".demo";
};

TEST(SimulateProgram, FailedAssertionExitsWithOne) {
    const ScriptFile script("nodes 3\nrun 5s\nexpect diverged\n");
    SimulateOptions options;
    options.script = script.path;
    const RunOutput run = simulate(options);
    EXPECT_EQ(run.code, 1);
    EXPECT_NE(run.output.find("line 3: 3 of 3 nodes"), std::string::npos) << run.output;
}

TEST(SimulateProgram, InvalidScriptExitsWithTwo) {
    const ScriptFile script("nodes 3\ndance\n");
    SimulateOptions options;
    options.script = script.path;
    EXPECT_EQ(simulate(options).code, 2);
    EXPECT_NE(simulate(options).errors.find("line 2: "), std::string::npos);
    options.script = "/nowhere/at/all.demo";
    const RunOutput run = simulate(options);
    EXPECT_EQ(run.code, 2);
    EXPECT_NE(run.errors.find("Cannot read /nowhere/at/all.demo"), std::string::npos);
}

/// Returns a saved ten-second run of four nodes. One node is killed after three seconds.
std::string makeSavedRun() {
    const lab::Lesson lesson = *lab::readLesson("nodes 4\ntiming local\nstart converged\n");
    lab::Run run(lesson, sim::Protocol::Memberlist);
    run.advance(base::Instant{3s});
    EXPECT_TRUE(run.apply(sim::Kill{3}));
    run.advance(base::Instant{10s});
    return lab::writeRun(run);
}

RunOutput replayRun(const std::string& text) {
    const std::string path =
        ::testing::TempDir() + "swimscope_saved_" + std::to_string(getpid()) + ".run";
    std::ofstream(path) << text;
    SimulateOptions options;
    options.run = path;
    RunOutput run = simulate(options);
    std::remove(path.c_str());
    return run;
}

TEST(SimulateProgram, ReplayVerifiesSavedHash) {
    std::string text = makeSavedRun();
    const RunOutput same = replayRun(text);
    EXPECT_EQ(same.code, 0) << same.output;
    EXPECT_NE(same.output.find("The replay matches the saved run"), std::string::npos);

    text.replace(text.find("kill n-0003\nend"), 11, "kill n-0002");
    const RunOutput other = replayRun(text);
    EXPECT_EQ(other.code, 1) << other.output;
    EXPECT_NE(other.output.find("the replay differs from the saved run"), std::string::npos);

    const RunOutput unreadable = replayRun("swimscope run 2\nsing\n");
    EXPECT_EQ(unreadable.code, 2);
    EXPECT_NE(unreadable.errors.find("line 2: "), std::string::npos) << unreadable.errors;
}

}  // namespace
}  // namespace swimscope::cli
