#include "engine/library/send_queue.h"

#include <utility>

#include "engine/library/limits.h"

namespace swimscope::library {

bool SendQueue::Recipient::isReady() const {
    return !waiting.empty() && active < kMaxSendsPerMember;
}

void SendQueue::add(Send send) {
    const std::string member = send.command.node;
    const std::size_t bytes = send.command.bytes.size();
    if (m_waiting >= kMaxQueuedMessages || m_waitingBytes + bytes > kMaxQueuedBytes) {
        send.done(
            makeFailure(base::verbatim("Cannot send to " + member + ": the send queue is full")));
        return;
    }
    ++m_waiting;
    m_waitingBytes += bytes;
    Recipient& recipient = m_recipients[member];
    const bool wasReady = recipient.isReady();
    recipient.waiting.push_back(std::move(send));
    if (!wasReady && recipient.isReady()) {
        m_turns.push_back(member);
    }
}

std::optional<SendQueue::Send> SendQueue::takeNext() {
    if (m_turns.empty() || m_active >= kMaxSends) {
        return std::nullopt;
    }
    const std::string member = std::move(m_turns.front());
    m_turns.pop_front();
    Recipient& recipient = m_recipients.at(member);
    Send send = std::move(recipient.waiting.front());
    recipient.waiting.pop_front();
    --m_waiting;
    m_waitingBytes -= send.command.bytes.size();
    ++m_active;
    ++recipient.active;
    if (recipient.isReady()) {
        m_turns.push_back(member);
    }
    send.done = [this, member, done = std::move(send.done)](const swim::CommandResult& result) {
        release(member);
        done(result);
    };
    return send;
}

void SendQueue::release(const std::string& member) {
    Recipient& recipient = m_recipients.at(member);
    const bool wasReady = recipient.isReady();
    --m_active;
    --recipient.active;
    if (!wasReady && recipient.isReady()) {
        m_turns.push_back(member);
    } else if (recipient.waiting.empty() && recipient.active == 0) {
        m_recipients.erase(member);
    }
}

}  // namespace swimscope::library
