#include "engine/programs/cli/output/poll_json.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "poll_builder.h"
#include "tests/support/diagnosis_builder.h"

namespace swimscope::cli {
namespace {

using Json = nlohmann::json;
using namespace std::chrono_literals;

const base::WallTime kWallTime{1500ms};

Json parseObject(const JsonLine& object) {
    return Json::parse(object.finish());
}

TEST(PollJson, AMemberListHasEveryRow) {
    const auto view = makeView("a", wire::NodeState::Suspect);
    diagnosis::ViewMatrix before;
    before.updateView(view);
    const auto output = parseObject(memberListJson(*view, before, {base::Instant(5s), kWallTime}));
    ASSERT_EQ(output["members"].size(), 2u);
    EXPECT_EQ(output["event"], "memberList");
    EXPECT_EQ(output["bytes"], 99);
    EXPECT_EQ(output["observer"], "a");
    EXPECT_EQ(output["members"][1]["node"], "b\x1b[2J");
    EXPECT_EQ(output["members"][1]["address"], "10.0.0.2:7946");
    EXPECT_EQ(output["members"][1]["state"], "suspect");
    EXPECT_EQ(output["members"][1]["incarnation"], 3);
    EXPECT_EQ(output["members"][1]["meta"], "role=db");
    EXPECT_EQ(output["members"][1]["ageMs"], 3000.0);
}

TEST(PollJson, ChangedStateHasZeroAge) {
    diagnosis::ViewMatrix before;
    before.updateView(makeView("a", wire::NodeState::Alive));
    const auto view = makeView("a", wire::NodeState::Suspect);
    const auto output = parseObject(memberListJson(*view, before, {view->receivedAt, kWallTime}));
    EXPECT_EQ(output["members"][1]["ageMs"], 0.0);
}

TEST(PollJson, UnmeasuredLinkHasNullReachability) {
    poller::LinkProbed link{"a", "b", poller::LinkProbed::Verdict::Reachable, 2ms, {}, {}};
    auto output = parseObject(linkJson(link, kWallTime));
    EXPECT_EQ(output["event"], "link");
    EXPECT_EQ(output["reachable"], true);
    EXPECT_EQ(output["rttMs"], 2.0);
    link = {"a", "b", poller::LinkProbed::Verdict::Unreachable, {}, 500ms, true};
    output = parseObject(linkJson(link, kWallTime));
    EXPECT_EQ(output["reachable"], false);
    EXPECT_EQ(output["oneWayDelivered"], true);
    EXPECT_EQ(output["probeTimeoutMs"], 500.0);
    link.verdict = poller::LinkProbed::Verdict::HelperUnresponsive;
    output = parseObject(linkJson(link, kWallTime));
    EXPECT_TRUE(output["reachable"].is_null());
    EXPECT_TRUE(output["rttMs"].is_null());
}

TEST(PollJson, FormatsDiagnosisAndTraffic) {
    using diagnosis::CauseCode;
    const auto output = parseObject(diagnosisJson(
        test::makeEndpointDiagnosis("10.0.0.1:7946", CauseCode::Label, "A label is missing."),
        kWallTime));
    EXPECT_EQ(output["verdict"], "label");
    EXPECT_EQ(output["cause"], "label");
    EXPECT_EQ(output["bytes"], "0a00");
    events::PollerMetrics cost;
    cost.gossip = 7;
    EXPECT_EQ(parseObject(trafficJson(cost, kWallTime))["gossip"], 7);
}

TEST(PollJson, DiagnosisMapsCausesToVerdictNames) {
    using diagnosis::CauseCode;
    const std::pair<std::optional<CauseCode>, const char*> all[] = {
        {std::nullopt, "healthy"},
        {CauseCode::Hung, "hung"},
        {CauseCode::NoKey, "no-key"},
        {CauseCode::VersionDiffers, "version-differs"},
        {CauseCode::NotMemberlist, "not-memberlist"},
        {CauseCode::TcpBlocked, "tcp-blocked"}};
    for (const auto& [cause, word] : all) {
        const auto output = parseObject(diagnosisJson(
            test::makeEndpointDiagnosis("10.0.0.1:7946", cause, "Summary."), kWallTime));
        EXPECT_EQ(output["verdict"], word);
        EXPECT_EQ(output["cause"], cause ? diagnosis::causeName(*cause) : "");
    }
}

}  // namespace
}  // namespace swimscope::cli
