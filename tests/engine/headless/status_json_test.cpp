#include "engine/headless/status_json.h"

#include <sstream>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "watch_builder.h"

namespace swimscope::headless {
namespace {

using nlohmann::json;
using namespace std::chrono_literals;

/// Ten seconds after everything began, at 00:01:40 of the first day.
const WallAnchor kNow{base::Instant(10s), std::chrono::system_clock::time_point(100s)};

std::vector<json> lines(const std::string& text) {
    std::vector<json> all;
    std::istringstream in(text);
    for (std::string line; std::getline(in, line);) {
        all.push_back(json::parse(line));
        EXPECT_EQ(all.back()["at"], "1970-01-01T00:01:40.000Z");
    }
    return all;
}

TEST(StatusJson, AVerdictSaysHowManyAgreeAndWhatTheMemberIs) {
    diagnosis::MemberStatus server = aMember("db", {diagnosis::Verdict::Alive, true, false}, 2, 3);
    server = changed(server, [](diagnosis::Assessment& known) {
        known.since = base::Instant(4s);
        known.accusers = {"web"};
        known.role.change([](dialect::MemberRole& role) {
            role.product = "Consul";
            role.version = "1.18.2";
        });
    });
    const auto said =
        lines(verdictsJson(aStatus({server, aMember("web", {diagnosis::Verdict::Dead})}), kNow));
    ASSERT_EQ(said.size(), 2u);
    EXPECT_EQ(said[0]["event"], "verdict");
    EXPECT_EQ(said[0]["node"], "db");
    EXPECT_EQ(said[0]["verdict"], "disputed");
    EXPECT_EQ(said[0]["state"], "alive");
    EXPECT_EQ(said[0]["unread"], false);
    EXPECT_EQ(said[0]["since"], "1970-01-01T00:01:34.000Z");
    EXPECT_EQ(said[0]["agree"], 2);
    EXPECT_EQ(said[0]["of"], 3);
    EXPECT_EQ(said[0]["accusers"], json{"web"});
    EXPECT_EQ(said[0]["product"], "Consul");
    EXPECT_EQ(said[0]["version"], "1.18.2");
    EXPECT_FALSE(said[0].contains("segment"));
    EXPECT_EQ(said[1]["verdict"], "dead");
}

TEST(StatusJson, AVerdictIsRepeatedWhenSomethingWasHeardOfTheMember) {
    const auto told = aStatus(
        {aMember("db", {diagnosis::Verdict::Alive}), aMember("web", {diagnosis::Verdict::Alive})});
    auto now = aStatus({aMember("api", {diagnosis::Verdict::Alive}),
                        aMember("db", {diagnosis::Verdict::Alive}),
                        aMember("web", {diagnosis::Verdict::Dead})});
    now.members.edit(1) = told.members[0];
    const auto news = [](const diagnosis::ClusterStatus& before,
                         const diagnosis::ClusterStatus& after) {
        std::string text;
        tellVerdicts(before.members, after, kNow,
                     [&text](const std::string& line) { text += line; });
        return text;
    };
    const auto said = lines(news(told, now));
    ASSERT_EQ(said.size(), 2u);
    EXPECT_EQ(said[0]["node"], "api");
    EXPECT_EQ(said[1]["node"], "web");
    EXPECT_EQ(said[1]["verdict"], "dead");
    EXPECT_EQ(news(now, now), "");
}

TEST(StatusJson, AFindingHasItsCauseAndWhenItBegan) {
    diagnosis::Finding finding = aFinding();
    finding.since = base::Instant(7s);
    auto said = lines(findingJson(finding, kNow));
    ASSERT_EQ(said.size(), 1u);
    EXPECT_EQ(said[0]["cause"], "split");
    EXPECT_EQ(said[0]["kind"], "split");
    EXPECT_EQ(said[0]["severity"], "warning");
    EXPECT_EQ(said[0]["text"], "Two islands.");
    EXPECT_EQ(said[0]["evidence"], (json{"a sees a", "b sees b"}));
    EXPECT_EQ(said[0]["advice"], "Join them.");
    EXPECT_EQ(said[0]["since"], "1970-01-01T00:01:37.000Z");
    EXPECT_EQ(said[0]["sinceBefore"], false);
    EXPECT_FALSE(said[0].contains("until"));
    finding.until = base::Instant(9s);
    said = lines(findingJson(finding, kNow));
    ASSERT_EQ(said.size(), 2u);
    EXPECT_EQ(said[0]["until"], "1970-01-01T00:01:39.000Z");
    EXPECT_EQ(said[1]["event"], "findingOver");
    EXPECT_EQ(said[1]["cause"], "split");
}

TEST(StatusJson, AChangeSaysWhenItHappened) {
    diagnosis::Change change;
    change.kind = diagnosis::Change::Kind::Died;
    change.at = base::Instant(1s);
    change.node = "db";
    change.text = base::verbatim("db died.");
    const auto said = lines(changeJson(change, kNow)).front();
    EXPECT_EQ(said["event"], "change");
    EXPECT_EQ(said["kind"], "died");
    EXPECT_EQ(said["node"], "db");
    EXPECT_EQ(said["happened"], "1970-01-01T00:01:31.000Z");
    EXPECT_EQ(said["text"], "db died.");
}

}  // namespace
}  // namespace swimscope::headless
