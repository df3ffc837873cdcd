#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using test::AnalyzerFixture;
using test::memberNames;
using test::ViewBuilder;

TEST(ConfigurationRules, ReportsPartialEncryption) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        if (view.build()->observer != "a-02") {
            view.encrypted();
        }
    });
    EXPECT_EQ(scenario.text(CauseCode::PartlyEncrypted),
              "Encryption partly enabled: plaintext from a-02");
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::PartlyEncrypted), "Encrypted: a-01 and a-03"));
}

TEST(ConfigurationRules, ReportsDifferentPrimaryKeyWithoutGuessingItsAge) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        view.encrypted(view.build()->observer == "a-03" ? 1 : 0);
    });
    EXPECT_EQ(scenario.text(CauseCode::KeyMismatch), "Key mismatch: different primary key on a-03");
    EXPECT_EQ(scenario.find(CauseCode::KeyMismatch)->severity, Severity::Info);
}

TEST(ConfigurationRules, ReportsWrongLocalKeyOrder) {
    const auto poll = [](std::size_t local) {
        AnalyzerFixture scenario;
        scenario.pollAll(memberNames("a", 3), [local](ViewBuilder& view) {
            view.alive("a-03").tags({{"swimscope", "0.1.0"}});
            view.encrypted(view.build()->observer == "a-03" ? local : 1);
        });
        return scenario.text(CauseCode::KeyOrder);
    };
    EXPECT_EQ(poll(0), "Key order mismatch: a-03 uses key #1, its peers use key #2");
    EXPECT_EQ(poll(2), "Key order mismatch: a-03 uses key #3, its peers use key #2");
    EXPECT_EQ(poll(1), "");
}

TEST(ConfigurationRules, ReportsMinorityVersions) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4),
                     [](ViewBuilder& view) { view.alive("a-04").versions({1, 5, 2, 2, 5, 5}); });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers), "Different protocol version on a-04");
    EXPECT_TRUE(test::hasEvidence(
        scenario.find(CauseCode::VersionDiffers),
        "Protocol 2 (supports 1 to 5), delegate protocol 5 (supports 2 to 5): a-04"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::VersionDiffers),
                                  "Protocol 2 (supports 1 to 5), delegate protocol 4 (supports 2 "
                                  "to 5): a-01, a-02 and a-03"));
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->severity, Severity::Info);
}

TEST(ConfigurationRules, IgnoresNodeThatAcceptsAllVersions) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4),
                     [](ViewBuilder& view) { view.alive("a-04").versions({1, 5, 2, 0, 255, 4}); });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(ConfigurationRules, PartialEncryptionExplainsTheSymptomsOfBothGroups) {
    AnalyzerFixture scenario;
    for (int round = 0; round < 8; ++round) {
        scenario.wait(std::chrono::seconds(5));
        scenario.pollAll({"a", "b"}, [](ViewBuilder& view) { view.dead("c").dead("d"); });
        scenario.pollRound({"c", "d"}, [](ViewBuilder& view) { view.encrypted(0); }).status();
    }
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::PartlyEncrypted);
}

TEST(ConfigurationRules, ReportsAKeyRotationOnlyIfItStaysIncomplete) {
    AnalyzerFixture scenario;
    const auto countFindings = [&scenario](int rounds, std::size_t keyOfLast) {
        for (int round = 0; round < rounds; ++round) {
            scenario.wait(std::chrono::seconds(5))
                .pollRound(memberNames("a", 3),
                           [=](ViewBuilder& view) {
                               view.encrypted(view.build()->observer == "a-03" ? keyOfLast : 0);
                           })
                .status();
        }
        return scenario.count(CauseCode::KeyMismatch);
    };
    EXPECT_EQ(countFindings(6, 0), 0u);
    EXPECT_EQ(countFindings(2, 1), 0u);
    EXPECT_EQ(countFindings(24, 1), 1u);
}

}  // namespace
}  // namespace swimscope::diagnosis
