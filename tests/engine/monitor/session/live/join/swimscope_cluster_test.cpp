// Clusters that Swimscope nodes have formed, in which they are ordinary members.

#include <deque>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/node/app_protocols/member_role.h"
#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

class SwimscopeCluster : public testing::Test {
protected:
    using Fault = SetFaultCommand::Fault;
    static constexpr sim::HostId kKilledHost = 4;

    struct Student {
        Student(sim::Cluster& network, std::uint64_t seed) : host(network, seed) {}
        std::string address() const {
            return base::Endpoint{*host.address(), kDefaultPort}.toString();
        }
        /// Returns the titles of the active findings, one per line.
        std::string findings() const {
            std::string titles;
            for (const diagnosis::Finding& finding : host.status().findings) {
                titles += finding.text.english() + "\n";
            }
            return titles;
        }
        diagnosis::Verdict verdictOf(const std::string& name) const {
            const diagnosis::MemberStatus* member = host.status().find(name);
            return member != nullptr ? member->verdict() : diagnosis::Verdict::Unknown;
        }
        template <typename Event>
        Event last() const {
            Event found;
            for (const events::EventRecord& record : host.records) {
                if (const Event* event = findEvent<Event>(record)) {
                    found = *event;
                }
            }
            return found;
        }
        StateKind state() const { return last<events::ConnectionState>().kind; }

        SimulatedHost host;
    };

    /// Starts a node on a host of its own. It joins through the first one, if there is one.
    Student& start(const std::string& name, LiveSettings settings = {}) {
        settings.mode = AccessMode::Join;
        settings.name = name;
        if (!students.empty() && settings.seeds.empty()) {
            settings.seeds = {students.front().address()};
        }
        Student& student = students.emplace_back(network, students.size() + 1);
        student.host.setAddress(
            base::IpAddress::v4(10, 8, 0, static_cast<std::uint8_t>(100 + students.size())));
        EXPECT_TRUE(student.host.start(settings));
        network.runFor(5s);
        return student;
    }
    void startClass() {
        for (const char* name : {"teacher", "ana", "bo"}) {
            start(name);
        }
        network.runFor(20s);
        expectHealthy();
    }
    void expectHealthy() {
        for (const Student& student : students) {
            EXPECT_EQ(student.state(), StateKind::Joined);
            EXPECT_EQ(student.host.status().headline.health, diagnosis::Health::Healthy)
                << student.host.status().headline.text.english();
        }
    }
    bool execute(Student& student, SessionCommand command) {
        student.host.submit(std::move(command));
        network.runFor(1s);
        return student.last<swim::CommandResult>().ok;
    }
    /// A closed port of a SimulatedHost is silent, so a killed host refuses its connections.
    void crash(Student& student) {
        if (network.node(kKilledHost) != nullptr) {
            EXPECT_TRUE(network.apply(sim::Kill{kKilledHost}));
        }
        network.forwardPort({*student.host.address(), kDefaultPort}, kKilledHost);
        EXPECT_TRUE(execute(student, SetFaultCommand{Fault::Crash}));
    }
    static void expectFinding(const Student& student, const std::string& text) {
        EXPECT_TRUE(student.findings().contains(text))
            << "expected " << text << " in:\n"
            << student.findings() << student.host.status().headline.text.english();
    }

    Laptop world;
    sim::Cluster& network = world.cluster;
    std::deque<Student> students;
};

TEST_F(SwimscopeCluster, EachNodeReportsACrashAndEndsTheIncidentAfterTheRestart) {
    startClass();
    for (const auto& [index, name] : {std::pair(2U, "bo"), std::pair(0U, "teacher")}) {
        SCOPED_TRACE(name);
        crash(students[index]);
        EXPECT_FALSE(execute(students[index], SendCommand{"ana", base::toBytes("late")}));
        // The second check follows the reaping of the entry.
        for (const base::Duration wait : {20s, 120s}) {
            network.runFor(wait);
            EXPECT_EQ(students[index].state(), StateKind::Crashed);
            for (const Student& student : students) {
                expectFinding(student, std::string("Node down: ") + name);
            }
        }
        ASSERT_TRUE(execute(students[index], SetFaultCommand{Fault::None}));
        network.runFor(15s);
        EXPECT_EQ(students[1].verdictOf(name), diagnosis::Verdict::Alive);
        network.runFor(15min);
        expectHealthy();
    }
}

TEST_F(SwimscopeCluster, AFrozenNodeIsHungAndReturnsWhenItResumes) {
    startClass();
    for (const base::Duration frozen : {25s, 120s}) {
        ASSERT_TRUE(execute(students[2], SetFaultCommand{Fault::Freeze}));
        network.runFor(frozen);
        EXPECT_EQ(students[2].state(), StateKind::Frozen);
        expectFinding(students[0], "Node hung: bo");
        expectFinding(students[2], "Node hung: bo");
        ASSERT_TRUE(execute(students[2], SetFaultCommand{Fault::None}));
        network.runFor(15s);
        EXPECT_EQ(students[0].verdictOf("bo"), diagnosis::Verdict::Alive);
        EXPECT_TRUE(students[2].last<swim::PeerInputRejected>().reason.empty());
        network.runFor(15min);
        expectHealthy();
    }
}

TEST_F(SwimscopeCluster, AMessageToAFrozenNodeIsNotSummarizedAsASuccess) {
    startClass();
    ASSERT_TRUE(execute(students[2], SetFaultCommand{Fault::Freeze}));
    const swim::CommandId first = students[0].host.submit(SendCommand{"ana", base::toBytes("hi")});
    students[0].host.submit(
        SendCommand{.node = "bo", .payload = base::toBytes("hi"), .group = first});
    network.runFor(15s);
    EXPECT_EQ(events::formatMessageResult(*students[0].last<events::MessageRef>()).english(),
              "Sent to 2 of 2, but 1 may not have read it");
}

TEST_F(SwimscopeCluster, TheLastNodeReportsTheDeathsOfItsPeersAndAdmitsThemAgain) {
    startClass();
    crash(students[0]);
    crash(students[2]);
    const Student& ana = students[1];
    for (const base::Duration wait : {25s, 180s}) {
        network.runFor(wait);
        EXPECT_EQ(ana.state(), StateKind::Alone);
        for (const char* name : {"teacher", "bo"}) {
            EXPECT_EQ(ana.verdictOf(name), diagnosis::Verdict::Dead) << name;
            expectFinding(ana, std::string("Node down: ") + name);
        }
    }
    ASSERT_TRUE(execute(students[2], SetFaultCommand{Fault::None}));
    ASSERT_TRUE(execute(students[0], SetFaultCommand{Fault::None}));
    network.runFor(15min);
    expectHealthy();
}

TEST_F(SwimscopeCluster, ANodeThatIsCutOffDoesNotCallItsPeersDown) {
    startClass();
    students[2].host.setCutOff(true);
    network.runFor(1min);
    expectFinding(students[2], "Connection lost");
    EXPECT_FALSE(students[2].findings().contains("Node down")) << students[2].findings();
    expectFinding(students[0], "bo");
    students[2].host.setCutOff(false);
    network.runFor(15min);
    expectHealthy();
}

TEST_F(SwimscopeCluster, ACrashedNodeEndsItsSessionWithoutALeave) {
    startClass();
    crash(students[2]);
    students[2].host.finish();
    network.runFor(20s);
    EXPECT_TRUE(students[2].host.hasEnded());
    EXPECT_EQ(students[0].verdictOf("bo"), diagnosis::Verdict::Dead);
}

TEST_F(SwimscopeCluster, ANodeWithAnyMetadataRemainsASwimscopeNode) {
    Student& teacher = start("teacher");
    Student& ana = start("ana");
    ASSERT_TRUE(execute(teacher, SetMetaCommand{base::toBytes(R"({"seat":1})")}));
    ASSERT_TRUE(execute(ana, SetMetaCommand{base::Bytes{0x00, 0xff}}));
    // The third node has accepted no risk.
    const Student& bo = start("bo");
    EXPECT_EQ(bo.state(), StateKind::Joined);

    for (const bool isReliable : {true, false}) {
        SendCommand send{"bo", base::toBytes(isReliable ? "tcp" : "udp"), "text/plain", isReliable};
        send.envelope.reset();
        ASSERT_TRUE(execute(ana, send));
        EXPECT_EQ(bo.last<events::MessageRef>()->header->author, "ana");
    }
    ASSERT_TRUE(execute(teacher, BroadcastCommand{base::toBytes("all"), "", std::nullopt}));
    EXPECT_EQ(bo.last<events::MessageRef>()->header->author, "teacher");
    EXPECT_EQ(teacher.last<events::MessageRef>()->counts.total(), 2U);
}

TEST_F(SwimscopeCluster, AProgramInTheClusterReceivesNoEnvelope) {
    Program program("", "");
    Student& teacher = start("teacher");
    program.start(network);
    program.submit(network, swim::Join{{teacher.address()}});
    network.runFor(5s);
    LiveSettings consent;
    consent.acceptedRisks = events::listProgramRisks();
    Student& ana = start("ana", consent);

    SendCommand send{"program", base::toBytes("hello")};
    send.envelope.reset();
    ASSERT_TRUE(execute(ana, send));
    ASSERT_TRUE(execute(ana, BroadcastCommand{base::toBytes("hello"), "", std::nullopt}));
    EXPECT_EQ(Texts(program.messages.begin(), program.messages.end()), Texts{"hello"});
    network.runFor(1min);
    EXPECT_EQ(teacher.findings(), "");

    crash(ana);
    network.runFor(20s);
    expectFinding(teacher, "Node down: ana");
}

TEST_F(SwimscopeCluster, AVisitorInAProgramsClusterAcceptsNoFault) {
    world.join();
    for (const Fault fault : {Fault::Crash, Fault::Freeze}) {
        EXPECT_FALSE(world.execute(SetFaultCommand{fault}).ok);
    }
    EXPECT_TRUE(world.isJoined());
    EXPECT_FALSE(
        app_protocols::isInSwimscopeCluster(*world.host.status().find("laptop")->identity()));
}

TEST_F(SwimscopeCluster, AWindowIsAskedForItsNameAndACommandLineIsNot) {
    start("teacher");
    EXPECT_EQ(start("").state(), StateKind::Joined);
    LiveSettings window;
    window.joinConfirmation = JoinConfirmation::Products;
    Student& student = start("", window);
    const events::JoinPlan plan = *student.last<events::ConnectionState>().plan;
    EXPECT_EQ(plan.openRisks(), events::JoinRiskKinds{Risk::DefaultName});
    EXPECT_TRUE(plan.name.ends_with("-7946")) << plan.name;
    ASSERT_TRUE(execute(student, AcceptJoinCommand{.name = "ana"}));
    network.runFor(5s);
    EXPECT_EQ(students[0].verdictOf("ana"), diagnosis::Verdict::Alive);
}

}  // namespace
}  // namespace swimscope::session
