// Compares the diagnosis of responses from Loki 3.7.6 with Loki's own ring page.
#include <ctime>
#include <fstream>
#include <iomanip>
#include <iterator>
#include <sstream>

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"
#include "tests/support/captured_response.h"
#include "tests/support/ring_state.h"

namespace swimscope::products {
namespace {

using namespace std::chrono_literals;

/// A response in tests/vectors/loki, and its truth.
struct LokiCapture {
    explicit LokiCapture(const std::string& name)
        : view(test::loadCapturedResponse("loki/" + name + ".bin")) {
        const std::string path = std::string(SWIMSCOPE_VECTORS) + "/loki/" + name;
        std::ifstream truth(path + ".truth.txt");
        std::tm parts{};
        std::string line;
        truth >> std::get_time(&parts, "captured %Y-%m-%dT%H:%M:%SZ from") >> line;
        time = base::WallTime(std::chrono::seconds(timegm(&parts)));
        view.address = base::Endpoint::parse(line.substr(0, line.size() - 1) + ":7946").value();
        while (std::getline(truth, line) && line != "/memberlist:") {
            ringPage += line.starts_with("loki") ? line + "\n" : "";
        }

        view.tcpOnly = true;
        for (const poller::ViewRow& row : view.rows) {
            view.observer = row.identity->address() == view.address ? row.name() : view.observer;
        }
    }

    base::WallTime time;
    poller::MemberView view;
    std::string ringPage;
};

/// Feeds the captures as the responses of poll rounds for 25 seconds.
void pollCaptures(test::AnalyzerFixture& scenario, const std::vector<LokiCapture>& captures) {
    scenario.feed(WallClockSynced{captures.front().time});
    for (int round = 0; round < 6; ++round) {
        for (const LokiCapture& capture : captures) {
            auto view = std::make_shared<poller::MemberView>(capture.view);
            view->requestedAt = view->receivedAt = scenario.wait(1ms).now();
            scenario.feed(poller::FetchSucceeded{view});
        }
        scenario.pollRound({}).status();
        scenario.wait(round < 5 ? 5s : 0s);
    }
}

std::string formatRingPage(const RingStatus& ring) {
    std::ostringstream page;
    for (const RingRow& row : ring.rows) {
        page << row.entry.id << '\t' << row.state << '\t' << row.entry.address << '\t'
             << row.entry.zone;
        for (const std::time_t time : {row.entry.heartbeat, row.entry.registered}) {
            std::tm parts{};
            page << std::put_time(gmtime_r(&time, &parts), "\t%FT%TZ");
        }
        page << '\t' << row.entry.tokenCount << '\n';
    }
    return page.str();
}

TEST(LokiCaptures, RingAndFindingsMatchTheTruth) {
    const std::map<std::string, std::vector<std::string>> expected{
        {"monolithic-healthy", {}},
        {"scalable-healthy", {}},
        {"after-rollout", {}},
        {"slow-heartbeats", {}},
        {"one-killed", {"Instance down: loki-2 (2 of 3 ingesters healthy)"}},
        {"stopped-not-unregistered", {"Instance down: loki-2 (2 of 3 ingesters healthy)"}},
        {"address-reused", {"Instance down: loki-write-2 (2 of 3 ingesters healthy)"}},
        {"stuck-leaving",
         {"Instance stuck in LEAVING: loki-write-1 (1 of 2 ingesters healthy)",
          "Writes fail: 1 of 2 ingesters is unavailable"}},
        {"joining-and-wrong-ring-address", {"Unexpected ring address: loki-1"}},
    };
    for (const auto& [name, titles] : expected) {
        SCOPED_TRACE(name);
        test::AnalyzerFixture scenario;
        const LokiCapture capture(name);
        if (name == "stuck-leaving") {
            // Only write pods ran, and none of their rings identifies Loki.
            scenario.feed(ConfiguredAgent{.replicationFactor = 3,
                                          .replicationSetting = "common.replication_factor"});
        }
        pollCaptures(scenario, {capture});
        RingStatus ring = test::readRings(scenario.status()).at(0);
        if (name == "monolithic-healthy") {
            // Loki received another heartbeat between the response and the ring page.
            ring.rows.at(2).entry.heartbeat += 5;
        }
        EXPECT_EQ(formatRingPage(ring), capture.ringPage);
        EXPECT_EQ(scenario.findings().size(), titles.size()) << scenario.dump();
        for (const std::string& title : titles) {
            EXPECT_NE(scenario.dump().find(title), std::string::npos) << scenario.dump();
        }
        for (const MemberStatus& node : scenario.status().members) {
            EXPECT_EQ(node.productTags()->empty(), node.name().starts_with("loki-read"))
                << node.name();
        }
    }
}

TEST(LokiCaptures, PartitionHasNoDeadNodeInEitherOrder) {
    const LokiCapture majority("partition-majority");
    const LokiCapture minority("partition-minority");
    for (const auto& captures :
         {std::vector{majority, minority}, std::vector{minority, majority}}) {
        test::AnalyzerFixture scenario;
        pollCaptures(scenario, captures);
        EXPECT_EQ(scenario.status().members.size(), 3u);
        EXPECT_EQ(scenario.status().counts.dead, 0u);
        ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        EXPECT_TRUE(scenario.text(CauseCode::Partition).starts_with("Network partition"))
            << scenario.dump();
        const RingStatus ring = test::readRings(scenario.status()).at(0);
        EXPECT_EQ(ring.healthyCount(), 3u);
        EXPECT_EQ(ring.rows.at(0).outdatedCopies, std::vector{minority.view.observer});
        EXPECT_EQ(ring.rows.at(2).outdatedCopies, std::vector{majority.view.observer});
    }
}

TEST(LokiCaptures, OwnershipIsPerZone) {
    for (const auto& [name, zones] :
         {std::pair("monolithic-healthy", 1), {"scalable-healthy", 3}}) {
        LokiCapture capture(name);
        test::AnalyzerFixture scenario;
        pollCaptures(scenario, {capture});
        double total = 0;
        const RingStatus ring = test::readRings(scenario.status()).at(0);
        for (const RingRow& row : ring.rows) {
            EXPECT_NEAR(row.entry.ownership / 1e6, zones / 3.0, 0.1);
            total += row.entry.ownership / 1e6;
        }
        EXPECT_NEAR(total, zones, 1e-5);
    }
}

}  // namespace
}  // namespace swimscope::products
