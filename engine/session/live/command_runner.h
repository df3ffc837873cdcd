#pragma once

#include <optional>
#include <set>
#include <string>

#include "engine/apps/delivery.h"
#include "engine/session/command.h"
#include "engine/session/live/live_engine.h"

namespace swimscope::session {

/// Executes one command on a live engine. If the command is passed to the local node, that node
/// reports the result. For every other command, this class reports exactly one result. Commands
/// that need the local node fail outside Join mode. Kept as one class because it is the visitor of
/// the SessionCommand variant.
class CommandRunner {
public:
    CommandRunner(LiveEngine& engine, swim::CommandId id) : m_engine(engine), m_id(id) {}

    void run(SessionCommand command);

    void operator()(const JoinCommand& join);
    void operator()(const LeaveCommand& leave);
    void operator()(const MembersCommand& members);
    void operator()(const SendCommand& send);
    void operator()(const BroadcastCommand& broadcast);
    void operator()(const UserEventCommand& event);
    void operator()(const PingCommand& ping);
    void operator()(const SetMetaCommand& set);
    void operator()(const SetTagsCommand& set);
    void operator()(const HealthCommand& health);
    void operator()(const KeysCommand& keys);
    void operator()(const SetVerificationCommand& verify);
    void operator()(const SetModeCommand& set);
    void operator()(const KillNodeCommand& kill);
    void operator()(const RestartNodeCommand& restart);
    void operator()(const AcknowledgeCommand& command);
    void operator()(const LookUpFailedNodesCommand&);
    void operator()(const ConnectivityCommand& measure);
    void operator()(const poller::PollerCommand& command);

private:
    JoinController& controller() { return *m_engine.m_controller; }
    void sendToNode(swim::Command command);
    void sendBroadcast(base::Result<swim::Broadcast> broadcast);
    /// Sends a broadcast to one member over TCP when UDP is blocked, relying on that member to
    /// gossip it further. memberlist itself does not relay user messages, so this fails unless the
    /// application on every member relays this kind of broadcast.
    void sendBroadcastOverTcp(swim::Broadcast broadcast, const std::vector<swim::Member>& members);
    /// Announces the local node's updated metadata to the cluster.
    void announceMetadata();
    /// Returns the application that `recipient` runs. Without a recipient, returns the applications
    /// of all peers that have not left.
    std::set<apps::Application> findApplications(
        const std::optional<std::string>& recipient = std::nullopt);
    /// Returns the name of the format of the cluster's push/pull user state, such as "serf", for
    /// apps::detectApplication().
    std::string_view userStateFormat();
    /// Returns why the local node must not announce `tags`, if there is a reason.
    std::optional<base::Phrase> checkTags(const apps::Tags& tags);
    void reportProgress(base::Phrase text);
    void reply(bool ok, base::LocalizedText text);
    void reply(const base::Status& status, base::LocalizedText successText);
    apps::AppProtocol& app();
    /// Stores metadata set by the user, so that a restarted local node announces it again.
    void storeMetadata(apps::Tags tags, base::Bytes meta);
    void listKeys();

    LiveEngine& m_engine;
    swim::CommandId m_id;
};

}  // namespace swimscope::session
