#include "engine/cli/output/poll_printer.h"

#include <gtest/gtest.h>

#include "poll_builder.h"

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;

PollProgramOptions printerOptions(PollSubcommand subcommand, bool asJson, bool repeats) {
    PollProgramOptions options;
    options.subcommand = subcommand;
    options.json = asJson;
    if (repeats) {
        options.interval = 1s;
    }
    return options;
}

events::EventRecord viewRecord(poller::ReportedState state) {
    return recordAt(2s, poller::PollerEvent(poller::FetchSucceeded{makeView("a", state)}));
}

events::EventRecord findingsRecord(std::vector<diagnosis::Finding> findings) {
    return recordAt(3s, statusUpdate(std::move(findings)));
}

/// Returns a status update in which a is alive and b has the given verdict.
events::EventRecord verdictRecord(diagnosis::Verdict verdict) {
    return recordAt(3s, statusUpdate(makeStatus({makeMember("a", {diagnosis::Verdict::Alive}),
                                                 makeMember("b", {verdict})})));
}

std::string endRound(PollPrinter& printer) {
    return printer.finishRound({}, base::Instant(3s));
}

TEST(PollPrinter, PrintsTableAtEndOfRound) {
    PollPrinter printer(printerOptions(PollSubcommand::Fetch, false, false));
    EXPECT_EQ(printer.handle(viewRecord(poller::ReportedState::Alive)), "");
    EXPECT_EQ(printer.handle(findingsRecord({makeFinding()})), "");
    const std::string text = endRound(printer);
    EXPECT_NE(text.find("lists 2 members"), std::string::npos);
    EXPECT_NE(text.find("Two islands."), std::string::npos);
    EXPECT_FALSE(printer.isHealthy());
}

TEST(PollPrinter, OmitsUnchangedText) {
    PollPrinter printer(printerOptions(PollSubcommand::Poll, false, true));
    printer.handle(verdictRecord(diagnosis::Verdict::Alive));
    EXPECT_NE(endRound(printer), "");
    printer.handle(verdictRecord(diagnosis::Verdict::Alive));
    EXPECT_EQ(endRound(printer), "");
    printer.handle(verdictRecord(diagnosis::Verdict::Dead));
    EXPECT_NE(endRound(printer).find("1 alive, 1 dead"), std::string::npos);
}

TEST(PollPrinter, HeadlineIsFirstLine) {
    diagnosis::ClusterStatus status = makeStatus({makeMember("a", {diagnosis::Verdict::Alive})});
    status.headline.text = base::verbatim("All is well.");
    PollPrinter printer(printerOptions(PollSubcommand::Poll, false, false));
    printer.handle(recordAt(2s, statusUpdate(std::move(status))));
    EXPECT_EQ(endRound(printer).rfind("All is well.\n\n1 member: 1 alive\n", 0), 0u);
}

TEST(PollPrinter, JsonStreamsViewsAndFindings) {
    PollPrinter printer(printerOptions(PollSubcommand::Poll, true, true));
    EXPECT_NE(printer.handle(viewRecord(poller::ReportedState::Alive)).find("\"member\""),
              std::string::npos);
    EXPECT_NE(printer.handle(viewRecord(poller::ReportedState::Alive)).find("\"member\""),
              std::string::npos);
    EXPECT_NE(printer.handle(findingsRecord({makeFinding()})).find("\"finding\""),
              std::string::npos);
    EXPECT_EQ(printer.handle(findingsRecord({makeFinding()})), "");
    EXPECT_EQ(endRound(printer), "");
    EXPECT_NE(printer.handle(findingsRecord({})).find("\"findingOver\""), std::string::npos);
    EXPECT_TRUE(printer.isHealthy());
    printer.handle(verdictRecord(diagnosis::Verdict::Dead));
    EXPECT_NE(endRound(printer).find("\"verdict\":\"dead\""), std::string::npos);
}

TEST(PollPrinter, ChangedEvidenceDoesNotRepeatFinding) {
    PollPrinter printer(printerOptions(PollSubcommand::SampleGossip, true, true));
    diagnosis::Finding finding = makeFinding();
    EXPECT_NE(printer.handle(findingsRecord({finding})), "");
    finding.evidence = {base::verbatim("16 pings were lost")};
    EXPECT_EQ(printer.handle(findingsRecord({finding})), "");
    finding.nodes.push_back("c");
    EXPECT_NE(printer.handle(findingsRecord({finding})).find("16 pings"), std::string::npos);
}

TEST(PollPrinter, PrintsChangesOnlyWhenStreaming) {
    diagnosis::Change change;
    change.kind = diagnosis::Change::Kind::Died;
    change.node = "b";
    PollPrinter streaming(printerOptions(PollSubcommand::Poll, true, true));
    EXPECT_NE(streaming.handle(recordAt(3s, change)).find("\"died\""), std::string::npos);
    PollPrinter once(printerOptions(PollSubcommand::Poll, true, false));
    EXPECT_EQ(once.handle(recordAt(3s, change)), "");
}

TEST(PollPrinter, IncompleteMeasurementIsNotHealthy) {
    PollPrinter fetch(printerOptions(PollSubcommand::Fetch, false, false));
    fetch.handle(findingsRecord({}));
    endRound(fetch);
    EXPECT_TRUE(fetch.isHealthy());
    fetch.handle(
        recordAt(1s, poller::PollerEvent(poller::FetchFailed{{}, "b", base::verbatim("refused")})));
    endRound(fetch);
    EXPECT_FALSE(fetch.isHealthy());
    PollPrinter poll(printerOptions(PollSubcommand::Poll, false, false));
    poll.handle(findingsRecord({}));
    poll.handle(
        recordAt(1s, poller::PollerEvent(poller::FetchFailed{{}, "", base::verbatim("refused")})));
    EXPECT_NE(endRound(poll).find("refused"), std::string::npos);
    EXPECT_FALSE(poll.isHealthy());
    PollPrinter links(printerOptions(PollSubcommand::Connectivity, false, false));
    links.handle(findingsRecord({}));
    links.handle(
        recordAt(1s, poller::PollerEvent(poller::LinkProbed{
                         "a", "b", poller::LinkProbed::Verdict::HelperUnresponsive, {}, {}, {}})));
    endRound(links);
    EXPECT_FALSE(links.isHealthy());
}

TEST(PollPrinter, OneShotPrintsFindingsAtEnd) {
    PollPrinter printer(printerOptions(PollSubcommand::Poll, true, false));
    EXPECT_EQ(printer.handle(findingsRecord({makeFinding(diagnosis::Severity::Info)})), "");
    EXPECT_NE(endRound(printer).find("\"finding\""), std::string::npos);
    EXPECT_TRUE(printer.isHealthy());
}

TEST(PollPrinter, RecheckPrintsOnlyFindings) {
    PollPrinter printer(printerOptions(PollSubcommand::Poll, true, false));
    EXPECT_NE(printer.handle(viewRecord(poller::ReportedState::Alive)).find("\"member\""),
              std::string::npos);
    EXPECT_FALSE(printer.undecidedUntil());
    diagnosis::ClusterStatus open = makeStatus({});
    open.undecidedUntil = base::Instant(5s);
    printer.handle(recordAt(3s, statusUpdate(std::move(open))));
    EXPECT_EQ(printer.undecidedUntil(), base::Instant(5s));
    printer.beginRecheck();
    EXPECT_EQ(printer.handle(viewRecord(poller::ReportedState::Alive)), "");
    printer.handle(findingsRecord({makeFinding()}));
    EXPECT_NE(endRound(printer).find("\"finding\""), std::string::npos);
}

TEST(PollPrinter, GossipSamplingStreamsAndEndsWithTraffic) {
    PollPrinter printer(printerOptions(PollSubcommand::SampleGossip, false, false));
    EXPECT_EQ(
        printer.handle(recordAt(1s, poller::PollerEvent(poller::PingCompleted{"a", {}, 1ms, {}}))),
        "");
    EXPECT_NE(
        printer.handle(recordAt(1s, poller::PollerEvent(poller::PingCompleted{"a", {}, {}, {}})))
            .find("no answer"),
        std::string::npos);
    EXPECT_NE(printer.handle(findingsRecord({makeFinding()})).find("Two islands."),
              std::string::npos);
    EXPECT_NE(printer.handle(findingsRecord({})).find("over: Two islands."), std::string::npos);
    EXPECT_NE(printer.finish({}).find("cost"), std::string::npos);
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

}  // namespace
}  // namespace swimscope::cli
