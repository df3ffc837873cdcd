#include "engine/cli/output/poll_json.h"

#include <sstream>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "poll_builder.h"
#include "tests/support/diagnosis_builder.h"

namespace swimscope::cli {
namespace {

using Json = nlohmann::json;
using namespace std::chrono_literals;

const base::WallTime kWallTime{1500ms};

std::vector<Json> parseLines(const std::string& text) {
    std::vector<Json> all;
    std::istringstream in(text);
    for (std::string line; std::getline(in, line);) {
        EXPECT_TRUE(line.starts_with(R"({"schema":3,)")) << line;
        all.push_back(Json::parse(line));
        EXPECT_TRUE(all.back().contains("event"));
        EXPECT_EQ(all.back()["at"], "1970-01-01T00:00:01.500Z");
    }
    return all;
}

TEST(PollJson, ViewYieldsOneLinePerRow) {
    const auto view = makeView("a", wire::NodeState::Suspect);
    diagnosis::ViewMatrix before;
    before.updateView(view);
    const auto output = parseLines(memberViewJson(*view, before, base::Instant(5s), kWallTime));
    ASSERT_EQ(output.size(), 3u);
    EXPECT_EQ(output[0]["event"], "memberList");
    EXPECT_EQ(output[0]["bytes"], 99);
    EXPECT_EQ(output[2]["event"], "member");
    EXPECT_EQ(output[2]["observer"], "a");
    EXPECT_EQ(output[2]["node"], "b\x1b[2J");
    EXPECT_EQ(output[2]["address"], "10.0.0.2:7946");
    EXPECT_EQ(output[2]["state"], "suspect");
    EXPECT_EQ(output[2]["incarnation"], 3);
    EXPECT_EQ(output[2]["meta"], "role=db");
    EXPECT_EQ(output[2]["ageMs"], 3000.0);
}

TEST(PollJson, ChangedStateHasZeroAge) {
    diagnosis::ViewMatrix before;
    before.updateView(makeView("a", wire::NodeState::Alive));
    const auto view = makeView("a", wire::NodeState::Suspect);
    const auto output = parseLines(memberViewJson(*view, before, view->receivedAt, kWallTime));
    EXPECT_EQ(output[2]["ageMs"], 0.0);
}

TEST(PollJson, UnmeasuredLinkHasNullReachability) {
    poller::LinkProbed link{"a", "b", poller::LinkProbed::Verdict::Reachable, 2ms, {}, {}};
    auto output = parseLines(pollerEventJson(link, kWallTime)).front();
    EXPECT_EQ(output["event"], "link");
    EXPECT_EQ(output["reachable"], true);
    EXPECT_EQ(output["rttMs"], 2.0);
    link = {"a", "b", poller::LinkProbed::Verdict::Unreachable, {}, 500ms, true};
    output = parseLines(pollerEventJson(link, kWallTime)).front();
    EXPECT_EQ(output["reachable"], false);
    EXPECT_EQ(output["oneWayDelivered"], true);
    EXPECT_EQ(output["probeTimeoutMs"], 500.0);
    link.verdict = poller::LinkProbed::Verdict::HelperUnresponsive;
    output = parseLines(pollerEventJson(link, kWallTime)).front();
    EXPECT_TRUE(output["reachable"].is_null());
    EXPECT_TRUE(output["rttMs"].is_null());
}

TEST(PollJson, EveryEventHasItsName) {
    const base::Endpoint peer = *base::Endpoint::parse("10.0.0.2:1");
    poller::PollProgress finished;
    finished.done = true;
    poller::GossipReceived gossip;
    gossip.kind = poller::GossipKind::Suspect;
    gossip.node = "b";
    gossip.from = "a";
    poller::ReverseProbeReceived reverseProbe;
    reverseProbe.probeCount = poller::ProbeCount{5, 5s};
    const std::vector<std::pair<poller::PollerEvent, std::string>> all{
        {poller::FetchFailed{peer, "b", base::verbatim("refused")}, "pollFailed"},
        {finished, "poll"},
        {gossip, "gossip"},
        {poller::PingCompleted{"b", peer, 1ms, {}}, "ping"},
        {reverseProbe, "reverseProbe"},
        {poller::InputRejected{peer, base::verbatim("bad checksum")}, "rejected"}};
    for (const auto& [event, name] : all) {
        EXPECT_EQ(parseLines(pollerEventJson(event, kWallTime)).front()["event"], name);
    }
    EXPECT_EQ(pollerEventJson(poller::PollProgress{}, kWallTime), "");
    EXPECT_EQ(pollerEventJson(poller::PollerResult{}, kWallTime), "");
}

TEST(PollJson, FormatsDiagnosisAndTraffic) {
    using diagnosis::CauseCode;
    const auto output = parseLines(diagnosisJson(
        test::makeEndpointDiagnosis("10.0.0.1:7946", CauseCode::Label, "A label is missing."),
        kWallTime));
    EXPECT_EQ(output.front()["verdict"], "label");
    EXPECT_EQ(output.front()["cause"], "label");
    EXPECT_EQ(output.front()["bytes"], "0a00");
    events::PollerMetrics cost;
    cost.gossip = 7;
    EXPECT_EQ(parseLines(trafficJson(cost, kWallTime)).front()["gossip"], 7);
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
        const auto output = parseLines(diagnosisJson(test::makeEndpointDiagnosis("10.0.0.1:7946",
                                                                                 cause, "Summary."),
                                                     kWallTime))
                                .front();
        EXPECT_EQ(output["verdict"], word);
        EXPECT_EQ(output["cause"], cause ? diagnosis::causeName(*cause) : "");
    }
}

}  // namespace
}  // namespace swimscope::cli
