#include "engine/monitor/events/event_record.h"

namespace swimscope::events {

std::size_t estimateSize(const SessionEvent& event) {
    const auto* local = std::get_if<swim::Event>(&event);
    if (const auto* listing = std::get_if<MemberListing>(&event)) {
        return listing->members.size() * sizeof(swim::Member);
    }
    if (const auto* batch = std::get_if<swim::NodeJoinBatch>(local)) {
        return batch->members.size() * sizeof(swim::Member);
    }
    if (const auto* ack = std::get_if<swim::ProbeAnswered>(local)) {
        return ack->payload.size();
    }
    if (const auto* change = std::get_if<diagnosis::Change>(&event)) {
        return change->newcomers.size() * sizeof(wire::IdentityRef);
    }
    if (const auto* message = std::get_if<MessageRef>(&event)) {
        return (*message)->memoryUsage();
    }
    if (const auto* entry = std::get_if<JournalEntry>(&event)) {
        return estimateSize(FeedRecord{.value = *entry});
    }
    if (const auto* polled = std::get_if<PolledList>(std::get_if<poller::PollerEvent>(&event))) {
        return estimateSize(FeedRecord{.value = Measurement(*polled)});
    }
    return 0;
}

SWIMSCOPE_DEFINE_VARIANT(SessionEvent);

}  // namespace swimscope::events
