#include "engine/programs/service/metrics.h"

#include <sstream>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/products/products.h"

namespace swimscope::service {
namespace {

using diagnosis::CauseCode;
using diagnosis::ClusterStatus;
using diagnosis::Severity;

/// Feeds session events to the state of one cluster.
class Metrics : public testing::Test {
protected:
    Metrics() { m_state.name = "prod"; }

    void handle(const diagnosis::FindingEvent& event) { m_findingEvents.push_back(event); }
    void handle(events::FeedValue value) {
        const base::WallTime wallTime(std::chrono::seconds(1'800'000'000));
        m_state.handle({m_now, wallTime, std::move(value)},
                       [this](logging::Level, const std::string& text) { m_log.push_back(text); });
    }
    void publish() {
        handle(events::StatusUpdate{std::make_shared<ClusterStatus>(m_status),
                                    std::exchange(m_findingEvents, {})});
    }
    void finishRound(std::size_t answered) {
        handle(events::Measurement(poller::PollProgress{.answered = answered, .done = true}));
    }

    void addDeadNode(const std::string& name, const std::string& agentRole = {}) {
        app_protocols::MemberRole role;
        role.role = agentRole;
        role.isAgent = !agentRole.empty();
        diagnosis::NodeEvaluation evaluation;
        evaluation.role = role;
        evaluation.nodeVerdict.verdict = diagnosis::Verdict::Dead;
        m_status.counts.add(evaluation.nodeVerdict);
        m_status.members.append({wire::Identity::create(name, {}, {}, {}), evaluation});
    }
    void addFinding(CauseCode cause, Severity severity, const std::string& node) {
        diagnosis::Finding& finding = m_status.findings.emplace_back();
        finding.cause = cause;
        finding.severity = severity;
        finding.id = node;
        finding.subject = node;
        finding.text = base::verbatim("Title");
        finding.nodes = {node};
        finding.since = base::Instant(std::chrono::seconds(90));
    }

    void resolveFirstFinding() {
        diagnosis::Finding finding = m_status.findings.front();
        finding.state = diagnosis::FindingState::Resolved;
        finding.until = m_now;
        m_status.findings.erase(m_status.findings.begin());
        m_status.resolvedFindings.emplace_back(finding);
        handle(diagnosis::FindingEvent{diagnosis::FindingEvent::Kind::Ended, finding});
        publish();
    }

    /// Returns the lines of the series that contain `part`.
    std::vector<std::string> scrape(const std::string& part) const {
        std::istringstream text(formatMetrics({}, {&m_state, 1}));
        std::vector<std::string> series;
        for (std::string line; std::getline(text, line);) {
            if (!line.starts_with('#') && line.find(part) != std::string::npos) {
                series.push_back(line);
            }
        }
        return series;
    }
    bool hasVerdicts() const { return !scrape("verdict=").empty(); }

    base::Instant m_now{std::chrono::seconds(100)};
    ClusterState m_state;
    ClusterStatus m_status;
    std::vector<diagnosis::FindingEvent> m_findingEvents;
    std::vector<std::string> m_log;
};
using Lines = std::vector<std::string>;

TEST_F(Metrics, UnknownLeaderHasNoSeries) {
    m_status.pools.emplace_back().raft = {
        {.site = "dc1", .leader = "a"}, {.site = "dc2", .isLeaderless = true}, {.site = "dc3"}};
    publish();
    finishRound(1);
    EXPECT_EQ(scrape("raft_has_leader"),
              (Lines{"swimscope_raft_has_leader{cluster=\"prod\",datacenter=\"dc1\"} 1",
                     "swimscope_raft_has_leader{cluster=\"prod\",datacenter=\"dc2\"} 0"}));
}

TEST_F(Metrics, VerdictsExistOnlyWhileTheyAreCurrent) {
    addDeadNode("restored");
    publish();
    EXPECT_FALSE(hasVerdicts());
    finishRound(0);
    EXPECT_FALSE(hasVerdicts());
    finishRound(1);
    EXPECT_TRUE(hasVerdicts());
    m_status.connectionLostSince = base::Instant();
    publish();
    EXPECT_FALSE(hasVerdicts());
    EXPECT_EQ(scrape("cluster_up"), Lines{"swimscope_cluster_up{cluster=\"prod\"} 0"});
    m_status.connectionLostSince.reset();
    publish();
    EXPECT_TRUE(hasVerdicts());
    m_state.resetSession();
    EXPECT_FALSE(hasVerdicts());
}

TEST_F(Metrics, TheWorstCaseOfAThousandNodesHasAtMost400SeriesAndEveryCount) {
    for (std::size_t i = 0; i < 1000; ++i) {
        addDeadNode("node-" + std::to_string(i));
        addFinding(products::all().causes()[i / 3 % products::all().causes().size()],
                   static_cast<Severity>(i % 3), "node-" + std::to_string(i));
        m_status.findings.back().since += std::chrono::minutes(i);
        // The incident of an outage with culprits would include too-few-nodes.
        if (isOutage(m_status.findings.back().cause)) {
            m_status.findings.back().nodes.clear();
        }
    }
    m_status.pools.emplace_back().hasServers = true;
    publish();
    finishRound(1);
    EXPECT_LE(scrape("{cluster=\"prod\"").size(), 400U);
    EXPECT_EQ(scrape("").size() - scrape("{cluster=\"prod\"").size(), 3U);
    EXPECT_EQ(scrape("swimscope_findings{").size(), 3 * products::all().causes().size());
    EXPECT_FALSE(scrape("swimscope_finding_active").empty());
}

TEST_F(Metrics, HostileNamesAreEscapedBoundedAndUnique) {
    for (const std::string& name : {std::string("a\"} 1\nb\xff"), std::string(5000, 'x') + "1",
                                    std::string(5000, 'x') + "2"}) {
        addDeadNode(name);
    }
    publish();
    finishRound(1);
    const std::string prefix = "swimscope_node_verdict{cluster=\"prod\",node=\"";
    EXPECT_EQ(scrape("swimscope_node_verdict"),
              (Lines{prefix + R"(a\"} 1\\x0ab\\xff",verdict="dead"} 1)",
                     prefix + std::string(128, 'x') + R"(...",verdict="dead"} 1)"}));
}

TEST_F(Metrics, AnIncidentIsExportedUntilItEndsAlsoWithoutAConnection) {
    addFinding(CauseCode::Hung, Severity::Warning, "db");
    m_status.connectionLostSince = base::Instant();
    publish();
    EXPECT_EQ(
        scrape("swimscope_finding_"),
        (Lines{R"(swimscope_finding_active{cluster="prod",id="db",cause="hung",)"
               R"(severity="warning",node="db",role=""} 1)",
               R"(swimscope_finding_info{cluster="prod",id="db",cause="hung",)"
               R"(title="Title",nodes="db",advice=""} 1)",
               R"(swimscope_finding_start_time_seconds{cluster="prod",id="db"} 1799999990)"}));
    resolveFirstFinding();
    EXPECT_EQ(scrape("swimscope_finding_"), Lines{});
}

TEST_F(Metrics, NodesThatFailTogetherHaveOneSeriesWithTheFirstId) {
    addFinding(CauseCode::Dead, Severity::Warning, "db");
    addFinding(CauseCode::Dead, Severity::Warning, "web");
    m_status.findings[0].advice = base::verbatim("Restart db.");
    publish();
    const std::string prefix =
        R"(swimscope_finding_active{cluster="prod",id="db",cause="dead",severity="warning",)";
    EXPECT_EQ(scrape("finding_active"), Lines{prefix + R"(node="",role=""} 1)"});
    EXPECT_TRUE(scrape(R"(cause="dead",severity="warning"})").at(0).ends_with(" 1"));
    EXPECT_TRUE(scrape("2 nodes down")
                    .at(0)
                    .find(R"(nodes="db, web",advice="Check db and web for a common cause)") !=
                std::string::npos);
    resolveFirstFinding();
    EXPECT_EQ(scrape("finding_active"), Lines{prefix + R"(node="web",role=""} 1)"});
}

TEST_F(Metrics, OneServerAmongTheCulpritsDecidesTheRole) {
    const auto fail = [this](const std::string& name, const std::string& role) {
        addDeadNode(name, role);
        addFinding(CauseCode::Dead, Severity::Warning, name);
        publish();
        return scrape("finding_active").at(0);
    };
    EXPECT_TRUE(fail("a", "client").ends_with(R"(node="a",role="client"} 1)"));
    EXPECT_TRUE(fail("b", "").ends_with(R"(node="",role=""} 1)")) << "b may be a server";
    EXPECT_TRUE(fail("c", "server").ends_with(R"(node="",role="server"} 1)"));
}

TEST_F(Metrics, OutagesAndPartitionsHaveNoNodeOrRole) {
    for (const CauseCode cause : products::all().causes()) {
        const std::string code = diagnosis::causeName(cause);
        if (code == "no-quorum" || code == "ring-unavailable" || code.ends_with("partition")) {
            addFinding(cause, Severity::Critical, "a");
            m_status.findings.back().id = code;
            m_status.findings.back().subject = code;
        }
    }
    addDeadNode("a", "client");
    publish();
    EXPECT_EQ(scrape(R"(node="",role="")").size(), 4U);
}

TEST_F(Metrics, AnIncidentIsCountedOnceAndEachFindingIsLogged) {
    using enum diagnosis::FindingEvent::Kind;
    addFinding(CauseCode::Hung, Severity::Warning, "db");
    addFinding(CauseCode::Hung, Severity::Warning, "web");
    for (const auto kind : {Began, Changed, Restored}) {
        handle(diagnosis::FindingEvent{kind, m_status.findings[0]});
    }
    handle(diagnosis::FindingEvent{Began, m_status.findings[1]});
    publish();
    resolveFirstFinding();
    EXPECT_EQ(scrape("cause=\"hung\"}"),
              Lines{R"(swimscope_findings_started_total{cluster="prod",cause="hung"} 1)"});
    EXPECT_EQ(m_log, (Lines{"finding db active: warning hung: Title (incident db)",
                            "finding db restored: warning hung: Title (incident db)",
                            "finding web active: warning hung: Title (incident db)",
                            "finding db resolved: warning hung: Title (incident db)"}));
}

TEST_F(Metrics, AcksDoNotLowerTheLossWhileTimeoutsOfTheirPeriodArePending) {
    using enum events::Ping::Kind;
    for (const auto kind : {Result, Timeout}) {
        m_now += std::chrono::seconds(20);
        handle(events::Measurement(events::Ping{kind, {"a", m_now}}));
        handle(events::Measurement(events::Ping{
            Result, {"b", m_now, diagnosis::PingOutcome::Acked, std::chrono::seconds(1)}}));
        finishRound(1);
        EXPECT_EQ(scrape("ping_loss"), Lines{R"(swimscope_ping_loss_ratio{cluster="prod"} 0.5)"});
    }
}

TEST_F(Metrics, RttOverTcpIsLabeled) {
    handle(events::Measurement(events::Ping{
        .result = {"a", m_now, diagnosis::PingOutcome::Acked, std::chrono::seconds(2), true}}));
    finishRound(1);
    EXPECT_EQ(scrape("rtt").at(0),
              R"(swimscope_rtt_seconds{cluster="prod",percentile="50",transport="tcp"} 2)");
    EXPECT_EQ(scrape("ping_loss"), Lines{});
}

TEST_F(Metrics, RttPercentilesCoverTheLastMinute) {
    for (int i = 100; i > 0; --i) {
        handle(events::Measurement(events::Ping{
            .result = {"a", m_now, diagnosis::PingOutcome::Acked, std::chrono::seconds(i)}}));
    }
    finishRound(1);
    EXPECT_EQ(
        scrape("rtt"),
        (Lines{R"(swimscope_rtt_seconds{cluster="prod",percentile="50",transport="udp"} 50)",
               R"(swimscope_rtt_seconds{cluster="prod",percentile="90",transport="udp"} 90)",
               R"(swimscope_rtt_seconds{cluster="prod",percentile="99",transport="udp"} 99)"}));
    m_now += std::chrono::seconds(61);
    finishRound(1);
    EXPECT_EQ(scrape("rtt"), Lines{});
}

}  // namespace
}  // namespace swimscope::service
