#include "engine/node/library/send_queue.h"

#include <algorithm>

namespace swimscope::library {

namespace {

constexpr SendFailure kSendQueueFull{base::ErrorCode::QueueFull, "the send queue is full"};
constexpr SendFailure kMemberStalled{
    base::ErrorCode::Timeout, "no message to the member has succeeded for three TCP timeouts"};
constexpr std::size_t kWindowAfterFailure = 1;
static_assert(kInitialSendWindow > kWindowAfterFailure);

void failSend(const SendQueue::Send& send, SendFailure failure) {
    send.done(makeFailure(
        failure.code, "Cannot send to " + send.command.node + ": " + std::string(failure.reason)));
}

}  // namespace

void SendQueue::add(Send send) {
    const std::string member = send.command.node;
    if (!m_recipients.contains(member)) {
        m_recipients.emplace(member, Recipient{member, ++m_sequence, m_clock()});
    }
    Recipient& recipient = m_recipients.at(member);
    const swim::ReliableMessage& message = send.command.message;
    if (makeRoom(recipient, message)) {
        ++m_waiting;
        std::size_t& copies = m_copies[message.identity()];
        ++copies;
        if (copies == 1) {
            m_waitingBytes += message.size();
        }
        recipient.waitingBytes += message.size();
        recipient.waiting.push_back(std::move(send));
    } else {
        failSend(send, kSendQueueFull);
    }
    reschedule(recipient);
}

bool SendQueue::makeRoom(Recipient& recipient, const swim::ReliableMessage& message) {
    const auto exceedsBytes = [&] {
        return !m_copies.contains(message.identity()) &&
               m_waitingBytes + message.size() > kMaxQueuedBytes;
    };
    while (m_waiting >= kMaxQueuedMessages || exceedsBytes()) {
        Recipient& selected = selectBacklogToTrim(recipient);
        if (&selected == &recipient) {
            return false;
        }
        failNewest(selected, kSendQueueFull);
        reschedule(selected);
    }
    return true;
}

SendQueue::Recipient& SendQueue::selectBacklogToTrim(Recipient& requester) {
    const auto rank = [this, now = m_clock()](const Recipient& recipient) {
        const bool isStalled = now - recipient.progressAt >= kSendStallTime;
        const bool isAtCountLimit = m_waiting >= kMaxQueuedMessages;
        return std::pair(isStalled,
                         isAtCountLimit ? recipient.waiting.size() : recipient.waitingBytes);
    };
    Recipient* selected = &requester;
    for (auto& [name, recipient] : m_recipients) {
        if (!recipient.waiting.empty() && rank(recipient) > rank(*selected)) {
            selected = &recipient;
        }
    }
    return *selected;
}

void SendQueue::failNewest(Recipient& recipient, SendFailure failure) {
    subtractWaiting(recipient, recipient.waiting.back());
    failSend(recipient.waiting.back(), failure);
    recipient.waiting.pop_back();
}

void SendQueue::subtractWaiting(Recipient& recipient, const Send& send) {
    --m_waiting;
    const swim::ReliableMessage& message = send.command.message;
    std::size_t& copies = m_copies.at(message.identity());
    --copies;
    if (copies == 0) {
        m_copies.erase(message.identity());
        m_waitingBytes -= message.size();
    }
    recipient.waitingBytes -= message.size();
}

std::optional<SendQueue::Send> SendQueue::takeNext() {
    if (m_turns.empty()) {
        return std::nullopt;
    }
    const auto next = m_turns.begin();
    if (m_active >= (next->first.needsSharedConnection ? kMaxSharedSends : kMaxSends)) {
        return std::nullopt;
    }
    Recipient& recipient = *next->second;
    m_turns.erase(next);
    recipient.turn.reset();
    Send send = std::move(recipient.waiting.front());
    recipient.waiting.pop_front();
    subtractWaiting(recipient, send);
    ++m_active;
    ++recipient.active;
    if (!recipient.tryingSince) {
        recipient.tryingSince = m_clock();
    }
    send.done = [this, member = recipient.name, id = recipient.id,
                 done = std::move(send.done)](const swim::CommandResult& result) {
        release(member, id, result.ok);
        done(result);
    };
    reschedule(recipient);
    return send;
}

void SendQueue::failWaiting(std::string_view member, SendFailure failure) {
    const auto found = m_recipients.find(member);
    if (found == m_recipients.end()) {
        return;
    }
    Recipient& recipient = found->second;
    while (!recipient.waiting.empty()) {
        failNewest(recipient, failure);
    }
    reschedule(recipient);
}

void SendQueue::removeMember(std::string_view member, SendFailure failure) {
    failWaiting(member, failure);
    m_recipients.erase(std::string(member));
}

void SendQueue::release(const std::string& member, std::uint64_t id, bool isSent) {
    --m_active;
    const auto found = m_recipients.find(member);
    if (found == m_recipients.end() || found->second.id != id) {
        return;
    }
    Recipient& recipient = found->second;
    --recipient.active;
    const base::Instant now = m_clock();
    if (isSent) {
        recipient.window = std::min(recipient.window + 1, kMaxSendWindow);
        recipient.progressAt = now;
        recipient.tryingSince = recipient.active > 0 ? std::optional(now) : std::nullopt;
    } else {
        recipient.window = kWindowAfterFailure;
        if (now - *recipient.tryingSince >= kSendTimeoutsWithoutSuccess * m_tcpTimeout) {
            failWaiting(member, kMemberStalled);
            return;
        }
    }
    reschedule(recipient);
}

void SendQueue::reschedule(Recipient& recipient) {
    std::uint64_t sequence = ++m_sequence;
    if (recipient.turn) {
        sequence = recipient.turn->sequence;
        m_turns.erase(*recipient.turn);
        recipient.turn.reset();
    }
    if (recipient.waiting.empty() && recipient.active == 0) {
        m_recipients.erase(m_recipients.find(recipient.name));
    } else if (!recipient.waiting.empty() && recipient.active < recipient.window) {
        const bool hasFailed = recipient.window == kWindowAfterFailure;
        recipient.turn = Turn{recipient.active > 0 || hasFailed, sequence};
        m_turns.emplace(*recipient.turn, &recipient);
    }
}

}  // namespace swimscope::library
