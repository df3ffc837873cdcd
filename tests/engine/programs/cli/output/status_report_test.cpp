#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "engine/programs/cli/output/feed_printer.h"
#include "engine/programs/cli/output/poll_report.h"
#include "engine/programs/cli/output/status_text.h"
#include "poll_builder.h"

namespace swimscope::cli {
namespace {

class StatusReport : public ::testing::Test {
protected:
    using Check = diagnosis::Check;

    StatusReport() {
        m_status.pools = {{"Consul", "LAN", {"dc1"}, 2, 1, 3, "a", 2}};
        m_status.checks = {{Check::Kind::Udp, Check::State::Pending, base::verbatim("UDP")},
                           {Check::Kind::Raft, Check::State::NotChecked, base::verbatim("Raft")}};
    }
    static FeedPrinter makePrinter(bool asJson) {
        return FeedPrinter({.json = asJson, .startsWithReport = true});
    }
    std::string update(FeedPrinter& printer,
                       const std::vector<diagnosis::FindingEvent>& events = {}) const {
        return printer.format(recordAt(
            std::chrono::seconds(3), events::StatusUpdate{statusUpdate(m_status).status, events}));
    }
    static std::string finishRound(FeedPrinter& printer) {
        return printer.format(recordAt(std::chrono::seconds(3),
                                       events::Measurement(events::PollRound{.done = true})));
    }
    PollReport makeReport(bool showAll = false) const {
        PollProgramOptions options;
        options.subcommand = PollSubcommand::Status;
        options.showAll = showAll;
        PollReport result(options);
        result.add(recordAt(std::chrono::seconds(3), statusUpdate(m_status)));
        return result;
    }
    std::string report(bool showAll = false) const { return makeReport(showAll).formatText(); }
    /// Creates the nodes n1000, n1001 and so on, the dead ones first.
    void setNodes(int count, int dead) {
        std::vector<diagnosis::MemberStatus> members;
        for (int i = 0; i < count; ++i) {
            members.push_back(
                makeMember("n" + std::to_string(1000 + i),
                           {i < dead ? diagnosis::Verdict::Dead : diagnosis::Verdict::Alive}));
        }
        m_status = makeStatus(members);
    }
    diagnosis::Finding& addSymptom() {
        diagnosis::Finding& finding = m_status.findings.emplace_back(makeFinding());
        finding.candidates = {{diagnosis::CauseCode::Hung, base::verbatim("a TCP ping")},
                              {diagnosis::CauseCode::Mtu, base::verbatim("padded pings")}};
        // A distinct subject and start make each finding a separate incident.
        finding.id = std::to_string(m_status.findings.size());
        finding.nodes = {finding.id};
        finding.subject = finding.id;
        finding.since += std::chrono::minutes(m_status.findings.size());
        return finding;
    }
    /// Adds a finding whose ID and title are the code and the node, such as "dead n10".
    diagnosis::Finding& addFault(diagnosis::CauseCode cause, int number) {
        diagnosis::Finding& finding = m_status.findings.emplace_back();
        finding.cause = cause;
        finding.subject = "n" + std::to_string(number);
        finding.id = finding.code() + (" " + finding.subject);
        finding.nodes = {finding.subject};
        finding.text = base::verbatim(finding.id);
        finding.advice = base::verbatim("Check " + finding.subject);
        return finding;
    }
    /// Reports the deaths of n10 to n49 in separate evaluations, and returns the output.
    std::string failRack(FeedPrinter& printer) {
        std::string text;
        for (int i = 10; i < 50; ++i) {
            const diagnosis::FindingEvent event{.finding = addFault(diagnosis::CauseCode::Dead, i)};
            text += update(printer, {event});
        }
        return text;
    }

    diagnosis::ClusterStatus m_status = makeStatus({makeMember("a", {diagnosis::Verdict::Alive}),
                                                    makeMember("b", {diagnosis::Verdict::Dead})});
};

TEST_F(StatusReport, DecidingChecksNeedVerboseOutput) {
    addSymptom();
    EXPECT_EQ(findingDetailsText(m_status.findings[0], {}).find("padded pings"), std::string::npos);
    EXPECT_NE(findingDetailsText(m_status.findings[0], {.text = {.isVerbose = true}})
                  .find("padded pings"),
              std::string::npos);
}

TEST_F(StatusReport, PrintsTheTitleOfTheHeadlineOnce) {
    addSymptom().text = base::verbatim("Acknowledged fault");
    m_status.headline.health = diagnosis::Health::Warning;
    m_status.headline.text = addSymptom().text;
    m_status.headline.incident = m_status.findings.back().id;
    const std::string text = report();
    EXPECT_TRUE(text.starts_with("Warning: Network partition\n    warning (code partition), "))
        << text;
    EXPECT_EQ(text.find("Network partition"), text.rfind("Network partition")) << text;
    EXPECT_NE(text.find(": Acknowledged fault\n"), std::string::npos) << text;
}

TEST_F(StatusReport, AnIncidentShowsItsLeadAndCountsTheOtherFindings) {
    for (int i = 10; i < 50; ++i) {
        addFault(diagnosis::CauseCode::Dead, i).severity = diagnosis::Severity::Critical;
    }
    addFault(diagnosis::CauseCode::Mtu, 20);
    m_status.headline.health = diagnosis::Health::Critical;
    m_status.headline.text = diagnosis::listIncidents(m_status).front().heading;
    m_status.headline.incident = diagnosis::listIncidents(m_status).front().id;
    const std::string text = report();
    EXPECT_TRUE(text.starts_with("Critical: 40 nodes down")) << text;
    EXPECT_NE(text.find(": dead n10\n    -> Check n10, n11, n12 and 37 more for"), text.npos)
        << text;
    EXPECT_NE(text.find("\n39 more findings not shown"), text.npos) << text;
    EXPECT_NE(text.find(": mtu n20\n    -> Check n20"), text.npos) << text;
    EXPECT_NE(report(/*showAll=*/true).find(": dead n49\n    -> Check n49\n"), text.npos);
}

TEST_F(StatusReport, ShowsFiveLinesOfEvidenceByDefault) {
    diagnosis::Finding& finding = addFault(diagnosis::CauseCode::Dead, 1);
    for (int i = 1; i <= 7; ++i) {
        finding.evidence.push_back(base::verbatim("Fact " + std::to_string(i)));
    }
    EXPECT_NE(report().find("Fact 5\n    2 evidence lines not shown"), std::string::npos);
    EXPECT_NE(report(/*showAll=*/true).find("Fact 7\n    -> "), std::string::npos);
}

TEST_F(StatusReport, TextWatchSummarizesAFailedRack) {
    FeedPrinter printer = makePrinter(/*asJson=*/false);
    update(printer);
    printer.markReported();
    const std::string text = failRack(printer);
    EXPECT_EQ(countLines(text), 4U) << text;
    const std::string summary = finishRound(printer);
    EXPECT_NE(summary.find("40 nodes down"), summary.npos) << summary;
    EXPECT_NE(summary.find("37 similar lines not shown"), summary.npos) << summary;
    EXPECT_EQ(finishRound(printer), "");

    const diagnosis::FindingEvent other{.finding = addFault(diagnosis::CauseCode::Mtu, 20)};
    EXPECT_TRUE(update(printer, {other}).ends_with(": mtu n20\n    -> Check n20\n"));
}

TEST_F(StatusReport, JsonHasEveryFindingWithItsIncident) {
    FeedPrinter printer = makePrinter(/*asJson=*/true);
    for (const std::string& text : {failRack(printer), makeReport().formatJson(/*isOk=*/false)}) {
        EXPECT_NE(text.find(R"("id":"dead n49","incident":"dead n10")"), text.npos);
        EXPECT_NE(text.find(R"("incidents":[{"id":"dead n10","severity":"warning","heading":"40 )"),
                  text.npos);
    }
}

TEST_F(StatusReport, TextHasPoolsChecksAndCandidates) {
    addSymptom();
    const std::string text = report();
    for (const char* part :
         {"Consul LAN pool, datacenter dc1: 2 nodes, 1 of 3 servers listed as alive",
          "last announced leader a, 2 elections\n", "pending      UDP\nnot-checked  Raft\n",
          "1 alive, 1 dead\n", "Possible causes: "}) {
        EXPECT_NE(text.find(part), std::string::npos) << part << " is missing in\n" << text;
    }
}

TEST_F(StatusReport, JsonKeepsTheStateNameAndHasTheChecks) {
    const std::string text = makeReport().formatJson(/*isOk=*/true);
    EXPECT_NE(text.find(R"("verdict":"dead")"), std::string::npos) << text;
    EXPECT_NE(text.find(R"({"name":"raft","state":"not-checked","text":"Raft"})"),
              std::string::npos);
    EXPECT_TRUE(makeReport().isHealthy()) << "only findings decide the exit code";
}

TEST_F(StatusReport, WatchRepeatsTheStatusOnlyIfAStateChanges) {
    FeedPrinter printer = makePrinter(/*asJson=*/true);
    EXPECT_EQ(nlohmann::json::parse(update(printer))["pools"][0]["announcedLeader"], "a");
    m_status.checks.front().text = base::verbatim("UDP: 1 of 2");
    EXPECT_EQ(update(printer), "");
    m_status.checks.front().state = Check::State::Checked;
    EXPECT_EQ(nlohmann::json::parse(update(printer))["checks"][0]["state"], "checked");
}

TEST_F(StatusReport, TextWatchOmitsChecks) {
    FeedPrinter printer = makePrinter(/*asJson=*/false);
    update(printer);
    printer.markReported();
    m_status.checks.front().state = Check::State::Checked;
    EXPECT_EQ(update(printer), "");
}

TEST_F(StatusReport, ListsOnlyNodesWithProblemsAboveFortyNodes) {
    setNodes(40, 1);
    EXPECT_NE(report().find("n1039"), std::string::npos);
    setNodes(41, 1);
    diagnosis::Finding& finding = addSymptom();
    finding.nodes = {"n1007"};
    const std::string text = report();
    EXPECT_LT(text.find("Network partition"), text.find("n1000"));
    EXPECT_NE(text.find("n1007"), std::string::npos);
    EXPECT_EQ(text.find("n1008"), std::string::npos);
    EXPECT_NE(text.find("\n39 unaffected nodes not shown (use --all)\n"), text.npos) << text;
    EXPECT_NE(report(/*showAll=*/true).find("n1040"), std::string::npos);
}

TEST_F(StatusReport, HasFewerThanAHundredLinesForAnyCluster) {
    setNodes(1000, 900);
    m_status.pools.resize(50);
    m_status.checks.resize(8);
    for (int i = 0; i < 200; ++i) {
        addSymptom().evidence.resize(12, base::verbatim("Evidence"));
    }
    const std::string text = report();
    EXPECT_LT(countLines(text), 100U) << text;
    EXPECT_NE(text.find("Evidence"), std::string::npos);
    EXPECT_NE(text.find("incidents not shown"), std::string::npos);
    EXPECT_EQ(report(/*showAll=*/true).find("not shown"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
