#include "engine/cli/output/poll_printer.h"

#include <gtest/gtest.h>

#include "engine/cli/output/finding_feed.h"
#include "poll_builder.h"
#include "tests/support/product_state.h"
#include "tests/support/ring_state.h"
#include "tests/support/view_builder.h"

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;

PollProgramOptions printerOptions(PollSubcommand subcommand, bool asJson, bool repeats) {
    PollProgramOptions options;
    options.subcommand = subcommand;
    options.settings.mode = session::AccessMode::Observe;
    options.json = asJson;
    if (repeats) {
        options.interval = 1s;
    }
    return options;
}

events::EventRecord viewRecord(wire::NodeState state) {
    return recordAt(2s, poller::PollerEvent(poller::FetchSucceeded{makeView("a", state)}));
}

events::EventRecord findingsRecord(std::vector<diagnosis::Finding> findings) {
    return recordAt(3s, statusUpdate(std::move(findings)));
}

using EventKind = diagnosis::FindingEvent::Kind;

events::EventRecord findingRecord(EventKind kind, const diagnosis::Finding& finding,
                                  bool isNotable = false) {
    return recordAt(3s, diagnosis::FindingEvent{kind, finding, isNotable});
}

/// Returns a status update in which a is alive and b has the given verdict.
events::EventRecord verdictRecord(diagnosis::Verdict verdict) {
    return recordAt(3s, statusUpdate(makeStatus({makeMember("a", {diagnosis::Verdict::Alive}),
                                                 makeMember("b", {verdict})})));
}

/// Returns the result of a UDP ping. `rtt` is nullopt if the ping timed out.
events::EventRecord pingRecord(const std::string& node, std::optional<base::Duration> rtt) {
    return recordAt(3s, poller::PollerEvent(poller::PingCompleted{node, {}, rtt, {}}));
}

events::EventRecord gossipRecord() {
    poller::GossipReceived gossip;
    gossip.kind = poller::GossipKind::Suspect;
    gossip.node = "c";
    gossip.from = "a";
    gossip.sender = "b";
    return recordAt(3s, poller::PollerEvent(gossip));
}

std::string endRound(PollPrinter& printer) {
    return printer.finishRound();
}

TEST(PollPrinter, OmitsTheFailedPollOfANodeThatLeft) {
    for (const auto verdict : {diagnosis::Verdict::Left, diagnosis::Verdict::Alive}) {
        PollPrinter printer(printerOptions(PollSubcommand::Connectivity, false, false));
        poller::FetchFailed failure;
        failure.name = "b";
        printer.handle(viewRecord(wire::NodeState::Alive));
        printer.handle(recordAt(2s, poller::PollerEvent(failure)));
        printer.handle(verdictRecord(verdict));
        const std::string text = endRound(printer);
        EXPECT_EQ(text.find("poll failed") == text.npos, verdict == diagnosis::Verdict::Left)
            << text;
    }
}

TEST(PollPrinter, StatusOmitsSeedAdviceOnceANodeHasResponded) {
    for (const PollSubcommand subcommand : {PollSubcommand::Status, PollSubcommand::Members}) {
        PollPrinter printer(printerOptions(subcommand, false, false));
        diagnosis::EndpointDiagnosis result;
        result.text = base::verbatim("Connection refused");
        EXPECT_TRUE(printer.reportDiagnosis(result).starts_with("Connection refused"));
        printer.handle(viewRecord(wire::NodeState::Alive));
        EXPECT_EQ(printer.reportDiagnosis(result).empty(), subcommand == PollSubcommand::Status);
    }
}

TEST(PollPrinter, PrintsTableAtEndOfRound) {
    PollPrinter printer(printerOptions(PollSubcommand::Members, false, false));
    EXPECT_EQ(printer.handle(viewRecord(wire::NodeState::Alive)), "");
    EXPECT_EQ(printer.handle(findingsRecord({makeFinding()})), "");
    const std::string text = endRound(printer);
    EXPECT_NE(text.find("lists 2 nodes"), std::string::npos);
    EXPECT_NE(text.find("Network partition"), std::string::npos);
    EXPECT_FALSE(printer.isHealthy());
}

TEST(PollPrinter, MembersOmitsTheRingOfANodeWithoutPeers) {
    PollPrinter printer(printerOptions(PollSubcommand::Members, false, false));
    for (const std::vector<std::string>& group : {std::vector<std::string>{"a", "b"}, {"c"}}) {
        test::RingBuilder ring("collectors/ring");
        test::ViewBuilder view(group.front());
        for (const std::string& node : group) {
            ring.instance(node, test::addressForName(node).toString(), 0, "", 1'800'000'000);
            view.alive(node);
        }
        const poller::FetchSucceeded fetched{test::decodeView(view.state(ring.build()))};
        printer.handle(recordAt(2s, poller::PollerEvent(fetched)));
    }
    const std::string text = endRound(printer);
    EXPECT_NE(text.find("of 2 ingesters"), std::string::npos) << text;
    EXPECT_NE(text.find("The rings of c are omitted"), std::string::npos) << text;
}

TEST(PollPrinter, WatchPrintsOnlyChangesAfterFirstReport) {
    PollPrinter printer(printerOptions(PollSubcommand::Status, false, true));
    const diagnosis::Change died{diagnosis::Change::Kind::Died,
                                 {},
                                 "b",
                                 diagnosis::Severity::Critical,
                                 base::verbatim("b is dead")};
    EXPECT_EQ(printer.handle(recordAt(1s, died)), "");
    printer.handle(verdictRecord(diagnosis::Verdict::Alive));
    EXPECT_NE(endRound(printer).find("2 alive"), std::string::npos);
    EXPECT_EQ(printer.handle(verdictRecord(diagnosis::Verdict::Dead)), "");
    EXPECT_TRUE(printer.handle(recordAt(3s, died)).ends_with("b is dead\n"));
    diagnosis::Finding finding = makeFinding();
    const auto print = [&](EventKind kind, bool isNotable) {
        printer.handle(findingRecord(kind, finding, isNotable));
        return printer.handle(findingsRecord({finding}));
    };
    EXPECT_NE(print(EventKind::Began, true).find("Group 1"), std::string::npos);
    EXPECT_EQ(print(EventKind::Changed, false), "");
    finding.advice = base::verbatim("Check the router.");
    EXPECT_TRUE(print(EventKind::Changed, true).ends_with("-> Check the router.\n"));
    finding.state = diagnosis::FindingState::Resolved;
    finding.until = base::Instant(3s);
    finding.endMargin = std::chrono::seconds(30);
    EXPECT_NE(print(EventKind::Ended, true).find(" resolved partition after at least 3"),
              std::string::npos);
    EXPECT_EQ(endRound(printer), "");
}

TEST(PollPrinter, HeadlineIsFirstLine) {
    diagnosis::ClusterStatus status = makeStatus({makeMember("a", {diagnosis::Verdict::Alive})});
    status.headline.text = base::verbatim("Cluster healthy");
    PollPrinter printer(printerOptions(PollSubcommand::Status, false, false));
    printer.handle(recordAt(2s, statusUpdate(std::move(status))));
    EXPECT_EQ(endRound(printer).rfind("Cluster healthy\n\n1 node: 1 alive\n", 0), 0u);
}

TEST(PollPrinter, JsonStreamsViewsAndFindings) {
    PollPrinter printer(printerOptions(PollSubcommand::Status, true, true));
    EXPECT_NE(printer.handle(viewRecord(wire::NodeState::Alive)).find("\"member\""),
              std::string::npos);
    EXPECT_NE(printer.handle(viewRecord(wire::NodeState::Alive)).find("\"member\""),
              std::string::npos);
    for (const auto kind : {EventKind::Began, EventKind::Restored, EventKind::Changed}) {
        printer.handle(findingRecord(kind, makeFinding()));
        EXPECT_NE(printer.handle(findingsRecord({makeFinding()})).find(R"("incident":"0badcafe")"),
                  std::string::npos);
    }
    EXPECT_EQ(endRound(printer), "");
    printer.handle(verdictRecord(diagnosis::Verdict::Dead));
    EXPECT_NE(endRound(printer).find("\"verdict\":\"dead\""), std::string::npos);
}

TEST(PollPrinter, PrintsChangesOnlyWhenStreaming) {
    diagnosis::Change change;
    change.kind = diagnosis::Change::Kind::Died;
    change.node = "b";
    PollPrinter streaming(printerOptions(PollSubcommand::Status, true, true));
    EXPECT_NE(streaming.handle(recordAt(3s, change)).find("\"died\""), std::string::npos);
    PollPrinter once(printerOptions(PollSubcommand::Status, true, false));
    EXPECT_EQ(once.handle(recordAt(3s, change)), "");
}

TEST(PollPrinter, IncompleteMeasurementIsNotHealthy) {
    PollPrinter fetch(printerOptions(PollSubcommand::Members, false, false));
    fetch.handle(findingsRecord({}));
    endRound(fetch);
    EXPECT_TRUE(fetch.isHealthy());
    fetch.handle(
        recordAt(1s, poller::PollerEvent(poller::FetchFailed{{}, "b", base::verbatim("refused")})));
    endRound(fetch);
    EXPECT_FALSE(fetch.isHealthy());
    PollPrinter poll(printerOptions(PollSubcommand::Status, false, false));
    poll.handle(findingsRecord({}));
    poll.handle(
        recordAt(1s, poller::PollerEvent(poller::FetchFailed{{}, "", base::verbatim("refused")})));
    EXPECT_NE(endRound(poll).find("refused"), std::string::npos);
    EXPECT_TRUE(poll.isHealthy()) << "only findings decide the exit code of status";
    PollPrinter links(printerOptions(PollSubcommand::Connectivity, false, false));
    links.handle(findingsRecord({}));
    links.handle(
        recordAt(1s, poller::PollerEvent(poller::LinkProbed{
                         "a", "b", poller::LinkProbed::Verdict::HelperUnresponsive, {}, {}, {}})));
    endRound(links);
    EXPECT_FALSE(links.isHealthy());
}

TEST(PollPrinter, OneShotPrintsFindingsAtEnd) {
    PollPrinter printer(printerOptions(PollSubcommand::Status, true, false));
    EXPECT_EQ(printer.handle(findingsRecord({makeFinding(diagnosis::Severity::Info)})), "");
    EXPECT_NE(endRound(printer).find("\"finding\""), std::string::npos);
    EXPECT_TRUE(printer.isHealthy());
}

TEST(PollPrinter, RecheckPrintsOnlyFindings) {
    PollPrinter printer(printerOptions(PollSubcommand::Status, true, false));
    EXPECT_NE(printer.handle(viewRecord(wire::NodeState::Alive)).find("\"member\""),
              std::string::npos);
    EXPECT_EQ(printer.handle(viewRecord(wire::NodeState::Alive)), "");
    printer.handle(findingsRecord({makeFinding()}));
    EXPECT_NE(endRound(printer).find("\"finding\""), std::string::npos);
}

TEST(PollPrinter, StatusShowsPingResultsInRttColumn) {
    PollPrinter printer(printerOptions(PollSubcommand::Status, false, false));
    printer.handle(verdictRecord(diagnosis::Verdict::Alive));
    EXPECT_EQ(printer.handle(pingRecord("a", 1ms)), "");
    EXPECT_EQ(printer.handle(pingRecord("b", std::nullopt)), "");
    const std::string text = endRound(printer);
    EXPECT_NE(text.find("AGREE  RTT"), std::string::npos) << text;
    EXPECT_NE(text.find("2/2    1.0 ms"), std::string::npos) << text;
    EXPECT_NE(text.find("2/2    no ack"), std::string::npos) << text;
    EXPECT_TRUE(printer.isHealthy()) << "a lost ping alone is not a problem";
}

TEST(PollPrinter, TcpOnlyStatusHasNoRttColumn) {
    PollProgramOptions options = printerOptions(PollSubcommand::Status, false, false);
    options.settings.mode = session::AccessMode::ObserveTcp;
    PollPrinter printer(options);
    printer.handle(verdictRecord(diagnosis::Verdict::Alive));
    const std::string text = endRound(printer);
    EXPECT_NE(text.find("AGREE  SINCE"), std::string::npos) << text;
    EXPECT_EQ(text.find("RTT"), std::string::npos) << text;
}

TEST(PollPrinter, OmitsGossipByDefault) {
    PollPrinter text(printerOptions(PollSubcommand::Status, false, false));
    EXPECT_EQ(text.handle(gossipRecord()), "");
    endRound(text);
    EXPECT_EQ(text.finish(), "");
    PollPrinter asJson(printerOptions(PollSubcommand::Status, true, true));
    EXPECT_EQ(asJson.handle(gossipRecord()), "");
    EXPECT_NE(asJson.handle(pingRecord("a", 1ms)).find(R"("event":"ping")"), std::string::npos);
}

TEST(PollPrinter, GossipOptionStreamsGossipAndEndsWithTraffic) {
    PollProgramOptions options = printerOptions(PollSubcommand::Status, false, true);
    options.printGossip = true;
    PollPrinter printer(options);
    EXPECT_NE(printer.handle(gossipRecord()).find("suspect    c: Suspected by a"),
              std::string::npos);
    EXPECT_EQ(printer.handle(pingRecord("a", 1ms)), "");
    EXPECT_EQ(printer.handle(pingRecord("a", std::nullopt)), "");
    EXPECT_EQ(printer.handle(findingsRecord({makeFinding()})), "");
    EXPECT_NE(endRound(printer).find("Network partition"), std::string::npos);
    EXPECT_NE(printer.finish().find(" traffic    "), std::string::npos);

    options.json = true;
    PollPrinter asJson(options);
    EXPECT_NE(asJson.handle(gossipRecord()).find(R"("event":"gossip")"), std::string::npos);
}

TEST(FindingFeed, AbbreviatesTheExplanationOfAnActiveFinding) {
    diagnosis::Finding finding = makeFinding();
    finding.cause = diagnosis::CauseCode::NoKey;
    finding.evidence = {base::verbatim("No key is configured.")};
    finding.advice = base::verbatim("Set the key.");
    const std::string line = "refused: No key is configured. Set the key.\n";
    FindingFeed feed(/*json=*/false);
    EXPECT_EQ(feed.abbreviate(line), line);
    feed.setStatus(statusUpdate(std::vector{finding}).status, {});
    EXPECT_EQ(feed.abbreviate(line), "refused: See the finding no-key.\n");
}

TEST(PollPrinter, ListsUnresponsiveNodes) {
    PollPrinter printer(printerOptions(PollSubcommand::Connectivity, false, false));
    printer.handle(
        recordAt(1s, poller::PollerEvent(poller::FetchFailed{{}, "b", base::verbatim("refused")})));
    printer.handle(
        recordAt(1s, poller::PollerEvent(poller::LinkProbed{
                         "a", "b", poller::LinkProbed::Verdict::Unreachable, {}, {}, {}})));
    const std::string text = endRound(printer);
    EXPECT_NE(text.find("a -> b"), std::string::npos);
    EXPECT_NE(text.find("b: refused"), std::string::npos);
}

TEST(PollPrinter, OneShotStatusReportsThatChecksWerePending) {
    for (const auto state : {diagnosis::Check::State::Pending, diagnosis::Check::State::Partial}) {
        PollPrinter printer(printerOptions(PollSubcommand::Status, false, false));
        auto status = std::make_shared<diagnosis::ClusterStatus>();
        status->checks.push_back({diagnosis::Check::Kind::Udp, state, base::verbatim("UDP")});
        printer.handle(recordAt(1s, events::StatusUpdated{status}));
        EXPECT_EQ(printer.finish().find("ended with pending checks") != std::string::npos,
                  state == diagnosis::Check::State::Pending);
        EXPECT_TRUE(printer.isHealthy());
    }
}

}  // namespace
}  // namespace swimscope::cli
