#include "engine/programs/cli/output/poll_report.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "poll_builder.h"
#include "tests/support/product_state.h"
#include "tests/support/ring_state.h"
#include "tests/support/view_builder.h"

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;

PollProgramOptions reportOptions(PollSubcommand subcommand) {
    PollProgramOptions options;
    options.subcommand = subcommand;
    options.settings.mode = session::AccessMode::Observe;
    return options;
}

events::FeedRecord viewRecord(wire::NodeState state) {
    return recordAt(2s, events::Measurement(poller::FetchSucceeded{makeView("a", state)}));
}

events::FeedRecord findingsRecord(std::vector<diagnosis::Finding> findings) {
    return recordAt(3s, statusUpdate(std::move(findings)));
}

/// Returns a status update in which a is alive and b has the given verdict.
events::FeedRecord verdictRecord(diagnosis::Verdict verdict) {
    return recordAt(3s, statusUpdate(makeStatus({makeMember("a", {diagnosis::Verdict::Alive}),
                                                 makeMember("b", {verdict})})));
}

/// Returns the result of a UDP ping. `rtt` is nullopt if the ping timed out.
events::FeedRecord pingRecord(const std::string& node, std::optional<base::Duration> rtt) {
    const auto kind = rtt ? events::Ping::Kind::Result : events::Ping::Kind::Timeout;
    return recordAt(3s, events::Measurement(events::Ping{kind, {.node = node, .rtt = rtt}}));
}

TEST(PollReport, OmitsTheFailedPollOfANodeThatLeft) {
    for (const auto verdict : {diagnosis::Verdict::Left, diagnosis::Verdict::Alive}) {
        PollReport report(reportOptions(PollSubcommand::Connectivity));
        poller::FetchFailed failure;
        failure.name = "b";
        report.add(viewRecord(wire::NodeState::Alive));
        report.add(recordAt(2s, events::Measurement(failure)));
        report.add(verdictRecord(verdict));
        const std::string text = report.formatText();
        EXPECT_EQ(text.find("poll failed") == text.npos, verdict == diagnosis::Verdict::Left)
            << text;
    }
}

TEST(PollReport, StatusOmitsSeedAdviceOnceANodeHasResponded) {
    for (const PollSubcommand subcommand : {PollSubcommand::Status, PollSubcommand::Members}) {
        PollReport report(reportOptions(subcommand));
        diagnosis::EndpointDiagnosis result;
        result.text = base::verbatim("Connection refused");
        EXPECT_TRUE(report.reportDiagnosis(result).starts_with("Connection refused"));
        report.add(viewRecord(wire::NodeState::Alive));
        EXPECT_EQ(report.reportDiagnosis(result).empty(), subcommand == PollSubcommand::Status);
    }
}

TEST(PollReport, PrintsTableAtEndOfRound) {
    PollReport report(reportOptions(PollSubcommand::Members));
    report.add(viewRecord(wire::NodeState::Alive));
    report.add(findingsRecord({makeFinding()}));
    const std::string text = report.formatText();
    EXPECT_NE(text.find("lists 2 nodes"), std::string::npos);
    EXPECT_NE(text.find("Network partition"), std::string::npos);
    EXPECT_FALSE(report.isHealthy());
}

TEST(PollReport, MembersOmitsTheRingOfANodeWithoutPeers) {
    PollReport report(reportOptions(PollSubcommand::Members));
    for (const std::vector<std::string>& group : {std::vector<std::string>{"a", "b"}, {"c"}}) {
        test::RingBuilder ring("collectors/ring");
        test::ViewBuilder view(group.front());
        for (const std::string& node : group) {
            ring.instance(node, test::addressForName(node).toString(), 0, "", 1'800'000'000);
            view.alive(node);
        }
        const poller::FetchSucceeded fetched{test::decodeView(view.state(ring.build()))};
        report.add(recordAt(2s, events::Measurement(fetched)));
    }
    const std::string text = report.formatText();
    EXPECT_NE(text.find("of 2 ingesters"), std::string::npos) << text;
    EXPECT_NE(text.find("The rings of c are omitted"), std::string::npos) << text;
}

TEST(PollReport, HeadlineIsFirstLine) {
    diagnosis::ClusterStatus status = makeStatus({makeMember("a", {diagnosis::Verdict::Alive})});
    status.headline.text = base::verbatim("Cluster healthy");
    PollReport report(reportOptions(PollSubcommand::Status));
    report.add(recordAt(2s, statusUpdate(std::move(status))));
    EXPECT_EQ(report.formatText().rfind("Cluster healthy\n\n1 node: 1 alive\n", 0), 0u);
}

TEST(PollReport, IncompleteMeasurementIsNotHealthy) {
    PollReport fetch(reportOptions(PollSubcommand::Members));
    fetch.add(findingsRecord({}));
    EXPECT_TRUE(fetch.isHealthy());
    fetch.add(
        recordAt(1s, events::Measurement(poller::FetchFailed{{}, "b", base::verbatim("refused")})));
    EXPECT_FALSE(fetch.isHealthy());
    PollReport poll(reportOptions(PollSubcommand::Status));
    poll.add(findingsRecord({}));
    poll.add(
        recordAt(1s, events::Measurement(poller::FetchFailed{{}, "", base::verbatim("refused")})));
    EXPECT_NE(poll.formatText().find("refused"), std::string::npos);
    EXPECT_TRUE(poll.isHealthy()) << "only findings decide the exit code of status";
    PollReport links(reportOptions(PollSubcommand::Connectivity));
    links.add(findingsRecord({}));
    links.add(
        recordAt(1s, events::Measurement(poller::LinkProbed{
                         "a", "b", poller::LinkProbed::Verdict::HelperUnresponsive, {}, {}, {}})));
    EXPECT_FALSE(links.isHealthy());
}

TEST(PollReport, StatusShowsPingResultsInRttColumn) {
    PollReport report(reportOptions(PollSubcommand::Status));
    report.add(verdictRecord(diagnosis::Verdict::Alive));
    report.add(pingRecord("a", 1ms));
    report.add(pingRecord("b", std::nullopt));
    const std::string text = report.formatText();
    EXPECT_NE(text.find("AGREE  RTT"), std::string::npos) << text;
    EXPECT_NE(text.find("2/2    1.0 ms"), std::string::npos) << text;
    EXPECT_NE(text.find("2/2    no ack"), std::string::npos) << text;
    EXPECT_TRUE(report.isHealthy()) << "a lost ping alone is not a problem";
}

TEST(PollReport, HealthyStatusMentionsExpectUnlessItIsGiven) {
    for (const bool isGiven : {false, true}) {
        PollProgramOptions options = reportOptions(PollSubcommand::Status);
        options.isNodeCountGiven = isGiven;
        PollReport report(options);
        report.add(verdictRecord(diagnosis::Verdict::Alive));
        const std::string text = report.formatText();
        EXPECT_EQ(text.find("--expect") == std::string::npos, isGiven) << text;
    }
}

TEST(PollReport, TcpOnlyStatusHasNoRttColumn) {
    PollProgramOptions options = reportOptions(PollSubcommand::Status);
    options.settings.mode = session::AccessMode::ObserveTcp;
    PollReport report(options);
    report.add(verdictRecord(diagnosis::Verdict::Alive));
    const std::string text = report.formatText();
    EXPECT_NE(text.find("AGREE  SINCE"), std::string::npos) << text;
    EXPECT_EQ(text.find("RTT"), std::string::npos) << text;
}

TEST(PollReport, AFailedRunIsNotHealthyDespiteItsLastStatus) {
    PollReport report(reportOptions(PollSubcommand::Status));
    report.add(verdictRecord(diagnosis::Verdict::Alive));
    EXPECT_EQ(nlohmann::json::parse(report.formatJson(/*isOk=*/true)).at("healthy"), true);
    const auto failed = nlohmann::json::parse(report.formatJson(/*isOk=*/false, "lost"));
    EXPECT_EQ(failed.at("healthy"), false);
    EXPECT_EQ(failed.at("status"), "incomplete");
    EXPECT_EQ(failed.at("error"), "lost");
}

TEST(PollReport, ListsUnresponsiveNodes) {
    PollReport report(reportOptions(PollSubcommand::Connectivity));
    report.add(
        recordAt(1s, events::Measurement(poller::FetchFailed{{}, "b", base::verbatim("refused")})));
    report.add(recordAt(1s, events::Measurement(poller::LinkProbed{
                                "a", "b", poller::LinkProbed::Verdict::Unreachable, {}, {}, {}})));
    const std::string text = report.formatText();
    EXPECT_NE(text.find("a -> b"), std::string::npos);
    EXPECT_NE(text.find("b: refused"), std::string::npos);
}

TEST(PollReport, OneShotStatusReportsThatChecksWerePending) {
    for (const auto state : {diagnosis::Check::State::Pending, diagnosis::Check::State::Partial}) {
        PollReport report(reportOptions(PollSubcommand::Status));
        auto status = std::make_shared<diagnosis::ClusterStatus>();
        status->checks.push_back({diagnosis::Check::Kind::Udp, state, base::verbatim("UDP")});
        report.add(recordAt(1s, events::StatusUpdate{status}));
        EXPECT_EQ(report.formatText().find("ended with pending checks") != std::string::npos,
                  state == diagnosis::Check::State::Pending);
        EXPECT_TRUE(report.isHealthy());
    }
}

TEST(PollReport, OnlyASingleRunStatesThatItsPingsCannotRuleOutLoss) {
    using diagnosis::Check;
    const auto mentionsLoss = [](std::optional<base::Duration> interval, Check::State udp) {
        PollProgramOptions options = reportOptions(PollSubcommand::Status);
        options.interval = interval;
        PollReport report(options);
        auto status = std::make_shared<diagnosis::ClusterStatus>();
        status->checks.push_back({Check::Kind::Udp, udp, base::verbatim("UDP")});
        report.add(recordAt(1s, events::StatusUpdate{status}));
        return report.formatJson(true, {}).find("Packet loss not ruled out") != std::string::npos;
    };
    EXPECT_TRUE(mentionsLoss(std::nullopt, Check::State::Checked));
    EXPECT_FALSE(mentionsLoss(std::nullopt, Check::State::NotChecked));
    EXPECT_FALSE(mentionsLoss(5s, Check::State::Checked));
}

}  // namespace
}  // namespace swimscope::cli
