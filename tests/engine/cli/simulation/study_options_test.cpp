#include <algorithm>

#include <gtest/gtest.h>

#include "engine/cli/simulation/study_program.h"

namespace swimscope::cli {
namespace {

TEST(StudyCommandLine, ParsesStudyAndFormat) {
    const auto parsed =
        parseStudyCommand({"lifeguard", "--seed", "9", "--csv", "--svg", "a.svg", "--quick"});
    ASSERT_TRUE(parsed.options);
    EXPECT_EQ(parsed.options->kind, StudyCommand::Kind::Lifeguard);
    EXPECT_EQ(parsed.options->format, StudyCommand::Format::Csv);
    EXPECT_EQ(parsed.options->svgFile, "a.svg");
    EXPECT_EQ(parsed.options->options.seed, 9u);
    EXPECT_TRUE(parsed.options->options.quick);
    EXPECT_EQ(parseStudyCommand({"swim"}).options->format, StudyCommand::Format::Text);
    EXPECT_EQ(parseStudyCommand({"dissemination", "--json"}).options->format,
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
        EXPECT_FALSE(parsed.options);
        EXPECT_EQ(parsed.exitCode, 2);
        EXPECT_EQ(std::count(parsed.error.begin(), parsed.error.end(), '\n'), 1) << parsed.error;
    }
}

TEST(StudyCommandLine, PrintsHelp) {
    const auto parsed = parseStudyCommand({"--help"});
    EXPECT_FALSE(parsed.options);
    EXPECT_EQ(parsed.exitCode, 0);
    EXPECT_NE(parsed.output.find("lifeguard"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
