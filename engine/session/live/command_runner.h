#pragma once

#include <optional>
#include <set>
#include <string>

#include "engine/diagnosis/product/recipient.h"
#include "engine/events/prepared_message.h"
#include "engine/session/command.h"
#include "engine/session/live/join/key_change.h"
#include "engine/session/live/local_node_sampler.h"
#include "engine/session/live/mode_machine.h"
#include "engine/session/live/peer_capture.h"

namespace swimscope::session {

/// Executes the commands of a live session. If a command is passed to the local node or the poller,
/// its result comes from there. For every other command except WatchCommand, this class reports
/// exactly one result. Commands that need the local node fail outside Join mode.
class CommandRunner {
public:
    CommandRunner(CurrentSettings& settings, Environment& environment, ClusterMonitor& monitor,
                  ModeMachine& modes, LocalNodeSampler& sampler, PeerCapture& peerCapture,
                  EventOutbox& outbox)
        : m_settings(settings),
          m_environment(environment),
          m_monitor(monitor),
          m_modes(modes),
          m_sampler(sampler),
          m_peerCapture(peerCapture),
          m_outbox(outbox) {}

    void run(base::Instant now, swim::CommandId id, SessionCommand command);

    void operator()(const JoinCommand& join);
    void operator()(const AcceptJoinCommand& accept);
    void operator()(const LeaveCommand& leave);
    void operator()(const MembersCommand& members);
    void operator()(const SendCommand& send);
    void operator()(const BroadcastCommand& broadcast);
    void operator()(const UserEventCommand& event);
    void operator()(const QueryCommand& command);
    void operator()(const PingCommand& ping);
    void operator()(const SetMetaCommand& set);
    void operator()(const SetTagsCommand& set);
    void operator()(const HealthCommand& health);
    void operator()(const KeysCommand& keys);
    void operator()(const SetVerificationCommand& verify);
    void operator()(const SetModeCommand& set);
    void operator()(const AcknowledgeCommand& command);
    void operator()(const ConnectivityCommand& measure);
    void operator()(const SetPollingCommand& set);
    void operator()(const RefreshCommand&);
    void operator()(const ApproveCommand&);
    void operator()(const CaptureCommand& command);
    void operator()(const WatchCommand& watch);
    void operator()(const poller::PollerCommand& command);

private:
    LocalNode& localNode() { return *m_modes.localNode(); }
    const swim::Node& node() { return localNode().node(); }
    app_protocols::AppProtocol& app() { return localNode().protocol(); }
    void sendToNode(swim::Command command);
    /// Returns an error if the message of `command` could reach a read-only product. Every message
    /// of a session passes this check, which no setting overrides.
    base::Status checkWritable(const SessionCommand& command);
    /// Returns the poller's command for a message that is sent without membership.
    base::Result<poller::SendMessage> prepareNonMemberMessage(const SendCommand& send);
    /// Checks and encodes a message of the local node.
    events::PreparedMessage prepareMemberMessage(const events::MessageRequest& request);
    void sendBroadcast(events::Delivery delivery, swim::Broadcast broadcast);
    /// Sends a broadcast to one member over TCP when UDP is blocked, relying on that member to
    /// gossip it further. memberlist itself does not relay user messages, so this fails unless the
    /// application on every member relays this kind of broadcast.
    void sendBroadcastOverTcp(const swim::Broadcast& broadcast,
                              const std::vector<swim::Member>& members);
    /// Returns the application that `recipient` runs. Without a recipient, returns the applications
    /// of all peers that have not left.
    std::set<diagnosis::Recipient> findRecipients(
        const std::optional<std::string>& recipient = std::nullopt);
    /// Returns the product of the local node's protocol, or else the detected application.
    const diagnosis::Product& findClusterApplication();
    void reportProgress(base::Phrase text);
    void reply(bool ok, base::LocalizedText text);
    KeyChanger keyChanger() { return {m_settings, m_monitor, m_modes.localNode()}; }
    void listKeys();

    CurrentSettings& m_settings;
    Environment& m_environment;
    ClusterMonitor& m_monitor;
    ModeMachine& m_modes;
    LocalNodeSampler& m_sampler;
    PeerCapture& m_peerCapture;
    EventOutbox& m_outbox;
    /// The command that is being executed.
    base::Instant m_now{};
    swim::CommandId m_id = 0;
    /// True once the user has allowed connectivity measurements in TCP-only Observe mode. They need
    /// confirmation because they send UDP packets.
    bool m_isMeasurementConfirmed = false;
};

}  // namespace swimscope::session
