#include <algorithm>
#include <cstdio>
#include <fstream>

#include <gtest/gtest.h>
#include <unistd.h>

#include "engine/programs/cli/commands/node_program.h"
#include "engine/programs/cli/commands/send_program.h"
#include "engine/programs/cli/commands/subcommands.h"
#include "engine/programs/options/parser.h"

namespace swimscope::cli {
namespace {

constexpr const char* kKey16 = "AAECAwQFBgcICQoLDA0ODw==";
constexpr const char* kKey32 = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

session::LiveSettings parseSettings(const std::vector<std::string>& arguments,
                                    const std::optional<std::string>& environment = std::nullopt) {
    const ParsedNodeOptions parsed = parseNodeOptions(arguments, environment);
    EXPECT_TRUE(parsed.options) << parsed.error;
    return parsed.options ? parsed.options->settings : session::LiveSettings{};
}

TEST(NodeOptions, ParsesAllSettings) {
    const ParsedNodeOptions parsed =
        parseNodeOptions({"--name",  "n1",     "--bind", "127.0.0.1:5", "--advertise", "10.0.0.1:6",
                          "--join",  "a",      "--join", "b/c:1",       "--timing",    "local",
                          "--label", "blue",   "--app",  "serf",        "--tag",       "role=web",
                          "--tag",   "empty=", "--json", "--merge",     "--reuse-name"},
                         std::nullopt);
    ASSERT_TRUE(parsed.options) << parsed.error;
    const session::LiveSettings& settings = parsed.options->settings;
    EXPECT_TRUE(parsed.options->json);
    EXPECT_TRUE(settings.allowMerge);
    EXPECT_TRUE(settings.acceptedRisks.contains(events::JoinRisk::Kind::NameReuse));
    EXPECT_EQ(settings.name, "n1");
    EXPECT_EQ(settings.bind, "127.0.0.1:5");
    EXPECT_EQ(settings.advertise, "10.0.0.1:6");
    EXPECT_EQ(settings.seeds, (std::vector<std::string>{"a", "b/c:1"}));
    EXPECT_EQ(settings.timing, swim::Timing::Local);
    EXPECT_EQ(settings.label, "blue");
    EXPECT_EQ(settings.app, "serf");
    EXPECT_EQ(settings.tags, (app_protocols::Tags{{"role", "web"}, {"empty", ""}}));
}

TEST(NodeOptions, OutputOptionsAloneStartNoNode) {
    const options::Arguments outputOptions{"-v",     "-vv",       "--verbose",
                                           "--json", "--packets", "--log-file=/nonexistent/log"};
    for (unsigned subset = 0; subset < 1u << outputOptions.size(); ++subset) {
        options::Arguments arguments;
        for (std::size_t i = 0; i < outputOptions.size(); ++i) {
            if ((subset >> i & 1) != 0) {
                arguments.push_back(outputOptions[i]);
            }
        }
        for (const auto& keys : {options::EnvironmentKeys(), options::EnvironmentKeys(kKey16)}) {
            const ParsedNodeOptions parsed = parseNodeOptions(arguments, keys);
            EXPECT_FALSE(parsed.options) << testing::PrintToString(arguments);
            EXPECT_EQ(parsed.exitCode, 2);
            EXPECT_NE(parsed.error.find("Missing command"), std::string::npos) << parsed.error;
        }
    }
    EXPECT_TRUE(parseNodeOptions({"--json", "--packets", "--bind=127.0.0.1:5"}, {}).options);
}

TEST(NodeOptions, RejectsAlertmanager) {
    EXPECT_FALSE(parseNodeOptions({"--app", "alertmanager"}, std::nullopt).options);
}

// An unset shell variable must not silently turn a remote session into a local one.
TEST(NodeOptions, RejectsEmptyViaCommand) {
    const ParsedNodeOptions parsed = parseNodeOptions({"--via", ""}, std::nullopt);
    EXPECT_EQ(parsed.exitCode, 2);
    EXPECT_NE(parsed.error.find("ssh bastion"), std::string::npos) << parsed.error;
}

TEST(NodeOptions, ParsesAdvancedSettings) {
    const session::LiveSettings s = parseSettings(
        {"--bind", "127.0.0.1:5", "--bind", "[::1]:5", "--protocol", "1", "--dns-config", "/x",
         "--no-verify-incoming", "--no-verify-outgoing", "--skip-inbound-label-check", "--allow",
         "127.0.0.0/8", "--allow", "::1/128"});
    EXPECT_EQ(s.bind, "127.0.0.1:5 [::1]:5");
    EXPECT_EQ(s.protocolVersion, 1);
    EXPECT_EQ(s.dnsConfig, "/x");
    EXPECT_FALSE(s.verifyIncoming);
    EXPECT_FALSE(s.verifyOutgoing);
    EXPECT_TRUE(s.skipInboundLabelCheck);
    EXPECT_EQ(s.allow, (std::vector<std::string>{"127.0.0.0/8", "::1/128"}));
}

TEST(NodeOptions, AppliesDefaults) {
    EXPECT_TRUE(parseSettings({"--name", "n1"}).verifyIncoming);
    EXPECT_TRUE(parseSettings({"--name", "n1"}).verifyOutgoing);

    const session::LiveSettings settings = parseSettings({"--name", "n1"});
    EXPECT_FALSE(settings.timing);
    EXPECT_EQ(settings.app, "auto");
    EXPECT_EQ(settings.mode, session::AccessMode::Join);
    EXPECT_TRUE(settings.keys.empty());
    EXPECT_EQ(parseSettings({"--meta", "hello"}).meta, base::toBytes("hello"));
    EXPECT_EQ(parseSettings({"--meta", ""}).meta, base::Bytes());
    EXPECT_EQ(parseSettings({"--timing", "wan"}).timing, swim::Timing::Wan);
}

TEST(NodeOptions, ReadsKeysFromCommandLineFileAndEnvironment) {
    const std::string path = testing::TempDir() + "keys-" + std::to_string(getpid());
    std::ofstream(path) << "# comment\n\n" << kKey32 << "\n";
    const auto settings = parseSettings({"--key", kKey16, "--key-file", path},
                                        std::string(",") + "AAAAAAAAAAAAAAAAAAAAAA==");
    std::remove(path.c_str());
    ASSERT_EQ(settings.keys.size(), 3u);
    EXPECT_EQ(settings.keys[0].size(), 16u);
    EXPECT_EQ(settings.keys[1].size(), 32u);
    EXPECT_EQ(settings.keys[2], base::Bytes(16, 0));
}

TEST(NodeOptions, InvalidOptionsExitWithTwo) {
    const std::vector<std::vector<std::string>> invalid{{"--frob"},
                                                        {"--timing", "slow"},
                                                        {"--key", "!"},
                                                        {"--key", "AAAA"},
                                                        {"--key-file", "/nonexistent/keys"},
                                                        {"--key-file", "/"},
                                                        {"--key-file", "/dev/null"},
                                                        {"--key-file", ""},
                                                        {"--tag", "novalue"},
                                                        {"--app", "klingon"},
                                                        {"--bind", "nonsense"},
                                                        {"--label", std::string(300, 'x')},
                                                        {"stray"}};
    for (const auto& arguments : invalid) {
        const ParsedNodeOptions parsed = parseNodeOptions(arguments, std::nullopt);
        EXPECT_FALSE(parsed.options) << arguments[0];
        EXPECT_EQ(parsed.exitCode, 2);
        EXPECT_EQ(std::count(parsed.error.begin(), parsed.error.end(), '\n'), 1) << parsed.error;
        EXPECT_TRUE(parsed.error.starts_with("swimscope-node: "));
        EXPECT_TRUE(parsed.output.empty());
    }
    EXPECT_EQ(parseNodeOptions({"--key", "AAAA"}, std::nullopt).error,
              "swimscope-node: gossip key #1 is 3 bytes long (expected 16, 24 or 32)\n");
}

// main() passes any first argument that is not in kSubcommands to parseNodeOptions().
TEST(NodeOptions, RejectsRemovedSubcommands) {
    for (const std::string name : {"peek", "sweep", "tap", "links"}) {
        for (const Subcommand& subcommand : kSubcommands) {
            EXPECT_NE(name, subcommand.name);
        }
        const ParsedNodeOptions parsed = parseNodeOptions({name, "127.0.0.1"}, std::nullopt);
        EXPECT_FALSE(parsed.options) << name;
        EXPECT_EQ(parsed.exitCode, 2) << name;
        EXPECT_NE(parsed.error.find(name), std::string::npos) << parsed.error;
    }
}

TEST(NodeOptions, UnknownCommandGetsASuggestionOrTheList) {
    for (const auto& [word, expected] :
         {std::pair{"stauts", "\"stauts\". Did you mean \"status\"?"},
          {"jion", "mean \"join\""},
          {"conn", "mean \"connectivity\""},
          {"server", "mean \"serve\""},
          {"status", "must be the first argument"},
          {"10.0.0.5", "mean \"status 10.0.0.5\""},
          {"night.swimscope", "mean \"replay night.swimscope\""},
          {"broadcast", "members, status, "}}) {
        const ParsedNodeOptions parsed =
            parseNodeOptions({"--json", word, "127.0.0.1", "--watch", "5s"}, std::nullopt);
        EXPECT_EQ(parsed.exitCode, 2);
        EXPECT_NE(parsed.error.find(expected), std::string::npos) << parsed.error;
    }
}

TEST(NodeOptions, JoinTakesAddressesBetweenOptions) {
    const ParsedNodeOptions parsed = parseJoinOptions(
        {"--key", kKey16, "10.0.0.1", "--tag", "a=b", "n/10.0.0.2:1", "--tag", "c=d"}, {});
    ASSERT_TRUE(parsed.options) << parsed.error;
    EXPECT_EQ(parsed.options->settings, parseSettings({"--key", kKey16, "--tag", "a=b", "c=d",
                                                       "--join", "10.0.0.1", "n/10.0.0.2:1"}));
    EXPECT_NE(parseJoinOptions({}, {}).error.find("Missing address"), std::string::npos);
}

TEST(Help, OverviewFitsOneScreen) {
    const std::string text = formatProgramOverview();
    EXPECT_LE(std::ranges::count(text, '\n'), 22);
    EXPECT_EQ(options::wrapHelp(text, 79), text);
}

TEST(NodeOptions, RejectsEmptyKeyVariable) {
    for (const char* value : {"", ",", "# none"}) {
        const ParsedNodeOptions parsed = parseNodeOptions({}, value);
        EXPECT_EQ(parsed.exitCode, 2);
        EXPECT_EQ(parsed.error, "swimscope-node: Invalid SWIMSCOPE_KEYS: no gossip key found\n");
    }
}

TEST(NodeOptions, ErrorsNeverContainKey) {
    EXPECT_EQ(parseNodeOptions({"--key", "se!cret"}, std::nullopt).error.find("se!cret"),
              std::string::npos);
}

TEST(SendOptions, SuggestsQuotesOnlyForExtraWords) {
    const auto suggestsQuotes = [](const std::string& extra) {
        return parseSendOptions({"10.0.0.1", "hello", extra}, {}).error.find("quotes") !=
               std::string::npos;
    };
    EXPECT_TRUE(suggestsQuotes("world"));
    EXPECT_FALSE(suggestsQuotes("--world"));
}

TEST(Help, JoinsTheLinesOfAParagraphBeforeACapital) {
    const std::string line(75, 'x');
    EXPECT_EQ(options::wrapHelp(line + " or the\nKEYS variable.\n", 79),
              line + " or\nthe KEYS variable.\n");
    const std::string heading = line + ".\nUsage: program\n";
    EXPECT_EQ(options::wrapHelp(heading, 120), heading);
}

TEST(Help, WrapsADescriptionInItsOwnColumn) {
    EXPECT_EQ(options::wrapHelp("  --key KEY  Use this gossip key for all nodes\n", 32),
              "  --key KEY  Use this gossip key\n             for all nodes\n");
}

TEST(NodeOptions, HelpListsCommonOptionsFirst) {
    const std::string help = parseJoinOptions({"--help-all"}, std::nullopt).output;
    std::size_t previous = 0;
    for (const char* text :
         {"Options:", "  --key-file ", "  --json ", "Local node options:", "  --name ",
          "Remote options:", "  --via ", "Kubernetes options:", "  --kube ", "--help"}) {
        ASSERT_NE(help.find(text), std::string::npos) << text;
        EXPECT_GT(help.find(text), previous) << text;
        previous = help.find(text);
    }
    EXPECT_EQ(help.find("Window options:"), std::string::npos);
}

TEST(NodeOptions, HelpAndVersionGoToStandardOutput) {
    const ParsedNodeOptions help = parseNodeOptions({"--help-all"}, std::nullopt);
    EXPECT_FALSE(help.options);
    EXPECT_EQ(help.exitCode, 0);
    for (const char* name :
         {"--name", "--bind", "--advertise", "--join", "--timing", "--key", "--key-file", "--label",
          "--app", "--tag", "--meta", "--json", "SWIMSCOPE_KEYS", "  members ", "  status ",
          "  connectivity ", "  doctor ", "  simulate "}) {
        EXPECT_NE(help.output.find(name), std::string::npos) << name;
    }
    EXPECT_LT(help.output.find("  status "), help.output.find("Examples:"));
    EXPECT_LT(help.output.find("Examples:"), help.output.find("Options:"));
    const ParsedNodeOptions version = parseNodeOptions({"--version"}, std::nullopt);
    EXPECT_TRUE(version.output.starts_with("swimscope-node "));
    EXPECT_EQ(version.exitCode, 0);
}

}  // namespace
}  // namespace swimscope::cli
