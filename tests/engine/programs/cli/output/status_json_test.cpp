#include "engine/programs/cli/output/status_json.h"

#include <sstream>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "poll_builder.h"

namespace swimscope::cli {
namespace {

using Json = nlohmann::json;
using namespace std::chrono_literals;

/// Maps monotonic time 10 s to the wall-clock time 1970-01-01 00:01:40.
const WallAnchor kNow{base::Instant(10s), base::WallTime(100s)};

std::vector<Json> lines(const std::string& text) {
    std::vector<Json> all;
    std::istringstream in(text);
    for (std::string line; std::getline(in, line);) {
        EXPECT_TRUE(line.starts_with(R"({"schema":4,)")) << line;
        all.push_back(Json::parse(line));
        EXPECT_EQ(all.back()["at"], "1970-01-01T00:01:40.000Z");
    }
    return all;
}

TEST(StatusJson, VerdictIncludesAgreementAndRole) {
    diagnosis::MemberStatus server =
        makeMember("db", {diagnosis::Verdict::Alive, true, false}, 2, 3);
    server = withChange(server, [](diagnosis::NodeEvaluation& evaluation) {
        evaluation.since = base::Instant(4s);
        evaluation.suspectedBy = {"web"};
        evaluation.role.modify([](app_protocols::MemberRole& role) {
            role.product = "Consul";
            role.isAgent = true;
            role.version = "1.18.2";
        });
    });
    const auto output = lines(
        verdictsJson(makeStatus({server, makeMember("web", {diagnosis::Verdict::Dead})}), kNow));
    ASSERT_EQ(output.size(), 2u);
    EXPECT_EQ(output[0]["event"], "verdict");
    EXPECT_EQ(output[0]["node"], "db");
    EXPECT_EQ(output[0]["verdict"], "disputed");
    EXPECT_EQ(output[0]["state"], "alive");
    EXPECT_EQ(output[0]["unread"], false);
    EXPECT_EQ(output[0]["since"], "1970-01-01T00:01:34.000Z");
    EXPECT_EQ(output[0]["agree"], 2);
    EXPECT_EQ(output[0]["of"], 3);
    EXPECT_EQ(output[0]["accusers"], Json{"web"});
    EXPECT_EQ(output[0]["product"], "Consul");
    EXPECT_EQ(output[0]["version"], "1.18.2");
    EXPECT_FALSE(output[0].contains("segment"));
    EXPECT_EQ(output[1]["verdict"], "dead");
}

TEST(StatusJson, PrintsVerdictsOnlyForUpdatedMembers) {
    const auto previous = makeStatus({makeMember("db", {diagnosis::Verdict::Alive}),
                                      makeMember("web", {diagnosis::Verdict::Alive})});
    auto now = makeStatus({makeMember("api", {diagnosis::Verdict::Alive}),
                           makeMember("db", {diagnosis::Verdict::Alive}),
                           makeMember("web", {diagnosis::Verdict::Dead})});
    now.members.edit(1) = previous.members[0];
    const auto updatesJson = [](const diagnosis::ClusterStatus& before,
                                const diagnosis::ClusterStatus& after) {
        return verdictsJson(after, kNow, before.members);
    };
    const auto output = lines(updatesJson(previous, now));
    ASSERT_EQ(output.size(), 2u);
    EXPECT_EQ(output[0]["node"], "api");
    EXPECT_EQ(output[1]["node"], "web");
    EXPECT_EQ(output[1]["verdict"], "dead");
    EXPECT_EQ(updatesJson(now, now), "");
}

TEST(StatusJson, FindingIncludesCauseAndStartTime) {
    diagnosis::Finding finding = makeFinding();
    finding.since = base::Instant(7s);
    finding.candidates = {{diagnosis::CauseCode::Hung, base::verbatim("a TCP ping")}};
    auto output = lines(findingJson(finding, "00c0ffee", kNow).finish());
    ASSERT_EQ(output.size(), 1u);
    EXPECT_EQ(output[0]["cause"], "partition");
    EXPECT_EQ(output[0]["state"], "active");
    EXPECT_EQ(output[0]["incident"], "00c0ffee");
    EXPECT_EQ(output[0]["candidates"].dump(), R"([{"cause":"hung","check":"a TCP ping"}])");
    EXPECT_EQ(output[0]["severity"], "warning");
    EXPECT_EQ(output[0]["text"], "Network partition");
    EXPECT_EQ(output[0]["evidence"], (Json{"Group 1: a", "Group 2: b"}));
    EXPECT_EQ(output[0]["advice"], "Check the network.");
    EXPECT_EQ(output[0]["since"], "1970-01-01T00:01:37.000Z");
    EXPECT_EQ(output[0]["sinceBefore"], false);
    EXPECT_FALSE(output[0].contains("until"));
    finding.until = base::Instant(9s);
    output = lines(findingJson(finding, "00c0ffee", kNow).finish());
    ASSERT_EQ(output.size(), 1u);
    EXPECT_EQ(output[0]["until"], "1970-01-01T00:01:39.000Z");
}

}  // namespace
}  // namespace swimscope::cli
