#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <unistd.h>

#include "engine/programs/cli/commands/poll_program.h"

namespace swimscope::cli {
namespace {

class AgentConfigOption : public testing::Test {
protected:
    using Texts = std::vector<std::string>;

    void SetUp() override { std::filesystem::create_directories(folder); }
    void TearDown() override { std::filesystem::remove_all(folder); }
    void write(const std::string& name, const std::string& text) {
        std::ofstream(folder + name) << text;
    }

    /// Parses `status` with `text` as m.hcl in the folder. Returns default settings after an error.
    /// A remote engine makes the result independent of the listeners of this host.
    session::LiveSettings parse(const std::string& text, Texts arguments = {}) {
        write("m.hcl", text);
        arguments.insert(arguments.end(), {"--agent-config", folder, "--via", "ssh a"});
        testing::internal::CaptureStderr();
        const auto parsed = parsePollOptions(PollSubcommand::Status, arguments, std::nullopt);
        printed = testing::internal::GetCapturedStderr() + parsed.error;
        for (const char* secret : {"MDEyMzQ1", "hunter2", "provider="}) {
            EXPECT_FALSE(hasPrinted(secret)) << printed;
        }
        return parsed.options ? parsed.options->settings : session::LiveSettings();
    }
    Texts parsePeers(const std::string& text) {
        session::LiveSettings settings = parse(text);
        std::erase(settings.seeds, settings.agent.address.toString());
        return settings.seeds;
    }
    bool hasPrinted(const std::string& text) const { return printed.find(text) != printed.npos; }

    const std::string folder = testing::TempDir() + "agent-" + std::to_string(::getpid()) + "/";
    const std::string quotedKey = "\"MDEyMzQ1Njc4OWFiY2RlZg==\"";
    const std::vector<base::Bytes> keys{base::toBytes(std::string_view("0123456789abcdef"))};
    std::string printed;
};

TEST_F(AgentConfigOption, TakesOnlyGossipAddresses) {
    const std::vector<std::pair<std::string, Texts>> cases{
        {R"(server = true retry_join = ["a", "b:1", "fd00::1", "[fd00::2]", "a"])",
         {"a:8301", "b:1", "[fd00::1]:8301", "[fd00::2]:8301"}},
        {R"({"ports": {"serf_lan": 9, "serf_wan": 8}, "retry_join": ["a"], "retry_join_wan": ["w"]})",
         {"a:9"}},
        {"server = true\nretry_join = [ # \"x\"\n\"a\", // \"y\"\n/* \"z\",\n*/ ]", {"a:8301"}},
        {"server = true\nx = <<-END\nretry_join = [\"x\"\n END\nretry_join = [\"a\"]", {"a:8301"}},
        {R"(server { enabled = true server_join { retry_join = ["a"] } }
            client { server_join { retry_join = ["c:4647"] } } consul { address = "d" })",
         {"a:4648"}},
        {R"({"server": [{"retry_join": ["a"]}], "ports": [{"serf": 9}]})", {"a:9"}},
        {R"({"profile": "lan", "start_join": ["a"]})", {"a:7946"}},
        {R"({"bind": "0.0.0.0:9", "retry_join": ["a"]})", {"a:9"}},
        {R"({"retry_join": ["a", "b:1"]})", {"b:1"}},
        {R"(server = true retry_join = ["provider=aws key=\"hunter2\"", "{{ f "x" }}", "a"])",
         {"a:8301"}},
        {R"(server = true retry_join = ["0123456789abcdef0123456789abcdef-1.elb.example.com"])",
         {"0123456789abcdef0123456789abcdef-1.elb.example.com:8301"}},
        {R"({"server": true, "checks": [{"args": ["awk", "{{ $1 ]"]}], "retry_join": ["\u0061"]})",
         {"a:8301"}},
        {"memberlist:\n  join_members: [a, 'dns+b:1', dnssrv+c:2, dnssrv+_g._tcp.d]",
         {"a:7946", "dns+b:1", "c:2", "dnssrv+_g._tcp.d"}},
        {"memberlist:\n  join_members: [dns+g.${NS:-x}.svc:1, a]", {"a:7946"}},
        {"# Mimir\nmemberlist:\n  bind_port: 9\n  join_members: a,b", {"a:9", "b:9"}},
    };
    for (const auto& [text, seeds] : cases) {
        EXPECT_EQ(parsePeers(text), seeds) << text << "\n" << printed;
        EXPECT_TRUE(hasPrinted(seeds.front())) << printed;
    }
}

TEST_F(AgentConfigOption, TakesTheKeyOfEachProduct) {
    for (const std::string& text :
         {"encrypt = " + quotedKey, "server { encrypt = " + quotedKey + " }",
          "{\"encrypt_key\":\n" + quotedKey + "}"}) {
        EXPECT_EQ(parse(text).keys, keys) << printed;
    }
}

TEST_F(AgentConfigOption, MergesAFolderLikeTheAgent) {
    write("z.json", R"({"ports": {"serf_lan": 2}, "retry_join": ["z"]})");
    write("z.json.bak", R"({"retry_join": ["old"]})");
    EXPECT_EQ(parsePeers(R"(ports { serf_lan = 1 } retry_join = ["m"])"), (Texts{"m:2", "z:2"}));
    write("z.json", R"({"server": {"server_join": {"retry_join": ["z"]}}})");
    EXPECT_EQ(parsePeers(R"(server { server_join { retry_join = ["m"] } })"), Texts{"z:4648"});
}

TEST_F(AgentConfigOption, ReportsTheAddressesAboveTheLimit) {
    std::string text = "server = true retry_join = [";
    for (int i = 0; i < 71; ++i) {
        text += "\"n" + std::to_string(i) + "\",";
    }
    EXPECT_EQ(parsePeers(text + "]").size(), 64u);
    EXPECT_TRUE(hasPrinted("Skipped the join addresses after the first 64.")) << printed;
}

TEST_F(AgentConfigOption, ExplicitOptionsWin) {
    for (const std::string key : {"AAAAAAAAAAAAAAAAAAAAAA==", "${key}"}) {
        const auto settings = parse("retry_join = [\"a\"] encrypt = \"" + key + "\"",
                                    {"b,c:1", "n/::1", "--key", quotedKey});
        EXPECT_EQ(settings.seeds, (Texts{"b:8301", "c:1", "n/[::1]:8301"}));
        EXPECT_EQ(settings.keys, keys);
        EXPECT_FALSE(settings.agent.suppliesKeys);
        EXPECT_TRUE(hasPrinted(": gossip port 8301.")) << printed;
    }
}

TEST_F(AgentConfigOption, OnlyAnExplicitSettingAllowsALoneAgent) {
    EXPECT_EQ(parse("server = true").expectedNodes, 2u);
    EXPECT_EQ(parse("server = true bootstrap_expect = 3").expectedNodes, 2u);
    EXPECT_EQ(parse("server = true bootstrap_expect = 1").expectedNodes, 1u);
    EXPECT_EQ(parse("server { bootstrap_expect = 1 }").expectedNodes, 1u);
    EXPECT_EQ(parse("common:\n  replication_factor: 1").expectedNodes, 1u);
    EXPECT_EQ(parse("server = true bootstrap = true", {"--expect=4"}).expectedNodes, 4u);
}

TEST_F(AgentConfigOption, TakesTheLabelAndTheApplicationOfLoki) {
    const std::string text = "memberlist:\n  cluster_label: logs-prod";
    EXPECT_EQ(parse(text).label, "logs-prod");
    EXPECT_EQ(parse(text).app, "dskit");
    EXPECT_TRUE(parse(text).agent.suppliesLabel);
    EXPECT_EQ(parse(text, {"--label=x"}).label, "x");
    EXPECT_FALSE(parse(text, {"--label=x"}).agent.suppliesLabel);
}

TEST_F(AgentConfigOption, DetectsAndNamesTheProductInAnySyntax) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {R"({"server": {"http_listen_port": 1}, "memberlist": {"bind_port": 9}})", "Loki"},
        {"\"auth_enabled\": false\n\"memberlist\":\n  \"bind_port\": 9", "Loki"},
        {R"({"server": {"enabled": true}})", "Nomad"},
        {"// Note: generated\nserver = true", "Consul"},
        {R"({"profile": "lan"})", "Serf"},
        {R"({"leave_on_terminate": true, "tombstone_timeout": "2h"})", "Serf"},
    };
    for (const auto& [text, product] : cases) {
        EXPECT_NE(parse(text).seeds, Texts()) << printed;
        EXPECT_TRUE(hasPrinted("From the configuration of " + product)) << printed;
    }
}

TEST_F(AgentConfigOption, RefusesAFileThatDeploysTheAgent) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a", "Kubernetes manifest"},
        {R"({"apiVersion": "v1", "kind": "Secret"})", "Kubernetes manifest"},
        {"deploymentMode: Distributed", "Helm chart"},
        {"USER-SUPPLIED VALUES:\ningester:\n  replicas: 3", "Helm chart"},
        {"Services:\n  name: a", "Invalid agent configuration"},
    };
    for (const auto& [text, reason] : cases) {
        EXPECT_EQ(parse(text).seeds, Texts()) << text;
        EXPECT_TRUE(hasPrinted(reason)) << printed;
    }
}

TEST_F(AgentConfigOption, GivesEachRefusedFileANextStep) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {"services:\n  agent:\n    image: hunter2", "gossip address of a container"},
        {"route:\n  receiver: hunter2\nreceivers:\n- name: hunter2", "HOST:9094"},
        {"alive: hunter2 10.0.0.1:7946\nclock: 1\nleave\n", "one of its \"alive\" lines"},
        {"clock: 0\r\nalive: a 10.0.0.1:7946\r\n", "one of its \"alive\" lines"},
        {"client { enabled = true }", "nomad node status"},
        {R"({"services": [{"meta": {"image": "a"}}]})", "gossip address of a node"},
        {R"({"log_level": "debug"})", "gossip address of a node"},
        {R"({"name": "web", "version": "1.0"})", "gossip address of a node"},
        {"", "gossip address of a node"},
        {"server {", "gossip address of a node"},
    };
    for (const auto& [text, step] : cases) {
        EXPECT_EQ(parse(text).seeds, Texts()) << text;
        EXPECT_TRUE(hasPrinted(step)) << printed;
    }
}

TEST_F(AgentConfigOption, ReportsAnAgentThatIsNotChecked) {
    const std::string text = R"(server = true bind_addr = "192.0.2.1")";
    EXPECT_EQ(parse(text, {"a"}).seeds, Texts{"a:8301"});
    EXPECT_TRUE(hasPrinted("The agent itself is not checked")) << printed;
    EXPECT_EQ(parse(text).seeds, Texts{"192.0.2.1:8301"});
    EXPECT_FALSE(hasPrinted("not checked")) << printed;
}

TEST_F(AgentConfigOption, ReportsInsteadOfGuessing) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {R"(encrypt = "{{ hunter2 }}")", "Missing gossip key"},
        {R"({"keyring_file": "k"})", "keyring_file"},
        {"encrypt = \"hunter2\"\nencrypt = " + quotedKey, "several values"},
        {R"(ports { serf_lan = ${port} } retry_join = ["a"])", "value of ports.serf_lan"},
        {R"(server = true bind_addr = "{{ GetPrivateIP }}")", "value of bind_addr"},
        {R"(retry_join = ["a"])", "several products"},
        {"retry_join = [" + quotedKey + "]", "value of retry_join"},
        {"memberlist:\n  cluster_label: ${LABEL:-hunter2}", "Missing label"},
        {"memberlist:\n  bind_port: ${PORT}", "unexpanded variable"},
        {"memberlist:\n  join_members: [hunter2", "invalid YAML in line"},
        {"a: &a [*a]", "unknown alias"},
        {"a: " + std::string(500'000, '['), "deeply nested"},
        {"common:\n  ring:\n    kvstore:\n      store: inmemory", "does not use gossip"},
        {"global:\n  scrape_interval: 1s", "Invalid agent configuration"},
        {R"(client { servers = ["a"] })", "Nomad clients"},
        {"ports { serf = 1 serf_lan = 2 }", "Invalid agent configuration"},
        {"hunter2", "Invalid agent configuration"},
        {"retry_join = [\"provider=aws hunter2]", "is missing"},
        {std::string(100'000, '['), "is missing"},
        {std::string(2'000'000, ' '), "larger than"},
    };
    for (const auto& [text, reason] : cases) {
        EXPECT_EQ(parse(text).seeds, Texts()) << reason;
        EXPECT_TRUE(hasPrinted(reason)) << reason << "\n" << printed;
    }
    std::filesystem::create_symlink("absent", folder + "a.hcl");
    EXPECT_EQ(parse("server = true").seeds, Texts());
    EXPECT_TRUE(hasPrinted("Cannot read")) << printed;
}

}  // namespace
}  // namespace swimscope::cli
