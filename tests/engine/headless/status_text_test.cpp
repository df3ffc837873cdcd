#include "engine/headless/status_text.h"

#include <gtest/gtest.h>

#include "engine/headless/report_text.h"
#include "watch_builder.h"

namespace swimscope::headless {
namespace {

using diagnosis::Verdict;
using namespace std::chrono_literals;

const WallAnchor kMoment{base::Instant(0s), {}};

bool says(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

TEST(StatusText, CountsAddUpAndTheGravestComeFirst) {
    const std::string text = membersText(
        aStatus({aMember("a", {Verdict::Alive}), aMember("b\x1b[2J", {Verdict::Dead}, 1, 1),
                 aMember("c", {Verdict::Alive, /*disputed=*/true, false}, 1, 2),
                 aMember("d", {Verdict::Alive, false, /*unread=*/true})}),
        kMoment);
    EXPECT_EQ(text.rfind("4 members: 2 alive, 1 dead, 1 disputed\n", 0), 0u) << text;
    const std::size_t dead = text.find("b\\x1b[2J  10.0.0.9:7946  dead");
    const std::size_t disputed = text.find("alive, disputed  1/2");
    const std::size_t unread = text.find("alive, unread");
    EXPECT_LT(dead, disputed) << text;
    EXPECT_LT(disputed, unread) << text;
    EXPECT_LT(unread, text.find("a         10.0.0.9:7946  alive")) << text;
    EXPECT_FALSE(says(text, "\x1b"));
}

TEST(StatusText, WhoSeesAMemberOtherwiseIsNamed) {
    const auto status = [](watch::Belief ofA, watch::Belief ofB) {
        return aStatus({aMember("a", {Verdict::Alive}), aMember("b\x1b[2J", {Verdict::Alive})},
                       {seenBy("a", ofA), seenBy("b", ofB)});
    };
    EXPECT_FALSE(says(membersText(status(watch::Belief::Alive, watch::Belief::Alive), kMoment),
                      "alive for"));
    const std::string text =
        membersText(status(watch::Belief::Suspect, watch::Belief::Alive), kMoment);
    EXPECT_TRUE(says(text, "alive for b; suspect for a")) << text;
}

TEST(StatusText, ABeginningThatNobodySawIsSaidAsSuch) {
    diagnosis::MemberStatus died = aMember("a", {Verdict::Dead});
    diagnosis::MemberStatus found = aMember("b", {Verdict::Dead});
    found = changed(found, [](diagnosis::Assessment& known) { known.sinceBefore = true; });
    const std::string both = membersText(aStatus({died, found}), kMoment);
    EXPECT_TRUE(says(both, "since " + timeOfDay(kMoment.wall).substr(0, 8))) << both;
    EXPECT_TRUE(says(both, "since before " + timeOfDay(kMoment.wall).substr(0, 8))) << both;
    EXPECT_FALSE(says(membersText(aStatus({found}), kMoment), "since"))
        << "at the first look it says nothing";
}

TEST(StatusText, AFindingStandsAboveItsEvidenceAndAdvice) {
    const diagnosis::Finding finding = aFinding();
    EXPECT_EQ(findingsText(std::span(&finding, 1), kMoment),
              "warning split since " + timeOfDay(kMoment.wall).substr(0, 8) +
                  ": Two islands.\n    a sees a\n    b sees b\n    -> Join them.\n");
    EXPECT_EQ(findingsText({}, kMoment), "");
}

}  // namespace
}  // namespace swimscope::headless
