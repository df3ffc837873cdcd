#include "engine/monitor/events/state_report.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "tests/support/alertmanager_state.h"
#include "tests/support/analyzer_fixture.h"
#include "tests/support/captured_response.h"
#include "tests/support/vectors.h"

namespace swimscope::events {
namespace {

using diagnosis::StateCell;
using diagnosis::StateColumn;
using diagnosis::StateReport;
using diagnosis::StateRow;
using diagnosis::StateTable;

poller::MemberViewRef makeStateView(const std::string& node, std::string_view state,
                                    poller::StateOmission omitted = {}) {
    poller::MemberView view = *test::ViewBuilder(node).state(base::toBytes(state)).build();
    view.omitted = omitted;
    return test::decodeView(std::make_shared<poller::MemberView>(view));
}

/// Returns the cells of a column, each followed by "!" if it is marked and otherwise by ";".
std::string joinColumn(const StateTable& table, std::string_view key) {
    const auto column =
        std::ranges::find(table.columns, key, &StateColumn::key) - table.columns.begin();
    std::string text;
    for (const StateRow& row : table.rows) {
        const StateCell& cell = row.cells.at(static_cast<std::size_t>(column));
        text += diagnosis::formatStateValue(cell.value).english() + (cell.isMarked ? "!" : ";");
    }
    return text;
}

base::Bytes loadAlertmanagerState(const std::string& name) {
    return test::loadCapturedResponse("alertmanager/" + name).userState;
}

TEST(StateReport, GroupsJsonAndMsgpackByValue) {
    const StateReport report =
        describeState({{makeStateView("a", R"({"x":1,"y":[2,3]})"),
                        makeStateView("b", R"({"y": [2.0, 3], "\u0078": 1} )"),
                        makeStateView("c", "\x82\xa1y\x92\x02\x03\xa1x\x01"),
                        makeStateView("d", R"({"x":"1","y":[2,3]})"),
                        makeStateView("e", R"({"x":1,"y":[3,2]})"), makeStateView("f", "")}});
    EXPECT_EQ(joinColumn(report.tables.at(0), "nodes"), "a, b and c;d;e;f;");
    EXPECT_TRUE(
        std::holds_alternative<std::monostate>(report.tables.at(0).rows.at(0).cells.at(1).value));
    EXPECT_TRUE(describeState({{makeStateView("a", "")}}).tables.empty());
}

TEST(StateReport, ComparesLargeNumbersExactlyAndMalformedJsonAsBytes) {
    EXPECT_EQ(app_protocols::toCanonicalJson(base::asBytes("[9007199254740993]")),
              "[9007199254740993]");
    for (const std::string& text :
         std::vector<std::string>{"[1,]", "{\"a\"", "[1 2]", "{}x", std::string(100'000, '[')}) {
        EXPECT_FALSE(app_protocols::toCanonicalJson(base::asBytes(text)));
    }
}

TEST(StateReport, ComparesOmittedStatesWithoutShowingContent) {
    const StateReport report =
        describeState({{makeStateView("a", "", {9, 1}), makeStateView("b", "", {9, 2}),
                        makeStateView("c", "", {.isRestored = true})}});
    EXPECT_EQ(joinColumn(report.tables.at(0), "nodes"), "a;b;");
    EXPECT_FALSE(report.tables[0].rows.at(0).payload);
    EXPECT_TRUE(report.notes.at(0).english().starts_with("The state of c was not stored"));
}

TEST(StateReport, MarksSerfClocksAndHidesKeys) {
    app_protocols::SerfPushPull state;
    const base::Bytes behind = app_protocols::encode(state);
    state.eventLTime = 5;
    state.events = {app_protocols::SerfEventSlot{
        4, {{"deploy", base::Bytes{7, 0x81, 0xa3, 'K', 'e', 'y', 0xa1, 1}}}}};
    const StateReport report =
        describeState({{makeStateView("a", base::asText(behind)),
                        makeStateView("b", base::asText(app_protocols::encode(state)))}});
    EXPECT_EQ(joinColumn(report.tables.at(0), "eventClock"), "0!5;");
    EXPECT_EQ(joinColumn(report.tables.at(1), "bytes"), "8 bytes;");
    EXPECT_FALSE(report.tables[1].rows.at(0).payload);
}

TEST(StateReport, ListsTheReplicasThatLackEachSilence) {
    const StateReport report = describeState(
        {{makeStateView("a", base::asText(loadAlertmanagerState("am034-silences.bin"))),
          makeStateView("b", base::asText(test::AlertmanagerBuilder().build()))}});
    EXPECT_EQ(joinColumn(report.tables.at(0), "missingOn"), "b!b!");
    EXPECT_NE(joinColumn(report.tables[0], "matchers").find(R"(env!~"dev|test")"),
              std::string::npos);
    EXPECT_EQ(joinColumn(report.tables.at(1), "notifications"), "1;0;");
}

TEST(StateReport, ShowsAllMatcherSets) {
    const base::Bytes original = loadAlertmanagerState("am034-two-matcher-sets.bin");
    EXPECT_EQ(joinColumn(describeState({{makeStateView("a", base::asText(original))}}).tables.at(0),
                         "matchers"),
              R"(alertname="A" or team="db";)");
}

TEST(StateReport, ALastingDifferenceIsACheckAndNotAFinding) {
    test::AnalyzerFixture scenario;
    const auto poll = [&](int rounds, std::string_view stateOfB) {
        test::pollWithUserState(scenario, {"a", "b"}, rounds, [&](const std::string& node) {
            return base::toBytes(node == "b" ? stateOfB : "red");
        });
        const auto& checks = scenario.status().checks;
        const auto check =
            std::ranges::find(checks, diagnosis::Check::Kind::UserState, &diagnosis::Check::kind);
        return check == checks.end() ? "" : check->text.english();
    };
    EXPECT_EQ(poll(1, "red"), "Application state: equal on 2 nodes");
    EXPECT_TRUE(poll(2, "tan").ends_with("may still be spreading"));
    EXPECT_TRUE(poll(9, "tan").starts_with("Application state differs: 2 versions on 2 nodes"));
    for (int round = 0; round < 30; ++round) {
        poll(1, round % 2 == 0 ? "blue" : "tan");
    }
    EXPECT_TRUE(poll(1, "blue").starts_with("Application state differs and keeps changing"));
    EXPECT_TRUE(scenario.findings().empty());
}

TEST(StateReport, AnotherOrderIsNeitherAVersionNorAChange) {
    const std::string color = "\x0a\x08\x0a\x01k\x12\x03red";
    const std::string size = "\x0a\x07\x0a\x01s\x12\x02XL";
    test::AnalyzerFixture scenario;
    for (int round = 0; round < 40; ++round) {
        test::pollWithUserState(scenario, {"a", "b"}, 1, [&](const std::string& node) {
            return base::toBytes((node == "a") == (round % 2 == 0) ? color + size : size + color);
        });
    }
    const diagnosis::ClusterStatus& status = scenario.status();
    const std::string expected =
        "Application state: equal on 2 nodes (the same entries in another order or encoding)";
    const auto check = std::ranges::find(status.checks, diagnosis::Check::Kind::UserState,
                                         &diagnosis::Check::kind);
    ASSERT_NE(check, status.checks.end());
    EXPECT_EQ(check->text.english(), expected);
    const StateReport report = describeState({status.applicationViews(), {}, status.stateVersions});
    EXPECT_EQ(report.tables.at(0).summary.english(), expected);
    EXPECT_TRUE(std::holds_alternative<std::monostate>(report.tables[0].rows.at(0).cells[2].value));
}

TEST(StateReport, CountsListsInAnotherOrderAsVersions) {
    const auto summarize = [](const std::string& third) {
        return describeState({{makeStateView("a", "[7,0,0]"), makeStateView("b", "[0,0,7]"),
                               makeStateView("c", third)}})
            .tables.at(0)
            .summary.english();
    };
    EXPECT_EQ(summarize("[7, 0, 0]"),
              "Application state: 2 versions on 3 nodes, which differ only in the order of lists");
    EXPECT_EQ(summarize("[7,0,1]"), "Application state: 3 versions on 3 nodes");
}

TEST(StateReport, NotesThatLargeStatesAreComparedAsBytes) {
    const StateReport report = describeState(
        {{makeStateView("a", "", {2'000'000, 1}), makeStateView("b", "", {2'000'000, 2})}});
    EXPECT_TRUE(report.notes.at(0).english().starts_with("States above 1 MiB are compared as"));
}

TEST(StateReport, AMetadataChangeNamesItsFields) {
    test::AnalyzerFixture scenario;
    scenario.feedView(test::ViewBuilder("a").alive("a").meta(R"({"app":{"v":1},"x":0})")).status();
    scenario.feedView(test::ViewBuilder("a").alive("a", 2).meta(R"({"app":{"v":2},"x":0})"))
        .status();
    const auto changes = scenario.analyzer().takeChanges();
    ASSERT_FALSE(changes.empty());
    EXPECT_TRUE(changes.back().text.english().ends_with("changed app.v from 1 to 2"));
}

}  // namespace
}  // namespace swimscope::events
