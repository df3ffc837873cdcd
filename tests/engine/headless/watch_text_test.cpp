#include "engine/headless/watch_text.h"

#include <gtest/gtest.h>

#include "tests/support/contact_story.h"
#include "watch_builder.h"

namespace swimscope::headless {
namespace {

bool mentions(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

TEST(WatchText, ATableIsAlignedAndPrintable) {
    const std::string text = viewText(*seenBy("a", watch::Belief::Suspect), "auto");
    EXPECT_TRUE(mentions(text, "a at 10.0.0.1:7946 lists 2 members (99 bytes)")) << text;
    EXPECT_TRUE(mentions(text, "NODE      ADDRESS        STATE    INCARNATION  TAGS")) << text;
    EXPECT_TRUE(mentions(text, "b\\x1b[2J  10.0.0.2:7946  suspect  3            role=db")) << text;
    EXPECT_FALSE(mentions(text, "\x1b"));
}

TEST(WatchText, APartialAnswerSaysSo) {
    watch::View view = *seenBy("a", watch::Belief::Alive);
    view.partial = true;
    view.why = base::verbatim("it broke off");
    EXPECT_TRUE(mentions(viewText(view, "auto"), "partial: it broke off"));
}

TEST(WatchText, ADiagnosisIsASentenceTheEvidenceAndTheFix) {
    EXPECT_EQ(diagnosisText(test::foundAt("10.0.0.1:7946", diagnosis::CauseCode::NothingListens,
                                          "Nothing listens.")),
              "Nothing listens.\n    TCP: sent\n    TCP: got\n    bytes 0a00\n    -> Do it.\n");
}

TEST(WatchText, TheTapTellsGossipOnce) {
    watch::Heard heard;
    heard.kind = watch::GossipKind::Dead;
    heard.node = "c";
    heard.from = "a";
    heard.teller = "b";
    EXPECT_EQ(tapText(heard), "died       c says a, incarnation 0 (told by b)");
    heard.from = "c";
    EXPECT_EQ(tapText(heard), "left       c, incarnation 0 (told by b)");
    heard.kind = watch::GossipKind::Suspect;
    heard.from = "a";
    EXPECT_EQ(tapText(heard), "suspected  c by a, incarnation 0 (told by b)");
    heard.kind = watch::GossipKind::User;
    EXPECT_EQ(tapText(heard), "message    0 bytes (told by b)");
    heard.first = false;
    EXPECT_EQ(tapText(heard), "");
}

TEST(WatchText, TheCostNamesRetransmissions) {
    observe::WatchCost cost;
    cost.gossip = 1;
    EXPECT_TRUE(mentions(costText(cost), "1 retransmission used up"));
}

}  // namespace
}  // namespace swimscope::headless
