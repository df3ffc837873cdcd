#include "engine/session/live/event_outbox.h"

#include <iterator>

#include "engine/session/limits.h"

namespace swimscope::session {

events::EventRecord EventOutbox::makeRecord(events::SessionEvent event) const {
    return {0, m_now, m_environment.clocksAt(m_now).wall, std::move(event)};
}

void EventOutbox::report(events::SessionEvent event) {
    const auto* result = std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&event));
    if (result != nullptr && result->id >= kInternalIds) {
        return;
    }
    if (const auto* state = std::get_if<events::ConnectionState>(&event)) {
        m_connection = *state;
    }
    m_recipients.handleEvent(m_now, event);
    flush();
    release(makeRecord(std::move(event)));
}

void EventOutbox::reportAppEvent(app_protocols::AppEvent event) {
    if (auto* message = std::get_if<app_protocols::AppMessage>(&event)) {
        message->copyGroup =
            m_copies.findGroup(m_now, m_environment.clocksAt(m_now).wall, *message);
        if (const auto description =
                message->hasEnvelope ? std::nullopt : m_product->describeMessage(message->bytes)) {
            message->kind = description->format;
            message->productId = std::string(m_product->traits().id);
        }
    }
    auto* userEvent = std::get_if<app_protocols::UserEvent>(&event);
    if (userEvent != nullptr) {
        m_product->unwrapEvent(*userEvent);
    }
    if (userEvent == nullptr || userEvents().add(*userEvent)) {
        report(std::move(event));
    }
}

void EventOutbox::release(events::EventRecord record) {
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
    for (events::RecipientsUpdated& update : m_recipients.takeUpdates()) {
        release(makeRecord(std::move(update)));
    }
    m_batchDeadline.reset();
    std::vector<swim::Member> members = std::exchange(m_joins, {});
    if (members.size() >= kMinJoinBatch) {
        release(makeRecord(swim::Event(swim::NodeJoinBatch{std::move(members)})));
        return;
    }
    for (swim::Member& member : members) {
        release(makeRecord(swim::Event(swim::NodeJoined{std::move(member)})));
    }
}

}  // namespace swimscope::session
