#include "engine/cli/commands/lab_line.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

class LabLineTest : public testing::Test {
protected:
    LabLineTest() {
        frame.identities = std::make_shared<const std::vector<session::LabIdentity>>(
            std::vector<session::LabIdentity>{{"n-0001", {}}, {"n-0002", {}}, {"student", {}}});
    }
    LabLine read(const std::string& line) {
        auto parsed = parseLabLine(line, frame);
        EXPECT_TRUE(parsed) << line;
        return parsed ? *std::move(parsed) : LabLine(session::QuitRequest{});
    }
    template <typename Control>
    Control control(const std::string& line) {
        const LabLine result = read(line);
        const auto* command = std::get_if<session::LabCommand>(&result);
        const auto* found = command ? std::get_if<Control>(command) : nullptr;
        EXPECT_TRUE(found) << line;
        return found ? *found : Control{};
    }
    template <typename Fault>
    Fault fault(const std::string& line) {
        const auto action = control<session::ApplyAction>(line);
        const auto* any = std::get_if<sim::Fault>(&action.action);
        const auto* found = any ? std::get_if<Fault>(any) : nullptr;
        EXPECT_TRUE(found) << line;
        return found ? *found : Fault{};
    }

    session::LabFrame frame;
};

TEST_F(LabLineTest, ParsesScriptFaults) {
    EXPECT_EQ(fault<sim::Kill>("kill n-0002").host, 2u);
    EXPECT_EQ(fault<sim::LeaveGracefully>("leave n-0001").host, 1u);
    fault<sim::Heal>("heal");
}

TEST_F(LabLineTest, ResolvesExternalNodeByName) {
    const auto cut = fault<sim::Cut>("cut n-0001 student");
    EXPECT_EQ(cut.from, 1u);
    EXPECT_EQ(cut.to, 3u);
}

TEST_F(LabLineTest, SelectsExampleProgramByLanguage) {
    EXPECT_FALSE(parseLabLine("program go", frame)) << "external nodes cannot join a simulation";
    session::LabJoinInfo invitation;
    invitation.programs = {{"Python", "", ""}, {"C++", "", ""}};
    frame.joinInfo = std::make_shared<const session::LabJoinInfo>(invitation);
    const LabLine result = read("program c++");
    ASSERT_TRUE(std::holds_alternative<ShowExampleProgram>(result));
    EXPECT_EQ(std::get<ShowExampleProgram>(result).index, 1u);
    const auto unknown = parseLabLine("program cobol", frame);
    ASSERT_FALSE(unknown);
    EXPECT_NE(unknown.error().find("python, c++"), std::string::npos);
}

TEST_F(LabLineTest, ParsesPlaybackAndViewCommands) {
    control<session::ResumePlayback>("run");
    control<session::PausePlayback>("halt");
    EXPECT_EQ(control<session::StepPlayback>("step 12").count, 12u);
    EXPECT_EQ(control<session::SetSpeed>("speed 2.5").factor, 2.5);
    control<session::UndoAction>("undo");
    control<session::RedoAction>("redo");
    EXPECT_EQ(control<session::SetViewpoint>("viewpoint student").host, 3u);
    EXPECT_EQ(control<session::SetViewpoint>("viewpoint all").host, sim::kNoHost);
    EXPECT_TRUE(std::holds_alternative<ShowNodes>(read("nodes")));
}

TEST_F(LabLineTest, FallsBackToConsoleCommands) {
    EXPECT_TRUE(std::holds_alternative<session::SessionCommand>(read("members")));
    EXPECT_TRUE(std::holds_alternative<session::SessionCommand>(read("leave")));
    EXPECT_TRUE(std::holds_alternative<session::SessionCommand>(read("broadcast hello")));
    EXPECT_TRUE(std::holds_alternative<session::HelpRequest>(read("help")));
    EXPECT_TRUE(std::holds_alternative<session::QuitRequest>(read("quit")));
}

TEST_F(LabLineTest, RejectsInvalidLines) {
    for (const char* line : {"", "viewpoint", "viewpoint unknown", "gibberish", "kill"}) {
        const auto parsed = parseLabLine(line, frame);
        EXPECT_FALSE(parsed) << line;
        EXPECT_FALSE(parsed.error().empty());
    }
}

}  // namespace
}  // namespace swimscope::cli
