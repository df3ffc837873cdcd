#include <gtest/gtest.h>

#include "engine/programs/cli/commands/poll_program.h"

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;

ParsedPollOptions parse(std::vector<std::string> arguments,
                        PollSubcommand subcommand = PollSubcommand::Status) {
    return parsePollOptions(subcommand, std::move(arguments), std::nullopt);
}

TEST(PollOptions, ParsesAddressesAndOptions) {
    const auto parsed =
        parse({"127.0.0.1", "db-2:7947", "--label", "eu", "--app", "serf", "--json", "--watch",
               "200ms", "--for", "1m", "--key", "MDEyMzQ1Njc4OWFiY2RlZg=="});
    ASSERT_TRUE(parsed.options) << parsed.error;
    const PollProgramOptions& options = *parsed.options;
    EXPECT_EQ(options.settings.seeds, (std::vector<std::string>{"127.0.0.1", "db-2:7947"}));
    EXPECT_EQ(options.settings.label, "eu");
    EXPECT_EQ(options.settings.app, "serf");
    EXPECT_EQ(options.settings.keys.size(), 1u);
    EXPECT_TRUE(options.settings.autoStart);
    EXPECT_EQ(options.settings.pollInterval, base::Duration(200ms));
    EXPECT_TRUE(options.json);
    EXPECT_EQ(options.interval, base::Duration(200ms));
    EXPECT_EQ(options.duration, base::Duration(1min));
}

TEST(PollOptions, KeyOptionDoesNotConsumeAddress) {
    const auto parsed = parse(
        {"--key", "MDEyMzQ1Njc4OWFiY2RlZg==", "--key", "YWJjZGVmMDEyMzQ1Njc4OQ==", "127.0.0.1"});
    ASSERT_TRUE(parsed.options) << parsed.error;
    EXPECT_EQ(parsed.options->settings.keys.size(), 2u);
    EXPECT_EQ(parsed.options->settings.seeds.size(), 1u);
}

TEST(PollOptions, ParsesSubcommandSpecificOptions) {
    EXPECT_EQ(parse({"a", "--name", "node-a"}, PollSubcommand::Doctor).options->name, "node-a");
    EXPECT_EQ(parse({"a", "--rate", "20"}, PollSubcommand::Status).options->settings.pingRate, 20);
    const auto links = parse({"a", "--rate", "5"}, PollSubcommand::Connectivity);
    ASSERT_TRUE(links.options);
    EXPECT_EQ(links.options->settings.probeRate, 5);
    EXPECT_FALSE(parse({"a", "--name", "b"}, PollSubcommand::Members).options);
    EXPECT_FALSE(parse({"a", "--watch", "1s"}, PollSubcommand::Members).options);
}

TEST(PollOptions, InvalidOptionsExitWithTwo) {
    for (const auto& arguments : std::vector<std::vector<std::string>>{{},
                                                                       {"a:b:c:d:"},
                                                                       {"a", "--watch", "soon"},
                                                                       {"a", "--for", "0s"},
                                                                       {"a", "--app", "klingon"},
                                                                       {"a", "--protocol", "9"},
                                                                       {"a", "--key", "short"},
                                                                       {"a", "--frobnicate"}}) {
        const auto parsed = parse(arguments);
        EXPECT_FALSE(parsed.options);
        EXPECT_EQ(parsed.exitCode, 2);
        EXPECT_EQ(std::count(parsed.error.begin(), parsed.error.end(), '\n'), 1) << parsed.error;
    }
    EXPECT_FALSE(parse({"a", "--rate", "1000"}, PollSubcommand::Status).options);
}

TEST(PollOptions, OnlyASingleStatusRunExpectsAPeer) {
    EXPECT_EQ(parse({"a"}).options->settings.expectedNodes, 2u);
    EXPECT_EQ(parse({"a", "b", "c"}).options->settings.expectedNodes, 2u);
    EXPECT_EQ(parse({"a", "--expect=0"}).options->settings.expectedNodes, 0u);
    EXPECT_EQ(parse({"a", "--watch=1s"}).options->settings.expectedNodes, 0u);
    EXPECT_EQ(parse({"a"}, PollSubcommand::Members).options->settings.expectedNodes, 0u);
}

TEST(PollOptions, StatusWithoutAnAddressListsOnlyThisHost) {
    EXPECT_NE(parse({}).output.find("omits containers and dskit"), std::string::npos);
    EXPECT_NE(parse({"--json"}).output.find(R"("listeners":[)"), std::string::npos);
    EXPECT_EQ(parse({"--via", "ssh a"}).output, "");
}

TEST(PollOptions, StatusPingsUnlessTcpOnly) {
    const auto byDefault = parse({"a"});
    ASSERT_TRUE(byDefault.options) << byDefault.error;
    EXPECT_TRUE(byDefault.options->sendsPings());
    EXPECT_FALSE(byDefault.options->printGossip);
    EXPECT_EQ(byDefault.options->settings.mode, session::AccessMode::Observe);

    const auto tcpOnly = parse({"a", "--tcp-only"});
    ASSERT_TRUE(tcpOnly.options) << tcpOnly.error;
    EXPECT_FALSE(tcpOnly.options->sendsPings());
    EXPECT_EQ(tcpOnly.options->settings.mode, session::AccessMode::ObserveTcp);

    const auto gossip = parse({"a", "--gossip"});
    ASSERT_TRUE(gossip.options) << gossip.error;
    EXPECT_TRUE(gossip.options->sendsPings());
    EXPECT_TRUE(gossip.options->printGossip);
    EXPECT_FALSE(gossip.options->interval);
}

TEST(PollOptions, OtherSubcommandsRejectStatusOptions) {
    for (const PollSubcommand subcommand :
         {PollSubcommand::Members, PollSubcommand::Connectivity, PollSubcommand::Doctor}) {
        const auto parsed = parse({"a"}, subcommand);
        ASSERT_TRUE(parsed.options) << parsed.error;
        EXPECT_FALSE(parsed.options->sendsPings());
        EXPECT_EQ(parse({"a", "--tcp-only"}, subcommand).exitCode, 2);
        EXPECT_EQ(parse({"a", "--gossip"}, subcommand).exitCode, 2);
    }
}

TEST(PollOptions, RequestedGossipKeepsThePings) {
    EXPECT_FALSE(parse({"a", "--rate", "2"}).options.value().settings.alwaysPing);
    EXPECT_TRUE(parse({"a", "--gossip"}).options.value().settings.alwaysPing);
    EXPECT_EQ(parse({"a", "--tcp-only", "--always-ping"}).exitCode, 2);
}

TEST(PollOptions, TcpOnlyConflictsWithPingOptions) {
    const auto gossip = parse({"a", "--tcp-only", "--gossip"});
    EXPECT_FALSE(gossip.options);
    EXPECT_EQ(gossip.exitCode, 2);
    EXPECT_EQ(gossip.error, "swimscope-node: Cannot combine --tcp-only with --gossip\n");
    const auto rate = parse({"a", "--rate", "5", "--tcp-only"});
    EXPECT_FALSE(rate.options);
    EXPECT_EQ(rate.exitCode, 2);
    EXPECT_EQ(rate.error, "swimscope-node: Cannot combine --tcp-only with --rate\n");
}

TEST(PollOptions, RejectsRemovedOptions) {
    for (const char* option : {"--dialect=serf", "--everywhere", "--find-lost"}) {
        EXPECT_EQ(parse({"a", option}).exitCode, 2) << option;
    }
    for (const char* option : {"--app=serf", "--expect=3", "--any-subnet"}) {
        EXPECT_TRUE(parse({"a", option}).options) << option;
    }
}

TEST(PollOptions, HelpListsExitStatus) {
    const auto parsed = parse({"--help-all"}, PollSubcommand::Members);
    EXPECT_FALSE(parsed.options);
    EXPECT_EQ(parsed.exitCode, 0);
    EXPECT_NE(parsed.output.find("3 unreachable"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
