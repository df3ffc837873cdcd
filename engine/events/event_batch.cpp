#include "engine/events/event_batch.h"

#include <algorithm>
#include <utility>

namespace swimscope::events {

namespace {

const diagnosis::Change* asBulkJoinChange(const EventRecord& record) {
    const auto* change = std::get_if<diagnosis::Change>(&record.event);
    return change != nullptr && !change->newcomers.empty() ? change : nullptr;
}

}  // namespace

const swim::NodeJoinBatch* asBulkJoin(const EventRecord& record) {
    return std::get_if<swim::NodeJoinBatch>(std::get_if<swim::Event>(&record.event));
}

void expandBulkJoins(std::vector<EventRecord>& records) {
    const auto isBulk = [](const EventRecord& record) {
        return asBulkJoin(record) || asBulkJoinChange(record);
    };
    if (std::none_of(records.begin(), records.end(), isBulk)) {
        return;
    }
    std::vector<EventRecord> all;
    for (EventRecord& record : records) {
        const auto append = [&](SessionEvent event) {
            all.push_back({record.observer, record.instant, record.wallTime, std::move(event)});
        };
        if (const swim::NodeJoinBatch* arrived = asBulkJoin(record)) {
            for (const swim::Member& member : arrived->members) {
                append(swim::Event(swim::NodeJoined{member}));
            }
        } else if (const diagnosis::Change* change = asBulkJoinChange(record)) {
            for (const wire::IdentityRef& newcomer : change->newcomers) {
                append(diagnosis::makeJoinChange(*newcomer, change->at));
            }
        } else {
            all.push_back(std::move(record));
        }
    }
    records = std::move(all);
}

}  // namespace swimscope::events
