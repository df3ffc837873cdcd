#include "engine/monitor/session/demo/example_programs.h"

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

const base::Endpoint kExampleSeed{base::IpAddress::v4(127, 0, 0, 1), 17950};

TEST(ExamplePrograms, ContainAddressAndLabel) {
    LiveSettings settings;
    settings.label = "class \"7\"\n";
    const auto programs = makeExamplePrograms(settings, kExampleSeed);
    ASSERT_EQ(programs.size(), 2u);
    for (const ExampleProgram& program : programs) {
        SCOPED_TRACE(program.language);
        EXPECT_NE(program.source.find("\"127.0.0.1:17950\""), std::string::npos);
        EXPECT_NE(program.source.find("\"class \\0427\\042\\012\""), std::string::npos);
        EXPECT_EQ(program.source.find("17946"), std::string::npos);
    }
}

TEST(ExamplePrograms, OfferSerfAgentForSerfAndNothingWhenEncrypted) {
    LiveSettings settings;
    settings.app = "serf";
    const auto programs = makeExamplePrograms(settings, kExampleSeed);
    ASSERT_EQ(programs.size(), 1u);
    EXPECT_EQ(programs[0].source, "serf agent -bind=127.0.0.1:7950 -join=127.0.0.1:17950");
    settings.keys = {base::Bytes(16, 1)};
    EXPECT_TRUE(makeExamplePrograms(settings, kExampleSeed).empty());
}

}  // namespace
}  // namespace swimscope::session
