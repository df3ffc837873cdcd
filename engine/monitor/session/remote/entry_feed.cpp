#include "engine/monitor/session/remote/entry_feed.h"

#include <utility>

#include "engine/monitor/events/journal_text.h"
#include "engine/monitor/events/journal_writer.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/outbox/entry_queue.h"

namespace swimscope::session::remote {

struct EntryFeed::Subscription {
    EntryQueue entries;
    bool hasKeyframe = false;
};

void EntryFeed::add(recording::Entry entry) {
    const std::lock_guard lock(m_mutex);
    const bool canStart = !m_hasEntries || recording::canFollowKeyframe(entry);
    m_hasEntries = true;
    std::erase_if(m_subscriptions, [](const auto& subscription) { return subscription.expired(); });
    for (const std::weak_ptr<Subscription>& weak : m_subscriptions) {
        const std::shared_ptr<Subscription> subscription = weak.lock();
        if (!subscription || !(subscription->hasKeyframe || canStart)) {
            continue;
        }
        if (!subscription->hasKeyframe) {
            subscription->hasKeyframe = true;
            subscription->entries.push(
                {entry.at, entry.wallTime, recording::makeKeyframe(m_context)});
        }
        subscription->entries.push(entry);
    }
    if (const auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
        m_context.add({0, entry.at, entry.wallTime, *event});
    }
}

std::shared_ptr<EntryFeed::Subscription> EntryFeed::subscribe() {
    const std::lock_guard lock(m_mutex);
    auto subscription = std::make_shared<Subscription>();
    m_subscriptions.push_back(subscription);
    return subscription;
}

base::Result<std::vector<recording::Entry>> EntryFeed::take(Subscription& subscription) {
    const std::lock_guard lock(m_mutex);
    if (m_isClosed || subscription.entries.hasOverflowed()) {
        return base::Error{m_isClosed ? base::phrase("The service closed the connection")
                                      : base::phrase("The connection is too slow")};
    }
    return subscription.entries.take();
}

void EntryFeed::close() {
    const std::lock_guard lock(m_mutex);
    m_isClosed = true;
}

EntrySender::EntrySender(net::Loop& loop, std::shared_ptr<EntryFeed> feed, Channel& channel,
                         bool includePayloads)
    : m_feed(std::move(feed)),
      m_subscription(m_feed->subscribe()),
      m_channel(channel),
      m_encoder(includePayloads, recording::SegmentEncoder::Purpose::Stream),
      m_timer(loop) {
    flush();
}

void EntrySender::flush() {
    const auto entries = m_feed->take(*m_subscription);
    if (!entries) {
        m_channel.send(Refusal{entries.error().phrase()});
        return;
    }
    base::Bytes block;
    std::uint64_t blockStart = m_encoder.expansion();
    for (const recording::Entry& entry : *entries) {
        if (!m_encoder.encode(entry, block)) {
            // The client requires a keyframe as the first entry.
            if (std::holds_alternative<recording::Keyframe>(entry.content)) {
                m_encoder.encode({entry.at, entry.wallTime, recording::Keyframe{}}, block);
            }
            events::JournalEntry notice = events::describeNotice(
                {events::SessionNotice::Severity::Warning,
                 base::phrase("The remote host omitted data that exceeds the size limits.")});
            events::JournalSequence().stamp(notice, entry.wallTime);
            m_encoder.encode({entry.at, entry.wallTime, notice}, block);
        }
        const bool isFull = block.size() >= kHistoryChunkBytes ||
                            m_encoder.expansion() - blockStart >= kMaxBlockExpansion / 16;
        if (!block.empty() && (&entry == &entries->back() || isFull)) {
            blockStart = m_encoder.expansion();
            m_channel.send(EntryBlock{std::string(base::asText(block))});
            block.clear();
        }
    }
    m_timer.after(kBatchInterval, [this] { flush(); });
}

}  // namespace swimscope::session::remote
