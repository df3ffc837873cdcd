#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"
#include "tests/support/scripted_peer.h"
#include "tests/support/securities.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using poller::FetchError;

/// A cluster of three nodes, in which the protocol checks reach a scripted peer.
class ProtocolMismatchTest : public testing::Test {
protected:
    void SetUp() override { m_scenario.pollRound(m_all).wait(5s); }

    std::vector<ProbeRequest> requestedChecks() {
        std::vector<ProbeRequest> requests = m_scenario.status().probeRequests;
        std::erase_if(requests, [](const ProbeRequest& request) {
            return request.probe != Probe::ProtocolCheck;
        });
        return requests;
    }
    void runChecks(test::ScriptedPeer& peer) {
        for (const ProbeRequest& request : requestedChecks()) {
            peer.events.clear();
            peer.command(1, poller::CheckEndpoint{.address = request.address.toString(),
                                                  .name = {},
                                                  .scope = poller::CheckScope::Protocol});
            peer.run();
            m_scenario.feed(poller::EndpointChecked{1, peer.checkResult()});
        }
    }
    /// Runs the checks against a member with the security settings `remote`.
    void runChecks(wire::Security local, wire::Security remote) {
        test::ScriptedPeer peer({}, std::move(local));
        test::FakeMember member;
        member.security = std::move(remote);
        member.attachTo(peer);
        runChecks(peer);
    }
    void runChecksAgainstHttpServer() {
        test::ScriptedPeer peer;
        peer.stream = [](const auto&) {
            return test::StreamResponse{base::toBytes("HTTP/1.1 400 Bad Request\r\n"), true, {}};
        };
        runChecks(peer);
    }
    void expectOnlyFinding(CauseCode cause, const std::vector<std::string>& nodes) {
        ASSERT_EQ(m_scenario.findings().size(), 1u) << m_scenario.dump();
        EXPECT_EQ(m_scenario.findings()[0].cause, cause) << m_scenario.dump();
        EXPECT_EQ(m_scenario.findings()[0].nodes, nodes);
    }

    const std::vector<std::string> m_all = test::memberNames("a", 3);
    test::AnalyzerFixture m_scenario;
};

TEST_F(ProtocolMismatchTest, ChecksOnceAndExpiresWhenTheNodeResponds) {
    m_scenario.feedNoResponse("a-03", FetchError::InvalidResponse);
    runChecksAgainstHttpServer();
    expectOnlyFinding(CauseCode::Http, {"a-03"});
    EXPECT_EQ(m_scenario.findings()[0].advice.english().find("Use the"), std::string::npos);
    m_scenario.wait(5s).feedNoResponse("a-03", FetchError::InvalidResponse);
    EXPECT_TRUE(requestedChecks().empty());
    m_scenario.wait(5s).pollRound(m_all);
    EXPECT_EQ(m_scenario.count(CauseCode::Http), 0u) << m_scenario.dump();
}

TEST_F(ProtocolMismatchTest, ChecksAgainWhenTheResponseChanges) {
    m_scenario.allowFindings({"dead a-03"});
    m_scenario.feedNoResponse("a-03", FetchError::InvalidResponse);
    runChecksAgainstHttpServer();
    m_scenario.wait(5s).feedNoResponse("a-03", FetchError::Closed);
    EXPECT_EQ(requestedChecks().size(), 1u);
    m_scenario.wait(5s).feedNoResponse("a-03", FetchError::Refused);
    EXPECT_TRUE(requestedChecks().empty());
    m_scenario.wait(20s).feedNoResponse("a-03", FetchError::Refused);
    m_scenario.pollRound({"a-01", "a-02"});
    EXPECT_EQ(m_scenario.count(CauseCode::Http), 0u) << m_scenario.dump();
}

TEST_F(ProtocolMismatchTest, NodeWithAnotherKeyIsNotDead) {
    for (int round = 0; round < 3; ++round) {
        m_scenario.wait(5s).pollRound(
            {"a-01", "a-02"}, [](test::ViewBuilder& view) { view.encrypted().dead("a-03"); });
        m_scenario.feedNoResponse("a-03", FetchError::KeyMismatch);
        runChecks(test::makeSecurity({test::testKey('k')}),
                  test::makeSecurity({test::testKey('x')}));
    }
    expectOnlyFinding(CauseCode::KeyMismatch, {"a-03"});
    EXPECT_EQ(m_scenario.findings()[0].severity, Severity::Warning);
}

TEST_F(ProtocolMismatchTest, KeyChangeIsNotConnectionLoss) {
    for (const std::string& name : m_all) {
        m_scenario.feedNoResponse(name, FetchError::KeyMismatch);
    }
    EXPECT_EQ(requestedChecks().size(), 1u);
    runChecks(test::makeSecurity({test::testKey('k')}), test::makeSecurity({test::testKey('x')}));
    expectOnlyFinding(CauseCode::WrongKey, m_all);
    m_scenario.wait(5s).pollRound(m_all);
    EXPECT_TRUE(m_scenario.findings().empty()) << m_scenario.dump();
}

TEST_F(ProtocolMismatchTest, MissingKeyIsNotAWrongKey) {
    for (const std::string& name : m_all) {
        m_scenario.feedNoResponse(name, FetchError::KeyMismatch);
    }
    runChecks({}, test::makeSecurity({test::testKey('x')}));
    expectOnlyFinding(CauseCode::NoKey, m_all);
}

TEST_F(ProtocolMismatchTest, EncryptedNodeAmongPlaintextNodes) {
    m_scenario.feedNoResponse("a-03", FetchError::KeyMismatch);
    runChecks({}, test::makeSecurity({test::testKey('x')}));
    expectOnlyFinding(CauseCode::PartlyEncrypted, {"a-03"});
}

TEST_F(ProtocolMismatchTest, IgnoredPlaintextNodeAmongEncryptedNodes) {
    for (int round = 0; round < 3; ++round) {
        m_scenario.wait(5s).pollRound(
            {"a-01", "a-02"}, [](test::ViewBuilder& view) { view.encrypted().dead("a-03"); });
        m_scenario.feedNoResponse("a-03", FetchError::InvalidResponse);
        runChecks(test::makeSecurity({test::testKey('k')}), {});
    }
    expectOnlyFinding(CauseCode::PartlyEncrypted, {"a-03"});
}

TEST_F(ProtocolMismatchTest, NodeWithALabel) {
    m_scenario.feedNoResponse("a-03", FetchError::Closed);
    runChecks({}, test::makeSecurity({}, "eu"));
    expectOnlyFinding(CauseCode::Label, {"a-03"});
    EXPECT_NE(m_scenario.findings()[0].advice.english().find("connection settings"),
              std::string::npos);
}

TEST_F(ProtocolMismatchTest, SeedWithALabelIsNotAlsoUnreachable) {
    const base::Endpoint seed = *base::Endpoint::parse("10.7.7.7:8946");
    for (int round = 0; round < 6; ++round) {
        m_scenario.wait(5s).feed(
            poller::FetchFailed{seed, {}, base::verbatim("closed"), FetchError::Closed});
        m_scenario.pollRound(m_all);
        runChecks({}, test::makeSecurity({}, "eu"));
    }
    expectOnlyFinding(CauseCode::Label, {seed.toString()});
}

}  // namespace
}  // namespace swimscope::diagnosis
