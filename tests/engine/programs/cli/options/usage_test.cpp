// Checks the rules for the help and the errors of every command.

#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/programs/cli/commands/node_program.h"
#include "engine/programs/cli/commands/poll_program.h"
#include "engine/programs/cli/commands/recording_program.h"
#include "engine/programs/cli/commands/send_program.h"
#include "engine/programs/cli/commands/serve_program.h"
#include "engine/programs/cli/commands/subcommands.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/simulation/simulate_program.h"
#include "engine/programs/options/cli_wording.h"

namespace swimscope::cli {
namespace {

class CommandUsage : public testing::Test {
protected:
    void TearDown() override { base::setRewordings({}); }

    static options::EarlyExit parse(const std::string& command, const options::Arguments& given) {
        const std::vector<std::string> polls{"members", "status", "connectivity", "doctor"};
        if (const auto poll = std::ranges::find(polls, command); poll != polls.end()) {
            return parsePollOptions(static_cast<PollSubcommand>(poll - polls.begin()), given, {});
        }
        if (command == "join") {
            return parseJoinOptions(given, {});
        }
        if (command == "send") {
            return parseSendOptions(given, {});
        }
        if (command == "serve") {
            return parseServeOptions(given);
        }
        if (command == "replay") {
            return parseReplayOptions(given, {});
        }
        if (command == "report") {
            return parseReportOptions(given);
        }
        EXPECT_EQ(command, "simulate");
        return parseSimulateOptions(given);
    }

    static std::vector<std::string> listNamedOptions(const std::string& text) {
        std::vector<std::string> names;
        for (std::size_t at = text.find("--"); at != text.npos; at = text.find("--", at + 2)) {
            const std::size_t end = text.find_first_not_of("-abcdefghijklmnopqrstuvwxyz", at);
            names.push_back(text.substr(at, end - at));
        }
        return names;
    }

    static bool accepts(const std::string& command, const std::string& option) {
        return parse(command, {option}).error.find("Unknown option") == std::string::npos;
    }
};

TEST_F(CommandUsage, HelpFits40LinesOf80ColumnsAndHasAnExample) {
    for (const Subcommand& command : kSubcommands) {
        const std::string help = parse(command.name, {"--help"}).output;
        EXPECT_LE(std::ranges::count(help, '\n'), 40) << help;
        EXPECT_THAT(help, testing::HasSubstr("Examples:\n  " + command.programName() + " "));
        std::istringstream lines(help);
        for (std::string line; std::getline(lines, line);) {
            EXPECT_LE(line.size(), 80u) << line;
        }
        for (const std::string& option : listNamedOptions(help)) {
            EXPECT_TRUE(accepts(command.name, option)) << command.name << " " << option;
        }
    }
    EXPECT_EQ(parseNodeOptions({"--help"}, {}).output, formatProgramOverview());
}

TEST_F(CommandUsage, ErrorsNameOnlyOptionsOfTheCommand) {
    for (const Subcommand& command : kSubcommands) {
        const std::string help = parse(command.name, {"--help-all"}).output;
        for (const std::string& option : listNamedOptions(help)) {
            for (const options::Arguments& given :
                 {options::Arguments{option}, {option + "=?"}, {"10.0.0.1", option + "x"}}) {
                if (option == "--log-file") {
                    continue;
                }
                for (const std::string& named :
                     listNamedOptions(parse(command.name, given).error)) {
                    EXPECT_TRUE(named.starts_with(option) || accepts(command.name, named))
                        << command.name << " " << option << ": " << named;
                }
            }
        }
    }
}

TEST_F(CommandUsage, ErrorsGiveANextStep) {
    const auto expectError = [](const char* command, const options::Arguments& given,
                                const char* text) {
        EXPECT_THAT(parse(command, given).error, testing::HasSubstr(text));
    };
    expectError("status", {"--wach", "5s"}, "Unknown option --wach. Did you mean --watch?");
    expectError("status", {"-json"}, "Did you mean --json?");
    expectError("status", {"--tag=secret"}, "--tag. Run swimscope-node status --help-all");
    expectError("status", {"--watch"}, "such as 500ms");
    expectError("status", {"--rate", "x"}, "Invalid --rate: expected a number");
    expectError("status", {"--label", "a", "--label", "b"}, "Cannot repeat --label");
    expectError("status", {"a", "--app", "console"}, "use serf for Consul");
    EXPECT_EQ(parse("status", {"a", "--app", "consul"}).error, "");
    expectError("serve", {"a.toml"}, "Missing --config. Example: swimscope-node serve --config");
    expectError("simulate", {"10"}, "\"10\". Example: swimscope-node simulate --nodes");
}

TEST_F(CommandUsage, EngineTextsNameOnlyTheSettingsOfTheCommand) {
    const base::Phrase key = base::phrase(
        "Set the gossip key in the connection settings. The cluster is partway through enabling "
        "encryption.");
    const base::Phrase consent =
        base::phrase("Swimscope is observing until the risks are accepted.");
    const base::Phrase watch = base::phrase(
        "Run the same command for longer. A fault that recurs then becomes a warning.");
    parse("send", {"--help"});
    EXPECT_EQ(key.english(),
              "Set the gossip key with --key-file or --remote-key-file. The cluster is partway "
              "through enabling encryption.");
    EXPECT_EQ(consent.english(), "To join despite these risks, add --force.");
    EXPECT_EQ(watch.english(), watch.key());
    parse("join", {"--help"});
    EXPECT_THAT(consent.english(), testing::HasSubstr("run \"accept\""));
    parse("status", {"--help"});
    EXPECT_THAT(watch.english(), testing::HasSubstr("--watch"));
    const base::Phrase similar = base::phrase("Run the same command for longer.");
    EXPECT_EQ(similar.english(), similar.key()) << "only a whole template is replaced";
    EXPECT_EQ(base::verbatim(watch.key()).english(), watch.key()) << "arguments are unchanged";
    base::setRewordings(options::selectRewordings(options::makeServiceVocabulary()));
    EXPECT_THAT(key.english(), testing::StartsWith("Set the gossip key with \"key_file\""));
}

TEST_F(CommandUsage, EachRiskHasItsOwnLine) {
    const base::Phrase first = base::phrase("{0} {1}", base::phrase("A. B."), base::phrase("C."));
    EXPECT_EQ(formatSentenceLines(base::phrase("{0} {1}", first, base::phrase("D."))),
              "\n    A. B.\n    C.\n    D.");
}

TEST_F(CommandUsage, StalledJoinReportsTheCause) {
    events::ConnectionState state;
    state.kind = events::ConnectionState::Kind::Connecting;
    state.text = base::phrase("Contacting the seeds.");
    EXPECT_EQ(explainStalledJoin(state, base::phrase("Refused.")), "Refused.");
    EXPECT_THAT(explainStalledJoin(state, {}), testing::HasSubstr("swimscope-node doctor"));
}

}  // namespace
}  // namespace swimscope::cli
