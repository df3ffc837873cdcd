#pragma once

#include <optional>
#include <set>
#include <string>

#include "engine/monitor/diagnosis/product/recipient.h"
#include "engine/monitor/events/prepared_message.h"
#include "engine/monitor/session/command.h"
#include "engine/monitor/session/live/join/key_change.h"
#include "engine/monitor/session/live/local_node_sampler.h"
#include "engine/monitor/session/live/mode_machine.h"
#include "engine/monitor/session/live/peer_capture.h"

namespace swimscope::session {

/// Executes the commands of a live session. If a command is passed to the local node or the poller,
/// its result comes from there. For every other command except WatchCommand, this class reports
/// exactly one result. It runs on the session's thread.
///
/// A command passes these steps, and the first error becomes its result:
///  1. A message is recorded, so that a refused message also appears in the Console.
///  2. A message that could reach a read-only product is refused.
///  3. The mode must allow the command.
///  4. The poller is allowed to contact the entered addresses, unless one is a gossip key.
///  5. The overload of execute() runs.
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

private:
    /// Performs the steps of run(), except for reporting a failure.
    base::Status checkAndExecute(SessionCommand command);
    /// Returns an error if the mode or the state of the join does not allow `command`.
    base::Status checkMode(const SessionCommand& command, bool sendsMessage);
    /// Decides whether a broadcast has an envelope, unless the user has decided.
    void chooseEnvelope(BroadcastCommand& broadcast);
    void chooseEnvelope(SendCommand& send);
    /// Allows the poller to contact the addresses that the user has entered in `command`.
    base::Status allowEnteredAddresses(const SessionCommand& command);

    // On success, each overload has reported the result or passed the command on. The caller
    // reports a returned error. Commands that require Join mode can rely on the supervisor.
    base::Status execute(const JoinCommand& join);
    base::Status execute(const AcceptJoinCommand& accept);
    base::Status execute(const LeaveCommand& leave);
    base::Status execute(const MembersCommand& members);
    base::Status execute(const SendCommand& send);
    base::Status execute(const BroadcastCommand& broadcast);
    base::Status execute(const UserEventCommand& event);
    base::Status execute(const QueryCommand& command);
    base::Status execute(const PingCommand& ping);
    base::Status execute(const SetMetaCommand& set);
    base::Status execute(const SetTagsCommand& set);
    base::Status execute(const HealthCommand& health);
    base::Status execute(const KeysCommand& keys);
    base::Status execute(const SetVerificationCommand& verify);
    base::Status execute(const SetModeCommand& set);
    base::Status execute(const AcknowledgeCommand& command);
    base::Status execute(const ConnectivityCommand& measure);
    base::Status execute(const SetPollingCommand& set);
    base::Status execute(const TestUdpCommand&);
    base::Status execute(const RefreshCommand&);
    base::Status execute(const ApproveCommand&);
    base::Status execute(const CaptureCommand& command);
    base::Status execute(const SetFaultCommand& command);
    base::Status execute(const WatchCommand& watch);
    base::Status execute(const poller::PollerCommand& command);

    LocalNode& localNode() { return *m_modes.localNode(); }
    const swim::Node& node() { return localNode().node(); }
    app_protocols::AppProtocol& app() { return localNode().protocol(); }
    void sendToNode(swim::Command command);
    /// Returns an error if the message of `command` could reach a read-only product. Every message
    /// of a session passes this check, which no setting overrides.
    base::Status checkWritable(const SessionCommand& command);
    /// Returns the poller's command for a message that is sent without membership.
    base::Result<poller::SendMessage> prepareNonMemberMessage(const SendCommand& send);
    /// Reports the failure together with its cause, which the record of the message shows.
    void refuseSend(const SendCommand& send, const base::Error& cause);
    base::Status sendAsNonMember(const SendCommand& send);
    base::Status sendAsMember(const SendCommand& send);
    /// Checks and encodes a message of the local node.
    events::PreparedMessage prepareMemberMessage(const events::MessageRequest& request);
    base::Status sendBroadcast(events::Delivery delivery, swim::Broadcast broadcast);
    /// Sends a broadcast to one member over TCP when UDP is blocked, relying on that member to
    /// gossip it further. memberlist itself does not relay user messages, so this fails unless the
    /// application on every member relays this kind of broadcast.
    base::Status sendBroadcastOverTcp(const swim::Broadcast& broadcast);
    /// Returns the application that `recipient` runs. Without a recipient, returns the applications
    /// of all peers that have not left.
    std::set<diagnosis::Recipient> findRecipients(
        const std::optional<std::string>& recipient = std::nullopt);
    /// Returns the product of the local node's protocol, or else the detected application.
    const diagnosis::Product& findClusterApplication();
    void reportProgress(base::Phrase text);
    void reportSuccess(base::LocalizedText text);
    KeyChanger keyChanger() { return {m_settings, m_monitor, m_modes.localNode()}; }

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
