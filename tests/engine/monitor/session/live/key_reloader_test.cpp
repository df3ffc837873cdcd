#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <unistd.h>

#include "engine/node/swim/membership/member_table.h"
#include "tests/engine/monitor/session/live/session_harness.h"
#include "tests/support/simulated_host.h"

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;

/// A session with a key file, and a simulated cluster that rotates its key.
class KeyReloadTest : public testing::Test {
protected:
    ~KeyReloadTest() override { std::filesystem::remove(path); }

    sim::ClusterOptions makeOptions() const {
        sim::ClusterOptions options;
        options.nodes = 3;
        options.converged = true;
        options.inMemoryPushPull = false;
        options.security.keys = {oldKey};
        return options;
    }
    void start(AccessMode mode) {
        std::ofstream(path) << base::toHex(oldKey);
        LiveSettings settings = host.makeSettings(mode);
        settings.seeds = {cluster.addressOf(1).toString()};
        settings.keyFile = path;
        ASSERT_TRUE(host.start(settings));
        cluster.runFor(15s);
    }
    void appendNewKey() const { std::ofstream(path, std::ios::app) << "\n" << base::toHex(newKey); }
    void rotate(base::Duration stepTime) {
        for (const swim::Command& step : std::vector<swim::Command>{
                 swim::KeyAdd{newKey}, swim::KeyUse{newKey}, swim::KeyRemove{oldKey}}) {
            for (sim::HostId id = 1; id <= cluster.size(); ++id) {
                cluster.sendCommand(id, step);
            }
            cluster.runFor(stepTime);
        }
    }
    bool readsMemberListWithin(base::Duration time) {
        host.records.clear();
        cluster.runFor(time);
        return std::ranges::any_of(host.records, findEvent<poller::FetchSucceeded>);
    }
    std::ptrdiff_t countNotices(std::string_view start) const {
        return std::ranges::count_if(host.records, [start](const events::EventRecord& record) {
            const auto* notice = std::get_if<events::SessionNotice>(&record.event);
            return notice && notice->text.text().starts_with(start);
        });
    }

    base::Bytes oldKey = base::Bytes(32, 'o');
    base::Bytes newKey = base::Bytes(32, 'n');
    const std::string path = testing::TempDir() + "rotated-keys-" + std::to_string(::getpid());
    sim::Cluster cluster{makeOptions()};
    SimulatedHost host{cluster};
};

TEST_F(KeyReloadTest, ObserveModeFollowsARotation) {
    start(AccessMode::Observe);
    appendNewKey();
    rotate(3s);
    cluster.runFor(5s);
    EXPECT_EQ(countNotices("Loaded 1 new gossip key"), 1);
    EXPECT_TRUE(readsMemberListWithin(6s));
}

TEST_F(KeyReloadTest, FindingsNumberKeysAsInTheFile) {
    start(AccessMode::Observe);
    appendNewKey();
    for (sim::HostId id = 1; id <= cluster.size(); ++id) {
        cluster.sendCommand(id, swim::KeyAdd{newKey});
    }
    cluster.sendCommand(3, swim::KeyUse{newKey});
    cluster.runFor(4min);
    std::string evidence;
    for (const diagnosis::Finding& finding : host.status().findings) {
        for (const base::Phrase& line : finding.evidence) {
            evidence += line.english() + "\n";
        }
    }
    const std::string expected =
        "key #2 decrypts responses from " + cluster.node(3)->options().name;
    EXPECT_NE(evidence.find(expected), std::string::npos) << evidence;
}

TEST_F(KeyReloadTest, RecoversWhenTheFileIsUpdatedLate) {
    start(AccessMode::ObserveTcp);
    rotate(3s);
    ASSERT_FALSE(readsMemberListWithin(5min));
    appendNewKey();
    EXPECT_TRUE(readsMemberListWithin(kKeyReloadMax + 5s));
}

TEST_F(KeyReloadTest, BackoffRestartsWithEachRotation) {
    start(AccessMode::ObserveTcp);
    for (const base::Duration delay : std::vector<base::Duration>{5min, 2s, 5min, 1s, 4s}) {
        SCOPED_TRACE(delay / 1s);
        host.records.clear();
        rotate(10ms);
        const base::Instant timeout = cluster.now() + 5min;
        while (std::ranges::none_of(host.records, findEvent<poller::FetchFailed>)) {
            ASSERT_LT(cluster.now(), timeout);
            cluster.runFor(100ms);
        }
        cluster.runFor(delay);
        appendNewKey();
        // An interval that doubles exceeds the time since the first read by at most its minimum.
        EXPECT_TRUE(readsMemberListWithin(std::min(delay + kKeyReloadMin, kKeyReloadMax) + 3s));
        EXPECT_EQ(countNotices("Loaded 1 new gossip key"), 1);
        cluster.runFor(1min);
        oldKey = newKey;
        ++newKey[0];
    }
}

TEST_F(KeyReloadTest, LocalNodeStaysAMemberDuringARotation) {
    start(AccessMode::Join);
    appendNewKey();
    rotate(10s);
    for (int second = 0; second < 30; ++second) {
        const swim::MemberTable& table = cluster.node(1)->table();
        ASSERT_NE(table.find("swimscope"), swim::MemberTable::kNone);
        ASSERT_EQ(table.state(table.find("swimscope")), swim::State::Alive) << second;
        cluster.runFor(1s);
    }
}

TEST_F(KeyReloadTest, EmptyFileKeepsTheKeysAndIsReportedOnce) {
    start(AccessMode::ObserveTcp);
    std::ofstream(path).close();
    rotate(20s);
    EXPECT_EQ(countNotices("Cannot reload the gossip keys"), 1);
    for (sim::HostId id = 1; id <= cluster.size(); ++id) {
        cluster.sendCommand(id, swim::KeyAdd{oldKey});
        cluster.sendCommand(id, swim::KeyUse{oldKey});
    }
    EXPECT_TRUE(readsMemberListWithin(5min));
}

}  // namespace
}  // namespace swimscope::session
