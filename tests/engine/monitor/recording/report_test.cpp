#include "engine/monitor/recording/report/report.h"

#include <filesystem>
#include <random>
#include <set>

#include <gtest/gtest.h>

#include "engine/common/base/text_file.h"
#include "tests/support/product_state.h"

namespace swimscope::recording {
namespace {

using namespace std::chrono_literals;

class IncidentReport : public testing::Test {
protected:
    IncidentReport() {
        summary.range = between(0s, 1h);
        summary.observed = {summary.range};
    }

    static TimeRange between(std::chrono::seconds from, std::chrono::seconds until) {
        const base::WallTime start = std::chrono::sys_days(std::chrono::January / 31 / 2026) + 12h;
        return {start + from, start + until};
    }
    /// Adds a node that dies after 10 minutes, and its finding.
    diagnosis::Finding& addDeadNode(const std::string& name) {
        summary.nodes.push_back(
            {name,
             "10.0.0.1:7946",
             {},
             {{between(0s, 10min), MemberState::Alive}, {between(10min, 1h), MemberState::Dead}}});
        diagnosis::Finding finding;
        finding.cause = diagnosis::CauseCode::Dead;
        finding.text = base::verbatim("Node down: " + name);
        finding.nodes = {name};
        return summary.findings.emplace_back(FindingSpan{between(10min, 1h), false, finding})
            .finding;
    }
    /// Adds a resolved finding about the node "a".
    diagnosis::Finding& addResolved(TimeRange time) {
        diagnosis::Finding& finding = addDeadNode("a");
        summary.nodes.resize(1);
        summary.findings.back().time = time;
        summary.findings.back().isResolved = true;
        return finding;
    }
    void expectInOrder(std::initializer_list<const char*> texts) const {
        std::size_t position = 0;
        for (const char* text : texts) {
            position = html.find(text, position);
            ASSERT_NE(position, std::string::npos) << text;
        }
    }
    void render(const ReportLanguage& language = {}) {
        html = renderReport(info, summary, language);
    }
    bool has(const std::string& text) const { return html.find(text) != std::string::npos; }

    RecordingInfo info;
    Summary summary;
    std::string html;
};

TEST_F(IncidentReport, ContainsFindingsAffectedNodesAndGaps) {
    diagnosis::Finding& finding = addDeadNode("web-1");
    finding.evidence = {base::verbatim("Connection refused")};
    finding.advice = base::verbatim("Restart the agent.");
    summary.nodes.push_back({"web-2", "10.0.0.2:7946", {}, {{summary.range, MemberState::Alive}}});
    summary.nodes.push_back({"web-3", "10.0.0.3:7946", {}, {{summary.range, MemberState::Left}}});
    summary.observed = {between(0s, 20min), between(25min, 1h)};
    summary.rtt = {{between(0s, 10s), 5, 0, 2ms, 7ms, "web-2"}};
    render();
    for (const char* text :
         {"2026-01-31 12:00:00 UTC to 2026-01-31 13:00:00 UTC", "<svg", "[1] Node down: web-1",
          "<li>Connection refused</li>", "Restart the agent.",
          "dead: since 12:10:00 (at least 50 min 00 s)", "Not observed: 12:20:00 to 12:25:00",
          "highest p99: 7.0 ms", "web-2", "contains node names, addresses and tag values"}) {
        EXPECT_TRUE(has(text)) << text;
    }
    EXPECT_FALSE(has("10.0.0.2")) << "a healthy node is not affected";
    EXPECT_FALSE(has("10.0.0.3")) << "a node that left before the range is not affected";
}

TEST_F(IncidentReport, DurationOmitsTheTimeWithoutObservation) {
    addResolved(between(10min, 50min));
    render();
    EXPECT_TRUE(has("<b>40 min 00 s</b>"));

    summary.observed = {between(0s, 20min), between(25min, 1h)};
    diagnosis::Finding lost;
    lost.cause = diagnosis::CauseCode::ConnectionLost;
    lost.text = base::verbatim("Connection lost");
    summary.findings.push_back({between(30min, 42min), true, lost});
    render();
    EXPECT_TRUE(has("<b>at least 23 min 00 s</b>"));
    EXPECT_TRUE(has("<b>12 min 00 s</b>")) << "the lost connection itself was observed";
}

TEST_F(IncidentReport, OnlyAnotherStateEndsAState) {
    using enum MemberState;
    summary.nodes = {{"a",
                      "",
                      {},
                      {{between(0s, 1min), Dead},
                       {between(1min, 1min + 54s), Left},
                       {between(3min, 10min), Left}}},
                     {"b",
                      "",
                      {},
                      {{between(0s, 1min), Suspect},
                       {between(1min, 2min), Dead},
                       {between(2min, 5min), Unknown},
                       {between(5min, 7min), Dead},
                       {between(7min, 1h), Alive}}}};
    render();
    expectInOrder({"left: since 12:01:00 (at least 7 min 54 s)</div> </td>",
                   "suspect: 12:00:00 to 12:01:00 (1 min 00 s)",
                   "marked dead: 12:01:00 to 12:07:00 (at least 3 min 00 s)</div> </td>"});
}

TEST_F(IncidentReport, GracefulLeaveDoesNotAffectANode) {
    using enum MemberState;
    summary.nodes = {
        {"a", "10.0.0.1:7946", {}, {{between(0s, 1min), Alive}, {between(1min, 1h), Left}}},
        {"b", "10.0.0.2:7946", {}, {{between(0s, 1min), Dead}, {between(1min, 1h), Left}}}};
    render();
    EXPECT_FALSE(has("10.0.0.1"));
    EXPECT_TRUE(has("10.0.0.2"));
}

TEST_F(IncidentReport, ListsOnlyThePlacementTags) {
    addDeadNode("a");
    summary.nodes[0].tags = {{"role", "consul"}, {"dc", "eu"}, {"vsn_min", "2"}, {"id", "6ba7"}};
    render();
    EXPECT_TRUE(has(">dc=eu, role=consul<"));
}

TEST_F(IncidentReport, CollapsesTheDetailsOfResolvedIncidents) {
    addDeadNode("a");
    render();
    EXPECT_FALSE(has("<details"));
    summary.findings[0].isResolved = true;
    render();
    expectInOrder({"<h3>[1] Node down: a", "<details><summary>Details", "<dt>Start", "</details>"});
}

TEST_F(IncidentReport, UsesTheSameStateNamesForConsul) {
    addDeadNode("web-1");
    summary.nodes.push_back(
        {"web-2", "10.0.0.2:7946", {{"role", "node"}, {"dc", "dc1"}, {"id", "2"}}, {}});
    render();
    EXPECT_TRUE(has("dead: since 12:10:00"));
    EXPECT_TRUE(has(">dead</text>")) << "the legend";
    EXPECT_FALSE(has(">failed</text>"));
}

TEST_F(IncidentReport, EscapesAllTextFromPeersAndFiles) {
    const std::string hostile = "\"></title><script src=//x>&amp;\xff\x1b\xe2\x80\xae";
    diagnosis::Finding& finding = addDeadNode(hostile);
    finding.evidence = {base::verbatim(hostile)};
    finding.candidates = {{diagnosis::CauseCode::Dead, base::verbatim(hostile)}};
    finding.advice = base::verbatim(hostile);
    finding.id = hostile;
    summary.nodes[0].address = info.clusterName = info.writerVersion = hostile;
    summary.nodes[0].tags = {{hostile, hostile}, {"zone", hostile}};
    render();
    EXPECT_TRUE(has("&quot;&gt;&lt;/title&gt;&lt;script src=//x&gt;&amp;amp;\\xff\\x1b"));
    for (const char* text : {"<script", "\"></title>", "\xff", "\x1b", "\xe2\x80\xae", "http:"}) {
        EXPECT_FALSE(has(text)) << text;
    }
}

TEST_F(IncidentReport, SizeIsLimitedForALargeCluster) {
    for (int i = 0; i < 1'000; ++i) {
        addDeadNode("dead-" + std::to_string(i));
    }
    addDeadNode("last").severity = diagnosis::Severity::Critical;
    for (int i = 0; i < 3'999; ++i) {
        summary.nodes.push_back({std::to_string(i), "", {}, {{summary.range, MemberState::Alive}}});
    }
    render();
    EXPECT_LT(html.size(), 250'000u);
    for (const char* text :
         {">[1] 1001 nodes down", "Node down: last", "first 50 of 998 findings",
          "200 most affected of 1001 nodes", ">4961 more<", "class=\"share dead\""}) {
        EXPECT_TRUE(has(text)) << text;
    }
}

TEST_F(IncidentReport, BeginsWithOutagesThenLeaderChangesThenCauses) {
    addDeadNode("first");
    diagnosis::Finding& outage = addDeadNode("second");
    outage.id = "0badcafe";
    outage.cause = test::findCause("no-quorum");
    outage.text = base::verbatim("No quorum");
    outage.advice = base::verbatim("Restart the servers.");
    summary.findings[1].time = between(30min, 40min);
    summary.findings[1].isResolved = true;
    using enum diagnosis::Change::Kind;
    summary.events = {
        {summary.range.from + 15min, Restarted, {}, "a", base::verbatim("a restarted")},
        {summary.range.from + 40min, LeaderChanged, {}, "a", base::verbatim("a leads")},
        {summary.range.from + 45min, TagsChanged, {}, "a", base::verbatim("new tags")}};
    render();
    expectInOrder({"Outages", "does not test writes", "[2] No quorum", ">10 min 00 s",
                   "Leader changes", "a leads", "Causes", "[1] Node down: first", "at least 50 min",
                   "<svg", "0badcafe", "Advice at the time", "Restart the servers.", "a restarted",
                   "new tags"});
}

TEST_F(IncidentReport, ListsThePeriodsOfTheLeaderLaneAmongTheOutages) {
    diagnosis::Finding& outage = addResolved(between(30min, 40min));
    outage.cause = test::findCause("no-quorum");
    outage.subject = "dc1";
    outage.text = base::verbatim("No quorum");
    summary.leaders = {{"dc1",
                        {{between(30min - 20s, 40min), "", /*isOutage=*/true},
                         {between(50min, 51min), "", /*isOutage=*/true},
                         {between(55min, 56min)}}},
                       {"dc2", {{between(31min, 31min + 13s), "", /*isOutage=*/true}}},
                       {"dc3", {{between(32min, 32min + 43s)}}},
                       {"dc4", {{between(33min, 33min + 29s)}}}};
    render();
    expectInOrder(
        {"Outages", "No leader in dc2", "about 10 s", "Leader unknown in dc3", "about 40 s"});
    expectInOrder({"Outages", "No quorum", "No leader in dc2", "No leader in dc1", "12:55:00"});
    EXPECT_FALSE(has("12:29:40")) << "the finding is the row of this outage";
    EXPECT_FALSE(has("No leader in dc3"));
    EXPECT_FALSE(has("in dc4"));
}

TEST_F(IncidentReport, OutageHasNoRowsForItsConsequences) {
    for (const char* code : {"no-quorum", "server-lost"}) {
        diagnosis::Finding& finding = addResolved(between(30min, 40min));
        finding.cause = test::findCause(code);
        finding.id = code;
        finding.text = base::verbatim(std::string("title ") + code);
    }
    render();
    ASSERT_FALSE(has("[2]"));
    expectInOrder({"[1] title no-quorum", "<article", "title server-lost"});
    EXPECT_GT(html.find("title server-lost"), html.find("<svg"));
}

TEST_F(IncidentReport, EachOutageOfAnIncidentHasItsOwnTimeAndAdvice) {
    for (const auto start : {10min, 13min}) {
        const std::string name = std::to_string(start.count());
        diagnosis::Finding& outage = addResolved(between(start, start + 1min));
        outage.cause = test::findCause("no-quorum");
        outage.text = base::verbatim("title " + name);
        outage.advice = base::verbatim("advice " + name);
    }
    render();
    EXPECT_FALSE(has("[2]") || has("more finding") || has(">4 min"));
    expectInOrder({"12:10:00", "title 10", "12:13:00", "title 13", "<article", "<h4>title 10",
                   "12:10:00", "advice 10", "<h4>title 13", "12:13:00", "advice 13"});
}

TEST_F(IncidentReport, ListsEachFaultAndCollapsesLongEvidence) {
    for (const auto start : {10min, 11min, 12min}) {
        addResolved(between(start, start + 15s)).evidence.assign(7, base::verbatim("line"));
    }
    render();
    expectInOrder({"<h3>[1] a stopped responding at least 3 times, about 15 s each",
                   "<h4>Node down: a", "12:10:00", "<summary>2 more<", "12:11:00", "12:12:00"});
    EXPECT_FALSE(has("more findings"));
}

TEST_F(IncidentReport, OmitsEvidenceAndAdviceFromAfterTheRange) {
    diagnosis::Finding& finding = addDeadNode("a");
    finding.evidence = {base::verbatim("Connection refused")};
    finding.advice = base::verbatim("Restart the agent.");
    summary.range = between(0s, 20min);
    render();
    EXPECT_TRUE(has("continued after this time range"));
    EXPECT_FALSE(has("Connection refused") || has("Restart the agent."));
}

TEST_F(IncidentReport, EachLostConnectionIsAGap) {
    for (const TimeRange time :
         {between(10min, 12min), between(13min, 15min), between(57min, 1h)}) {
        addResolved(time).cause = diagnosis::CauseCode::ConnectionLost;
    }
    summary.observed = {between(0s, 14min), between(20min, 1h)};
    render();
    for (const char* text :
         {"Not observed: 12:10:00 to 12:12:00", "Not observed: 12:13:00 to 12:20:00",
          "Not observed: 12:57:00 to 13:00:00", ">48 min 00 s", "3 gaps"}) {
        EXPECT_TRUE(has(text)) << text;
    }
}

TEST_F(IncidentReport, TimeWithoutAnyKnownStateIsAGap) {
    addDeadNode("a");
    addDeadNode("b");
    summary.nodes[0].intervals[1].state = MemberState::Unknown;
    render();
    EXPECT_TRUE(has("0 gaps"));
    summary.nodes[1].intervals[1].state = MemberState::Unknown;
    render();
    EXPECT_TRUE(has("Not observed: 12:10:00 to 13:00:00"));
}

TEST_F(IncidentReport, SimultaneousIncidentsHaveSeparateRows) {
    for (int i = 0; i < 9; ++i) {
        addDeadNode(std::to_string(i)).unknownCode = std::to_string(i);
    }
    render();
    std::set<std::string> bands;
    const std::string band = "class=\"band\"";
    for (auto at = html.find(band); at < html.find("</svg>"); at = html.find(band, at + 1)) {
        bands.insert(html.substr(at, html.find('>', at) - at));
    }
    EXPECT_EQ(bands.size(), 9U);
}

TEST_F(IncidentReport, TimesAcrossMidnightHaveADateOnlyInALongRange) {
    addDeadNode("a");
    summary.range = between(5min, 12h + 1min);
    render();
    EXPECT_TRUE(has("dead: since 12:10:00"));
    summary.range = between(0s, 30h);
    render();
    EXPECT_TRUE(has("dead: since 2026-01-31 12:10:00"));
}

TEST_F(IncidentReport, InfoFindingHasNoBandAndNoCode) {
    diagnosis::Finding& finding = addDeadNode("a");
    finding.severity = diagnosis::Severity::Info;
    finding.cause = diagnosis::CauseCode::VersionDiffers;
    render();
    EXPECT_TRUE(has("Node down: a"));
    EXPECT_FALSE(has("class=\"band\"") || has("version-differs"));
}

TEST_F(IncidentReport, AcceptsAnEmptyRangeAndDoesNotCallItHealthy) {
    summary.range = between(0s, 0s);
    summary.observed.clear();
    render();
    EXPECT_TRUE(has("The cluster was not observed in this time range."));
}

TEST_F(IncidentReport, UsesTheGivenLanguage) {
    addDeadNode("web-1").advice = base::verbatim("Restart");
    render({"zh-CN", [](const base::Phrase&) { return "<译>"; }});
    EXPECT_TRUE(has("lang=\"zh-CN\"") && has("&lt;译&gt;"));
    for (const char* text : {"Incident report", "Timeline", "Node down", "Restart", "States"}) {
        EXPECT_FALSE(has(text)) << text;
    }
}

TEST_F(IncidentReport, SavingFollowsALinkAndRefusesAFolder) {
    const std::string folder =
        testing::TempDir() + "swimscope-report-" + std::to_string(std::random_device()());
    std::filesystem::create_directory(folder);
    ASSERT_TRUE(saveReport(folder + "/report.html", "old"));
    std::filesystem::create_symlink("report.html", folder + "/link");
    ASSERT_TRUE(saveReport(folder + "/link", "new"));
    EXPECT_EQ(*base::readFile(folder + "/report.html", 100), "new");
    EXPECT_FALSE(saveReport(folder, "new"));
    EXPECT_FALSE(saveReport(folder + "/missing/report.html", "new"));
    std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace swimscope::recording
