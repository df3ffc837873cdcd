#include "engine/node/swim/command_handler.h"

#include <algorithm>
#include <utility>

#include "engine/node/swim/key_policy.h"
#include "engine/node/swim/limits.h"
#include "engine/node/swim/reply_address.h"
#include "engine/node/wire/limits.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::swim {
namespace {

/// Returns the UDP form of a user message: the type byte followed by the payload.
base::Bytes encodeUserMessage(base::BytesView payload) {
    base::Bytes message(payload.size() + 1, static_cast<std::uint8_t>(wire::MessageType::User));
    std::ranges::copy(payload, message.begin() + 1);
    return message;
}

}  // namespace

void CommandHandler::handle(CommandId id, Command command) {
    std::visit([this, id](auto& alternative) { perform(id, std::move(alternative)); }, command);
}

void CommandHandler::perform(CommandId id, Join command) {
    m_components.joins.start(id, std::move(command));
}

void CommandHandler::perform(CommandId id, const SendPing& command) {
    m_components.prober.ping(id, command);
}

void CommandHandler::perform(CommandId id, const Leave& command) {
    if (m_core.hasLeft) {
        m_core.emitSuccess(id, base::phrase("The local node has already left"));
        return;
    }
    m_core.hasLeft = true;
    if (command.silent) {
        m_core.emitSuccess(
            id, base::phrase("No leave message sent: the cluster does not list the local node"));
        return;
    }
    if (const auto& holder = m_components.updater.conflictingAddress()) {
        // Another node is using the local node's name. Send no leave message, because peers would
        // mark that other node as left.
        m_core.emitSuccess(
            id,
            base::phrase("No leave message sent: the local node's name belongs to the node at {0}",
                         holder->toString()));
        return;
    }
    const bool hasPeers = m_core.hasLivePeers() || !command.priorityPeers.empty();
    BroadcastTickets::Ticket ticket = 0;
    if (hasPeers) {
        ticket = m_components.tickets.issue(BroadcastTickets::Purpose::Leave, id, command.timeout);
    }
    m_components.gossip.restrictGossipTargets(command.priorityPeers);
    m_components.updater.handleDead(m_core.incarnation, m_core.options.name, m_core.options.name,
                                    ticket);
    m_components.pushPulls.syncNow(command.pushPulls, command.priorityPeers);
    if (!hasPeers) {
        m_core.emitSuccess(id, base::phrase("Left the cluster (no peers to notify)"));
    }
}

void CommandHandler::perform(CommandId id, const UpdateNode& command) {
    if (m_core.hasLeft) {
        m_core.emitFailure(id,
                           {base::phrase("Cannot update the local node: it has left the cluster"),
                            base::ErrorCode::HasLeft});
        return;
    }
    const bool hasPeers = m_core.hasLivePeers();
    const base::Bytes meta = m_core.loadLocalMeta();
    const auto vsn = m_core.options.versions.bytes();
    BroadcastTickets::Ticket ticket = 0;
    if (hasPeers) {
        ticket = m_components.tickets.issue(BroadcastTickets::Purpose::Update, id, command.timeout);
    }
    m_components.updater.handleAlive(
        AliveUpdate{++m_core.incarnation, m_core.options.name, m_core.options.advertise.ip,
                    m_core.options.advertise.port, meta, vsn, /*bootstrap=*/true},
        m_core.options.advertise, ticket);
    m_components.pushPulls.syncNow(command.pushPulls);
    if (!hasPeers) {
        m_core.emitSuccess(id, base::phrase("Metadata updated (no peers to notify)"));
    }
}

PayloadLimits CommandHandler::payloadLimits() const {
    return findPayloadLimits(m_core.security, m_core.options.udpBufferSize);
}

void CommandHandler::sendUserDatagram(CommandId id, const base::Endpoint& to,
                                      const std::string& recipient, base::BytesView bytes,
                                      bool crc) {
    const PayloadLimits limits = payloadLimits();
    if (const auto status = limits.check(bytes.size(), /*isReliable=*/false); !status) {
        m_core.emitFailure(id, status.error());
        return;
    }
    if (!m_core.resolveTarget(id, recipient, to)) {
        return;
    }
    const base::Bytes message = encodeUserMessage(bytes);
    const base::BytesView messages[] = {message};
    m_components.gossip.send(to, messages, crc);
    const base::Phrase sent =
        base::phrase("Sent to {0} (UDP, {1} B, unacknowledged)", recipient, bytes.size());
    const bool large = bytes.size() > limits.bestEffort;
    if (large) {
        m_core.emitSuccess(
            id, base::phrase("{0}. The packet exceeds {1} bytes and may be fragmented.", sent,
                             m_core.options.udpBufferSize));
    } else {
        m_core.emitSuccess(id, sent);
    }
}

void CommandHandler::perform(CommandId id, const SendBestEffort& command) {
    const Slot row = m_core.table.find(command.node);
    if (row == MemberTable::kNone) {
        m_core.emitFailure(
            id, {base::phrase("Unknown node: {0}", command.node), base::ErrorCode::UnknownNode});
        return;
    }
    const Identity& identity = m_core.table.identity(row);
    sendUserDatagram(id, destinationAddress(identity), command.node, command.bytes,
                     /*crc=*/identity.versions().pMax >= 5);
}

void CommandHandler::perform(CommandId id, const SendToAddress& command) {
    const base::Endpoint to{command.to.ip.unmapped(), command.to.port};
    if (m_core.options.requireNodeNames && command.node.empty()) {
        m_core.emitFailure(
            id, {base::phrase("Cannot send to {0}: a node name is required", to.toString()),
                 base::ErrorCode::InvalidArgument});
        return;
    }
    sendUserDatagram(id, to, to.toString(), command.bytes, /*crc=*/false);
}

void CommandHandler::perform(CommandId id, const SendReliable& command) {
    const auto to = m_core.resolveTarget(id, command.node, command.to);
    if (!to) {
        return;
    }
    if (const auto status = payloadLimits().check(command.message.size(), /*isReliable=*/true);
        !status) {
        m_core.emitFailure(id, status.error());
        return;
    }
    if (m_core.options.requireNodeNames && command.node.empty()) {
        m_core.emitFailure(
            id, {base::phrase("Cannot send to {0}: a node name is required", to->toString()),
                 base::ErrorCode::InvalidArgument});
        return;
    }
    m_components.exchanges.sendMessage(*to, command.node, id, command.message);
}

void CommandHandler::perform(CommandId id, const Broadcast& command) {
    if (const auto status = payloadLimits().checkBroadcast(command.bytes.size()); !status) {
        m_core.emitFailure(id, status.error());
        return;
    }
    base::Bytes message = encodeUserMessage(command.bytes);
    // An ID of 0 means that the caller expects no result, as when it relays a peer's broadcast.
    // Such a broadcast needs no ticket to track its progress.
    BroadcastTickets::Ticket ticket = 0;
    if (id != 0) {
        ticket = m_components.tickets.issue(BroadcastTickets::Purpose::Broadcast, id,
                                            base::Duration{}, command.relayedBy);
    }
    m_components.gossip.broadcast(BroadcastQueue::kNoSubject, std::move(message), ticket);
    m_core.emit(CommandResult{
        id, /*final=*/false, /*ok=*/true,
        m_core.hasLivePeers() ? base::phrase("Queued") : base::phrase("Queued (no peers yet)"),
        std::nullopt});
}

base::Status CommandHandler::validateKeyChange(bool adding) const {
    return checkKeyChange(m_core.security, adding, m_core.hasLivePeers());
}

void CommandHandler::perform(CommandId id, const KeyAdd& command) {
    auto status = validateKeyChange(/*adding=*/true);
    if (status) {
        status = m_core.security.keyring.add(command.key);
    }
    if (status) {
        m_core.emitSuccess(id, base::phrase("Key added"));
    } else {
        m_core.emitFailure(id, {status.error().text, base::ErrorCode::InvalidArgument},
                           base::phrase("Cannot add the key: {0}", status.error().phrase()));
    }
}

void CommandHandler::perform(CommandId id, const KeyUse& command) {
    auto status = validateKeyChange(/*adding=*/false);
    if (status) {
        status = m_core.security.keyring.use(command.key);
    }
    if (status) {
        m_core.emitSuccess(id, base::phrase("Primary key changed"));
    } else {
        m_core.emitFailure(
            id, {status.error().text, base::ErrorCode::InvalidArgument},
            base::phrase("Cannot change the primary key: {0}", status.error().phrase()));
    }
}

void CommandHandler::perform(CommandId id, const KeyRemove& command) {
    const bool wasInstalled = std::ranges::count(m_core.security.keyring.keys(), command.key) > 0;
    auto status = validateKeyChange(/*adding=*/false);
    if (status) {
        status = m_core.security.keyring.remove(command.key);
    }
    if (status && !wasInstalled) {
        // As in memberlist, removing an unknown key succeeds.
        m_core.emitSuccess(id, base::phrase("The key was not in the keyring"));
    } else if (status) {
        m_core.emitSuccess(id, base::phrase("Key removed"));
    } else {
        m_core.emitFailure(id, {status.error().text, base::ErrorCode::InvalidArgument},
                           base::phrase("Cannot remove the key: {0}", status.error().phrase()));
    }
}

void CommandHandler::perform(CommandId id, const SetGossipVerify& command) {
    m_core.security.verifyIncoming = command.incoming.value_or(m_core.security.verifyIncoming);
    m_core.security.verifyOutgoing = command.outgoing.value_or(m_core.security.verifyOutgoing);
    m_core.emitSuccess(id, describeVerification(m_core.security));
}

}  // namespace swimscope::swim
