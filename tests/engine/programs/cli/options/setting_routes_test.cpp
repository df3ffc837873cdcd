#include "tests/support/setting_routes.h"

#include <gtest/gtest.h>

#include "engine/monitor/session/remote/message_codec.h"
#include "engine/programs/cli/commands/node_program.h"
#include "engine/programs/cli/commands/poll_program.h"
#include "engine/programs/cli/commands/send_program.h"
#include "engine/programs/service/config.h"

// tests/gui/app/platform/command_line_test.cpp covers the routes of the GUI.
namespace swimscope::cli {
namespace {

using session::SettingRoute;
using session::SettingValues;
using test::SettingRoutes;

template <typename Options>
std::optional<session::LiveSettings> takeSettings(const options::Parsed<Options>& parsed) {
    return parsed.options ? std::optional(parsed.options->settings) : std::nullopt;
}

TEST(SettingRoute, NodeAppliesOrRejectsEveryRow) {
    const auto pass = [](const SettingValues& values) {
        return takeSettings(parseNodeOptions(SettingRoutes::toArguments(values, "--join="), {}));
    };
    EXPECT_EQ(SettingRoutes().findFaults(SettingRoute::Node, pass), "");
}

TEST(SettingRoute, PollCommandsApplyOrRejectEveryRow) {
    for (const auto& command :
         {std::pair(PollSubcommand::Status, SettingRoute::Status),
          std::pair(PollSubcommand::Members, SettingRoute::Poll),
          std::pair(PollSubcommand::Connectivity, SettingRoute::Connectivity)}) {
        const auto pass = [&command](const SettingValues& values) {
            options::Arguments arguments = SettingRoutes::toArguments(values, "");
            if (command.first == PollSubcommand::Status) {
                arguments.emplace_back("--watch=5s");
            }
            return takeSettings(parsePollOptions(command.first, arguments, {}));
        };
        EXPECT_EQ(SettingRoutes().findFaults(command.second, pass), "");
    }
}

TEST(SettingRoute, ACommandAcceptsOnlyOptionsThatItsSessionReads) {
    using Use = session::Setting::Use;
    const SettingRoutes routes;
    for (const session::Setting& row : session::settingTable()) {
        if (row.use == Use::Connection) {
            continue;
        }
        const options::Arguments arguments =
            SettingRoutes::toArguments({{"seeds", {"a"}}, {row.key, routes.findSample(row)}}, "");
        options::Arguments withPayload = arguments;
        withPayload.emplace_back("payload");
        std::vector results{takeSettings(parseSendOptions(withPayload, {}))};
        for (const PollSubcommand command :
             {PollSubcommand::Members, PollSubcommand::Status, PollSubcommand::Connectivity}) {
            results.push_back(takeSettings(parsePollOptions(command, arguments, {})));
        }
        // The option --name of doctor is not the local node's name.
        if (row.key != "name") {
            results.push_back(
                takeSettings(parsePollOptions(PollSubcommand::Doctor, arguments, {})));
        }
        for (const auto& settings : results) {
            EXPECT_TRUE(!settings || (row.use == Use::Monitoring && settings->autoStart))
                << row.key;
        }
    }
}

TEST(SettingRoute, SendAppliesOrRejectsEveryRow) {
    const auto pass = [](const SettingValues& values) {
        options::Arguments arguments = SettingRoutes::toArguments(values, "");
        arguments.insert(arguments.end(), {"--broadcast", "payload"});
        return takeSettings(parseSendOptions(arguments, {}));
    };
    EXPECT_EQ(SettingRoutes().findFaults(SettingRoute::Send, pass), "");
}

TEST(SettingRoute, ServiceFileAppliesOrRejectsEveryRow) {
    const auto pass = [](const SettingValues& values) -> std::optional<session::LiveSettings> {
        // The setting `name` is rejected as a duplicate of the cluster's name.
        std::string text = "[[cluster]]\nname = 'prod'\n";
        for (const auto& [key, value] : values) {
            text += key + " = " + SettingRoutes::toLiteral(key, value) + "\n";
        }
        const auto config = service::parseConfig(text, "/etc/s.toml", {"/state", ""});
        return config ? std::optional(config->clusters.front().settings) : std::nullopt;
    };
    EXPECT_EQ(SettingRoutes().findFaults(SettingRoute::Service, pass), "");
}

TEST(SettingRoute, RemoteEngineReceivesTheEffectOfEveryRow) {
    namespace remote = session::remote;
    const SettingRoutes routes;
    for (const session::Setting& row : session::settingTable()) {
        remote::StartRequest request{SettingRoutes::makeBase(row)};
        ASSERT_TRUE(row.codec.parse(routes.findSample(row), row.key, request.settings));
        if (!session::findSetting("seeds")->appliesTo(request.settings.source)) {
            continue;
        }
        const auto received = remote::decodeFrame(remote::encodeFrame(request));
        ASSERT_TRUE(received) << row.key << ": " << received.error();
        // These fields describe how this host reaches the engine and obtains the keys.
        request.settings.source = {};
        request.settings.allowUpload = false;
        request.settings.keyFile.clear();
        request.settings.capture.clear();
        // Only the front end decodes payloads with these fields.
        request.settings.protoPaths.clear();
        request.settings.protoTypes.clear();
        request.settings.messageColumns.clear();
        request.settings.stateColumns.clear();
        EXPECT_TRUE(std::get<remote::StartRequest>(*received).settings == request.settings)
            << row.key;
    }
}

TEST(SettingRoute, ErrorsNameTheSourceThatAnOptionNeeds) {
    const auto findError = [](const options::Arguments& arguments) {
        const std::string error = parsePollOptions(PollSubcommand::Status, arguments, {}).error;
        return error.substr(error.find(' ') + 1);
    };
    EXPECT_EQ(findError({"a", "--upload"}), "--upload requires --via or --kube\n");
    EXPECT_EQ(findError({"--attach=a", "--upload"}), "--upload requires --via\n");
    EXPECT_EQ(findError({"a", "--socket=s"}), "--socket requires --attach\n");
    EXPECT_EQ(findError({"a", "--kube=svc/a"}), "Cannot combine --kube with address\n");
    EXPECT_EQ(findError({"--attach=a", "--label=b"}), "Cannot combine --attach with --label\n");
}

}  // namespace
}  // namespace swimscope::cli
