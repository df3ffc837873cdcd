#include "engine/node/library/user_broadcasts.h"

#include <utility>

#include "engine/node/library/limits.h"
#include "engine/node/wire/limits.h"

namespace swimscope::library {

namespace {

swim::CommandResult makeBroadcastSuccess() {
    return makeSuccess(base::phrase("Broadcast (unacknowledged, may arrive more than once)"));
}

}  // namespace

void UserBroadcasts::add(std::string name, base::Bytes bytes, CompletionCallback done) {
    if (const auto older = m_subjectsByName.find(name); older != m_subjectsByName.end()) {
        m_queue.cancel(older->second);
        reportProgress(makeSuccess(base::verbatim("Replaced by a newer broadcast")));
    }
    if (m_freeSubjects.empty()) {
        m_freeSubjects.push_back(static_cast<Subject>(m_pending.size()));
        m_pending.emplace_back();
    }
    const Subject subject = m_freeSubjects.back();
    m_freeSubjects.pop_back();
    if (!name.empty()) {
        m_subjectsByName.emplace(name, subject);
    }
    m_pending[subject] = {std::move(name), std::move(done)};
    m_queue.queue(subject, swim::SharedBytes::make(std::move(bytes)), /*ticket=*/subject + 1);
    m_queue.prune(kMaxQueuedMessages, kMaxQueuedBytes);
    reportProgress(
        makeFailure(base::ErrorCode::QueueFull, "Dropped because the broadcast queue is full"));
}

void UserBroadcasts::take(std::size_t overhead, std::size_t limit, std::uint32_t transmitLimit,
                          std::vector<base::Bytes>& out) {
    std::vector<base::BytesView> messages;
    m_queue.takeForTransmit(overhead, limit, transmitLimit, wire::kMaxCompoundParts, messages);
    for (const base::BytesView message : messages) {
        out.push_back(base::toBytes(message));
    }
    reportProgress(makeBroadcastSuccess());
}

void UserBroadcasts::finishAll(const swim::CommandResult& failure) {
    m_queue.prune(/*max=*/0);
    reportProgress(makeBroadcastSuccess(), failure);
}

void UserBroadcasts::reportProgress(const swim::CommandResult& ifTransmitted,
                                    const swim::CommandResult& otherwise) {
    std::vector<swim::BroadcastQueue::TicketUpdate> updates;
    m_queue.takeTicketUpdates(updates);
    for (const auto& update : updates) {
        const auto subject = static_cast<Subject>(update.ticket - 1);
        if (!update.finished) {
            if (update.transmits == 1) {
                m_pending[subject].done({0, /*final=*/false, /*ok=*/true, {}, {}});
            }
            continue;
        }
        const Pending pending = std::exchange(m_pending[subject], {});
        m_subjectsByName.erase(pending.name);
        m_freeSubjects.push_back(subject);
        pending.done(update.transmits > 0 ? ifTransmitted : otherwise);
    }
}

}  // namespace swimscope::library
