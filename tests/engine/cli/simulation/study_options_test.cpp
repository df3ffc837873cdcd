#include "engine/cli/simulation/study_options.h"

#include <algorithm>

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

TEST(StudyCommandLine, ParsesStudyAndFormat) {
    const auto parsed =
        parseStudyCommand({"lifeguard", "--seed", "9", "--csv", "--svg", "a.svg", "--quick"});
    ASSERT_TRUE(parsed.command);
    EXPECT_EQ(parsed.command->kind, StudyCommand::Kind::Lifeguard);
    EXPECT_EQ(parsed.command->format, StudyCommand::Format::Csv);
    EXPECT_EQ(parsed.command->svgFile, "a.svg");
    EXPECT_EQ(parsed.command->options.seed, 9u);
    EXPECT_TRUE(parsed.command->options.quick);
    EXPECT_EQ(parseStudyCommand({"swim"}).command->format, StudyCommand::Format::Text);
    EXPECT_EQ(parseStudyCommand({"dissemination", "--json"}).command->format,
              StudyCommand::Format::Json);
}

TEST(StudyCommandLine, InvalidOptionsExitWithTwo) {
    for (const auto& arguments : std::vector<std::vector<std::string>>{{},
                                                                       {"swum"},
                                                                       {"swim", "--json", "--csv"},
                                                                       {"swim", "--seed", "x"},
                                                                       {"swim", "more"},
                                                                       {"diagnosis"}}) {
        const auto parsed = parseStudyCommand(arguments);
        EXPECT_FALSE(parsed.command);
        EXPECT_EQ(parsed.exitCode, 2);
        EXPECT_EQ(std::count(parsed.error.begin(), parsed.error.end(), '\n'), 1) << parsed.error;
    }
}

TEST(StudyCommandLine, PrintsHelp) {
    const auto parsed = parseStudyCommand({"--help"});
    EXPECT_FALSE(parsed.command);
    EXPECT_EQ(parsed.exitCode, 0);
    EXPECT_NE(parsed.output.find("lifeguard"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
