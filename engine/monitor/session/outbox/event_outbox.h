#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/capture/message_tracker.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/events/event_record.h"
#include "engine/monitor/events/journal_writer.h"
#include "engine/monitor/session/host/environment.h"
#include "engine/monitor/session/outbox/event_deduplicator.h"
#include "engine/monitor/session/outbox/packet_tagger.h"
#include "engine/monitor/session/outbox/recipient_tracker.h"

namespace swimscope::session {

/// First ID of the commands that the session submits to the poller and the local node itself. Their
/// results are not reported.
inline constexpr swim::CommandId kInternalIds = swim::CommandId{1} << 63;

/// Collects and timestamps the events of a live session. It batches joins, because one push/pull
/// can add thousands of members, and defers routine events while the session is idle. Any other
/// event releases both first, which preserves the order.
class EventOutbox {
public:
    explicit EventOutbox(const RecordingEnvironment& environment) : m_environment(environment) {}
    EventOutbox(const EventOutbox&) = delete;

    /// Sets the time of the events that follow.
    void setTime(base::Instant now) { m_now = now; }
    void report(events::SessionEvent event);
    /// Reports an event of a remote engine, which has written the journal entries itself.
    void forward(events::SessionEvent event);
    /// Reports an event of the application, unless it is a user event that was already reported.
    void reportAppEvent(app_protocols::AppEvent event);
    /// Reports the events that were decoded from a user message, and the source of this copy.
    /// `findPeer` returns the node at the source address, or an empty string.
    void reportUserMessage(const swim::MessageReceived& received,
                           std::vector<app_protocols::AppEvent> decoded,
                           const std::function<std::string()>& findPeer);
    /// Sets the cluster's product, which decodes the messages and user events from then on.
    void setProduct(const diagnosis::Product& product) {
        m_product = &product;
        m_messages.setProduct(product);
    }
    void notify(events::SessionNotice::Severity severity, base::LocalizedText text) {
        report(events::SessionNotice{severity, std::move(text)});
    }
    /// Reports the final result of a command.
    void reply(swim::CommandId id, bool ok, base::LocalizedText text) {
        report(swim::Event(swim::CommandResult{id, /*final=*/true, ok, std::move(text), {}}));
    }
    /// Reports the failure of a command with its code.
    void fail(swim::CommandId id, const base::Error& error) {
        report(swim::Event(swim::CommandResult{
            .id = id, .ok = false, .text = error.text, .elapsed = {}, .cause = error}));
    }
    void batchJoins(std::vector<swim::Member> members);
    /// Reports a routine event no later than the next flush().
    void defer(events::SessionEvent event);
    void flush();
    /// Reports everything that is held back, because the source of the events has ended.
    void finish();
    /// Returns when flush() must be called to report the batched joins or a message.
    std::optional<base::Instant> deadline() const;
    /// Returns the events that are ready. They are already part of the recording.
    std::vector<events::EventRecord> take() { return std::exchange(m_ready, {}); }

    /// Returns the last reported connection state.
    const events::ConnectionState& connection() const { return m_connection; }
    UserEventDeduplicator& userEvents() { return m_userEvents; }
    /// The tracker receives every reported event.
    RecipientTracker& recipients() { return m_recipients; }
    const RecipientTracker& recipients() const { return m_recipients; }
    /// flush() reports the records that are due.
    capture::MessageTracker& messages() { return m_messages; }
    /// Calls flush() first, so that a change of the writer does not apply to earlier events.
    events::JournalWriter& flushJournal() {
        flush();
        return m_journal;
    }
    PacketTagger& tagger() { return m_tagger; }

private:
    events::EventRecord makeRecord(events::SessionEvent event) const;
    /// Reports an event that no single copy has caused. Otherwise returns the content of the copy.
    std::optional<events::MessageRecord> handleAppEvent(app_protocols::AppEvent event);
    void addMessageWithoutCopies(events::MessageRecord message);
    /// Returns false for the result of an internal command. Otherwise notes the connection state.
    bool accept(const events::SessionEvent& event);
    /// Publishes an event after its journal entries.
    void release(events::EventRecord record);
    void publishJournal(base::Instant instant, base::WallTime time);
    /// Makes an event ready. It is recorded at once, so that a status precedes all later inputs.
    void publish(events::EventRecord record);

    const RecordingEnvironment& m_environment;
    base::Instant m_now{};
    std::vector<events::EventRecord> m_ready;
    std::vector<events::EventRecord> m_deferred;
    std::vector<swim::Member> m_joins;
    std::optional<base::Instant> m_batchDeadline;
    capture::MessageTracker m_messages{capture::kMaxLiveMessageBytes};
    PacketTagger m_tagger{m_messages};
    RecipientTracker m_recipients{m_messages, m_tagger};
    const diagnosis::Product* m_product = &diagnosis::knownProducts().plain();
    events::ConnectionState m_connection;
    events::JournalWriter m_journal;
    UserEventDeduplicator m_userEvents;
};

}  // namespace swimscope::session
