#include <algorithm>
#include <optional>

#include <gtest/gtest.h>

#include "engine/programs/cli/simulation/simulate_program.h"

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;

TEST(SimulateOptions, ParsesAllOptions) {
    const auto parsed = parseSimulateOptions(
        {"--nodes", "100", "--seed", "7", "--for", "90s", "--script", "x.demo", "--json"});
    ASSERT_TRUE(parsed.options) << parsed.error;
    EXPECT_EQ(parsed.options->nodes, 100u);
    EXPECT_EQ(parsed.options->seed, 7u);
    EXPECT_EQ(parsed.options->duration, 90s);
    EXPECT_EQ(parsed.options->script, "x.demo");
    EXPECT_TRUE(parsed.options->json);
    EXPECT_TRUE(parseSimulateOptions({"--converged"}).options->converged);
}

TEST(SimulateOptions, AcceptsNoOptions) {
    const auto parsed = parseSimulateOptions({});
    ASSERT_TRUE(parsed.options);
    EXPECT_FALSE(parsed.options->nodes);
}

TEST(SimulateOptions, InvalidOptionsExitWithTwo) {
    const std::vector<std::vector<std::string>> invalid = {
        {"--nodes", "0"},
        {"--nodes", "x"},
        {"--for", "long"},
        {"--for", "0"},
        {"--what"},
        {"--script", "x", "--converged"},
        {"--replay", "x", "--seed", "3"},
        {"--seed", "minus"},
        {"unexpected"},
    };
    for (const auto& arguments : invalid) {
        const auto parsed = parseSimulateOptions(arguments);
        EXPECT_FALSE(parsed.options);
        EXPECT_EQ(parsed.exitCode, 2);
        EXPECT_EQ(std::count(parsed.error.begin(), parsed.error.end(), '\n'), 1) << parsed.error;
    }
}

TEST(SimulateOptions, PrintsHelp) {
    const auto parsed = parseSimulateOptions({"--help"});
    EXPECT_FALSE(parsed.options);
    EXPECT_EQ(parsed.exitCode, 0);
    EXPECT_NE(parsed.output.find("--converged"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
