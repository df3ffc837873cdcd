#include "engine/monitor/events/feed.h"

namespace swimscope::events {

namespace {

std::size_t estimateTextSize(const base::Phrase& text) {
    std::size_t size = text.empty() ? 0 : std::string_view(text.key()).size();
    for (const base::Argument& argument : text.arguments()) {
        size += argument.text.size() + estimateTextSize(argument.nested);
    }
    return size;
}

}  // namespace

std::size_t estimateSize(const FeedRecord& record) {
    if (const auto* message = record.as<MessageRecord>()) {
        return message->memoryUsage();
    }
    if (const auto* entry = record.as<JournalEntry>()) {
        return estimateTextSize(entry->text) + entry->singleJoinCount() * sizeof(swim::Member);
    }
    if (const auto* result = record.as<CommandResult>()) {
        return result->members ? result->members->size() * sizeof(swim::Member) : 0;
    }
    if (const auto* suspicion = record.as<Suspicion>()) {
        return suspicion->suspicions.size() * sizeof(diagnosis::SuspicionRecord);
    }
    if (const auto* ping = record.as<Ping>()) {
        return ping->ackPayload ? ping->ackPayload->size() : 0;
    }
    if (const auto* polled = record.as<PolledList>()) {
        return polled->view->rows.size() * sizeof(poller::ViewRow) + polled->view->stateBytes();
    }
    if (const auto* sample = record.as<LocalNodeSample>()) {
        return sample->queue.size() * sizeof(QueuedBroadcast);
    }
    return 0;
}

SWIMSCOPE_DEFINE_VARIANT(FeedValue);

}  // namespace swimscope::events
