#include "engine/headless/watch_json.h"

#include <sstream>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/support/contact_story.h"
#include "watch_builder.h"

namespace swimscope::headless {
namespace {

using nlohmann::json;
using namespace std::chrono_literals;

const std::chrono::system_clock::time_point kNoon{1500ms};

std::vector<json> watchLines(const std::string& text) {
    std::vector<json> all;
    std::istringstream in(text);
    for (std::string line; std::getline(in, line);) {
        all.push_back(json::parse(line));
        EXPECT_TRUE(all.back().contains("event"));
        EXPECT_EQ(all.back()["at"], "1970-01-01T00:00:01.500Z");
    }
    return all;
}

TEST(WatchJson, AnAnswerIsALineForEachRowAndObserver) {
    const auto view = seenBy("a", watch::Belief::Suspect);
    diagnosis::OpinionTable before;
    before.put(view);
    const auto said = watchLines(answerJson(*view, before, base::Instant(5s), "auto", kNoon));
    ASSERT_EQ(said.size(), 3u);
    EXPECT_EQ(said[0]["event"], "answer");
    EXPECT_EQ(said[0]["bytes"], 99);
    EXPECT_EQ(said[2]["event"], "member");
    EXPECT_EQ(said[2]["observer"], "a");
    EXPECT_EQ(said[2]["node"], "b\x1b[2J");
    EXPECT_EQ(said[2]["address"], "10.0.0.2:7946");
    EXPECT_EQ(said[2]["state"], "suspect");
    EXPECT_EQ(said[2]["incarnation"], 3);
    EXPECT_EQ(said[2]["meta"], "role=db");
    EXPECT_EQ(said[2]["ageMs"], 3000.0);
}

TEST(WatchJson, ABeliefThatIsNewHasNoAgeYet) {
    diagnosis::OpinionTable before;
    before.put(seenBy("a", watch::Belief::Alive));
    const auto view = seenBy("a", watch::Belief::Suspect);
    const auto said = watchLines(answerJson(*view, before, view->answeredAt, "auto", kNoon));
    EXPECT_EQ(said[2]["ageMs"], 0.0);
}

TEST(WatchJson, ALinkThatNobodyCouldMeasureIsNeitherGoodNorBad) {
    watch::LinkProbed link{"a", "b", watch::LinkProbed::Verdict::Reaches, 2ms, {}, {}};
    auto said = watchLines(watchEventJson(link, kNoon)).front();
    EXPECT_EQ(said["event"], "link");
    EXPECT_EQ(said["reachable"], true);
    EXPECT_EQ(said["rttMs"], 2.0);
    link = {"a", "b", watch::LinkProbed::Verdict::DoesNot, {}, 500ms, true};
    said = watchLines(watchEventJson(link, kNoon)).front();
    EXPECT_EQ(said["reachable"], false);
    EXPECT_EQ(said["delivers"], true);
    EXPECT_EQ(said["probeTimeoutMs"], 500.0);
    link.verdict = watch::LinkProbed::Verdict::HelperUnresponsive;
    said = watchLines(watchEventJson(link, kNoon)).front();
    EXPECT_TRUE(said["reachable"].is_null());
    EXPECT_TRUE(said["rttMs"].is_null());
}

TEST(WatchJson, EveryEventIsALineThatSaysWhatItIs) {
    const base::Endpoint peer = *base::Endpoint::parse("10.0.0.2:1");
    watch::SweepProgress over;
    over.done = true;
    watch::Heard heard;
    heard.kind = watch::GossipKind::Suspect;
    heard.node = "b";
    heard.from = "a";
    watch::PulseTaken pulse;
    pulse.probed = watch::ProbeCount{5, 5s};
    const std::vector<std::pair<watch::Event, std::string>> all{
        {watch::Unanswered{peer, "b", base::verbatim("refused")}, "unanswered"},
        {over, "sweep"},
        {heard, "rumour"},
        {watch::Pinged{"b", peer, 1ms, {}}, "ping"},
        {pulse, "pulse"},
        {watch::Rejected{peer, base::verbatim("garbage")}, "rejected"}};
    for (const auto& [event, name] : all) {
        EXPECT_EQ(watchLines(watchEventJson(event, kNoon)).front()["event"], name);
    }
    EXPECT_EQ(watchEventJson(watch::SweepProgress{}, kNoon), "");
    EXPECT_EQ(watchEventJson(watch::Outcome{}, kNoon), "");
}

TEST(WatchJson, ADiagnosisAndTheCostAreLinesToo) {
    using diagnosis::CauseCode;
    const auto said = watchLines(diagnosisJson(
        test::foundAt("10.0.0.1:7946", CauseCode::Label, "A label is missing."), kNoon));
    EXPECT_EQ(said.front()["verdict"], "label");
    EXPECT_EQ(said.front()["cause"], "label");
    EXPECT_EQ(said.front()["bytes"], "0a00");
    observe::WatchCost cost;
    cost.gossip = 7;
    EXPECT_EQ(watchLines(costJson(cost, kNoon)).front()["rumours"], 7);
}

TEST(WatchJson, ADiagnosisKeepsTheWordsThatScriptsKnow) {
    using diagnosis::CauseCode;
    const std::pair<std::optional<CauseCode>, const char*> all[] = {
        {std::nullopt, "healthy"},
        {CauseCode::Hung, "accepts-but-mute"},
        {CauseCode::NoKey, "encrypted"},
        {CauseCode::VersionDiffers, "version-mismatch"},
        {CauseCode::NotMemberlist, "garbage"},
        {CauseCode::TcpBlocked, "tcp-blocked"}};
    for (const auto& [cause, word] : all) {
        const auto said =
            watchLines(diagnosisJson(test::foundAt("10.0.0.1:7946", cause, "So."), kNoon)).front();
        EXPECT_EQ(said["verdict"], word);
        EXPECT_EQ(said["cause"], cause ? diagnosis::causeName(*cause) : "");
    }
}

}  // namespace
}  // namespace swimscope::headless
