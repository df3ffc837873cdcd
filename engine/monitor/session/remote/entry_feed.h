#pragma once

#include <list>
#include <memory>
#include <mutex>
#include <vector>

#include "engine/common/net/timer_set.h"
#include "engine/monitor/events/event_digest.h"
#include "engine/monitor/recording/codec/segment_codec.h"
#include "engine/monitor/recording/entry_sink.h"
#include "engine/monitor/session/remote/channel.h"

namespace swimscope::session::remote {

/// Passes the entries of a live session to other threads; see SessionContext::entrySink. Each
/// subscriber receives a keyframe and then all later entries. Thread-safe.
class EntryFeed final : public recording::EntrySink {
public:
    struct Subscription;

    void add(recording::Entry entry) override;

    /// The subscription ends when the returned object is destroyed.
    std::shared_ptr<Subscription> subscribe();
    /// Returns the entries since the last call. Fails after close(), and if the entries
    /// exceeded kMaxQueuedEntryBytes.
    base::Result<std::vector<recording::Entry>> take(Subscription& subscription);
    /// Marks the end of the session.
    void close();

private:
    mutable std::mutex m_mutex;
    std::list<std::weak_ptr<Subscription>> m_subscriptions;
    /// The events that describe the current state, for the keyframe of a new subscriber.
    events::EventDigest m_context{0, 0};
    bool m_hasEntries = false;
    bool m_isClosed = false;
};

/// Sends the entries of a feed over a channel, once per kBatchInterval. If the feed fails, it
/// sends a Refusal and stops. Use only on the loop's thread. `channel` must outlive the sender.
class EntrySender {
public:
    EntrySender(net::Loop& loop, std::shared_ptr<EntryFeed> feed, Channel& channel,
                bool includePayloads);

private:
    void flush();

    const std::shared_ptr<EntryFeed> m_feed;
    const std::shared_ptr<EntryFeed::Subscription> m_subscription;
    Channel& m_channel;
    recording::SegmentEncoder m_encoder;
    net::TimerSet m_timer;
};

}  // namespace swimscope::session::remote
