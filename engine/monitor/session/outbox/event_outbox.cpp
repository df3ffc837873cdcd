#include "engine/monitor/session/outbox/event_outbox.h"

#include <iterator>

#include "engine/monitor/capture/message_content.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

events::EventRecord EventOutbox::makeRecord(events::SessionEvent event) const {
    return {0, m_now, m_environment.clocksAt(m_now).wall, std::move(event)};
}

bool EventOutbox::accept(const events::SessionEvent& event) {
    const auto* result = std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&event));
    if (result != nullptr && result->id >= kInternalIds) {
        return false;
    }
    if (const auto* state = std::get_if<events::ConnectionState>(&event)) {
        m_connection = *state;
    }
    return true;
}

void EventOutbox::forward(events::SessionEvent event) {
    if (const auto* entry = std::get_if<events::JournalEntry>(&event)) {
        m_journal.follow(m_now, *entry);
    }
    if (accept(event)) {
        publish(makeRecord(std::move(event)));
    }
}

void EventOutbox::report(events::SessionEvent event) {
    if (!accept(event)) {
        return;
    }
    const bool isMessageResult = m_recipients.isAwaitedResult(event);
    m_recipients.handleEvent(m_now, event);
    flush();
    if (isMessageResult) {
        // The message's record reports a failure, so a journal entry would repeat it.
        publish(makeRecord(std::move(event)));
    } else {
        release(makeRecord(std::move(event)));
    }
}

void EventOutbox::reportUserMessage(const swim::MessageReceived& received,
                                    std::vector<app_protocols::AppEvent> decoded,
                                    const std::function<std::string()>& findPeer) {
    std::optional<events::MessageRecord> content;
    for (app_protocols::AppEvent& event : decoded) {
        if (auto message = handleAppEvent(std::move(event))) {
            message->hasCallback = !message->isSample;
            content = std::move(message);
        }
    }
    const base::WallTime time = m_environment.clocksAt(m_now).wall;
    if (received.via == swim::MessageTransport::Packet) {
        m_messages.addReceived(m_now, {time, received.from, received.bytes}, std::move(content),
                               findPeer);
    } else if (content) {
        content->id = m_tagger.takeTcpId(received.from, time);
        content->time = time;
        content->copyCount = 1;
        content->senderCount = 1;
        content->senders = {{received.from, findPeer()}};
        m_messages.addComplete(*std::move(content));
    }
    if (deadline() == m_now) {
        flush();
    }
}

void EventOutbox::reportAppEvent(app_protocols::AppEvent event) {
    if (auto message = handleAppEvent(std::move(event))) {
        addMessageWithoutCopies(*std::move(message));
    }
}

std::optional<events::MessageRecord> EventOutbox::handleAppEvent(app_protocols::AppEvent event) {
    if (auto* userEvent = std::get_if<app_protocols::UserEvent>(&event)) {
        m_product->unwrapEvent(*userEvent);
        const bool isNew = m_userEvents.add(*userEvent);
        if (!isNew) {
            return std::nullopt;
        }
    }
    const auto* reply = std::get_if<app_protocols::QueryResponse>(&event);
    const events::MessageId queryId = reply ? m_recipients.handleQueryReply(*reply) : 0;
    std::optional<events::MessageRecord> message = capture::takeMessageContent(event);
    if (!message) {
        // The record of a query shows its acks and its end.
        if (!reply && !std::holds_alternative<app_protocols::QueryFinished>(event)) {
            report(std::move(event));
        }
        return std::nullopt;
    }
    if (message->isHistorical) {
        addMessageWithoutCopies(*std::move(message));
        return std::nullopt;
    }
    message->queryId = queryId;
    return message;
}

void EventOutbox::addMessageWithoutCopies(events::MessageRecord message) {
    message.time = m_environment.clocksAt(m_now).wall;
    message.id = m_messages.makeId(message.time);
    m_messages.addComplete(std::move(message));
    flush();
}

std::optional<base::Instant> EventOutbox::deadline() const {
    const std::optional<base::Instant> due = m_messages.deadline();
    if (!due) {
        return m_batchDeadline;
    }
    return std::max(m_now, std::min(*due, m_batchDeadline.value_or(*due)));
}

void EventOutbox::release(events::EventRecord record) {
    m_journal.add(record.instant, record.event);
    publishJournal(record.instant, record.wallTime);
    publish(std::move(record));
}

void EventOutbox::publishJournal(base::Instant instant, base::WallTime time) {
    for (events::JournalEntry& entry : m_journal.take(time)) {
        publish({0, instant, time, std::move(entry)});
    }
}

void EventOutbox::publish(events::EventRecord record) {
    if (recording::EntrySink* recorder = m_environment.recorder()) {
        recorder->add({record.instant, record.wallTime, record.event});
    }
    m_ready.push_back(std::move(record));
}

void EventOutbox::batchJoins(std::vector<swim::Member> members) {
    if (m_joins.empty()) {
        m_joins = std::move(members);
        m_batchDeadline = m_now + kJoinBatchWindow;
    } else {
        std::move(members.begin(), members.end(), std::back_inserter(m_joins));
    }
}

void EventOutbox::defer(events::SessionEvent event) {
    if (m_deferred.size() >= kMaxDeferredEvents) {
        report(std::move(event));
        return;
    }
    m_deferred.push_back(makeRecord(std::move(event)));
}

void EventOutbox::flush() {
    for (events::EventRecord& record : std::exchange(m_deferred, {})) {
        release(std::move(record));
    }
    m_journal.tick(m_now);
    if (m_journal.hasEntries()) {
        publishJournal(m_now, m_environment.clocksAt(m_now).wall);
    }
    m_batchDeadline.reset();
    std::vector<swim::Member> members = std::exchange(m_joins, {});
    if (members.size() >= kMinJoinBatch) {
        release(makeRecord(swim::Event(swim::NodeJoinBatch{std::move(members)})));
    } else {
        for (swim::Member& member : members) {
            release(makeRecord(swim::Event(swim::NodeJoined{std::move(member)})));
        }
    }
    m_messages.expire(m_now);
    while (events::MessageRef message = m_messages.takeRecord(m_now)) {
        release(makeRecord(std::move(message)));
    }
}

void EventOutbox::finish() {
    m_recipients.finishAll(m_now);
    flush();
    m_journal.finish(m_now);
    publishJournal(m_now, m_environment.clocksAt(m_now).wall);
}

}  // namespace swimscope::session
