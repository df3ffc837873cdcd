#include "engine/session/lab/example_programs.h"

#include <algorithm>

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

const base::Endpoint kLabAddress{base::IpAddress::v4(10, 0, 0, 5), 7946};

std::ptrdiff_t countLines(std::string_view text) {
    return std::count(text.begin(), text.end(), '\n');
}

TEST(ExamplePrograms, ContainLabAddressAndLabel) {
    LabSettings settings;
    settings.label = "class \"7\"\n";
    const auto programs = examplePrograms(settings, kLabAddress);
    ASSERT_EQ(programs.size(), 3u);
    for (const ExampleProgram& program : programs) {
        EXPECT_NE(program.text.find("\"10.0.0.5:7946\""), std::string::npos) << program.language;
        EXPECT_NE(program.text.find("\"class \\0427\\042\\012\""), std::string::npos)
            << program.language;
        EXPECT_EQ(program.text.find("127.0.0.1"), std::string::npos) << program.language;
        EXPECT_EQ(countLines(program.text), countLines(exampleSource(program.file)))
            << program.language;
    }
}

TEST(ExamplePrograms, AreUnchangedForDefaultLab) {
    const base::Endpoint here{base::IpAddress::v4(127, 0, 0, 1), 17946};
    for (const ExampleProgram& program : examplePrograms({}, here)) {
        EXPECT_EQ(program.text, exampleSource(program.file));
    }
}

TEST(ExamplePrograms, OfferSerfAgentForSerfAndNothingWhenEncrypted) {
    LabSettings settings;
    settings.app = "serf";
    const auto programs = examplePrograms(settings, kLabAddress);
    ASSERT_EQ(programs.size(), 1u);
    EXPECT_EQ(programs[0].text, "serf agent -join=10.0.0.5:7946");
    settings.keys = {base::Bytes(16, 1)};
    EXPECT_TRUE(examplePrograms(settings, kLabAddress).empty());
}

}  // namespace
}  // namespace swimscope::session
