#include <cstdio>
#include <fstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <unistd.h>

#include "engine/common/logging/log.h"
#include "engine/programs/cli/commands/node_program.h"
#include "engine/programs/cli/commands/poll_program.h"

namespace swimscope::cli {
namespace {

using Arguments = std::vector<std::string>;

struct KeyParser {
    const char* name;
    /// Parses the arguments and returns the number of keys and the printed text.
    std::pair<std::size_t, std::string> (*parse)(Arguments);
};

template <typename Parsed>
std::pair<std::size_t, std::string> summarize(const Parsed& parsed) {
    return {parsed.options ? parsed.options->settings.keys.size() : 0,
            parsed.output + parsed.error};
}

template <PollSubcommand kSubcommand>
std::pair<std::size_t, std::string> parseSubcommand(Arguments arguments) {
    arguments.emplace_back("127.0.0.1");
    return summarize(parsePollOptions(kSubcommand, std::move(arguments), std::nullopt));
}

const std::vector<KeyParser> kKeyParsers{
    {"node",
     [](Arguments arguments) {
         arguments.emplace_back("--name=n1");
         return summarize(parseNodeOptions(std::move(arguments), std::nullopt));
     }},
    {"members", parseSubcommand<PollSubcommand::Members>},
    {"status", parseSubcommand<PollSubcommand::Status>},
    {"connectivity", parseSubcommand<PollSubcommand::Connectivity>},
    {"doctor", parseSubcommand<PollSubcommand::Doctor>},
};

TEST(KeyOptions, AreRepeatableInEverySubcommand) {
    for (const KeyParser& subcommand : kKeyParsers) {
        const auto [keys, output] = subcommand.parse(
            {"--key", "MDEyMzQ1Njc4OWFiY2RlZg==", "--key", "ZmVkY2JhOTg3NjU0MzIxMA=="});
        EXPECT_EQ(keys, 2u) << subcommand.name << ": " << output;
    }
}

TEST(KeyOptions, PassTheKeyFileToTheSession) {
    const std::string path = testing::TempDir() + "option-keys-" + std::to_string(::getpid());
    std::ofstream(path) << "MDEyMzQ1Njc4OWFiY2RlZg==";
    const auto parsed = parseNodeOptions({"--key-file", path}, std::nullopt);
    std::remove(path.c_str());
    ASSERT_TRUE(parsed.options) << parsed.error;
    EXPECT_EQ(parsed.options->settings.keyFile, path);
}

TEST(KeyOptions, ErrorsNeverQuoteAMisplacedKey) {
    for (const std::string key : {"MDEyMzQ1Njc4OWFiY2RlZg==", "MDEyMzQ1Njc4/WFiY2RlZjAxMjM0NTY3",
                                  "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=",
                                  "000102030405060708090a0b0c0d0e0f1011121314151617"}) {
        for (const KeyParser& subcommand : kKeyParsers) {
            for (const Arguments& arguments :
                 std::vector<Arguments>{{key}, {"--key-file", key}, {"--timing", key}}) {
                const std::string error = subcommand.parse(arguments).second;
                EXPECT_NE(error, "") << subcommand.name << " " << arguments.front();
                EXPECT_EQ(error.find(key.substr(2, 8)), std::string::npos) << error;
            }
        }
    }
}

TEST(LogOptions, ExistInEverySubcommand) {
    for (const KeyParser& subcommand : kKeyParsers) {
        EXPECT_EQ(subcommand.parse({"-vv"}).second, "") << subcommand.name;
        EXPECT_TRUE(logging::isWritingToStderr()) << subcommand.name;
        EXPECT_TRUE(logging::isEnabled(logging::Level::Debug)) << subcommand.name;
        EXPECT_NE(subcommand.parse({"--log-file", "/"}).second, "") << subcommand.name;
        EXPECT_EQ(subcommand.parse({}).second, "") << subcommand.name;
        EXPECT_FALSE(logging::isWritingToStderr()) << subcommand.name;
    }
}

TEST(KeyOptions, EveryHelpWarnsAboutProcessList) {
    for (const KeyParser& subcommand : kKeyParsers) {
        const std::string help = subcommand.parse({"--help-all"}).second;
        EXPECT_NE(help.find("process list"), std::string::npos) << subcommand.name << help;
    }
}

}  // namespace
}  // namespace swimscope::cli
