#include "engine/headless/watch_text.h"

#include <gtest/gtest.h>

#include "tests/support/contact_story.h"
#include "watch_builder.h"

namespace swimscope::headless {
namespace {

bool mentions(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

TEST(PollText, TableIsAlignedAndEscaped) {
    const std::string text = viewText(*makeView("a", watch::ReportedState::Suspect), "auto");
    EXPECT_TRUE(mentions(text, "a at 10.0.0.1:7946 lists 2 members (99 bytes)")) << text;
    EXPECT_TRUE(mentions(text, "NODE      ADDRESS        STATE    INCARNATION  TAGS")) << text;
    EXPECT_TRUE(mentions(text, "b\\x1b[2J  10.0.0.2:7946  suspect  3            role=db")) << text;
    EXPECT_FALSE(mentions(text, "\x1b"));
}

TEST(PollText, MarksPartialResponse) {
    watch::MemberView view = *makeView("a", watch::ReportedState::Alive);
    view.partial = true;
    view.reason = base::verbatim("it broke off");
    EXPECT_TRUE(mentions(viewText(view, "auto"), "partial: it broke off"));
}

TEST(PollText, DiagnosisHasSummaryEvidenceAndAdvice) {
    EXPECT_EQ(diagnosisText(test::makeEndpointDiagnosis(
                  "10.0.0.1:7946", diagnosis::CauseCode::NothingListens, "Nothing listens.")),
              "Nothing listens.\n    TCP: sent\n    TCP: got\n    bytes 0a00\n    -> Do it.\n");
}

TEST(PollText, PrintsEachGossipMessageOnce) {
    watch::GossipReceived gossip;
    gossip.kind = watch::GossipKind::Dead;
    gossip.node = "c";
    gossip.from = "a";
    gossip.sender = "b";
    EXPECT_EQ(gossipText(gossip), "died       c says a, incarnation 0 (told by b)");
    gossip.from = "c";
    EXPECT_EQ(gossipText(gossip), "left       c, incarnation 0 (told by b)");
    gossip.kind = watch::GossipKind::Suspect;
    gossip.from = "a";
    EXPECT_EQ(gossipText(gossip), "suspected  c by a, incarnation 0 (told by b)");
    gossip.kind = watch::GossipKind::User;
    EXPECT_EQ(gossipText(gossip), "message    0 bytes (told by b)");
    gossip.isFirst = false;
    EXPECT_EQ(gossipText(gossip), "");
}

TEST(PollText, TrafficIncludesRetransmissions) {
    observe::PollerMetrics cost;
    cost.gossip = 1;
    EXPECT_TRUE(mentions(trafficText(cost), "1 retransmission used up"));
}

}  // namespace
}  // namespace swimscope::headless
