#pragma once

#include <string>

#include "engine/node/swim/gossip/broadcast_tickets.h"
#include "engine/node/swim/gossip/gossip.h"
#include "engine/node/swim/membership/state_updater.h"
#include "engine/node/swim/node_core.h"
#include "engine/node/swim/payload_limits.h"
#include "engine/node/swim/probe/prober.h"
#include "engine/node/swim/stream/exchange_manager.h"
#include "engine/node/swim/stream/join_manager.h"
#include "engine/node/swim/stream/push_pull_scheduler.h"

namespace swimscope::swim {

/// Executes the commands submitted to a node. A command that cannot be executed fails with a
/// reason.
class CommandHandler {
public:
    /// The node components that commands are delegated to.
    struct Components {
        BroadcastTickets& tickets;
        Gossip& gossip;
        StateUpdater& updater;
        ExchangeManager& exchanges;
        JoinManager& joins;
        Prober& prober;
        PushPullScheduler& pushPulls;
    };
    CommandHandler(NodeCore& core, const Components& components)
        : m_core(core), m_components(components) {}

    void handle(CommandId id, Command command);
    PayloadLimits payloadLimits() const;

private:
    void perform(CommandId id, Join command);
    void perform(CommandId id, const Leave& command);
    void perform(CommandId id, const SendBestEffort& command);
    void perform(CommandId id, const SendToAddress& command);
    void perform(CommandId id, const SendReliable& command);
    void perform(CommandId id, const Broadcast& command);
    void perform(CommandId id, const SendPing& command);
    void perform(CommandId id, const UpdateNode& command);
    void perform(CommandId id, const KeyAdd& command);
    void perform(CommandId id, const KeyUse& command);
    void perform(CommandId id, const KeyRemove& command);
    void perform(CommandId id, const SetGossipVerify& command);
    base::Status validateKeyChange(bool adding) const;
    void sendUserDatagram(CommandId id, const base::Endpoint& to, const std::string& recipient,
                          base::BytesView bytes, bool crc);

    NodeCore& m_core;
    Components m_components;
};

}  // namespace swimscope::swim
