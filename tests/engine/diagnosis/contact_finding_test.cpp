#include <gtest/gtest.h>

#include "engine/watch/doctor.h"
#include "engine/watch/limits.h"
#include "tests/support/node_pair.h"
#include "tests/support/scripted_peer.h"
#include "tests/support/securities.h"
#include "tests/support/watched_cluster.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::MemberScript;
using test::ScriptedPeer;
using test::StreamAnswer;

constexpr const char* kThere = "10.0.0.1:7946";

StreamAnswer says(std::string_view text, bool close = true) {
    return {base::toBytes(text), close, {}};
}

StreamAnswer saysHex(std::string_view hex) {
    StreamAnswer answer;
    base::fromHex(hex, answer.bytes);
    answer.close = true;
    return answer;
}

std::string textOf(const std::vector<base::Sentence>& lines) {
    std::string text;
    for (const std::string& line : base::english(lines)) {
        text += line + '\n';
    }
    return text;
}

std::optional<ContactFinding> findingAt(ScriptedPeer& peer, std::string at = kThere,
                                        std::string name = {}) {
    const auto chart = peer.examine(std::move(at), std::move(name));
    return chart ? std::optional(examine(*chart)) : std::nullopt;
}

std::string_view nameOf(const std::optional<CauseCode>& cause) {
    return cause ? causeName(*cause) : "healthy";
}
constexpr std::optional<CauseCode> kHealthy = std::nullopt;

/// It must come with everything a person needs.
void expectWhole(const std::optional<ContactFinding>& finding, std::optional<CauseCode> cause) {
    ASSERT_TRUE(finding);
    EXPECT_EQ(nameOf(finding->cause), nameOf(cause)) << finding->text.english() << '\n'
                                                     << textOf(finding->evidence);
    EXPECT_EQ(finding->text.english().back(), '.');
    EXPECT_FALSE(finding->evidence.empty());
    EXPECT_FALSE(finding->advice.empty());
    EXPECT_LE(finding->bytes.size(), watch::kMaxEvidence);
}

bool mentions(const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

TEST(ContactFinding, AHealthyMemberIsCalledSo) {
    ScriptedPeer peer;
    MemberScript member;
    member.play(peer);
    const auto finding = findingAt(peer, kThere, "a");
    expectWhole(finding, kHealthy);
    EXPECT_TRUE(mentions(textOf(finding->evidence), "ack after")) << textOf(finding->evidence);
    EXPECT_EQ(finding->bytes.front(), 0x06);
}

ContactFinding beforeJoining(const MemberScript& member, std::optional<base::Endpoint> self) {
    watch::Options options;
    options.self = self;
    ScriptedPeer peer(options);
    member.play(peer);
    return examine(*peer.examine(kThere, {}, /*back=*/true));
}

TEST(ContactFinding, WhoeverWouldJoinHearsWhetherItCanBePinged) {
    const auto us = base::Endpoint::parse("10.0.0.9:4000");
    MemberScript member;
    ContactFinding finding = beforeJoining(member, us);
    EXPECT_EQ(finding.wayBack, WayBack::Open) << textOf(finding.evidence);
    EXPECT_TRUE(finding.healthy());
    EXPECT_EQ(beforeJoining(member, std::nullopt).wayBack, WayBack::NotMeasured);

    member.reachesUs = false;
    finding = beforeJoining(member, us);
    EXPECT_EQ(finding.wayBack, WayBack::Closed);
    EXPECT_TRUE(finding.healthy()) << "it can be read as well as any other";
    EXPECT_TRUE(mentions(finding.joining.english(), "read the cluster instead"));

    member.udp = false;
    finding = beforeJoining(member, us);
    EXPECT_EQ(finding.wayBack, WayBack::Closed);
    expectWhole(finding, CauseCode::UdpBlocked);

    // Where nothing can be read nothing is known of the way back either.
    member.security = test::securityWith({test::testKey('k')});
    EXPECT_EQ(beforeJoining(member, us).wayBack, WayBack::NotMeasured);
}

TEST(ContactFinding, WhoOnlyReadsIsNotPinged) {
    watch::Options options;
    options.self = base::Endpoint::parse("10.0.0.9:4000");
    ScriptedPeer peer(options);
    MemberScript member;
    member.play(peer);
    const auto finding = findingAt(peer);
    EXPECT_EQ(finding->wayBack, WayBack::NotAsked);
    EXPECT_TRUE(finding->joining.empty());
    EXPECT_EQ(peer.watcher.counters().borrowed, 0u);
}

TEST(ContactFinding, AMemberThatWantsNamesIsPingedByTheNameItsTableGives) {
    ScriptedPeer peer;
    MemberScript member;
    member.answersEmptyNames = false;
    member.play(peer);
    expectWhole(findingAt(peer), kHealthy);
}

TEST(ContactFinding, AnUnknownHostName) {
    ScriptedPeer peer;
    expectWhole(findingAt(peer, "nowhere.example:7946"), CauseCode::NameUnknown);
}

TEST(ContactFinding, AnAddressThatIsNone) {
    ScriptedPeer peer;
    expectWhole(findingAt(peer, "10.0.0.1:seven"), CauseCode::NameUnknown);
}

TEST(ContactFinding, EveryAddressOfANameIsTried) {
    ScriptedPeer peer;
    MemberScript member;
    member.table[0].address = "10.0.0.2:7946";
    member.play(peer);
    peer.names["db"] = {*base::Endpoint::parse("10.0.0.1:7946"),
                        *base::Endpoint::parse("10.0.0.2:7946")};
    peer.dial = [](const base::Endpoint& to) {
        return to.toString() == "10.0.0.1:7946" ? "connection refused" : "";
    };
    const auto finding = findingAt(peer, "db");
    expectWhole(finding, kHealthy);
    EXPECT_TRUE(mentions(textOf(finding->evidence), "10.0.0.1:7946")) << textOf(finding->evidence);
}

TEST(ContactFinding, NothingListens) {
    ScriptedPeer peer;
    peer.dial = [](const auto&) { return "Connection refused"; };
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::NothingListens);
    EXPECT_TRUE(mentions(textOf(finding->evidence), "Connection refused"))
        << textOf(finding->evidence);
}

TEST(ContactFinding, NothingTakesTcpThoughPingsAreAnswered) {
    ScriptedPeer peer;
    MemberScript member;
    member.play(peer);
    peer.dial = [](const auto&) { return "connection refused"; };
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::TcpBlocked);
    EXPECT_TRUE(finding->answers);
}

TEST(ContactFinding, NoRoute) {
    ScriptedPeer peer;
    peer.dial = [](const auto&) { return "silence"; };
    expectWhole(findingAt(peer), CauseCode::NoRoute);
    EXPECT_LE(peer.now - base::Instant{1h}, 11s) << "about the stream's timeout";
}

TEST(ContactFinding, AcceptsAndStaysMute) {
    ScriptedPeer peer;
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::Hung);
    EXPECT_TRUE(finding->bytes.empty());
    EXPECT_LE(peer.now - base::Instant{1h}, 11s) << "about the stream's timeout";
}

TEST(ContactFinding, ALabelIsMissing) {
    ScriptedPeer peer;
    MemberScript member;
    member.security.label = "eu";
    member.play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::Label);
    EXPECT_TRUE(mentions(finding->text.english(), "we have none")) << finding->text.english();
}

TEST(ContactFinding, ALabelIsWrong) {
    wire::Security ours;
    ours.label = "us";
    ScriptedPeer peer({}, std::move(ours));
    MemberScript member;
    member.security.label = "eu";
    member.play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::Label);
    EXPECT_TRUE(mentions(finding->text.english(), "another label than 'us'"))
        << finding->text.english();
}

TEST(ContactFinding, ALabelIsOneTooMany) {
    wire::Security ours;
    ours.label = "us";
    ScriptedPeer peer({}, std::move(ours));
    MemberScript member;
    member.play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::Label);
    EXPECT_TRUE(mentions(finding->text.english(), "takes no label")) << finding->text.english();
}

TEST(ContactFinding, WhoClosesAndKnowsNoLabelsIsNoMember) {
    for (const StreamAnswer& answer :
         {StreamAnswer{{}, true, {}}, StreamAnswer{{}, false, "connection reset by peer"}}) {
        ScriptedPeer peer;
        peer.stream = [&](const auto&) { return answer; };
        const auto finding = findingAt(peer);
        expectWhole(finding, CauseCode::NotMemberlist);
        EXPECT_FALSE(finding->answers);
    }
}

TEST(ContactFinding, AMemberThatServesAsManyAsItCanIsNotALabel) {
    ScriptedPeer peer;
    MemberScript member;
    member.refusesPushPulls = true;
    member.play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::Busy);
    EXPECT_TRUE(mentions(finding->text.english(), "answers a ping")) << finding->text.english();
}

TEST(ContactFinding, TheClusterIsEncryptedAndTheVersionIsSeen) {
    for (const std::uint8_t protocol : {std::uint8_t{1}, std::uint8_t{2}}) {
        ScriptedPeer peer;
        MemberScript member;
        member.security = test::securityWith({test::testKey('k')}, "", protocol);
        member.play(peer);
        const auto finding = findingAt(peer);
        expectWhole(finding, CauseCode::NoKey);
        EXPECT_EQ(finding->bytes.front(), 0x0a);
        EXPECT_TRUE(mentions(finding->text.english(), protocol == 1 ? "version 0" : "version 1"))
            << finding->text.english();
    }
}

TEST(ContactFinding, EncryptionWantedAndAnsweredInTheClear) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) {
        return StreamAnswer{wire::encoded(wire::Err{"remote state is not encrypted"}), true, {}};
    };
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::NoKey);
    EXPECT_TRUE(mentions(finding->text.english(), "remote state is not encrypted"));
}

TEST(ContactFinding, OurKeyIsWrong) {
    ScriptedPeer peer({}, test::securityWith({test::testKey('x')}));
    MemberScript member;
    member.security = test::securityWith({test::testKey('k')});
    member.play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::WrongKey);
    EXPECT_EQ(finding->bytes.front(), 0x0a);
}

TEST(ContactFinding, TheClusterIsNotEncrypted) {
    ScriptedPeer peer({}, test::securityWith({test::testKey('x')}));
    MemberScript member;
    member.play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::NotEncrypted);
    EXPECT_EQ(finding->bytes.front(), 0x0d);
}

TEST(ContactFinding, ARolloutOfEncryptionIsSeen) {
    ScriptedPeer peer({}, test::securityWith({test::testKey('x')}));
    MemberScript member;
    member.security = test::securityWith({test::testKey('x')});
    member.security.verifyOutgoing = false;
    member.play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::PartlyEncrypted);
    EXPECT_TRUE(mentions(finding->text.english(), "rolled out")) << finding->text.english();
}

TEST(ContactFinding, AnHttpServerThatComplainsAtOnce) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) {
        return says("HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n");
    };
    expectWhole(findingAt(peer), CauseCode::Http);
}

TEST(ContactFinding, AnHttpServerThatWaitsForTheEndOfTheLine) {
    ScriptedPeer peer;
    peer.stream = [](const base::Bytes& told) {
        return told.back() == '\n' ? says("HTTP/1.1 400 Bad Request\r\n\r\n") : StreamAnswer{};
    };
    expectWhole(findingAt(peer), CauseCode::Http);
}

TEST(ContactFinding, AnHttp2Server) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) { return saysHex("00000604000000000000030000006400"); };
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::Http);
    EXPECT_TRUE(mentions(finding->text.english(), "HTTP/2")) << finding->text.english();
}

TEST(ContactFinding, ATlsServerThatSendsAnAlert) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) { return saysHex("15030100020246"); };
    expectWhole(findingAt(peer), CauseCode::Tls);
}

TEST(ContactFinding, ATlsServerThatOnlyClosesIsFoundByAHello) {
    ScriptedPeer peer;
    peer.stream = [](const base::Bytes& told) {
        return told.front() == 0x16 ? saysHex("1603030054020000500303")
                                    : StreamAnswer{{}, true, {}};
    };
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::Tls);
    EXPECT_EQ(finding->bytes.front(), 0x16);
}

TEST(ContactFinding, ATlsServerThatWaitsForAHelloIsGivenOne) {
    // Alertmanager's does.
    ScriptedPeer peer;
    peer.stream = [](const base::Bytes& told) {
        return told.front() == 0x16 ? saysHex("15030300020228") : StreamAnswer{};
    };
    expectWhole(findingAt(peer), CauseCode::Tls);
}

TEST(ContactFinding, DskitsTransport) {
    ScriptedPeer peer;
    MemberScript member;
    peer.stream = [&](const base::Bytes& told) {
        if (told.front() != 0x02) {
            return StreamAnswer{{}, true, {}};
        }
        return member.stream({told.begin() + 1, told.end()});
    };
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::OtherTransport);
    EXPECT_TRUE(finding->answers);
    EXPECT_TRUE(mentions(textOf(finding->evidence), "byte 02")) << textOf(finding->evidence);
}

TEST(ContactFinding, UdpIsBlocked) {
    ScriptedPeer peer;
    MemberScript member;
    member.udp = false;
    member.play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::UdpBlocked);
    EXPECT_TRUE(mentions(textOf(finding->evidence), "no ack to 3")) << textOf(finding->evidence);
}

TEST(ContactFinding, TheNameAtThatAddressIsAnother) {
    ScriptedPeer peer;
    MemberScript member;
    member.play(peer);
    const auto finding = findingAt(peer, kThere, "b");
    expectWhole(finding, CauseCode::AnotherName);
    EXPECT_TRUE(mentions(finding->text.english(), "'a'")) << finding->text.english();
}

TEST(ContactFinding, TheNameIsAskedForByStreamWhereUdpIsBlocked) {
    ScriptedPeer peer;
    MemberScript member;
    member.udp = false;
    member.play(peer);
    expectWhole(findingAt(peer, kThere, "b"), CauseCode::AnotherName);
}

TEST(ContactFinding, VersionsThatDoNotMeetAndTheirCulprit) {
    ScriptedPeer peer;
    MemberScript member;
    member.table = {{"a", kThere, wire::NodeState::Alive, {1, 5, 2, 2, 5, 4}},
                    {"b", "10.0.0.2:7946", wire::NodeState::Alive, {1, 5, 2, 2, 5, 5}},
                    {"plain", "10.0.0.3:7946", wire::NodeState::Alive, {1, 5, 2, 0, 0, 0}}};
    member.play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::VersionDiffers);
    EXPECT_TRUE(mentions(finding->text.english(), "'plain'")) << finding->text.english();
}

TEST(ContactFinding, AClusterThatWouldNotTakeUsInAsWeAre) {
    const base::Bytes plain{1, 5, 2, 0, 255, 0};
    const base::Bytes serf{1, 5, 2, 0, 255, 4};
    for (const base::Bytes& ours : {plain, serf}) {
        ScriptedPeer peer;
        MemberScript member;
        member.table = {{"a", kThere, wire::NodeState::Alive, {1, 5, 2, 2, 5, 4}}};
        member.play(peer);
        watch::Diagnose ask{kThere, {}};
        ask.versions = ours;
        peer.command(1, std::move(ask));
        peer.run();
        const auto chart = peer.chart();
        ASSERT_TRUE(chart);
        const ContactFinding finding = examine(*chart);
        EXPECT_EQ(finding.cause == CauseCode::VersionDiffers, ours == plain);
        EXPECT_EQ(keepsUsOut(finding), ours == plain) << finding.text.english();
    }
}

TEST(ContactFinding, BytesThatAreNobodys) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) { return saysHex("deadbeef0badf00d"); };
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::NotMemberlist);
    EXPECT_EQ(base::toHex(finding->bytes), "deadbeef0badf00d");
}

TEST(ContactFinding, AServerThatGreetsIsQuoted) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) { return says("SSH-2.0-OpenSSH_9.6\r\n", /*close=*/false); };
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::NotMemberlist);
    EXPECT_TRUE(mentions(finding->text.english(), "SSH-2.0")) << finding->text.english();
}

TEST(ContactFinding, AnAnswerThatBreaksOff) {
    ScriptedPeer peer;
    MemberScript member;
    peer.stream = [&](const auto&) {
        base::Bytes whole = member.answer();
        whole.resize(whole.size() / 2);
        return StreamAnswer{whole, true, {}};
    };
    expectWhole(findingAt(peer), CauseCode::BrokenOff);
}

TEST(ContactFinding, ATableThatDripsIsGivenUpInTime) {
    ScriptedPeer peer;
    peer.stream = [](const auto&) {
        StreamAnswer answer = saysHex("0683a44a6f696ec2a54e6f646573");
        answer.close = false;
        return answer;
    };
    expectWhole(findingAt(peer), CauseCode::BrokenOff);
    EXPECT_LE(peer.now - base::Instant{1h}, 11s) << "about the stream's timeout";
}

TEST(ContactFinding, ThisComputersOwnFirewallIsNamedWhateverTcpSays) {
    for (const char* dialled : {"connection refused", "silence", ""}) {
        ScriptedPeer peer;
        MemberScript member;
        member.play(peer);
        peer.dial = [&](const auto&) { return dialled; };
        peer.datagramError = {machine::Failure::Forbidden,
                              base::verbatim("Operation not permitted")};
        expectWhole(findingAt(peer), CauseCode::OwnFirewall);
    }
}

TEST(ContactFinding, ThisComputerHasNoNetwork) {
    ScriptedPeer peer;
    peer.dial = [](const auto&) { return "Network is unreachable"; };
    peer.dialFailure = machine::Failure::NoNetwork;
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::NoRoute);
    EXPECT_TRUE(mentions(finding->text.english(), "This computer has no way"))
        << finding->text.english();
}

TEST(ContactFinding, WhoIsMuteAndAcksPingsLives) {
    ScriptedPeer peer;
    MemberScript member;
    member.play(peer);
    peer.stream = [](const auto&) { return StreamAnswer{}; };
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::OutOfHandles);
    EXPECT_TRUE(finding->answers);
}

TEST(ContactFinding, WhoAcksPingsOnStreamsAloneHasAStuckCallback) {
    ScriptedPeer peer;
    MemberScript member;
    peer.stream = [&](const base::Bytes& told) {
        return told.front() == 0 ? member.stream(told) : StreamAnswer{};
    };
    expectWhole(findingAt(peer), CauseCode::StuckCallback);
}

TEST(ContactFinding, AClosedStreamOnARpcPortLeadsToTheGossipPort) {
    for (const char* at : {"10.0.0.1:7373", "10.0.0.1:8300", "10.0.0.1:8400", "10.0.0.1:4647"}) {
        ScriptedPeer peer;
        peer.stream = [](const auto&) { return StreamAnswer{{}, true, {}}; };
        const auto finding = findingAt(peer, at);
        expectWhole(finding, CauseCode::RpcPort);
        EXPECT_TRUE(mentions(finding->advice.english(), "gossip port"));
    }
}

TEST(ContactFinding, AMemberThatGossipsOnAnRpcPortIsAMember) {
    ScriptedPeer peer;
    MemberScript member;
    member.table[0].address = "10.0.0.1:7373";
    member.play(peer);
    expectWhole(findingAt(peer, "10.0.0.1:7373"), kHealthy);
}

TEST(ContactFinding, TheKeyThatIsReadIsFoundAmongOurs) {
    ScriptedPeer peer(
        {}, test::securityWith({test::testKey('x'), test::testKey('y'), test::testKey('k')}));
    MemberScript member;
    member.security = test::securityWith({test::testKey('k')});
    member.play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, CauseCode::KeyOrder);
    EXPECT_TRUE(mentions(finding->text.english(), "'a' reads only key 3"))
        << finding->text.english();
}

/// Several members, each at an address of its own or all behind one.
struct Members {
    std::vector<MemberScript> all;

    void add(const std::string& name) {
        all.emplace_back();
        all.back().name = name;
    }
    /// Everybody lists everybody, at these addresses in turn.
    void list(const std::vector<std::string>& addresses) {
        std::vector<MemberScript::Line> table;
        for (std::size_t i = 0; i < all.size(); ++i) {
            table.push_back({all[i].name, addresses[i]});
        }
        for (MemberScript& one : all) {
            one.table = table;
        }
    }
};

TEST(ContactFinding, TwoThatAdvertiseEachOthersAddressAreToldToSwap) {
    ScriptedPeer peer;
    Members members;
    members.add("a");
    members.add("b");
    members.list({"10.0.0.2:7946", "10.0.0.1:7946"});
    const auto at = [&](const base::Endpoint& to) -> MemberScript& {
        return members.all[to.toString() == kThere ? 0 : 1];
    };
    peer.stream = [&](const base::Bytes& told) { return at(peer.dialled).stream(told); };
    peer.datagram = [&](const auto& to, const base::Bytes& bytes) {
        return at(to).datagram(bytes);
    };
    for (const char* expected : {"", "a", "b"}) {
        peer.events.clear();
        const auto finding = findingAt(peer, kThere, expected);
        expectWhole(finding, CauseCode::CrossedAddresses);
        EXPECT_EQ(finding->node, "a");
        EXPECT_TRUE(mentions(finding->advice.english(), "Swap")) << finding->advice.english();
    }
}

/// Each new stream leads to the next of three members.
std::optional<ContactFinding> behindOneAddress(const std::vector<std::string>& addresses) {
    ScriptedPeer peer;
    Members members;
    for (const char* name : {"a", "b", "c"}) {
        members.add(name);
    }
    members.list(addresses);
    peer.stream = [&](const base::Bytes& told) {
        return members.all[peer.streams % members.all.size()].stream(told);
    };
    return findingAt(peer);
}

TEST(ContactFinding, ABalancersAddressLeadsToAnotherMemberEachTime) {
    expectWhole(behindOneAddress({"10.0.1.1:7946", "10.0.1.2:7946", "10.0.1.3:7946"}),
                CauseCode::BalancedAddress);
}

TEST(ContactFinding, MembersThatShareAnAddressAreNamed) {
    const auto finding = behindOneAddress({kThere, kThere, "10.0.1.3:7946"});
    expectWhole(finding, CauseCode::OneAddressTwoHosts);
    EXPECT_TRUE(mentions(finding->text.english(), "'a'") &&
                mentions(finding->text.english(), "'b'"))
        << finding->text.english();
}

TEST(ContactFinding, AForwardedPortIsOneMember) {
    ScriptedPeer peer;
    Members members;
    for (const char* name : {"b", "c", "a"}) {
        members.add(name);
    }
    members.list({"10.0.1.1:7946", "10.0.1.2:7946", "10.0.1.3:7946"});
    members.all.back().play(peer);
    const auto finding = findingAt(peer);
    expectWhole(finding, kHealthy);
    EXPECT_EQ(finding->node, "a");
}

/// The same verdicts from a node as it is, with no script.
std::optional<CauseCode> ofNode(test::HostPlan plan, wire::Security ours) {
    test::VirtualNetwork network;
    plan.name = "real";
    plan.address = base::Endpoint::parse(kThere);
    test::Host& host = network.add(plan);
    ScriptedPeer peer({}, std::move(ours));
    const base::Endpoint us = *base::Endpoint::parse("192.0.2.1:7946");
    peer.stream = [&](const base::Bytes& told) {
        if (told == base::Bytes{0xf4, 0x01, 0x01}) {
            return StreamAnswer{{}, true, {}};
        }
        const bool labelOnly =
            told.front() == 0xf4 && (told.size() < 2 || told.size() == 2u + told[1]);
        return labelOnly ? StreamAnswer{}
                         : StreamAnswer{network.converse(host, us, told), true, {}};
    };
    peer.datagram = [&](const auto&, const base::Bytes& bytes) {
        std::vector<base::Bytes> back;
        network.tap = [&](const base::Endpoint&, const base::Endpoint& to, base::BytesView sent) {
            if (to == us) {
                back.push_back(base::toBytes(sent));
            }
        };
        network.inject(host, us, bytes);
        network.tap = nullptr;
        return back;
    };
    const auto finding = findingAt(peer, kThere, "real");
    EXPECT_EQ(host.node->livingCount(), 1u) << "the node never learns of us";
    return finding ? finding->cause : CauseCode::Unread;
}

TEST(ContactFinding, RealNodesGetTheSameVerdicts) {
    test::HostPlan plain;
    test::HostPlan sealed;
    sealed.keys = {test::testKey('k')};
    test::HostPlan labelled;
    labelled.label = "eu";
    EXPECT_EQ(ofNode(plain, {}), kHealthy);
    EXPECT_EQ(ofNode(sealed, test::securityWith({test::testKey('k')})), kHealthy);
    EXPECT_EQ(ofNode(sealed, {}), CauseCode::NoKey);
    EXPECT_EQ(ofNode(sealed, test::securityWith({test::testKey('x')})), CauseCode::WrongKey);
    EXPECT_EQ(ofNode(plain, test::securityWith({test::testKey('x')})), CauseCode::NotEncrypted);
    EXPECT_EQ(ofNode(labelled, {}), CauseCode::Label);
    EXPECT_EQ(ofNode(labelled, test::securityWith({}, "us")), CauseCode::Label);
    EXPECT_EQ(ofNode(plain, test::securityWith({}, "us")), CauseCode::Label);
    EXPECT_EQ(ofNode(labelled, test::securityWith({}, "eu")), kHealthy);
}

/// Of a simulated host, after `harm`.
std::optional<CauseCode> ofHost(const std::function<void(sim::Cluster&)>& harm) {
    test::WatchedCluster watched(test::convergedCluster(3));
    harm(watched.cluster);
    watched.run(watch::Diagnose{watched.addressOf(sim::HostId{2}), ""});
    const auto said = watched.all<watch::Examined>();
    EXPECT_EQ(said.size(), 1u);
    return said.empty() ? CauseCode::Unread : examine(*said[0].chart).cause;
}

TEST(ContactFinding, SimulatedHostsGetTheSameVerdicts) {
    const sim::HostId host{2};
    EXPECT_EQ(ofHost([](sim::Cluster&) {}), kHealthy);
    EXPECT_EQ(ofHost([&](sim::Cluster& cluster) { EXPECT_TRUE(cluster.apply(sim::Kill{host})); }),
              CauseCode::NothingListens);
    EXPECT_EQ(ofHost([&](sim::Cluster& cluster) { EXPECT_TRUE(cluster.apply(sim::Pause{host})); }),
              CauseCode::Hung);
}

}  // namespace
}  // namespace swimscope::diagnosis
