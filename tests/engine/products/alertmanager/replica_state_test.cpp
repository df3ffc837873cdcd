#include <gtest/gtest.h>

#include "engine/products/alertmanager/replica_tracker.h"
#include "tests/support/alertmanager_state.h"
#include "tests/support/analyzer_fixture.h"
#include "tests/support/product_state.h"
#include "tests/support/ring_state.h"

namespace swimscope::products {
namespace {

using namespace std::chrono_literals;
using test::AlertmanagerBuilder;
using test::AnalyzerFixture;
using test::memberNames;
using test::pollWithUserState;

const auto kWall = base::WallTime(1763856000s);  // 2025-11-23 00:00:00 UTC

TEST(ReplicaState, IsIncompleteOnceAllReplicasExceedTheLimit) {
    AlertmanagerBuilder builder;
    for (int i = 0; i < 10'000; ++i) {
        builder.notification(std::to_string(i), "r", kWall);
    }
    poller::MemberView view = *test::ViewBuilder("").state(builder.build()).build();
    view.state = all().decodeState(view);
    ReplicaTracker tracker;
    for (const std::string& observer : memberNames("am", 27)) {
        view.observer = observer;
        tracker.handleView(view);
    }
    ProductSummary summary;
    tracker.summarize({}, ObservationStore(all()), summary);
    EXPECT_EQ(summary.checks.at(0).state, Check::State::Failed);
    EXPECT_EQ(summary.checks.at(0).text.english(),
              "Replica state: the state of am-27 is too large to be compared");
}

TEST(ReplicaState, DistinguishesGroupKeysThatDifferOnlyAtTheEnd) {
    AnalyzerFixture scenario;
    scenario.feed(WallClockSynced{kWall});
    pollWithUserState(scenario, memberNames("am", 2), 4, [](const std::string& observer) {
        const std::string prefix(300, 'x');
        AlertmanagerBuilder builder;
        builder.notification(prefix + "1", "team", kWall);
        if (observer == "am-01") {
            builder.notification(prefix + "2", "team", kWall);
        }
        return builder.build();
    });
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged),
              "Replica state diverged: notifications missing on am-02");
}

TEST(ReplicaState, ReportsATimestampInTheFutureUntilItsDate) {
    const std::pair<std::string, base::Bytes> cases[] = {
        {"silences", AlertmanagerBuilder().silence("1", "m", kWall + 99h, kWall + 25h).build()},
        {"notification log entries",
         AlertmanagerBuilder().notification("g", "r", kWall + 25h).build()}};
    for (const auto& each : cases) {
        AnalyzerFixture scenario;
        scenario.feed(WallClockSynced{kWall});
        const auto poll = [&](int rounds) {
            for (int round = 0; round < rounds; ++round) {
                scenario.wait(1min);
                pollWithUserState(scenario, memberNames("am", 2), 1,
                                  [&](const auto&) { return each.second; });
                scenario.status();
            }
        };
        for (const int rounds : {1, 120}) {
            poll(rounds);
            ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
            EXPECT_EQ(scenario.text(test::findCause("clock-skew")),
                      "Timestamps ahead of this host's clock: " + each.first);
            EXPECT_TRUE(scenario.findings()[0].nodes.empty());
        }
        scenario.feed(WallClockSynced{kWall + 26h});
        poll(10);
        EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    }
}

TEST(ReplicaState, DoesNotCompareAMalformedPart) {
    AnalyzerFixture scenario;
    scenario.feed(WallClockSynced{kWall});
    pollWithUserState(scenario, memberNames("am", 3), 4, [](const std::string& observer) {
        if (observer == "am-02") {
            return test::encodeFullState({{"sil", {9, 1}}, {"nfl", {}}});
        }
        return AlertmanagerBuilder().silence("84c3e97f-f93d", "m", kWall + 24h).build();
    });
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Incomplete: 3 nodes alive, but a check fails (Replica state: the state of am-02 is "
              "malformed and cannot be compared)");
}

TEST(ReplicaState, ForgetsTheCopyOfANodeThatIsNoLongerAReplica) {
    for (const base::Bytes& later : {base::Bytes(), test::RingBuilder("ring").build()}) {
        AnalyzerFixture scenario;
        scenario.allowFindings({"ring-unavailable ingesters"});
        scenario.feed(WallClockSynced{kWall});
        const base::Bytes common = AlertmanagerBuilder().build();
        base::Bytes third =
            AlertmanagerBuilder().silence("84c3e97f-f93d", "m", kWall + 24h).build();
        const auto state = [&](const std::string& observer) {
            return observer == "am-03" ? third : common;
        };
        pollWithUserState(scenario, memberNames("am", 3), 4, state);
        EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        third = later;
        pollWithUserState(scenario, memberNames("am", 3), 30, state);
        EXPECT_EQ(scenario.count(CauseCode::StateDiverged), 0u) << scenario.dump();
    }
}

TEST(ReplicaState, ReportsSilenceMissingOnOneReplica) {
    AnalyzerFixture scenario;
    const auto all = memberNames("am", 3);
    scenario.feed(WallClockSynced{kWall});
    const auto state = [](const std::string& observer) {
        AlertmanagerBuilder builder;
        if (observer != "am-02") {
            builder.silence("84c3e97f-f93d", "maintenance", kWall + 24h);
        }
        return builder.build();
    };
    pollWithUserState(scenario, all, 2, state);
    EXPECT_TRUE(scenario.findings().empty())
        << "the silence may still be replicating: " << scenario.dump();
    pollWithUserState(scenario, all, 2, state);
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged),
              "Replica state diverged: silences missing on am-02");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::StateDiverged),
                                  "silence 84c3e97f (job=\"web\": maintenance)"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::StateDiverged), "am-02: missing"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::StateDiverged),
                                  "am-01 and am-03: active until 2025-11-24 00:00:00 UTC"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(ReplicaState, ReportsSilenceExpiredOnOneReplica) {
    AnalyzerFixture scenario;
    scenario.feed(WallClockSynced{kWall});
    pollWithUserState(scenario, memberNames("am", 2), 4, [](const std::string& observer) {
        return AlertmanagerBuilder()
            .silence("84c3e97f-f93d", "m", observer == "am-02" ? kWall - 1h : kWall + 1h)
            .build();
    });
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::StateDiverged),
                                  "am-01: active until 2025-11-23 01:00:00 UTC"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::StateDiverged),
                                  "am-02: expired at 2025-11-22 23:00:00 UTC"));
}

TEST(ReplicaState, IgnoresSilenceThatIsStillReplicating) {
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

TEST(ReplicaState, IgnoresMissingExpiredRecord) {
    AnalyzerFixture scenario;
    scenario.feed(WallClockSynced{kWall});
    pollWithUserState(scenario, memberNames("am", 2), 4, [](const std::string& observer) {
        AlertmanagerBuilder builder;
        if (observer == "am-01") {
            builder.silence("84c3e97f-f93d", "m", kWall - 1000h);
        }
        return builder.build();
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(ReplicaState, ReportsNotificationMissingOnOneReplica) {
    AnalyzerFixture scenario;
    pollWithUserState(scenario, memberNames("am", 3), 4, [](const std::string& observer) {
        AlertmanagerBuilder builder;
        if (observer != "am-03") {
            builder.notification("{}:{job=\"web\"}", "team", kWall);
        }
        return builder.build();
    });
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged),
              "Replica state diverged: notifications missing on am-03");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::StateDiverged),
                                  "notification for {}:{job=\"web\"} to team/webhook"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::StateDiverged), "am-03: missing"));
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::StateDiverged), "am-01 and am-02: present"));
}

TEST(ReplicaState, LaggingReplicaIsOneFinding) {
    AnalyzerFixture scenario;
    pollWithUserState(scenario, memberNames("am", 2), 4, [](const std::string& observer) {
        AlertmanagerBuilder builder;
        for (int i = 0; i < 9 && observer == "am-01"; ++i) {
            builder.silence("id-" + std::to_string(i), "m", kWall + 1h);
        }
        return builder.build();
    });
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged),
              "Replica state diverged: silences missing on am-02");
    EXPECT_TRUE(test::hasEvidence(
        scenario.find(CauseCode::StateDiverged),
        "Missing on am-02 at " + test::addressForName("am-02").toString() + ": 9"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(ReplicaState, FindingStaysActiveWhileOneOfTwoReplicasCatchesUp) {
    AnalyzerFixture scenario;
    const auto poll = [&scenario](int rounds, int received) {
        pollWithUserState(scenario, memberNames("am", 3), rounds, [&](const std::string& observer) {
            AlertmanagerBuilder builder;
            const int known = observer == "am-01" ? 12 : observer == "am-02" ? received : 0;
            for (int i = 0; i < known; ++i) {
                builder.silence("id-" + std::to_string(i), "m", kWall + 1h);
            }
            return builder.build();
        });
    };
    poll(4, 0);
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged), "Replica state diverged: silences differ");
    for (const int received : {1, 2, 12, 12}) {
        poll(1, received);
        EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    }
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged),
              "Replica state diverged: silences missing on am-03");
    EXPECT_TRUE(scenario.resolvedFindings().empty());
}

/// Encodes the Grafana state of one organization with one silence.
base::Bytes makeOrganizationState(const std::string& number, const std::string& silence) {
    const base::Bytes data = AlertmanagerBuilder().silence(silence, "m", kWall + 24h).silenceData();
    return test::encodeFullState({{"notificationlog:" + number, {}}, {"silences:" + number, data}});
}

TEST(ReplicaState, ReportsDisjointGrafanaOrganizations) {
    AnalyzerFixture scenario;
    pollWithUserState(scenario, memberNames("gf", 3), 4, [](const std::string& observer) {
        return observer == "gf-03" ? makeOrganizationState("7", "two")
                                   : makeOrganizationState("1", "one");
    });
    EXPECT_EQ(scenario.text(CauseCode::Merged),
              "Alertmanager replicas share no state (different organizations)");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::Merged),
                                  "gf-01 and gf-02: Grafana organization 1"));
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::Merged), "gf-03: Grafana organization 7"));
    EXPECT_EQ(scenario.count(CauseCode::StateDiverged), 0u)
        << "silences are not replicated across organizations: " << scenario.dump();
}

TEST(ReplicaState, ReportsMissingSilenceWithinOrganization) {
    AnalyzerFixture scenario;
    scenario.feed(WallClockSynced{kWall});
    pollWithUserState(scenario, memberNames("gf", 2), 4, [](const std::string& observer) {
        if (observer == "gf-01") {
            return makeOrganizationState("1", "one");
        }
        return test::encodeFullState({{"silences:1", {}}});
    });
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged),
              "Replica state diverged: silences missing on gf-02");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::StateDiverged),
                                  "silence one in organization 1 (job=\"web\": m)"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::StateDiverged), "gf-02: missing"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::StateDiverged),
                                  "gf-01: active until 2025-11-24 00:00:00 UTC"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(ReplicaState, DisjointMemberListsExplainMissingSilences) {
    AnalyzerFixture scenario;
    for (int round = 0; round < 6; ++round) {
        pollWithUserState(scenario, {"a", "b"}, 1, [](const std::string&) {
            return AlertmanagerBuilder().silence("id-1", "m", kWall + 1h).build();
        });
        pollWithUserState(scenario, {"c", "d"}, 1, [](const std::string&) {
            return AlertmanagerBuilder().silence("id-2", "m", kWall + 1h).build();
        });
        scenario.pollRound({}).status();
    }
    EXPECT_EQ(scenario.count(CauseCode::Partition), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

/// Polls three replicas every four seconds. Each of 60 groups notifies once a minute, and its log
/// entry reaches am-03 after `delay`. The clock of this host is an hour off.
void pollNotifications(AnalyzerFixture& scenario, int rounds, std::chrono::seconds delay) {
    scenario.feed(WallClockSynced{kWall - 1h + (scenario.now() - base::Instant{})});
    for (int round = 0; round < rounds; ++round) {
        pollWithUserState(scenario, memberNames("am", 3), 1, [&](const std::string& observer) {
            const auto elapsed =
                scenario.now() - base::Instant{} - (observer == "am-03" ? delay : 0s);
            const std::int64_t now = elapsed / 1s;
            AlertmanagerBuilder builder;
            for (std::int64_t sent = now - 59; sent <= now; ++sent) {
                builder.notification(std::to_string((sent + 600) % 60), "team",
                                     kWall + std::chrono::seconds(sent));
            }
            return builder.build();
        });
        scenario.status();
    }
}

TEST(ReplicaState, ReportsALogThatLagsBeyondThePeerTimeoutUntilItCatchesUp) {
    AnalyzerFixture scenario;
    pollNotifications(scenario, 3, 25s);
    EXPECT_TRUE(scenario.findings().empty()) << "the lag has not recurred yet";
    pollNotifications(scenario, 3, 25s);
    EXPECT_EQ(scenario.text(CauseCode::StateDiverged), "Notification log lags on am-03");
    pollNotifications(scenario, 40, 0s);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(ReplicaState, PollsWhenALagWouldExceedThePeerTimeout) {
    for (const std::chrono::seconds delay : {2s, 10s}) {
        AnalyzerFixture scenario;
        pollNotifications(scenario, 3, delay);
        const auto requests = scenario.wait(7s).status().probeRequests;
        const bool isPolled = std::ranges::any_of(requests, [](const ProbeRequest& request) {
            return request.probe == Probe::Poll && request.node == "am-03";
        });
        EXPECT_EQ(isPolled, delay == 10s) << delay.count();
    }
}

/// am-01 notifies for one of 60 groups each second, and am-02 receives the entry after `delay`.
/// Four seconds later, there is another notification for the group, whose entry spreads at once.
std::string findLagWithQuickRepeats(std::chrono::seconds delay) {
    constexpr std::int64_t kRepeatSeconds = 4;
    AnalyzerFixture scenario;
    for (int round = 0; round < 8; ++round) {
        std::vector<std::string> order = memberNames("am", 2);
        if (round % 2 == 1) {
            std::ranges::reverse(order);
        }
        pollWithUserState(scenario, order, 1, [&](const std::string& observer) {
            const std::int64_t now = (scenario.now() - base::Instant{}) / 1s;
            AlertmanagerBuilder builder;
            for (std::int64_t sent = now - 59; sent <= now; ++sent) {
                std::int64_t logged = sent;
                if (now - sent >= kRepeatSeconds) {
                    logged = sent + kRepeatSeconds;
                } else if (observer == "am-02" && now - sent < delay.count()) {
                    logged = sent - 60 + kRepeatSeconds;
                }
                builder.notification(std::to_string(sent % 60), "team",
                                     kWall + std::chrono::seconds(logged));
            }
            return builder.build();
        });
        scenario.status();
    }
    return scenario.text(CauseCode::StateDiverged);
}

TEST(ReplicaState, ReportsAShortLagThatEndsWithARepeatedNotification) {
    EXPECT_EQ(findLagWithQuickRepeats(10s), "Notification log lags on am-02");
    EXPECT_EQ(findLagWithQuickRepeats(0s), "") << "a short group interval is no fault";
}

TEST(ReplicaState, DecodesSilencesAboveTheLimitOfNewerMemberlistVersions) {
    AlertmanagerBuilder builder;
    for (int i = 0; i < 21; ++i) {
        builder.silence("id-" + std::to_string(i), std::string(1u << 20, 'c'), kWall + 1h);
    }
    const base::Bytes bytes = builder.build();
    ASSERT_GT(bytes.size(), 21u << 20);
    const poller::DecodedStateRef state = test::decodeState(bytes);
    ASSERT_TRUE(state);
    EXPECT_EQ(state->programName, "Alertmanager");
    EXPECT_FALSE(state->isTruncated);
}

TEST(ReplicaState, AcceptsALagWithinThePeerTimeout) {
    AnalyzerFixture scenario;
    pollNotifications(scenario, 30, 12s);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(ReplicaState, CheckIsUndecidedAfterALagThatIsNoFinding) {
    AnalyzerFixture scenario;
    const auto findState = [&scenario] {
        const std::vector<Check>& checks = scenario.status().checks;
        return std::ranges::find(checks, std::string("replica-state"), &Check::name)->state;
    };
    pollNotifications(scenario, 3, 25s);
    pollNotifications(scenario, 3, 0s);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    EXPECT_EQ(findState(), Check::State::Pending);
    EXPECT_FALSE(scenario.status().headline.isHealthy());
    pollNotifications(scenario, 40, 0s);
    EXPECT_EQ(findState(), Check::State::Checked);
}

}  // namespace
}  // namespace swimscope::products
