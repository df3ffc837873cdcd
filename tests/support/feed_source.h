#pragma once

#include <vector>

#include "engine/monitor/events/feed_builder.h"
#include "engine/monitor/events/journal_writer.h"

namespace swimscope::test {

/// Turns scripted events into a feed, with the journal entries that a session would write.
struct FeedSource {
    std::vector<events::FeedRecord> convert(const std::vector<events::EventRecord>& records) {
        std::vector<events::FeedRecord> feed;
        for (const events::EventRecord& record : records) {
            journal.tick(record.instant);
            journal.add(record.instant, record.event);
            for (events::JournalEntry& entry : journal.take(record.wallTime)) {
                builder.add({0, record.instant, record.wallTime, std::move(entry)}, feed);
            }
            builder.add(record, feed);
        }
        return feed;
    }

    events::JournalWriter journal;
    events::FeedBuilder builder;
};

/// Returns the feed for the events of a session, which include its journal entries.
template <typename Records>
std::vector<events::FeedRecord> buildFeed(const Records& records) {
    events::FeedBuilder builder;
    std::vector<events::FeedRecord> feed;
    for (const events::EventRecord& record : records) {
        builder.add(record, feed);
    }
    return feed;
}

}  // namespace swimscope::test
