#include "engine/monitor/poller/gossip/message_activity.h"

#include "engine/common/base/format.h"
#include "engine/monitor/poller/connection.h"

namespace swimscope::poller {

namespace {

/// Ends before memberlist's default TCPTimeout, at which a peer closes an unread connection too.
constexpr base::Duration kReliableMessageTimeout = std::chrono::seconds(9);
/// Time in which the driver reports that a packet could not be sent.
constexpr base::Duration kSendErrorDelay = std::chrono::milliseconds(1);

}  // namespace

bool MessageActivity::handleCommand(base::Instant, PollerCommandId id,
                                    const PollerCommand& command) {
    const auto* message = std::get_if<SendMessage>(&command);
    if (message == nullptr) {
        return false;
    }
    if (const auto refusal = findRefusal(message->address)) {
        fail(id, *message, *refusal);
    } else if (message->isReliable) {
        m_transfers.add(sendOverTcp(id, *message));
    } else {
        m_transfers.add(sendOverUdp(id, *message));
    }
    return true;
}

io::Task<> MessageActivity::sendOverUdp(PollerCommandId id, SendMessage message) {
    Inbox inbox(context().waiters);
    inbox.expect(SendErrorKey(message.address));
    context().exemptBytes += message.payload.size();
    context().sender.sendUserPacket(message.address, message.payload);
    const Input input = co_await inbox.receive(context().now() + kSendErrorDelay);
    if (input.kind == Input::SendError) {
        fail(id, message, input.error->reason);
        co_return;
    }
    context().completeCommand(id, /*ok=*/true,
                              base::phrase("Sent to {0} (UDP, {1} B, unacknowledged)", message.node,
                                           message.payload.size()));
}

io::Task<> MessageActivity::sendOverTcp(PollerCommandId id, SendMessage message) {
    const auto timeout = base::formatDuration(kReliableMessageTimeout);
    Connection connection(context(), message.address, message.node, kReliableMessageTimeout);
    const base::Instant end = connection.dialDeadline();
    Input input = co_await connection.receive(end);
    if (input.kind == Input::Failed) {
        fail(id, message, input.error->reason);
        co_return;
    }
    if (input.kind != Input::Connected) {
        fail(id, message, base::phrase("no response within {0}", timeout));
        co_return;
    }
    // A poll may have changed the node's encryption setting since the command.
    if (const auto refusal = findRefusal(message.address)) {
        fail(id, message, *refusal);
        co_return;
    }

    const std::size_t size = message.payload.size();
    context().exemptBytes += size;
    context().sender.sendLabel(connection.id());
    context().sender.sendUserStream(connection.id(), message.payload,
                                    context().peerSecurity.forRequests(message.address));

    input = co_await connection.receive(end);
    if (input.kind == Input::Closed) {
        context().completeCommand(
            id, /*ok=*/true,
            base::phrase("Sent to {0} (TCP, {1} B, unacknowledged)", message.node, size));
    } else if (input.kind == Input::Failed) {
        fail(id, message, input.error->reason);
    } else if (input.kind == Input::Data) {
        fail(id, message, base::phrase("the node returned an error. Check its key and its log."));
    } else {
        const base::Phrase text = base::phrase(
            "Timeout after {2}: {0} did not close the connection and "
            "may not have read the message (TCP, {1} B)",
            message.node, size, timeout);
        context().emitEvent(
            PollerResult{id, /*final=*/true, /*ok=*/false, text, /*isCloseTimeout=*/true});
    }
}

std::optional<base::Phrase> MessageActivity::findRefusal(const base::Endpoint& to) const {
    if (!context().contacts->canContact(to)) {
        return io::ContactPolicy::describeRefusal(to);
    }
    if (context().boundary.isOutside(to)) {
        return base::phrase("a node outside this cluster responds there");
    }
    const auto encrypts = [](const wire::Security& security) {
        return security.encryptionEnabled() && security.verifyOutgoing;
    };
    if (encrypts(context().security) && !encrypts(context().peerSecurity.forRequests(to))) {
        return base::phrase("a key is set, but the node accepts only plaintext");
    }
    return std::nullopt;
}

void MessageActivity::fail(PollerCommandId id, const SendMessage& message,
                           const base::LocalizedText& reason) {
    context().emitEvent(
        PollerResult{.id = id,
                     .ok = false,
                     .text = base::phrase("Cannot send to {0}: {1}", message.node, reason),
                     .sendError = reason});
}

}  // namespace swimscope::poller
