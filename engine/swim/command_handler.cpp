#include "engine/swim/command_handler.h"

#include <algorithm>
#include <utility>

#include "engine/swim/answer_address.h"
#include "engine/swim/limits.h"
#include "engine/wire/limits.h"
#include "engine/wire/message_codec.h"

namespace swimscope::swim {
namespace {

/// Returns the UDP form of a user message: the type byte followed by the payload.
base::Bytes userMessage(base::BytesView payload) {
    base::Bytes message(payload.size() + 1, static_cast<std::uint8_t>(wire::MessageType::User));
    std::ranges::copy(payload, message.begin() + 1);
    return message;
}

}  // namespace

void CommandHandler::handle(CommandId id, Command command) {
    std::visit([this, id](auto& which) { perform(id, std::move(which)); }, command);
}

void CommandHandler::perform(CommandId id, Join command) {
    m_parts.joins.begin(id, std::move(command));
}

void CommandHandler::perform(CommandId id, const Ping& command) {
    m_parts.prober.ping(id, command);
}

void CommandHandler::perform(CommandId id, const Leave& command) {
    if (m_core.hasLeft) {
        return m_core.outcome(id, true, base::sentence("we have already left"));
    }
    m_core.hasLeft = true;
    if (command.silent) {
        return m_core.outcome(
            id, true, base::sentence("no leave was sent: the cluster does not list this node"));
    }
    if (const auto& holder = m_parts.claims.nameHolder()) {
        // They would take it for a word about the other one.
        return m_core.outcome(
            id, true,
            base::sentence("left without a word: our name belongs to {0}", holder->toString()));
    }
    const bool others = m_core.othersAlive() || !command.first.empty();
    const BroadcastTickets::Ticket ticket =
        others ? m_parts.tickets.issue(BroadcastTickets::Use::Leave, id, command.timeout) : 0;
    m_parts.gossip.tellOnly(command.first);
    m_parts.claims.dead(m_core.incarnation, m_core.options.name, m_core.options.name, ticket);
    m_parts.pushPulls.tellNow(command.pushPulls, command.first);
    if (!others) {
        m_core.outcome(id, true, base::sentence("left; there was nobody else to tell"));
    }
}

void CommandHandler::perform(CommandId id, const UpdateNode& command) {
    if (m_core.hasLeft) {
        return m_core.outcome(
            id, false, base::sentence("we have left; nothing about us is announced any more"));
    }
    const bool others = m_core.othersAlive();
    const base::Bytes meta = m_core.ownMeta();
    const auto vsn = m_core.options.versions.bytes();
    const BroadcastTickets::Ticket ticket =
        others ? m_parts.tickets.issue(BroadcastTickets::Use::Update, id, command.timeout) : 0;
    m_parts.claims.alive(
        AliveClaim{++m_core.incarnation, m_core.options.name, m_core.options.advertise.ip,
                   m_core.options.advertise.port, meta, vsn, /*bootstrap=*/true},
        m_core.options.advertise, ticket);
    m_parts.pushPulls.tellNow(command.pushPulls);
    if (!others) {
        m_core.outcome(id, true, base::sentence("updated; there is nobody else to tell"));
    }
}

std::size_t CommandHandler::datagramOverhead() const {
    return wire::kUserMessageOverhead + m_core.security.labelReserve() + wire::kCrcHeader +
           (m_core.security.encryptionEnabled() ? m_core.security.encryptReserve() : 0);
}

PayloadLimits CommandHandler::payloadLimits() const {
    const std::size_t overhead = datagramOverhead();
    return {m_core.options.udpBufferSize > overhead ? m_core.options.udpBufferSize - overhead : 0,
            kMaxUdpPayload - overhead, broadcastRoom(), reliableLimit()};
}

std::size_t CommandHandler::reliableLimit() const {
    const bool sealed = m_core.security.encryptionEnabled() && m_core.security.verifyOutgoing;
    const std::size_t around = m_core.security.encryptReserve() + wire::kUserStreamHeader;
    return sealed ? std::min(wire::kMaxUserMessage, wire::kMaxEncryptedStream - around)
                  : wire::kMaxUserMessage;
}

void CommandHandler::sendUserDatagram(CommandId id, const base::Endpoint& to,
                                      const std::string& whom, base::BytesView bytes, bool crc) {
    const std::size_t overhead = datagramOverhead();
    if (bytes.size() + overhead > kMaxUdpPayload) {
        return m_core.outcome(
            id, false,
            base::sentence("{0} bytes do not fit a datagram, which takes {1}; send it "
                           "by stream",
                           bytes.size(), kMaxUdpPayload - overhead));
    }
    if (!isSendable(to)) {
        return m_core.outcome(id, false,
                              base::sentence("{0} announces an address that cannot be used", whom));
    }
    const base::Bytes message = userMessage(bytes);
    const base::BytesView messages[] = {message};
    m_parts.gossip.send(to, messages, crc);
    const base::Sentence sent = base::sentence(
        "sent to {0}, {1} bytes as a datagram; nobody confirms its arrival", whom, bytes.size());
    const bool large = bytes.size() + overhead > m_core.options.udpBufferSize;
    m_core.outcome(
        id, true,
        large ? base::sentence("{0}; it is larger than the {1} bytes that networks carry in "
                               "one piece",
                               sent, m_core.options.udpBufferSize)
              : sent);
}

void CommandHandler::perform(CommandId id, const SendBestEffort& command) {
    const Slot row = m_core.table.find(command.node);
    if (row == MemberTable::kNone) {
        return m_core.outcome(id, false,
                              base::sentence("there is no node named {0}", command.node));
    }
    const Identity& identity = m_core.table.identity(row);
    sendUserDatagram(id, reachedAt(identity), command.node, command.bytes,
                     /*crc=*/identity.versions().pMax >= 5);
}

void CommandHandler::perform(CommandId id, const SendToAddress& command) {
    const base::Endpoint to{command.to.ip.unmapped(), command.to.port};
    if (m_core.options.requireNodeNames && command.node.empty()) {
        return m_core.outcome(
            id, false,
            base::sentence("not sent to {0}: names are required, and the message gives none",
                           to.toString()));
    }
    sendUserDatagram(id, to, to.toString(), command.bytes, /*crc=*/false);
}

void CommandHandler::perform(CommandId id, const SendReliable& command) {
    const auto to = m_core.placeOf(id, command.node, command.to);
    if (!to) {
        return;
    }
    if (command.bytes.size() > reliableLimit()) {
        return m_core.outcome(
            id, false,
            base::sentence("{0} bytes are more than the {1} that a peer takes in one "
                           "message",
                           command.bytes.size(), reliableLimit()));
    }
    if (m_core.options.requireNodeNames && command.node.empty()) {
        return m_core.outcome(
            id, false,
            base::sentence("not sent to {0}: names are required, and the message gives none",
                           to->toString()));
    }
    m_parts.exchanges.sendMessage(*to, command.node, id, command.bytes);
}

std::size_t CommandHandler::broadcastRoom() const {
    constexpr std::size_t kTaken = wire::kCompoundPartOverhead + wire::kUserMessageOverhead;
    const std::size_t room = m_parts.gossip.room();
    return room > kTaken ? room - kTaken : 0;
}

void CommandHandler::perform(CommandId id, const Broadcast& command) {
    if (command.bytes.size() > broadcastRoom()) {
        return m_core.outcome(
            id, false,
            base::sentence("{0} bytes do not fit a gossip packet, which takes {1}; send "
                           "it by stream instead",
                           command.bytes.size(), broadcastRoom()));
    }
    base::Bytes message = userMessage(command.bytes);
    // Of what is passed on for others nobody wants to hear.
    const BroadcastTickets::Ticket ticket =
        id == 0 ? 0
                : m_parts.tickets.issue(BroadcastTickets::Use::Broadcast, id, base::Duration{},
                                        command.passedOn);
    m_parts.gossip.broadcast(BroadcastQueue::kNobody, std::move(message), ticket);
    m_core.emit(Outcome{id, /*final=*/false, /*ok=*/true,
                        m_core.othersAlive()
                            ? base::sentence("queued")
                            : base::sentence("queued; there is nobody else to tell yet"),
                        std::nullopt});
}

base::Status CommandHandler::mayChangeKeys(bool adding) const {
    if (m_core.security.encryptionEnabled()) {
        return {};
    }
    const bool cutsNobodyOff = !m_core.othersAlive() ||
                               (!m_core.security.verifyIncoming && !m_core.security.verifyOutgoing);
    if (adding && cutsNobodyOff) {
        return {};
    }
    return base::Error{
        adding ? base::sentence("the cluster is not encrypted, and a first key would cut us off; "
                                "switch verification off in both directions before")
               : base::sentence("the cluster is not encrypted")};
}

void CommandHandler::perform(CommandId id, const KeyAdd& command) {
    auto status = mayChangeKeys(/*adding=*/true);
    status = status ? m_core.security.keyring.add(command.key) : status;
    m_core.outcome(id, static_cast<bool>(status),
                   status
                       ? base::sentence("the key can now be used")
                       : base::sentence("the key was not added: {0}", status.error().sentence()));
}

void CommandHandler::perform(CommandId id, const KeyUse& command) {
    auto status = mayChangeKeys(/*adding=*/false);
    status = status ? m_core.security.keyring.use(command.key) : status;
    m_core.outcome(
        id, static_cast<bool>(status),
        status ? base::sentence("the key is now the primary")
               : base::sentence("the key was not made primary: {0}", status.error().sentence()));
}

void CommandHandler::perform(CommandId id, const KeyRemove& command) {
    auto status = mayChangeKeys(/*adding=*/false);
    status = status ? m_core.security.keyring.remove(command.key) : status;
    m_core.outcome(id, static_cast<bool>(status),
                   status
                       ? base::sentence("the key is gone")
                       : base::sentence("the key was not removed: {0}", status.error().sentence()));
}

void CommandHandler::perform(CommandId id, const SetVerify& command) {
    m_core.security.verifyIncoming = command.incoming.value_or(m_core.security.verifyIncoming);
    m_core.security.verifyOutgoing = command.outgoing.value_or(m_core.security.verifyOutgoing);
    const base::Sentence taken = m_core.security.verifyIncoming
                                     ? base::sentence("plaintext is refused")
                                     : base::sentence("plaintext is accepted");
    const base::Sentence sent = m_core.security.verifyOutgoing
                                    ? base::sentence("what we send is encrypted")
                                    : base::sentence("what we send is not encrypted");
    m_core.outcome(id, true,
                   m_core.security.encryptionEnabled()
                       ? base::sentence("{0}, {1}", taken, sent)
                       : base::sentence("{0}, {1}, once there is a key", taken, sent));
}

}  // namespace swimscope::swim
