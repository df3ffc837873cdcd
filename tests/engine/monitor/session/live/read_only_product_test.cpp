// Checks that no command, mode or setting sends a user message to Alertmanager.

#include "tests/engine/monitor/session/live/laptop.h"
#include "tests/support/alertmanager_state.h"

namespace swimscope::session {
namespace {

std::vector<SessionCommand> listSendCommands(const base::Bytes& payload) {
    std::vector<SessionCommand> commands;
    for (const bool envelope : {false, true}) {
        for (const bool reliable : {false, true}) {
            SendCommand send{.node = "program", .payload = payload, .reliable = reliable};
            send.envelope = envelope;
            commands.emplace_back(send);
        }
        BroadcastCommand broadcast{payload};
        broadcast.envelope = envelope;
        commands.emplace_back(broadcast);
    }
    commands.emplace_back(UserEventCommand{"deploy", payload});
    QueryCommand query;
    query.query.name = "load";
    query.query.payload = payload;
    commands.emplace_back(query);
    return commands;
}

TEST(ReadOnlyProduct, ReceivesNoUserMessage) {
    for (const AccessMode mode : {AccessMode::Observe, AccessMode::ObserveTcp, AccessMode::Join}) {
        for (const char* app : {"auto", "plain", "serf"}) {
            SCOPED_TRACE(std::string(events::accessModeName(mode)) + " " + app);
            Program replica("", "");
            replica.state = test::encodeFullState({{"nfl", {}}, {"sil", {}}});
            Laptop laptop;
            replica.start(laptop.cluster);
            laptop.settings.mode = mode;
            laptop.settings.app = app;
            laptop.settings.seeds = {replica.address.toString()};
            laptop.settings.acceptedRisks.insert(Risk::Application);
            laptop.start();
            laptop.cluster.runFor(20s);
            ASSERT_EQ(replica.peerNames.empty(), mode != AccessMode::Join) << laptop.transcript();

            for (const SessionCommand& command : listSendCommands(test::encodePart({"sil", {0}}))) {
                const swim::CommandResult result = laptop.execute(command);
                EXPECT_FALSE(result.ok);
                EXPECT_TRUE(
                    result.text.text().starts_with("Cannot send: Alertmanager is read-only"))
                    << result.text.text();
            }
            laptop.cluster.runFor(10s);
            laptop.logOut();
            EXPECT_EQ(replica.messages, std::vector<std::string>());
        }
    }
}

}  // namespace
}  // namespace swimscope::session
