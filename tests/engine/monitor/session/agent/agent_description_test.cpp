#include "engine/monitor/session/agent/agent_description.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>
#include <unistd.h>

namespace swimscope::session {
namespace {

/// Describes agents on a host that has the address 10.0.0.3.
class DescribedAgent : public testing::Test {
protected:
    using Location = diagnosis::ConfiguredAgent::Location;
    using Texts = std::vector<std::string>;

    void TearDown() override { std::filesystem::remove_all(folder); }

    AgentDescription describe(const std::string& text, const std::string& listener = "") {
        const auto findListener = [&listener](std::uint16_t port) {
            const auto address = base::Endpoint::parse(listener);
            return address && address->port == port ? address : std::nullopt;
        };
        const auto result =
            parseAgentConfig({text}, {true, {base::IpAddress::v4(10, 0, 0, 3)}, findListener});
        if (!result) {
            ADD_FAILURE() << result.error();
            return {};
        }
        printed.clear();
        for (const base::Phrase& line : result->describe()) {
            printed += line.english();
        }
        return *result;
    }
    bool hasPrinted(const std::string& text) const { return printed.find(text) != printed.npos; }

    const std::string folder = testing::TempDir() + "agent-data-" + std::to_string(::getpid());
    std::string printed;
};

TEST_F(DescribedAgent, HasItsLiteralAddressOnAnyHost) {
    const std::string text = R"(server = true retry_join = ["a", "10.0.0.3"] bind_addr = )";
    EXPECT_EQ(describe(text + "\"10.0.0.3\"").listSeeds(), (Texts{"a:8301", "10.0.0.3:8301"}));
    EXPECT_FALSE(hasPrinted("does not have")) << printed;

    const AgentDescription other = describe(text + "\"10.0.0.9\"", "10.0.0.3:8301");
    EXPECT_EQ(other.agent.address.toString(), "10.0.0.9:8301");
    EXPECT_FALSE(other.isRunningHere);
    EXPECT_TRUE(hasPrinted("This host does not have the agent's address 10.0.0.9.")) << printed;
}

TEST_F(DescribedAgent, KeepsItsJoinAddressesApartFromTheEnteredOnes) {
    const AgentDescription agent =
        describe(R"(server = true retry_join = ["a", "b"] bind_addr = "10.0.0.3")");
    EXPECT_EQ(agent.listSeeds({"c,b"}), (Texts{"c:8301", "b:8301", "a:8301", "10.0.0.3:8301"}));
    EXPECT_EQ(agent.agent.joinAddresses, (Texts{"a:8301", "b:8301"}));
    EXPECT_FALSE(agent.agent.hasUnknownJoinAddresses);
}

TEST_F(DescribedAgent, MayHaveJoinAddressesThatAreNotLiteral) {
    for (const char* text :
         {R"(server = true retry_join = ["provider=aws", "a"])",
          R"(server = true retry_join = ["{{ GetPrivateIP }}"])", R"({"discover": "web"})"}) {
        EXPECT_TRUE(describe(text).agent.hasUnknownJoinAddresses) << text;
    }
    EXPECT_FALSE(describe("server = true retry_join = []").agent.hasUnknownJoinAddresses);
}

TEST_F(DescribedAgent, IsAlsoPolledAtItsListenerIfItAdvertisesAForeignAddress) {
    EXPECT_EQ(
        describe(R"(server = true advertise_addr = "10.9.9.9")", "127.0.0.1:8301").listSeeds(),
        (Texts{"10.9.9.9:8301", "127.0.0.1:8301"}));
}

TEST_F(DescribedAgent, IsTheListenerIfItsAddressIsATemplate) {
    const std::string text = R"(ports { serf_lan = 9 } bind_addr = "{{ GetPrivateIP }}")";
    EXPECT_EQ(describe(text, "10.0.0.3:9").listSeeds(), Texts{"10.0.0.3:9"});
    EXPECT_EQ(describe(text, "10.0.0.3:8301").agent.location, Location::Unknown);
    EXPECT_TRUE(hasPrinted("no listener on port 9")) << printed;
}

TEST_F(DescribedAgent, IsOnLoopbackIfItListensEverywhere) {
    EXPECT_EQ(describe(R"(server = true bind_addr = "[::]")").listSeeds(), Texts{"[::1]:8301"});
    EXPECT_EQ(describe("server { enabled = true }").listSeeds(), Texts{"127.0.0.1:4648"});
    EXPECT_EQ(describe("client { enabled = true }", "127.0.0.1:4648").agent.location,
              Location::NotGossiping);
}

TEST_F(DescribedAgent, GossipsDespiteItsRingStoreIfItListens) {
    const std::string text = "common:\n  ring:\n    kvstore:\n      store: inmemory\n";
    EXPECT_EQ(describe(text).agent.location, Location::NotGossiping);
    EXPECT_EQ(describe(text, "127.0.0.1:7946").listSeeds(), Texts{"127.0.0.1:7946"});
}

TEST_F(DescribedAgent, PrefersItsKeyringToTheConfiguredKey) {
    const auto key = [](std::string_view text) {
        return std::vector<base::Bytes>{base::toBytes(text)};
    };
    const std::string text = R"({"server": true, "encrypt": "MDEyMzQ1Njc4OWFiY2RlZg\u003d\u003d", )"
                             R"("ports": {"http": 8555}, "data_dir": ")" +
                             folder + "\"}";
    EXPECT_EQ(describe(text).keys, key("0123456789abcdef"));
    EXPECT_TRUE(hasPrinted("Cannot read the agent's keyring")) << printed;

    std::filesystem::create_directories(folder + "/serf");
    std::ofstream(folder + "/serf/local.keyring") << "damaged";
    EXPECT_FALSE(describe(text).agent.suppliesKeys) << "a mismatch would not be the agent's fault";
    std::ofstream(folder + "/serf/local.keyring") << R"(["Zmlyc3QtZ29zc2lwLWtleQ=="])";
    EXPECT_EQ(describe(text).keys, key("first-gossip-key"));
    EXPECT_EQ(describe(text).agent.httpPort, 8555);
    EXPECT_FALSE(hasPrinted("Cannot read")) << printed;
}

TEST_F(DescribedAgent, IgnoresTheCaseOfNamesUnlessItUsesYaml) {
    const std::string key = R"("MDEyMzQ1Njc4OWFiY2RlZg==")";
    const std::pair<std::string, std::string> configs[] = {
        {R"(Server = true Retry_Join = ["Db-1"] Ports { Serf_LAN = 9 } Encrypt = )" + key,
         "Db-1:9"},
        {R"({"Datacenter": "a", "Server": true, "RETRY_JOIN": ["b"], "Encrypt": )" + key + "}",
         "b:8301"},
        {R"(Server { Server_Join { Retry_Join = ["c"] } Encrypt = )" + key + "}", "c:4648"},
        {R"({"Start_Join": ["d"], "Encrypt_Key": )" + key + "}", "d:7946"}};
    for (const auto& [text, peer] : configs) {
        const AgentDescription agent = describe(text);
        EXPECT_EQ(agent.agent.joinAddresses, Texts{peer}) << text;
        EXPECT_EQ(agent.keys,
                  std::vector<base::Bytes>{base::toBytes(std::string_view("0123456789abcdef"))})
            << text;
    }
    EXPECT_EQ(describe("memberlist:\n  Bind_Port: 9\n  join_members: [a]").agent.joinAddresses,
              Texts{"a:7946"});
}

TEST_F(DescribedAgent, LetsALaterZeroValueWinOnlyInConsul) {
    const std::string key = R"("MDEyMzQ1Njc4OWFiY2RlZg==")";
    const auto nomad = parseAgentConfig(
        {R"(name = "a" bind_addr = "10.0.0.3" ports { serf = 9 } client { enabled = true }
            server { enabled = true bootstrap_expect = 1 encrypt = )" +
             key + "}",
         R"(name = "0" bind_addr = "" ports { serf = 0 }
            server { enabled = false bootstrap_expect = 0 encrypt = "" })"},
        {});
    ASSERT_TRUE(nomad) << nomad.error();
    EXPECT_EQ(nomad->listSeeds(), Texts{"10.0.0.3:9"});
    EXPECT_EQ(nomad->keys.size(), 1u);
    EXPECT_EQ(nomad->expectedNodes, 1u);
    EXPECT_EQ(nomad->agent.name, "0");

    const auto serf = parseAgentConfig({R"({"bind": "10.0.0.3:9", "encrypt_key": )" + key + "}",
                                        R"({"bind": "", "encrypt_key": "", "keyring_file": ""})"},
                                       {});
    ASSERT_TRUE(serf) << serf.error();
    EXPECT_EQ(serf->listSeeds(), Texts{"10.0.0.3:9"});
    EXPECT_EQ(serf->keys.size(), 1u);

    const auto consul = parseAgentConfig(
        {"bootstrap = true encrypt = " + key, R"(Bootstrap = false Encrypt = "")"}, {});
    ASSERT_TRUE(consul) << consul.error();
    EXPECT_FALSE(consul->isEncrypted);
    EXPECT_EQ(consul->expectedNodes, 2u);
}

TEST_F(DescribedAgent, HasTheReplicationFactorOfItsIngesters) {
    const std::string common =
        "common:\n  replication_factor: 2\n  ring: &ring\n"
        "    replication_factor: 5\n";
    EXPECT_EQ(describe(common).agent.replicationFactor, 2);
    const auto merged = describe(common + "ingester:\n  lifecycler:\n    ring:\n      <<: *ring\n");
    EXPECT_EQ(merged.agent.replicationFactor, 5);
    EXPECT_EQ(merged.agent.replicationSetting, "ingester.lifecycler.ring.replication_factor");
    EXPECT_EQ(describe(common + "ingester:\n  ring: {<<: *ring, replication_factor: 1}\n")
                  .agent.replicationFactor,
              1);
    EXPECT_EQ(describe(common + "ingester:\n  ring:\n    replication_factor: ${RF:-3}\n")
                  .agent.replicationFactor,
              0);
    EXPECT_TRUE(hasPrinted("unexpanded variable")) << printed;
}

TEST_F(DescribedAgent, RejectsTheYamlOfAnotherProgram) {
    for (const char* text : {"olricd:\n  bindPort: 3320\nclient:\n  dialTimeout: 5s\n"
                             "memberlist:\n  environment: lan\n  bindPort: 3322\n",
                             "target: production\ncommon:\n  region: eu-central-1\n"}) {
        EXPECT_FALSE(parseAgentConfig({text}, {})) << text;
    }
    describe("client:\n  timeout: 5s\nmemberlist:\n  bind_port: 7947\n");
    EXPECT_TRUE(hasPrinted("Loki") && !hasPrinted("Nomad")) << printed;
}

TEST_F(DescribedAgent, RejectsAliasesThatExpandWithoutLimit) {
    std::string text = "a0: &a0 [x, x]\n";
    for (int i = 1; i < 30; ++i) {
        const std::string name = "a" + std::to_string(i);
        const std::string previous = "*a" + std::to_string(i - 1);
        text.append(name).append(": &").append(name).append(" [").append(previous);
        text.append(", ").append(previous).append("]\n");
    }
    EXPECT_FALSE(parseAgentConfig({text + "auth_enabled: false\n"}, {}));
}

}  // namespace
}  // namespace swimscope::session
