// Compares the diagnosis of responses from Tempo 3.1 with Tempo's own pages and with a real read.
#include <ctime>
#include <iomanip>

#include <gtest/gtest.h>

#include "engine/monitor/events/state_report.h"
#include "tests/support/analyzer_fixture.h"
#include "tests/support/captured_response.h"
#include "tests/support/ring_state.h"

namespace swimscope::products {
namespace {

/// Feeds a capture as the response of the distributor for 25 seconds.
void pollTempoCapture(test::AnalyzerFixture& scenario, const std::string& name) {
    std::tm parts{};
    std::ifstream(std::string(SWIMSCOPE_VECTORS) + "/tempo/" + name + ".truth.txt") >>
        std::get_time(&parts, "%Y-%m-%dT%H:%M:%SZ");
    scenario.feed(WallClockSynced{base::WallTime(std::chrono::seconds(timegm(&parts)))});
    poller::MemberView view = test::loadCapturedResponse("tempo/" + name + ".bin");
    view.tcpOnly = true;
    for (const poller::ViewRow& row : view.rows) {
        if (!row.name().starts_with("live-store") && view.observer.empty()) {
            view.observer = row.name();
            view.address = row.identity->address();
        }
    }
    for (int round = 0; round < 6; ++round) {
        view.requestedAt = view.receivedAt =
            scenario.wait(std::chrono::seconds(round > 0 ? 5 : 0)).now();
        scenario.feed(poller::FetchSucceeded{std::make_shared<poller::MemberView>(view)});
        scenario.pollRound({}).status();
    }
}

TEST(TempoCaptures, StatusIsCriticalExactlyIfReadsFail) {
    const std::map<std::string, std::pair<Health, std::string>> expected{
        {"healthy", {Health::Healthy, "2 of 2 active partitions with a live owner"}},
        {"one-owner-killed", {Health::Warning, "Instance down: live-store-zone-a-1"}},
        {"both-owners-forgotten", {Health::Critical, "Active partition without a live owner: 1"}}};
    for (const auto& [name, result] : expected) {
        test::AnalyzerFixture scenario;
        pollTempoCapture(scenario, name);
        const Headline& headline = scenario.status().headline;
        EXPECT_EQ(headline.health, result.first) << name << scenario.dump();
        EXPECT_NE(headline.text.english().find(result.second), std::string::npos)
            << headline.text.english();
        EXPECT_LE(listIncidents(scenario.status()).size(),
                  result.first == Health::Critical ? 2u : 1u)
            << scenario.dump();
        EXPECT_EQ(scenario.status().pools.at(0).application, "Tempo");
    }
}

TEST(TempoCaptures, TableMatchesThePartitionRingPageWithAndWithoutAnAnalyzer) {
    test::AnalyzerFixture scenario;
    pollTempoCapture(scenario, "both-owners-forgotten");
    const ClusterStatus& status = scenario.status();
    for (const poller::DecodedStateRef& merged : {status.mergedState, {}}) {
        const StateReport report = events::describeState({status.applicationViews(), merged});
        std::string text;
        for (const StateRow& row : report.tables.at(0).rows) {
            for (const StateCell& cell : std::span(row.cells).first(5)) {
                text += formatStateValue(cell.value).english() + (cell.isMarked ? "!" : ";");
            }
            text += '\n';
        }
        EXPECT_EQ(text,
                  "0;Active;2026-12-30 10:00:28 UTC;live-store-zone-a-0 and live-store-zone-b-0;;\n"
                  "1;Active!2026-12-30 10:00:28 UTC;live-store-zone-a-1 and live-store-zone-b-1;"
                  "live-store-zone-a-1 and live-store-zone-b-1!\n");
    }
}

}  // namespace
}  // namespace swimscope::products
