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

void EventOutbox::reportUserMessage(const swim::MessageReceived& received,
                                    std::vector<app_protocols::AppEvent> decoded,
                                    const std::function<std::string()>& findPeer) {
    bool isSourceReported = false;
    for (app_protocols::AppEvent& event : decoded) {
        if (auto* message = std::get_if<app_protocols::AppMessage>(&event)) {
            message->copyGroup = findCopyGroup(received);
            reportAppMessage(std::move(*message), findPeer());
            isSourceReported = true;
            continue;
        }
        if (auto* userEvent = std::get_if<app_protocols::UserEvent>(&event)) {
            userEvent->copyGroup = findCopyGroup(received);
        } else if (auto* query = std::get_if<app_protocols::QueryReceived>(&event)) {
            query->copyGroup = findCopyGroup(received);
        }
        reportAppEvent(std::move(event));
    }
    if (isSourceReported) {
        return;
    }
    const std::optional<std::uint64_t> group = m_copies.countCopy(received.bytes);
    if (group) {
        report(events::CopyReceived{*group, received.from, findPeer()});
    }
}

std::uint64_t EventOutbox::findCopyGroup(const swim::MessageReceived& received) {
    if (received.via != swim::MessageTransport::Packet) {
        return m_tagger.takeTcpGroup(received.from);
    }
    return m_copies.findOrAddGroup(m_now, m_environment.clocksAt(m_now).wall, received.bytes);
}

void EventOutbox::reportAppMessage(app_protocols::AppMessage message, std::string peer) {
    if (!message.hasEnvelope) {
        message.sender = peer;
        if (const auto description = m_product->describeMessage(message.bytes)) {
            message.kind = description->format;
            message.productId = std::string(m_product->traits().id);
        }
    }
    message.peer = std::move(peer);
    report(app_protocols::AppEvent(std::move(message)));
}

void EventOutbox::reportAppEvent(app_protocols::AppEvent event) {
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
