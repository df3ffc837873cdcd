// Checks that an edit of the local node passes the checks of a join, with or without a node.

#include "engine/node/app_protocols/tags.h"
#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

constexpr const char* kPeerMeta = R"({"grpc":"10.8.0.1:81","port":8417,"zone":"eu-1b"})";
constexpr const char* kOwnMeta = R"({"grpc":"","port":0})";

/// A laptop that has joined a program with JSON metadata, after accepting only the listed risks.
struct JoinedProgram {
    explicit JoinedProgram(bool allowMerge = false) {
        program.start(laptop.cluster);
        laptop.settings.seeds = {program.address.toString()};
        laptop.settings.acceptedRisks.clear();
        laptop.settings.allowMerge = allowMerge;
        laptop.settings.meta = base::toBytes(kOwnMeta);
        laptop.start();
        EXPECT_TRUE(laptop.awaitState(StateKind::Refused));
        laptop.execute(AcceptJoinCommand{});
        EXPECT_TRUE(laptop.awaitState(StateKind::Joined));
        laptop.cluster.runFor(30s);
    }
    void beginOutage() {
        laptop.host.setCutOff(true);
        laptop.cluster.runFor(2min);
    }
    void endOutage() {
        laptop.host.setCutOff(false);
        laptop.cluster.runFor(2min);
    }
    swim::CommandResult edit(std::string_view meta, bool isConfirmed = false) {
        return laptop.execute(SetMetaCommand{base::toBytes(meta), isConfirmed});
    }

    Program program{kPeerMeta, ""};
    Laptop laptop;
};

/// The parameter is true if the edit occurs during an outage, which stops the local node.
class NodeEdit : public testing::TestWithParam<bool>, public JoinedProgram {
    void SetUp() override {
        if (GetParam()) {
            beginOutage();
        }
        ASSERT_NE(laptop.host.hasLocalNode(), GetParam());
    }
    void TearDown() override {
        EXPECT_EQ(laptop.state().kind, StateKind::Joined) << laptop.transcript();
    }
};

TEST_P(NodeEdit, NeedsConfirmationForEachGainedRisk) {
    for (const char* meta : {R"({"grpc":"","port":0,})", R"({"grpc":"","port":"0"})",
                             R"({"grpc":""})", "grpc=a port=0", ""}) {
        const swim::CommandResult result = edit(meta);
        EXPECT_FALSE(result.ok) << meta;
        EXPECT_EQ(result.cause.code, base::ErrorCode::Rejected) << meta;
    }
    endOutage();
    EXPECT_EQ(program.receivedMeta, Texts{kOwnMeta});
}

TEST_P(NodeEdit, NeedsNoConfirmationForAnExistingRisk) {
    const char* meta = R"({"grpc":"","port":9,"owner":"sre"})";
    EXPECT_TRUE(edit(meta).ok);
    endOutage();
    EXPECT_EQ(program.receivedMeta, (Texts{kOwnMeta, meta}));
}

TEST_P(NodeEdit, ConsentLastsAsLongAsTheRisk) {
    EXPECT_TRUE(edit("invalid", /*isConfirmed=*/true).ok);
    beginOutage();
    endOutage();
    EXPECT_TRUE(program.receivedMeta.contains("invalid"));
    EXPECT_TRUE(edit(kOwnMeta).ok);
    EXPECT_FALSE(edit("invalid").ok);
}

TEST_P(NodeEdit, RefusesAKeyThatWouldIsolateTheNode) {
    const KeysCommand add{KeysCommand::Action::Add, base::Bytes(16, 7)};
    EXPECT_FALSE(laptop.execute(add).ok);
    EXPECT_TRUE(laptop.host.sessionState().keys.empty());
    EXPECT_TRUE(laptop.execute(SetVerificationCommand{false, false}).ok);
    EXPECT_TRUE(laptop.execute(add).ok);
    endOutage();
    EXPECT_EQ(laptop.host.sessionState().keys, std::vector<base::Bytes>{add.key});
}

INSTANTIATE_TEST_SUITE_P(Outage, NodeEdit, testing::Bool());

TEST(Rejoin, WaitsIfThePlanHasGainedARisk) {
    for (const bool allowMerge : {false, true}) {
        SCOPED_TRACE(allowMerge);
        JoinedProgram joined(allowMerge);
        joined.beginOutage();
        joined.program.meta = base::toBytes("\x81\xa4port\x07");
        joined.program.submit(joined.laptop.cluster, swim::UpdateNode{});
        joined.program.peerNames.clear();
        joined.endOutage();
        EXPECT_TRUE(joined.program.peerNames.empty());
        EXPECT_EQ(joined.laptop.state().plan->openRisks(), std::set{Risk::MetaFormat});
        EXPECT_TRUE(joined.laptop.execute(AcceptJoinCommand{}).ok);
        EXPECT_TRUE(joined.laptop.awaitState(StateKind::Joined)) << joined.laptop.transcript();
    }
}

TEST(Rejoin, AsksAboutAFurtherFieldOnly) {
    for (const bool isFurther : {false, true}) {
        SCOPED_TRACE(isFurther);
        JoinedProgram joined;
        joined.beginOutage();
        joined.program.meta = base::toBytes(
            std::string_view(isFurther ? R"({"rack":"r7","zone":"a"})" : R"({"zone":"a"})"));
        joined.program.submit(joined.laptop.cluster, swim::UpdateNode{});
        joined.program.peerNames.clear();
        joined.endOutage();
        EXPECT_EQ(joined.program.peerNames.empty(), isFurther);
        EXPECT_EQ(joined.laptop.execute(AcceptJoinCommand{}).ok, isFurther);
        EXPECT_TRUE(joined.laptop.awaitState(StateKind::Joined)) << joined.laptop.transcript();
    }
}

TEST(Rejoin, AsksAboutTheTypeOfAFieldThatWasOnceMissing) {
    JoinedProgram joined;
    ASSERT_TRUE(joined.edit(R"({"grpc":"","port":"0","zone":"a"})", /*isConfirmed=*/true).ok);
    joined.beginOutage();
    joined.program.meta = base::toBytes(R"({"port":1,"zone":7})");
    joined.program.submit(joined.laptop.cluster, swim::UpdateNode{});
    joined.endOutage();
    EXPECT_EQ(joined.laptop.state().plan->openRisks(), std::set{Risk::FieldTypes});
}

TEST(Rejoin, OfANewEngineAsksAboutAnEditThatWasStillWatched) {
    for (const base::Duration delay : {100ms, 23000ms}) {
        JoinedProgram joined;
        Laptop& laptop = joined.laptop;
        laptop.host.submit(SetMetaCommand{base::toBytes("{,}"), /*confirmed=*/true});
        laptop.cluster.runFor(delay);
        laptop.host.sessionState().applyTo(laptop.settings);
        laptop.host.crashAndStart(1s, laptop.settings);
        laptop.cluster.runFor(1min);
        EXPECT_EQ(laptop.host.hasLocalNode(), delay > kJoinCrashWindow) << laptop.transcript();
    }
}

TEST(ForcedJoin, AsksAboutAnEditThatPrecededTheFirstMemberList) {
    const std::pair<std::string_view, events::JoinRiskKinds> cases[] = {
        {"{,}", {Risk::MetaFormat}},
        {R"({"shards":["1"]})", {Risk::FieldTypes}},
        {R"({"disks":[{"gb":"9"}]})", {Risk::FieldTypes}},
        {R"({"shards":[7,null],"disks":[]})", {}}};
    for (const auto& [meta, risks] : cases) {
        SCOPED_TRACE(meta);
        Program program(R"({"shards":[1,2],"disks":[{"gb":17}]})", "");
        Laptop laptop;
        laptop.settings.seeds = {program.address.toString()};
        laptop.settings.acceptedRisks = events::listProgramRisks();
        laptop.start();
        EXPECT_TRUE(laptop.execute(SetMetaCommand{base::toBytes(meta)}).ok);
        program.start(laptop.cluster);
        laptop.cluster.runFor(1min);
        EXPECT_EQ(program.peerNames.contains("laptop"), risks.empty());
        EXPECT_EQ(laptop.state().plan->openRisks(), risks);
    }
}

TEST(Rejoin, DoesNotAskAgainIfTheClusterHasGrown) {
    Program second(kPeerMeta, "");
    JoinedProgram joined;
    joined.beginOutage();
    second.address.ip = base::IpAddress::v4(10, 8, 0, 2);
    second.start(joined.laptop.cluster, "payment-service-04");
    second.submit(joined.laptop.cluster, swim::Join{{joined.program.address.toString()}});
    joined.laptop.cluster.runFor(5s);
    joined.endOutage();
    EXPECT_TRUE(second.peerNames.contains("laptop")) << joined.laptop.transcript();
}

TEST(NewCluster, ChecksAnEditAgainstThePeersThatHaveJoined) {
    Program program(kPeerMeta, "");
    Laptop laptop;
    laptop.settings.seeds.clear();
    laptop.settings.meta = base::toBytes(kOwnMeta);
    laptop.start();
    program.start(laptop.cluster);
    program.submit(laptop.cluster, swim::Join{{"10.9.0.1"}});
    ASSERT_TRUE(laptop.awaitState(StateKind::Joined));
    EXPECT_FALSE(laptop.execute(SetMetaCommand{base::toBytes("{,}")}).ok);
}

sim::ClusterOptions serfClusterWithTags(const app_protocols::Tags& tags) {
    sim::ClusterOptions options = serfCluster();
    options.meta = [tags](sim::HostId) { return app_protocols::encodeTagMap(tags); };
    return options;
}

TEST(TagEdit, CannotClaimAServerRoleOrAnotherDatacenter) {
    Laptop laptop(serfClusterWithTags({{"role", "node"}, {"dc", "eu1"}}));
    laptop.join();
    const auto readMeta = [&laptop] {
        laptop.cluster.runFor(5s);
        return base::toBytes(laptop.cluster.node(2)->find("laptop")->identity->meta());
    };
    const base::Bytes before = readMeta();
    const std::pair<app_protocols::Tags, std::string> cases[] = {
        {{{"role", "consul"}},
         "The tag role=consul makes agents treat the local node as a server."},
        {{{"role", "node"}, {"dc", "us1"}},
         "Cannot set tags: Consul ignores a node tagged role=node unless it is also tagged "
         "dc=eu1."}};
    for (const auto& [tags, error] : cases) {
        for (const SessionCommand& edit :
             {SessionCommand(SetTagsCommand{tags, /*confirmed=*/true}),
              SessionCommand(SetMetaCommand{app_protocols::encodeTagMap(tags), true})}) {
            const swim::CommandResult result = laptop.execute(edit);
            EXPECT_FALSE(result.ok);
            EXPECT_EQ(result.text.text().substr(0, error.size()), error);
        }
    }
    EXPECT_EQ(readMeta(), before);
    EXPECT_TRUE(laptop.execute(SetTagsCommand{{{"role", "node"}, {"dc", "eu1"}}, true}).ok);
    EXPECT_EQ(app_protocols::readTagsAsSerf(readMeta())["dc"], "eu1");
}

TEST(TagEdit, ThatEndsTheLastRiskStartsTheJoin) {
    Laptop laptop(serfClusterWithTags({{"rpc_addr", "10.0.0.1:8400"}}));
    laptop.settings.acceptedRisks.clear();
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    EXPECT_TRUE(laptop.execute(SetTagsCommand{{{"zone", "a"}, {"absent", ""}}}).ok);
    laptop.cluster.runFor(10s);
    EXPECT_EQ(laptop.state().plan->openRisks(), std::set{Risk::AddressTags});
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
    EXPECT_TRUE(laptop.execute(SetTagsCommand{{{"rpc_addr", "10.9.0.1:1"}}}).ok);
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); })) << laptop.transcript();
}

TEST(ForcedJoin, KeepsItsConsentAfterAConfirmedEditBeforeTheFirstMemberList) {
    Program program(kPeerMeta, "");
    Laptop laptop;
    laptop.settings.seeds = {program.address.toString()};
    laptop.start();
    EXPECT_TRUE(laptop.execute(SetMetaCommand{base::toBytes("{,}"), /*confirmed=*/true}).ok);
    program.start(laptop.cluster);
    laptop.cluster.runFor(1min);
    EXPECT_EQ(program.receivedMeta, Texts{"{,}"});
}

TEST(KeyEdit, FirstKeyJoinsAClusterThatHasRestartedWithEncryption) {
    const base::Bytes key(16, 7);
    Program encrypted("", "");
    sim::ClusterOptions options = smallCluster();
    options.nodes = 1;
    Laptop laptop(options);
    laptop.join();
    laptop.cluster.runFor(2 * kJoinCrashWindow);
    ASSERT_TRUE(laptop.cluster.apply(sim::Kill{1}));
    encrypted.address = laptop.cluster.addressOf(1);
    encrypted.security.keyring = *wire::Keyring::create({}, key);
    encrypted.start(laptop.cluster, sim::defaultHostName(1));
    ASSERT_TRUE(laptop.await([&] { return laptop.state().kind == StateKind::Refused; }, 2min))
        << laptop.transcript();
    EXPECT_TRUE(laptop.state().text.english().starts_with(
        "The cluster at " + encrypted.address.toString() + " is encrypted"));
    EXPECT_TRUE(laptop.execute(KeysCommand{KeysCommand::Action::Add, key}).ok);
    EXPECT_TRUE(laptop.await([&] { return laptop.state().kind == StateKind::Joined; }, 1min))
        << laptop.transcript();
    EXPECT_EQ(encrypted.peerNames, Texts{"laptop"});
}

}  // namespace
}  // namespace swimscope::session
