#include "engine/monitor/diagnosis/endpoint_diagnosis.h"

#include <gtest/gtest.h>

#include "engine/monitor/poller/doctor/endpoint_checker.h"
#include "engine/monitor/poller/limits.h"
#include "engine/products/products.h"
#include "tests/support/polled_cluster.h"
#include "tests/support/scripted_peer.h"
#include "tests/support/securities.h"
#include "tests/support/virtual_network.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::FakeMember;
using test::ScriptedPeer;
using test::StreamResponse;

constexpr const char* kAddress = "10.0.0.1:7946";

StreamResponse textReply(std::string_view text, bool close = true) {
    return {base::toBytes(text), close, {}};
}

StreamResponse hexReply(std::string_view hex) {
    StreamResponse answer;
    base::fromHex(hex, answer.bytes);
    answer.close = true;
    return answer;
}

std::string joinLines(const std::vector<base::Phrase>& lines) {
    std::string text;
    for (const std::string& line : base::english(lines)) {
        text += line + '\n';
    }
    return text;
}

std::optional<EndpointDiagnosis> diagnoseAt(ScriptedPeer& peer, std::string at = kAddress,
                                            std::string name = {}) {
    const auto check = peer.checkEndpoint(std::move(at), std::move(name));
    return check ? std::optional(diagnoseEndpoint(*check, products::all())) : std::nullopt;
}

std::string_view causeLabel(const std::optional<CauseCode>& cause) {
    return cause ? causeName(*cause) : "healthy";
}
constexpr std::optional<CauseCode> kHealthy = std::nullopt;

/// Expects a diagnosis with `cause` that has text, evidence and advice.
void expectComplete(const std::optional<EndpointDiagnosis>& finding,
                    std::optional<CauseCode> cause) {
    ASSERT_TRUE(finding);
    EXPECT_EQ(causeLabel(finding->cause), causeLabel(cause)) << finding->text.english() << '\n'
                                                             << joinLines(finding->evidence);
    EXPECT_EQ(finding->text.english().back(), '.');
    EXPECT_FALSE(finding->evidence.empty());
    EXPECT_FALSE(finding->advice.empty());
    EXPECT_LE(finding->bytes.size(), poller::kMaxEvidence);
}

bool mentions(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

TEST(EndpointDiagnosis, ReportsHealthyMember) {
    ScriptedPeer peer;
    FakeMember member;
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer, kAddress, "a");
    expectComplete(finding, kHealthy);
    EXPECT_TRUE(mentions(joinLines(finding->evidence), "ack received in"))
        << joinLines(finding->evidence);
    EXPECT_TRUE(finding->bytes.empty());
}

EndpointDiagnosis diagnoseForJoin(const FakeMember& member, std::optional<base::Endpoint> self) {
    poller::PollerOptions options;
    options.self = self;
    ScriptedPeer peer(options);
    member.attachTo(peer);
    return diagnoseEndpoint(*peer.checkEndpoint(kAddress, {}, /*checkInbound=*/true),
                            products::all());
}

TEST(EndpointDiagnosis, ChecksInboundReachabilityBeforeJoin) {
    const auto localAddress = base::Endpoint::parse("10.0.0.9:4000");
    FakeMember member;
    EndpointDiagnosis finding = diagnoseForJoin(member, localAddress);
    EXPECT_EQ(finding.inbound, InboundStatus::Open) << joinLines(finding.evidence);
    EXPECT_TRUE(finding.isHealthy());
    EXPECT_EQ(diagnoseForJoin(member, std::nullopt).inbound, InboundStatus::NotMeasured);

    member.canReachPoller = false;
    finding = diagnoseForJoin(member, localAddress);
    EXPECT_EQ(finding.inbound, InboundStatus::Closed);
    EXPECT_TRUE(finding.isHealthy()) << "the node can still be observed";
    EXPECT_TRUE(mentions(finding.joinAdvice.english(), "suspect it. Use Observe mode instead"));

    member.udp = false;
    finding = diagnoseForJoin(member, localAddress);
    EXPECT_EQ(finding.inbound, InboundStatus::Closed);
    expectComplete(finding, CauseCode::UdpBlocked);

    // If the member list cannot be fetched, inbound reachability is unknown too.
    member.security = test::makeSecurity({test::testKey('k')});
    EXPECT_EQ(diagnoseForJoin(member, localAddress).inbound, InboundStatus::NotMeasured);
}

TEST(EndpointDiagnosis, SkipsInboundCheckWhenNotJoining) {
    poller::PollerOptions options;
    options.self = base::Endpoint::parse("10.0.0.9:4000");
    ScriptedPeer peer(options);
    FakeMember member;
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    EXPECT_EQ(finding->inbound, InboundStatus::NotRequested);
    EXPECT_TRUE(finding->joinAdvice.empty());
    EXPECT_EQ(peer.poller.counters().indirectProbes, 0u);
}

TEST(EndpointDiagnosis, PingsByListedNameIfNameIsRequired) {
    ScriptedPeer peer;
    FakeMember member;
    member.answersEmptyNames = false;
    member.attachTo(peer);
    expectComplete(diagnoseAt(peer), kHealthy);
}

TEST(EndpointDiagnosis, ReportsUnknownHostName) {
    ScriptedPeer peer;
    expectComplete(diagnoseAt(peer, "nowhere.example:7946"), CauseCode::NameUnknown);
}

TEST(EndpointDiagnosis, SuspectsUnreadyPodsOnlyForAKubernetesName) {
    for (const std::string name : {"a.b.svc:7946", "a.b.svc.cluster.local", "a.svcs.example"}) {
        ScriptedPeer peer;
        EXPECT_EQ(mentions(diagnoseAt(peer, name)->advice.english(), "publishNotReadyAddresses"),
                  name != "a.svcs.example")
            << name;
    }
}

TEST(EndpointDiagnosis, ReportsInvalidAddress) {
    ScriptedPeer peer;
    expectComplete(diagnoseAt(peer, "10.0.0.1:seven"), CauseCode::NameUnknown);
}

TEST(EndpointDiagnosis, TriesAllResolvedAddresses) {
    ScriptedPeer peer;
    FakeMember member;
    member.table[0].address = "10.0.0.2:7946";
    member.attachTo(peer);
    peer.names["db"] = {*base::Endpoint::parse("10.0.0.1:7946"),
                        *base::Endpoint::parse("10.0.0.2:7946")};
    peer.dial = [](const base::Endpoint& to) {
        return to.toString() == "10.0.0.1:7946" ? "connection refused" : "";
    };
    const auto finding = diagnoseAt(peer, "db");
    expectComplete(finding, kHealthy);
    EXPECT_TRUE(mentions(joinLines(finding->evidence), "10.0.0.1:7946"))
        << joinLines(finding->evidence);
}

TEST(EndpointDiagnosis, ReportsRefusedConnection) {
    ScriptedPeer peer;
    peer.dial = [](const auto&) { return "Connection refused"; };
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::NothingListens);
    EXPECT_TRUE(mentions(joinLines(finding->evidence), "Connection refused"))
        << joinLines(finding->evidence);
}

TEST(EndpointDiagnosis, ReportsBlockedTcp) {
    ScriptedPeer peer;
    FakeMember member;
    member.attachTo(peer);
    peer.dial = [](const auto&) { return "connection refused"; };
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::TcpBlocked);
    EXPECT_TRUE(finding->responds);
}

TEST(EndpointDiagnosis, ReportsNoRoute) {
    ScriptedPeer peer;
    peer.dial = [](const auto&) { return "silence"; };
    expectComplete(diagnoseAt(peer), CauseCode::NoRoute);
    EXPECT_LE(peer.now - base::Instant{1h}, 11s) << "expected about one TCP timeout";
}

TEST(EndpointDiagnosis, ReportsHungProcess) {
    ScriptedPeer peer;
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::Hung);
    EXPECT_TRUE(finding->bytes.empty());
    EXPECT_LE(peer.now - base::Instant{1h}, 11s) << "expected about one TCP timeout";
}

TEST(EndpointDiagnosis, ReportsMissingLabel) {
    ScriptedPeer peer;
    FakeMember member;
    member.security.label = "eu";
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::Label);
    EXPECT_TRUE(mentions(finding->text.english(), "none is configured")) << finding->text.english();
}

TEST(EndpointDiagnosis, ReportsWrongLabel) {
    wire::Security local;
    local.label = "us";
    ScriptedPeer peer({}, std::move(local));
    FakeMember member;
    member.security.label = "eu";
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::Label);
    EXPECT_TRUE(mentions(finding->text.english(), "label 'us' does not match"))
        << finding->text.english();
}

TEST(EndpointDiagnosis, ReportsUnexpectedLabel) {
    wire::Security local;
    local.label = "us";
    ScriptedPeer peer({}, std::move(local));
    FakeMember member;
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::Label);
    EXPECT_TRUE(mentions(finding->text.english(), "does not use a label"))
        << finding->text.english();
}

TEST(EndpointDiagnosis, ClosingServerWithoutLabelSupportIsNotMemberlist) {
    for (const StreamResponse& answer :
         {StreamResponse{{}, true, {}}, StreamResponse{{}, false, "connection reset by peer"}}) {
        ScriptedPeer peer;
        peer.stream = [&](const auto&) { return answer; };
        const auto finding = diagnoseAt(peer);
        expectComplete(finding, CauseCode::NotMemberlist);
        EXPECT_FALSE(finding->responds);
    }
}

TEST(EndpointDiagnosis, BusyMemberIsNotLabelMismatch) {
    ScriptedPeer peer;
    FakeMember member;
    member.refusesPushPulls = true;
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::Busy);
    EXPECT_TRUE(mentions(finding->text.english(), "responds to pings")) << finding->text.english();
}

TEST(EndpointDiagnosis, ReportsMissingKeyWithEncryptionVersion) {
    for (const std::uint8_t protocol : {std::uint8_t{1}, std::uint8_t{2}}) {
        ScriptedPeer peer;
        FakeMember member;
        member.security = test::makeSecurity({test::testKey('k')}, "", protocol);
        member.attachTo(peer);
        const auto finding = diagnoseAt(peer);
        expectComplete(finding, CauseCode::NoKey);
        EXPECT_EQ(finding->bytes.front(), 0x0a);
        EXPECT_TRUE(mentions(finding->text.english(), protocol == 1 ? "version 0" : "version 1"))
            << finding->text.english();
    }
}

TEST(EndpointDiagnosis, ReportsMissingKeyFromPlaintextError) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) {
        return StreamResponse{wire::encoded(wire::Err{"remote state is not encrypted"}), true, {}};
    };
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::NoKey);
    EXPECT_TRUE(mentions(finding->text.english(), "remote state is not encrypted"));
}

TEST(EndpointDiagnosis, ReportsWrongKey) {
    ScriptedPeer peer({}, test::makeSecurity({test::testKey('x')}));
    FakeMember member;
    member.security = test::makeSecurity({test::testKey('k')});
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::WrongKey);
    EXPECT_EQ(finding->bytes.front(), 0x0a);
}

TEST(EndpointDiagnosis, DoesNotCountWrongKeys) {
    ScriptedPeer peer({}, test::makeSecurity({test::testKey('x'), test::testKey('y')}));
    FakeMember member;
    member.security = test::makeSecurity({test::testKey('k')});
    member.attachTo(peer);
    EXPECT_TRUE(diagnoseAt(peer)->text.english().starts_with("No configured gossip key matches"));
}

TEST(EndpointDiagnosis, ReportsUnencryptedCluster) {
    ScriptedPeer peer({}, test::makeSecurity({test::testKey('x')}));
    FakeMember member;
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::NotEncrypted);
    EXPECT_EQ(finding->bytes.front(), 0x0d);
}

TEST(EndpointDiagnosis, DetectsEncryptionRollout) {
    ScriptedPeer peer({}, test::makeSecurity({test::testKey('x')}));
    FakeMember member;
    member.security = test::makeSecurity({test::testKey('x')});
    member.security.verifyOutgoing = false;
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::PartlyEncrypted);
    EXPECT_TRUE(mentions(finding->text.english(), "only partly enabled"))
        << finding->text.english();
}

TEST(EndpointDiagnosis, DetectsHttpServerThatRepliesImmediately) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) {
        return textReply("HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n");
    };
    expectComplete(diagnoseAt(peer), CauseCode::Http);
}

TEST(EndpointDiagnosis, DetectsHttpServerThatWaitsForNewline) {
    ScriptedPeer peer;
    peer.stream = [](const base::Bytes& request) {
        return request.back() == '\n' ? textReply("HTTP/1.1 400 Bad Request\r\n\r\n")
                                      : StreamResponse{};
    };
    expectComplete(diagnoseAt(peer), CauseCode::Http);
}

TEST(EndpointDiagnosis, DetectsHttp2Server) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) { return hexReply("00000604000000000000030000006400"); };
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::Http);
    EXPECT_TRUE(mentions(finding->text.english(), "HTTP/2")) << finding->text.english();
}

TEST(EndpointDiagnosis, DoesNotBlameThePortAtWhichAlloyGossipsOverHttp) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) { return textReply("HTTP/1.1 400 Bad Request\r\n\r\n"); };
    poller::EndpointCheckResult check = *peer.checkEndpoint(kAddress, {}, /*checkInbound=*/false);
    check.address.port = 12345;
    const std::string advice = diagnoseEndpoint(check, products::all()).advice.english();
    EXPECT_TRUE(mentions(advice, "Grafana Alloy, which gossips over HTTP/2")) << advice;
}

TEST(EndpointDiagnosis, DetectsTlsAlert) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) { return hexReply("15030100020246"); };
    expectComplete(diagnoseAt(peer), CauseCode::Tls);
}

TEST(EndpointDiagnosis, DetectsClosingTlsServerByClientHello) {
    ScriptedPeer peer;
    peer.stream = [](const base::Bytes& request) {
        return request.front() == 0x16 ? hexReply("1603030054020000500303")
                                       : StreamResponse{{}, true, {}};
    };
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::Tls);
    EXPECT_EQ(finding->bytes.front(), 0x16);
}

TEST(EndpointDiagnosis, DetectsWaitingTlsServerByClientHello) {
    // Like Alertmanager's TLS server, the peer responds only to a TLS ClientHello.
    ScriptedPeer peer;
    peer.stream = [](const base::Bytes& request) {
        return request.front() == 0x16 ? hexReply("15030300020228") : StreamResponse{};
    };
    expectComplete(diagnoseAt(peer), CauseCode::Tls);
}

TEST(EndpointDiagnosis, DetectsDskitTransport) {
    ScriptedPeer peer;
    FakeMember member;
    peer.stream = [&](const base::Bytes& request) {
        if (request.front() != 0x02) {
            return StreamResponse{{}, true, {}};
        }
        return member.stream({request.begin() + 1, request.end()});
    };
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::OtherTransport);
    EXPECT_TRUE(finding->responds);
    EXPECT_TRUE(mentions(joinLines(finding->evidence), "prefix 0x02"))
        << joinLines(finding->evidence);
}

TEST(EndpointDiagnosis, ReportsBlockedUdp) {
    ScriptedPeer peer;
    FakeMember member;
    member.udp = false;
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::UdpBlocked);
    EXPECT_TRUE(mentions(joinLines(finding->evidence), "no ack (3 sent)"))
        << joinLines(finding->evidence);
}

TEST(EndpointDiagnosis, ReportsUnexpectedName) {
    ScriptedPeer peer;
    FakeMember member;
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer, kAddress, "b");
    expectComplete(finding, CauseCode::AnotherName);
    EXPECT_TRUE(mentions(finding->text.english(), "'a'")) << finding->text.english();
}

TEST(EndpointDiagnosis, ChecksNameOverTcpIfUdpIsBlocked) {
    ScriptedPeer peer;
    FakeMember member;
    member.udp = false;
    member.attachTo(peer);
    expectComplete(diagnoseAt(peer, kAddress, "b"), CauseCode::AnotherName);
}

TEST(EndpointDiagnosis, ReportsVersionConflictWithCulprit) {
    ScriptedPeer peer;
    FakeMember member;
    member.table = {{"a", kAddress, wire::NodeState::Alive, {1, 5, 2, 2, 5, 4}},
                    {"b", "10.0.0.2:7946", wire::NodeState::Alive, {1, 5, 2, 2, 5, 5}},
                    {"plain", "10.0.0.3:7946", wire::NodeState::Alive, {1, 5, 2, 0, 0, 0}}};
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::VersionDiffers);
    EXPECT_TRUE(mentions(finding->text.english(), "'plain'")) << finding->text.english();
}

TEST(EndpointDiagnosis, ReportsRejectedLocalVersions) {
    const base::Bytes plain{1, 5, 2, 0, 255, 0};
    const base::Bytes serf{1, 5, 2, 0, 255, 4};
    for (const base::Bytes& local : {plain, serf}) {
        ScriptedPeer peer;
        FakeMember member;
        member.table = {{"a", kAddress, wire::NodeState::Alive, {1, 5, 2, 2, 5, 4}}};
        member.attachTo(peer);
        poller::CheckEndpoint command{kAddress, {}};
        command.versions = local;
        peer.command(1, std::move(command));
        peer.run();
        const auto check = peer.checkResult();
        ASSERT_TRUE(check);
        const EndpointDiagnosis finding = diagnoseEndpoint(*check, products::all());
        EXPECT_EQ(finding.cause == CauseCode::VersionDiffers, local == plain);
        EXPECT_EQ(preventsJoin(finding), local == plain) << finding.text.english();
    }
}

TEST(EndpointDiagnosis, ReportsUnknownProtocol) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) { return hexReply("deadbeef0badf00d"); };
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::NotMemberlist);
    EXPECT_EQ(base::toHex(finding->bytes), "deadbeef0badf00d");
}

TEST(EndpointDiagnosis, QuotesServerBanner) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) { return textReply("SSH-2.0-OpenSSH_9.6\r\n", /*close=*/false); };
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::NotMemberlist);
    EXPECT_TRUE(mentions(finding->text.english(), "SSH-2.0")) << finding->text.english();
}

TEST(EndpointDiagnosis, ReportsTruncatedResponse) {
    ScriptedPeer peer;
    FakeMember member;
    peer.stream = [&](const auto&) {
        base::Bytes whole = member.encodeState();
        whole.resize(whole.size() / 2);
        return StreamResponse{whole, true, {}};
    };
    expectComplete(diagnoseAt(peer), CauseCode::BrokenOff);
}

/// Diagnoses a node that acks pings and sends `response` to the first push/pull after `delay`.
std::optional<EndpointDiagnosis> diagnoseSlowNode(const FakeMember& member,
                                                  const base::Bytes& response,
                                                  base::Duration delay) {
    ScriptedPeer peer({}, test::makeSecurity(member.security.keyring.keys()));
    member.attachTo(peer);
    peer.stream = [&](const base::Bytes& request) {
        return peer.streams == 1 ? StreamResponse{} : member.stream(request);
    };
    peer.command(1, poller::CheckEndpoint{kAddress, {}});
    const base::Instant respondAt = peer.now + delay;
    peer.run(delay);
    peer.now = respondAt;
    peer.poller.streamData(peer.now, io::ExchangeId{1}, response);
    // Any command makes the peer collect the poller's output.
    peer.command(2, poller::PollMembers{});
    peer.run();
    const auto check = peer.checkResult();
    return check ? std::optional(diagnoseEndpoint(*check, products::all())) : std::nullopt;
}

TEST(EndpointDiagnosis, WaitsAsLongAsMemberlistForARunningNode) {
    const FakeMember member;
    expectComplete(diagnoseSlowNode(member, member.encodeState(), 9s), kHealthy);
    EXPECT_FALSE(diagnoseSlowNode(member, member.encodeState(), 11s).value().isHealthy());
}

TEST(EndpointDiagnosis, RepeatsThePushPullOnceForANodeThatAcksOnlyOverTcp) {
    for (const bool isSecondAnswered : {true, false}) {
        FakeMember member;
        member.udp = false;
        ScriptedPeer peer;
        member.attachTo(peer);
        peer.stream = [&](const base::Bytes& request) {
            const bool isSilent = peer.streams == 1 || (peer.streams == 3 && !isSecondAnswered);
            return isSilent ? StreamResponse{} : member.stream(request);
        };
        const auto finding = diagnoseAt(peer);
        ASSERT_TRUE(finding);
        EXPECT_EQ(finding->cause == CauseCode::UdpBlocked, isSecondAnswered);
        EXPECT_TRUE(isSecondAnswered || peer.streams == 3);
    }
}

/// Returns the push/pull of the node "a", whose list also has `departed` nodes of 500 bytes.
base::Bytes encodeLargeState(std::size_t departed, std::size_t userStateBytes) {
    const base::Endpoint address = *base::Endpoint::parse(kAddress);
    const base::Bytes versions{1, 5, 2, 0, 0, 0};
    const base::Bytes meta(430, 'm');
    std::vector<std::string> names{"a"};
    for (std::size_t i = 0; i < departed; ++i) {
        names.push_back("w" + std::to_string(i));
    }
    std::vector<wire::PushNodeState> nodes;
    for (const std::string& name : names) {
        wire::PushNodeState& node = nodes.emplace_back();
        node.name = name;
        node.addr = address.ip.bytes();
        node.port = address.port;
        node.vsn = versions;
        if (name != "a") {
            node.meta = meta;
            node.state = static_cast<std::int64_t>(wire::NodeState::Left);
        }
    }
    return wire::encodePushPull(/*join=*/false, nodes, base::Bytes(userStateBytes));
}

TEST(EndpointDiagnosis, NamesWhatFillsAnEncryptedPushPull) {
    FakeMember member;
    member.security = test::makeSecurity({test::testKey('A')});
    const auto expectText = [&member](std::size_t departed, std::size_t userStateBytes,
                                      std::string_view text) {
        const auto finding = diagnoseSlowNode(
            member, member.sealMessage(encodeLargeState(departed, userStateBytes)), 4s);
        expectComplete(finding, CauseCode::LargeState);
        EXPECT_TRUE(finding.value().text.english().starts_with(text)) << finding->text.english();
        EXPECT_EQ(mentions(finding.value().advice.english(), "0.3.1"), departed > 0);
    };
    expectText(0, 13u << 20, "Push/pull near the 20 MiB limit: mostly application data.");
    expectText(45'000, 0, "Push/pull above the 20 MiB limit: mostly the member list.");
    expectComplete(diagnoseSlowNode(member, member.sealMessage(encodeLargeState(0, 11u << 20)), 0s),
                   kHealthy);
}

TEST(EndpointDiagnosis, LargePlaintextStateIsNoFaultButNeedsAction) {
    const base::Bytes state = encodeLargeState(0, 21u << 20);
    for (const base::Bytes& response : {state, wire::compressStream(state)}) {
        const auto finding = diagnoseSlowNode(FakeMember(), response, 0s);
        expectComplete(finding, kHealthy);
        EXPECT_TRUE(
            finding.value().text.english().starts_with("Application data above the 20 MiB"));
        EXPECT_FALSE(mentions(finding.value().advice.english(), "No action"));
    }
}

TEST(EndpointDiagnosis, BlamesNoPartOfAStateThatItCannotRead) {
    FakeMember member;
    member.security = test::makeSecurity({test::testKey('A')});
    const auto finding = diagnoseSlowNode(member, hexReply("0a0400000001").bytes, 4s);
    expectComplete(finding, CauseCode::BrokenOff);
    EXPECT_TRUE(mentions(finding.value().text.english(), "20 MiB"));
    EXPECT_TRUE(mentions(finding.value().advice.english(), "member list"));
    EXPECT_TRUE(mentions(finding.value().advice.english(), "application's data"));
}

TEST(EndpointDiagnosis, OneLateCloseDoesNotProveALabel) {
    for (std::size_t paused = 1; paused <= 6; ++paused) {
        ScriptedPeer peer;
        peer.stream = [&](const base::Bytes& request) {
            const bool isPaused = peer.streams == paused && request.size() <= 2;
            return StreamResponse{{}, /*close=*/!isPaused, {}};
        };
        SCOPED_TRACE(paused);
        expectComplete(diagnoseAt(peer), CauseCode::NotMemberlist);
    }
}

TEST(EndpointDiagnosis, TimesOutOnStalledMemberList) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) {
        StreamResponse answer = hexReply("0683a44a6f696ec2a54e6f646573");
        answer.close = false;
        return answer;
    };
    expectComplete(diagnoseAt(peer), CauseCode::BrokenOff);
    EXPECT_LE(peer.now - base::Instant{1h}, 11s) << "expected about one TCP timeout";
}

TEST(EndpointDiagnosis, ReportsLocalFirewallForAnyTcpResult) {
    for (const char* dialResult : {"connection refused", "silence", ""}) {
        ScriptedPeer peer;
        FakeMember member;
        member.attachTo(peer);
        peer.dial = [&](const auto&) { return dialResult; };
        peer.datagramError = {io::Failure::Forbidden, base::verbatim("Operation not permitted")};
        expectComplete(diagnoseAt(peer), CauseCode::LocalFirewall);
    }
}

TEST(EndpointDiagnosis, ReportsNoLocalNetwork) {
    ScriptedPeer peer;
    peer.dial = [](const auto&) { return "Network is unreachable"; };
    peer.dialFailure = io::Failure::NoNetwork;
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::NoRoute);
    EXPECT_TRUE(mentions(finding->text.english(), "No route from this host"))
        << finding->text.english();
}

EndpointDiagnosis diagnoseNode(ScriptedPeer& peer) {
    peer.events.clear();
    peer.command(1, poller::CheckEndpoint{
                        .address = kAddress, .name = {}, .scope = poller::CheckScope::Node});
    peer.run();
    return diagnoseEndpoint(*peer.checkResult(), products::all());
}

bool hasCandidate(const EndpointDiagnosis& finding, CauseCode cause) {
    return std::ranges::count(finding.candidates, cause, &Candidate::cause) == 1;
}

TEST(EndpointDiagnosis, HealthyNodeListsWhatWasChecked) {
    ScriptedPeer peer;
    FakeMember member;
    member.attachTo(peer);
    expectComplete(diagnoseNode(peer), CauseCode::Isolated);
    member.table.push_back({"b", "10.0.0.2:7946"});
    const EndpointDiagnosis finding = diagnoseNode(peer);
    expectComplete(finding, kHealthy);
    EXPECT_TRUE(mentions(finding.advice.english(), "large packets to the node and advertised"));
}

TEST(EndpointDiagnosis, PathFaultsAreNotFdExhaustion) {
    ScriptedPeer peer;
    const FakeMember member;
    peer.datagram = [&](const auto&, const base::Bytes& bytes) {
        return bytes.size() > 1252 ? std::vector<base::Bytes>() : member.datagram(bytes);
    };
    const EndpointDiagnosis limited = diagnoseNode(peer);
    expectComplete(limited, CauseCode::Mtu);
    EXPECT_TRUE(mentions(limited.text.english(), "1280")) << limited.text.english();

    int count = 0;
    peer.datagram = [&](const auto&, const base::Bytes& bytes) {
        return ++count % 3 == 0 ? std::vector<base::Bytes>() : member.datagram(bytes);
    };
    expectComplete(diagnoseNode(peer), CauseCode::PacketLoss);
}

TEST(EndpointDiagnosis, ComparesAdvertisedAddressWithThoseOfPeers) {
    ScriptedPeer peer;
    FakeMember member;
    member.table = {{"a", "172.17.0.1:7946"}, {"b", "10.0.0.2:7946"}};
    member.attachTo(peer);
    FakeMember other;
    other.name = "b";
    peer.stream = [&](const base::Bytes& request) {
        return (peer.lastDialed.toString() == kAddress ? member : other).stream(request);
    };
    peer.dial = [](const base::Endpoint& to) {
        return to.ip.toString() == "172.17.0.1" ? "silence" : "";
    };
    expectComplete(diagnoseNode(peer), CauseCode::BadAdvertiseAddress);
    peer.dial = [](const base::Endpoint& to) { return to.toString() == kAddress ? "" : "silence"; };
    expectComplete(diagnoseNode(peer), CauseCode::BehindNat);
}

TEST(EndpointDiagnosis, SilentTcpWithUdpAcksIsFdExhaustion) {
    ScriptedPeer peer;
    FakeMember member;
    member.attachTo(peer);
    peer.stream = [](const auto&) { return StreamResponse{}; };
    const EndpointDiagnosis finding = diagnoseNode(peer);
    expectComplete(finding, CauseCode::FdExhaustion);
    EXPECT_TRUE(finding.responds);
}

TEST(EndpointDiagnosis, OnlyTcpAcksIsStalledGossipOrMtu) {
    ScriptedPeer peer;
    FakeMember member;
    peer.stream = [&](const base::Bytes& request) {
        return request.front() == 0 ? member.stream(request) : StreamResponse{};
    };
    const EndpointDiagnosis finding = diagnoseNode(peer);
    expectComplete(finding, CauseCode::Unresponsive);
    EXPECT_TRUE(hasCandidate(finding, CauseCode::GossipStalled));
    EXPECT_TRUE(hasCandidate(finding, CauseCode::Mtu));
    EXPECT_FALSE(hasCandidate(finding, CauseCode::Hung));
}

TEST(EndpointDiagnosis, RpcPortAdvisesGossipPort) {
    for (const char* at : {"10.0.0.1:7373", "10.0.0.1:8300", "10.0.0.1:8400", "10.0.0.1:4647"}) {
        ScriptedPeer peer;
        peer.stream = [](const auto&) { return StreamResponse{{}, true, {}}; };
        const auto finding = diagnoseAt(peer, at);
        expectComplete(finding, CauseCode::RpcPort);
        EXPECT_TRUE(mentions(finding->advice.english(), "gossip port"));
    }
}

TEST(EndpointDiagnosis, MemberOnRpcPortIsHealthy) {
    ScriptedPeer peer;
    FakeMember member;
    member.table[0].address = "10.0.0.1:7373";
    member.attachTo(peer);
    expectComplete(diagnoseAt(peer, "10.0.0.1:7373"), kHealthy);
}

TEST(EndpointDiagnosis, FindsAcceptedSecondaryKey) {
    ScriptedPeer peer(
        {}, test::makeSecurity({test::testKey('x'), test::testKey('y'), test::testKey('k')}));
    FakeMember member;
    member.security = test::makeSecurity({test::testKey('k')});
    member.attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, CauseCode::KeyOrder);
    EXPECT_TRUE(mentions(finding->text.english(), "'a' accepts only key 3"))
        << finding->text.english();
}

/// A set of scripted members with separate or shared addresses.
struct Members {
    std::vector<FakeMember> all;

    void add(const std::string& name) {
        all.emplace_back();
        all.back().name = name;
    }
    /// Gives every member the same member list, with `addresses` assigned in order.
    void list(const std::vector<std::string>& addresses) {
        std::vector<FakeMember::Entry> table;
        for (std::size_t i = 0; i < all.size(); ++i) {
            table.push_back({all[i].name, addresses[i]});
        }
        for (FakeMember& item : all) {
            item.table = table;
        }
    }
};

TEST(EndpointDiagnosis, ReportsSwappedAddresses) {
    ScriptedPeer peer;
    Members members;
    members.add("a");
    members.add("b");
    members.list({"10.0.0.2:7946", "10.0.0.1:7946"});
    const auto at = [&](const base::Endpoint& to) -> FakeMember& {
        return members.all[to.toString() == kAddress ? 0 : 1];
    };
    peer.stream = [&](const base::Bytes& request) { return at(peer.lastDialed).stream(request); };
    peer.datagram = [&](const auto& to, const base::Bytes& bytes) {
        return at(to).datagram(bytes);
    };
    for (const char* expected : {"", "a", "b"}) {
        peer.events.clear();
        const auto finding = diagnoseAt(peer, kAddress, expected);
        expectComplete(finding, CauseCode::SwappedAddresses);
        EXPECT_EQ(finding->node, "a");
        EXPECT_TRUE(mentions(finding->advice.english(), "Swap")) << finding->advice.english();
    }
}

/// Diagnoses an address that routes each new connection to the next of three members.
std::optional<EndpointDiagnosis> diagnoseBehindBalancer(const std::vector<std::string>& addresses) {
    ScriptedPeer peer;
    Members members;
    for (const char* name : {"a", "b", "c"}) {
        members.add(name);
    }
    members.list(addresses);
    peer.stream = [&](const base::Bytes& request) {
        return members.all[peer.streams % members.all.size()].stream(request);
    };
    return diagnoseAt(peer);
}

TEST(EndpointDiagnosis, DetectsLoadBalancer) {
    expectComplete(diagnoseBehindBalancer({"10.0.1.1:7946", "10.0.1.2:7946", "10.0.1.3:7946"}),
                   CauseCode::LoadBalancer);
}

TEST(EndpointDiagnosis, NamesMembersWithDuplicateAddress) {
    const auto finding = diagnoseBehindBalancer({kAddress, kAddress, "10.0.1.3:7946"});
    expectComplete(finding, CauseCode::DuplicateAddress);
    EXPECT_TRUE(mentions(finding->text.english(), "'a'") &&
                mentions(finding->text.english(), "'b'"))
        << finding->text.english();
}

TEST(EndpointDiagnosis, ForwardedPortIsHealthy) {
    ScriptedPeer peer;
    Members members;
    for (const char* name : {"b", "c", "a"}) {
        members.add(name);
    }
    members.list({"10.0.1.1:7946", "10.0.1.2:7946", "10.0.1.3:7946"});
    members.all.back().attachTo(peer);
    const auto finding = diagnoseAt(peer);
    expectComplete(finding, kHealthy);
    EXPECT_EQ(finding->node, "a");
}

/// Diagnoses a real swim node instead of a scripted peer.
std::optional<CauseCode> diagnoseRealNode(test::HostConfig plan, wire::Security local) {
    test::VirtualNetwork network;
    plan.name = "real";
    plan.address = base::Endpoint::parse(kAddress);
    test::Host& host = network.add(plan);
    ScriptedPeer peer({}, std::move(local));
    const base::Endpoint localAddress = *base::Endpoint::parse("192.0.2.1:7946");
    peer.stream = [&](const base::Bytes& request) {
        if (request == base::Bytes{0xf4, 0x01, 0x01}) {
            return StreamResponse{{}, true, {}};
        }
        const bool labelOnly =
            request.front() == 0xf4 && (request.size() < 2 || request.size() == 2u + request[1]);
        return labelOnly ? StreamResponse{}
                         : StreamResponse{network.exchange(host, localAddress, request), true, {}};
    };
    peer.datagram = [&](const auto&, const base::Bytes& bytes) {
        std::vector<base::Bytes> back;
        network.onPacket = [&](const base::Endpoint&, const base::Endpoint& to,
                               base::BytesView sent) {
            if (to == localAddress) {
                back.push_back(base::toBytes(sent));
            }
        };
        network.inject(host, localAddress, bytes);
        network.onPacket = nullptr;
        return back;
    };
    const auto finding = diagnoseAt(peer, kAddress, "real");
    EXPECT_EQ(host.node->liveCount(), 1u) << "the diagnosis must not join the cluster";
    return finding ? finding->cause : CauseCode::Unreachable;
}

TEST(EndpointDiagnosis, DiagnosesRealNodes) {
    test::HostConfig plain;
    test::HostConfig encrypted;
    encrypted.keys = {test::testKey('k')};
    test::HostConfig labeled;
    labeled.label = "eu";
    EXPECT_EQ(diagnoseRealNode(plain, {}), kHealthy);
    EXPECT_EQ(diagnoseRealNode(encrypted, test::makeSecurity({test::testKey('k')})), kHealthy);
    EXPECT_EQ(diagnoseRealNode(encrypted, {}), CauseCode::NoKey);
    EXPECT_EQ(diagnoseRealNode(encrypted, test::makeSecurity({test::testKey('x')})),
              CauseCode::WrongKey);
    EXPECT_EQ(diagnoseRealNode(plain, test::makeSecurity({test::testKey('x')})),
              CauseCode::NotEncrypted);
    EXPECT_EQ(diagnoseRealNode(labeled, {}), CauseCode::Label);
    EXPECT_EQ(diagnoseRealNode(labeled, test::makeSecurity({}, "us")), CauseCode::Label);
    EXPECT_EQ(diagnoseRealNode(plain, test::makeSecurity({}, "us")), CauseCode::Label);
    EXPECT_EQ(diagnoseRealNode(labeled, test::makeSecurity({}, "eu")), kHealthy);
}

/// Diagnoses a simulated host after applying `injectFault`.
std::optional<CauseCode> diagnoseSimulatedHost(
    const std::function<void(sim::Cluster&)>& injectFault) {
    test::PolledCluster polled(test::convergedCluster(3));
    injectFault(polled.cluster);
    polled.run(poller::CheckEndpoint{polled.addressOf(sim::HostId{2}), ""});
    const auto results = polled.all<poller::EndpointChecked>();
    EXPECT_EQ(results.size(), 1u);
    return results.empty() ? CauseCode::Unreachable
                           : diagnoseEndpoint(*results[0].result, products::all()).cause;
}

TEST(EndpointDiagnosis, DiagnosesSimulatedHosts) {
    const sim::HostId host{2};
    EXPECT_EQ(diagnoseSimulatedHost([](sim::Cluster&) {}), kHealthy);
    EXPECT_EQ(diagnoseSimulatedHost(
                  [&](sim::Cluster& cluster) { EXPECT_TRUE(cluster.apply(sim::Kill{host})); }),
              CauseCode::NothingListens);
    EXPECT_EQ(diagnoseSimulatedHost(
                  [&](sim::Cluster& cluster) { EXPECT_TRUE(cluster.apply(sim::Pause{host})); }),
              CauseCode::Hung);
}

TEST(EndpointDiagnosis, EchoServerIsNotAMemberlistNode) {
    ScriptedPeer peer;
    peer.stream = [](const base::Bytes& request) { return StreamResponse{request, true, {}}; };
    expectComplete(diagnoseAt(peer), CauseCode::NotMemberlist);
}

TEST(EndpointDiagnosis, DoesNotBlameTheLocalFirewallForABroadcastAddress) {
    ScriptedPeer peer;
    peer.dial = [](const auto&) { return "Network is unreachable"; };
    peer.dialFailure = io::Failure::NoNetwork;
    peer.datagramError = {io::Failure::Forbidden, base::verbatim("Permission denied")};
    expectComplete(diagnoseAt(peer), CauseCode::NoRoute);
}

}  // namespace
}  // namespace swimscope::diagnosis
