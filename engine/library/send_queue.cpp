#include "engine/library/send_queue.h"

#include <algorithm>

namespace swimscope::library {

namespace {

constexpr std::string_view kSendQueueFull = "the send queue is full";
constexpr std::size_t kWindowAfterFailure = 1;
static_assert(kInitialSendWindow > kWindowAfterFailure);

void failSend(const SendQueue::Send& send, std::string_view reason) {
    send.done(makeFailure(
        base::verbatim("Cannot send to " + send.command.node + ": " + std::string(reason))));
}

}  // namespace

void SendQueue::add(Send send) {
    const std::string member = send.command.node;
    if (!m_recipients.contains(member)) {
        m_recipients.emplace(member, Recipient{member, ++m_sequence, m_clock()});
    }
    Recipient& recipient = m_recipients.at(member);
    const std::size_t bytes = send.command.bytes.size();
    if (makeRoom(recipient, bytes)) {
        ++m_waiting;
        m_waitingBytes += bytes;
        recipient.waitingBytes += bytes;
        recipient.waiting.push_back(std::move(send));
    } else {
        failSend(send, kSendQueueFull);
    }
    reschedule(recipient);
}

bool SendQueue::makeRoom(Recipient& recipient, std::size_t bytes) {
    while (m_waiting >= kMaxQueuedMessages || m_waitingBytes + bytes > kMaxQueuedBytes) {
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

void SendQueue::failNewest(Recipient& recipient, std::string_view reason) {
    subtractWaiting(recipient, recipient.waiting.back());
    failSend(recipient.waiting.back(), reason);
    recipient.waiting.pop_back();
}

void SendQueue::subtractWaiting(Recipient& recipient, const Send& send) {
    --m_waiting;
    m_waitingBytes -= send.command.bytes.size();
    recipient.waitingBytes -= send.command.bytes.size();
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
    send.done = [this, member = recipient.name, id = recipient.id,
                 done = std::move(send.done)](const swim::CommandResult& result) {
        release(member, id, result.ok);
        done(result);
    };
    reschedule(recipient);
    return send;
}

void SendQueue::failWaiting(std::string_view member, std::string_view reason) {
    const auto found = m_recipients.find(member);
    if (found == m_recipients.end()) {
        return;
    }
    Recipient& recipient = found->second;
    while (!recipient.waiting.empty()) {
        failNewest(recipient, reason);
    }
    reschedule(recipient);
}

void SendQueue::removeMember(std::string_view member, std::string_view reason) {
    failWaiting(member, reason);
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
    if (isSent) {
        recipient.window = std::min(recipient.window + 1, kMaxSendWindow);
        recipient.progressAt = m_clock();
    } else {
        recipient.window = kWindowAfterFailure;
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
