#include "engine/monitor/session/live/monitor/name_conflict_checker.h"

#include <list>

#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

class NameConflictCheck : public testing::Test {
protected:
    void SetUp() override {
        // Lets each claimant announce itself through the local node.
        laptop.settings.allowMerge = true;
        laptop.join();
        localAddress = laptop.all<events::SessionStarted>().back().address;
        laptop.cluster.runFor(20s);
        laptop.host.onAction = [this](const io::Action& action) {
            if (const auto* dial = std::get_if<io::OpenStream>(&action)) {
                dialedHosts.insert(dial->to.ip);
            }
        };
    }
    /// Starts a process that announces itself to the local node as `name`.
    Program& claim(const std::string& name, const base::Endpoint& address) {
        Program& program = programs.emplace_back("", "");
        program.address = address;
        program.start(laptop.cluster, name);
        program.submit(laptop.cluster, swim::Join{{localAddress.toString()}});
        return program;
    }
    void isolate(const Program& program) {
        for (const auto transport : {sim::Transport::Datagram, sim::Transport::Stream}) {
            ASSERT_TRUE(laptop.cluster.apply(sim::Block{{program.id}, transport}));
        }
    }
    static base::Endpoint makeAddress(std::size_t host) {
        return {base::IpAddress::v4(10, 8, 0, static_cast<std::uint8_t>(host)), kDefaultPort};
    }
    static bool hasDuplicate(const diagnosis::ClusterStatus& status) {
        return std::ranges::count(status.findings, diagnosis::CauseCode::DuplicateName,
                                  &diagnosis::Finding::cause) > 0;
    }
    std::size_t countStatuses(bool withDuplicate) const {
        return static_cast<std::size_t>(std::ranges::count_if(
            laptop.all<events::StatusEvaluated>(),
            [&](const auto& update) { return hasDuplicate(*update.status) == withDuplicate; }));
    }

    base::Endpoint localAddress;
    std::list<Program> programs;
    std::set<base::IpAddress> dialedHosts;
    Laptop laptop;
    const std::string member = sim::defaultHostName(2);
};

TEST_F(NameConflictCheck, ReportsADuplicateWhileBothProcessesRun) {
    claim(member, makeAddress(1));
    ASSERT_TRUE(laptop.await([this] { return hasDuplicate(laptop.host.status()); }));
    const diagnosis::Finding finding = laptop.host.status().findings.at(0);
    EXPECT_EQ(finding.text.english(), "Duplicate node name: " + member + " at " +
                                          laptop.cluster.addressOf(2).toString() + " and " +
                                          makeAddress(1).toString());
    laptop.host.records.clear();
    laptop.cluster.runFor(5min);
    EXPECT_EQ(countStatuses(/*withDuplicate=*/false), 0U);

    isolate(programs.back());
    EXPECT_TRUE(laptop.await([this] { return !hasDuplicate(laptop.host.status()); }, 2min));
}

TEST_F(NameConflictCheck, RestartAtANewAddressIsNoDuplicate) {
    ASSERT_TRUE(laptop.cluster.apply(sim::Kill{2}));
    claim(member, makeAddress(1));
    laptop.cluster.runFor(20s);
    EXPECT_FALSE(laptop.all<swim::NodeNameConflict>().empty());
    EXPECT_EQ(countStatuses(/*withDuplicate=*/true), 0U);
    EXPECT_FALSE(dialedHosts.contains(makeAddress(1).ip));
}

TEST_F(NameConflictCheck, ClaimOfAProcessThatHasExitedIsNoDuplicate) {
    const Program& program = claim(member, makeAddress(1));
    while (laptop.all<swim::NodeNameConflict>().empty() &&
           laptop.cluster.now().time_since_epoch() < 5min) {
        laptop.cluster.runFor(1ms);
    }
    isolate(program);
    laptop.cluster.runFor(2min);
    EXPECT_TRUE(dialedHosts.contains(makeAddress(1).ip));
    EXPECT_EQ(countStatuses(/*withDuplicate=*/true), 0U);
}

TEST_F(NameConflictCheck, ContactsALimitedNumberOfClaimedHosts) {
    std::size_t contacted = 0;
    for (std::size_t host = 1; host <= NameConflictChecker::kMaxHosts + 5; ++host) {
        const Program& program = claim(member, makeAddress(host));
        laptop.cluster.runFor(5s);
        isolate(program);
        laptop.cluster.runFor(5s);
        contacted += dialedHosts.count(program.address.ip);
    }
    EXPECT_EQ(contacted, NameConflictChecker::kMaxHosts);
}

}  // namespace
}  // namespace swimscope::session
