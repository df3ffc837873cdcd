#include "engine/programs/cli/output/poll_text.h"

#include <gtest/gtest.h>

#include "engine/programs/cli/output/feed_text.h"
#include "poll_builder.h"
#include "tests/support/captured_response.h"
#include "tests/support/diagnosis_builder.h"

namespace swimscope::cli {
namespace {

bool mentions(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

TEST(PollText, TableIsAlignedAndEscaped) {
    const std::string text = viewText(*makeView("a", wire::NodeState::Suspect));
    EXPECT_TRUE(mentions(text, "a at 10.0.0.1:7946 lists 2 nodes (99 bytes)")) << text;
    EXPECT_TRUE(mentions(text, "NODE      ADDRESS        STATE    INCARNATION  TAGS")) << text;
    EXPECT_TRUE(mentions(text, "b\\x1b[2J  10.0.0.2:7946  suspect  3            role=db")) << text;
    EXPECT_FALSE(mentions(text, "\x1b"));
}

TEST(PollText, ShowsTheMetadataFieldsThatHaveAValue) {
    const std::string text = viewText(test::loadCapturedResponse("plain/gubernator-healthy.bin"));
    EXPECT_TRUE(mentions(text, "  grpc-address=10.4.0.1:")) << text;
}

TEST(PollText, SortsNumbersInNamesByValueAndHidesTheJsonMarker) {
    poller::MemberView view;
    for (const char* name : {"n10", "n2"}) {
        const auto identity = wire::Identity::create(name, *base::Endpoint::parse("10.0.0.1:7946"),
                                                     base::asBytes("{       }"), {});
        view.rows.edit().push_back({identity, 1, wire::NodeState::Alive});
    }
    const std::string text = viewText(view);
    EXPECT_LT(text.find("n2"), text.find("n10")) << text;
    EXPECT_FALSE(mentions(text, "{")) << text;
}

TEST(PollText, MarksPartialResponse) {
    poller::MemberView view = *makeView("a", wire::NodeState::Alive);
    view.partial = true;
    view.reason = base::verbatim("connection closed");
    EXPECT_TRUE(mentions(viewText(view), "Incomplete response: connection closed"));
}

TEST(PollText, DiagnosisHasSummaryEvidenceAndAdvice) {
    diagnosis::EndpointDiagnosis finding = test::makeEndpointDiagnosis(
        "10.0.0.1:7946", diagnosis::CauseCode::NothingListens, "Connection refused.");
    finding.evidence = {base::verbatim("TCP: sent"), base::verbatim("TCP: received")};
    finding.advice = base::verbatim("Check the port.");
    EXPECT_EQ(diagnosisText(finding, {.isVerbose = true}),
              "Connection refused.\n    TCP: sent\n    TCP: received\n    Received bytes: 0a00\n"
              "    -> Check the port.\n");
}

TEST(PollText, TrafficIncludesRetransmissions) {
    events::PollerMetrics cost;
    cost.gossip = 1;
    EXPECT_TRUE(mentions(trafficText(cost), "1 gossip retransmission consumed"));
}

}  // namespace
}  // namespace swimscope::cli
