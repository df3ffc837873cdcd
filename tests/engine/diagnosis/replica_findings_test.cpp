#include "engine/diagnosis/rules/checks/replica_findings.h"

#include <gtest/gtest.h>

#include "tests/support/alertmanager_state.h"
#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AlertmanagerBuilder;
using test::AnalyzerFixture;
using test::memberNames;
using test::pollWithUserState;

const auto kWall = test::WallTime(1763856000s);  // 2025-11-23 00:00:00 UTC

TEST(ReplicaFindings, ReportsSilenceMissingOnOneReplica) {
    AnalyzerFixture scenario;
    const auto all = memberNames("am", 3);
    scenario.analyzer().syncWallClock(scenario.now(), kWall);
    const auto state = [](const std::string& observer) {
        AlertmanagerBuilder builder;
        if (observer != "am-02") {
            builder.silence("84c3e97f-f93d", "maintenance", kWall + 24h);
        }
        return builder.build();
    };
    pollWithUserState(scenario, all, 2, state);
    EXPECT_TRUE(scenario.findings().empty()) << "it may be on its way: " << scenario.dump();
    pollWithUserState(scenario, all, 2, state);
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged),
              "silence 84c3e97f (job=web: maintenance) is missing at am-02, active until "
              "2025-11-24 00:00:00 UTC at am-01 and am-03");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(ReplicaFindings, ReportsSilenceExpiredOnOneReplica) {
    AnalyzerFixture scenario;
    scenario.analyzer().syncWallClock(scenario.now(), kWall);
    pollWithUserState(scenario, memberNames("am", 2), 4, [](const std::string& observer) {
        return AlertmanagerBuilder()
            .silence("84c3e97f-f93d", "m", observer == "am-02" ? kWall - 1h : kWall + 1h)
            .build();
    });
    const std::string text = scenario.text(CauseCode::StateDiverged);
    EXPECT_NE(text.find("active until 2025-11-23 01:00:00 UTC at am-01"), std::string::npos)
        << scenario.dump();
    EXPECT_NE(text.find("expired since 2025-11-22 23:00:00 UTC at am-02"), std::string::npos)
        << scenario.dump();
}

TEST(ReplicaFindings, IgnoresSilenceThatIsStillReplicating) {
    AnalyzerFixture scenario;
    int round = 0;
    pollWithUserState(scenario, memberNames("am", 3), 6, [&](const std::string& observer) {
        // Each round adds a silence, which am-03 receives one round later.
        round += observer == "am-01" ? 1 : 0;
        AlertmanagerBuilder builder;
        const int known = observer == "am-03" ? round - 1 : round;
        for (int i = 1; i <= known; ++i) {
            builder.silence("id-" + std::to_string(i), "m", kWall + 1h);
        }
        return builder.build();
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(ReplicaFindings, IgnoresMissingExpiredRecord) {
    AnalyzerFixture scenario;
    scenario.analyzer().syncWallClock(scenario.now(), kWall);
    pollWithUserState(scenario, memberNames("am", 2), 4, [](const std::string& observer) {
        AlertmanagerBuilder builder;
        if (observer == "am-01") {
            builder.silence("84c3e97f-f93d", "m", kWall - 1000h);
        }
        return builder.build();
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(ReplicaFindings, ReportsNotificationMissingOnOneReplica) {
    AnalyzerFixture scenario;
    pollWithUserState(scenario, memberNames("am", 3), 4, [](const std::string& observer) {
        AlertmanagerBuilder builder;
        if (observer != "am-03") {
            builder.notification("{}:{job=\"web\"}", "team", kWall);
        }
        return builder.build();
    });
    EXPECT_EQ(
        scenario.text(CauseCode::StateDiverged),
        "notification of {}:{job=\"web\"} to team/webhook is missing at am-03, there at am-01 "
        "and am-02");
}

TEST(ReplicaFindings, LaggingReplicaIsOneFinding) {
    AnalyzerFixture scenario;
    pollWithUserState(scenario, memberNames("am", 2), 4, [](const std::string& observer) {
        AlertmanagerBuilder builder;
        for (int i = 0; i < 9 && observer == "am-01"; ++i) {
            builder.silence("id-" + std::to_string(i), "m", kWall + 1h);
        }
        return builder.build();
    });
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged),
              "9 silences are missing at am-02, and other replicas have them");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

/// Encodes the Grafana state of one organization with one silence.
base::Bytes makeOrganizationState(const std::string& number, const std::string& silence) {
    const auto parts =
        apps::decodeFullState(AlertmanagerBuilder().silence(silence, "m", kWall + 24h).build());
    return apps::encodeFullState(
        {{"notificationlog:" + number, {}}, {"silences:" + number, parts->back().data}});
}

TEST(ReplicaFindings, ReportsDisjointGrafanaOrganizations) {
    AnalyzerFixture scenario;
    pollWithUserState(scenario, memberNames("gf", 3), 4, [](const std::string& observer) {
        return observer == "gf-03" ? makeOrganizationState("7", "two")
                                   : makeOrganizationState("1", "one");
    });
    EXPECT_EQ(scenario.text(CauseCode::Merged),
              "on one side gf-01 and gf-02, on the other gf-03: they gossip with each other and "
              "share nothing, for their silences and notifications are of different organisations");
    EXPECT_EQ(scenario.count(CauseCode::StateDiverged), 0u)
        << "no silence is missing where nobody should have it: " << scenario.dump();
}

TEST(ReplicaFindings, ReportsMissingSilenceWithinOrganization) {
    AnalyzerFixture scenario;
    scenario.analyzer().syncWallClock(scenario.now(), kWall);
    pollWithUserState(scenario, memberNames("gf", 2), 4, [](const std::string& observer) {
        return observer == "gf-01" ? makeOrganizationState("1", "one")
                                   : apps::encodeFullState({{"silences:1", {}}});
    });
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged),
              "silence one of organisation 1 (job=web: m) is missing at gf-02, active until "
              "2025-11-24 00:00:00 UTC at gf-01");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
