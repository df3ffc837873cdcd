#include "engine/poller/gossip/message_activity.h"

#include <algorithm>
#include <utility>

#include "engine/base/format.h"

namespace swimscope::poller {

namespace {

/// Ends before memberlist's default TCPTimeout, at which a peer closes an unread connection too.
constexpr base::Duration kReliableMessageTimeout = std::chrono::seconds(9);
/// Time in which the driver reports that a packet could not be sent.
constexpr base::Duration kSendErrorDelay = std::chrono::milliseconds(1);

}  // namespace

bool MessageActivity::handleCommand(base::Instant now, PollerCommandId id,
                                    const PollerCommand& command) {
    const auto* message = std::get_if<SendMessage>(&command);
    if (message == nullptr) {
        return false;
    }
    const auto transfer = m_transfers.insert(m_transfers.end(), {id, *message, now});
    if (const auto refusal = findRefusal(message->address)) {
        fail(transfer, *refusal);
    } else if (message->isReliable) {
        transfer->deadline += kReliableMessageTimeout;
        transfer->stream =
            context().sender.open(message->address, kReliableMessageTimeout, message->node);
    } else {
        transfer->deadline += kSendErrorDelay;
        context().exemptBytes += message->payload.size();
        context().sender.sendUserPacket(message->address, message->payload);
    }
    return true;
}

std::optional<base::Phrase> MessageActivity::findRefusal(const base::Endpoint& to) const {
    if (!context().contacts->canContact(to)) {
        return io::ContactPolicy::describeRefusal(to);
    }
    const auto encrypts = [](const wire::Security& security) {
        return security.encryptionEnabled() && security.verifyOutgoing;
    };
    if (encrypts(context().security) && !encrypts(context().peerSecurity.forRequests(to))) {
        return base::phrase("a key is set, but the node accepts only plaintext");
    }
    return std::nullopt;
}

bool MessageActivity::handleSendError(base::Instant, const base::Endpoint& to,
                                      const io::NetworkError& error) {
    const auto transfer = std::ranges::find_if(m_transfers, [&to](const Transfer& each) {
        return !each.message.isReliable && each.message.address == to;
    });
    if (transfer == m_transfers.end()) {
        return false;
    }
    fail(transfer, error.reason);
    return true;
}

bool MessageActivity::handleStreamOpened(base::Instant, io::ExchangeId stream) {
    const auto transfer = find(stream);
    if (transfer == m_transfers.end()) {
        return false;
    }
    const SendMessage& message = transfer->message;
    // A poll may have changed the node's encryption setting since the command.
    if (const auto refusal = findRefusal(message.address)) {
        fail(transfer, *refusal);
    } else if (!transfer->isConnected) {
        transfer->isConnected = true;
        context().exemptBytes += message.payload.size();
        context().sender.sendLabel(stream);
        context().sender.sendUserStream(stream, message.payload,
                                        context().peerSecurity.forRequests(message.address));
    }
    return true;
}

bool MessageActivity::handleStreamData(base::Instant, io::ExchangeId stream, base::BytesView) {
    const auto transfer = find(stream);
    if (transfer == m_transfers.end()) {
        return false;
    }
    fail(transfer, base::phrase("the node returned an error. Check its key and its log."));
    return true;
}

bool MessageActivity::handleStreamEnded(base::Instant, io::ExchangeId stream) {
    const auto transfer = find(stream);
    if (transfer == m_transfers.end()) {
        return false;
    }
    finish(transfer, transfer->isConnected,
           base::phrase("Sent to the address of {0} (TCP, {1} B, unacknowledged)",
                        transfer->message.node, transfer->message.payload.size()));
    return true;
}

bool MessageActivity::handleStreamFailed(base::Instant, io::ExchangeId stream,
                                         const io::NetworkError& error) {
    const auto transfer = find(stream);
    if (transfer == m_transfers.end()) {
        return false;
    }
    transfer->stream.reset();
    fail(transfer, error.reason);
    return true;
}

void MessageActivity::expire(base::Instant now) {
    for (auto next = m_transfers.begin(); next != m_transfers.end();) {
        const auto transfer = next++;
        if (now < transfer->deadline) {
            continue;
        }
        const SendMessage& message = transfer->message;
        const auto timeout = base::formatDuration(kReliableMessageTimeout);
        if (!message.isReliable) {
            finish(transfer, /*ok=*/true,
                   base::phrase("Sent to {0} (UDP, {1} B, unacknowledged)", message.node,
                                message.payload.size()));
        } else if (transfer->isConnected) {
            transfer->isCloseTimeout = true;
            finish(transfer, /*ok=*/false,
                   base::phrase("Timeout after {2}: {0} did not close the connection and "
                                "may not have read the message (TCP, {1} B)",
                                message.node, message.payload.size(), timeout));
        } else {
            fail(transfer, base::phrase("no response within {0}", timeout));
        }
    }
}

std::optional<base::Instant> MessageActivity::deadline() const {
    if (m_transfers.empty()) {
        return std::nullopt;
    }
    return std::ranges::min_element(m_transfers, {}, &Transfer::deadline)->deadline;
}

MessageActivity::Iterator MessageActivity::find(io::ExchangeId stream) {
    return std::ranges::find(m_transfers, std::optional(stream), &Transfer::stream);
}

void MessageActivity::fail(Iterator transfer, const base::LocalizedText& reason) {
    finish(transfer, /*ok=*/false,
           base::phrase("Cannot send to {0}: {1}", transfer->message.node, reason));
}

void MessageActivity::finish(Iterator transfer, bool ok, base::Phrase text) {
    if (transfer->stream) {
        context().sender.close(*transfer->stream);
    }
    context().emitEvent(
        PollerResult{transfer->id, /*final=*/true, ok, std::move(text), transfer->isCloseTimeout});
    m_transfers.erase(transfer);
}

}  // namespace swimscope::poller
