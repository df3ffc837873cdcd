#pragma once

#include <cstddef>
#include <string>

#include "engine/monitor/events/feed.h"
#include "engine/monitor/filter/filter.h"

namespace swimscope::cli {

/// Applies `--filter` to the messages of a feed, and counts the results.
class MessageSelector {
public:
    explicit MessageSelector(filter::Filter expression) : m_filter(std::move(expression)) {}

    /// Returns false for a message that does not match, and true for any other record.
    bool admit(const events::FeedRecord& record, const payload::SchemaRef& schema);
    /// Returns a line such as "3 of 120 messages match the filter", or nothing without a filter.
    std::string summarize() const;

private:
    const filter::Filter m_filter;
    std::size_t m_total = 0;
    std::size_t m_matching = 0;
    std::size_t m_unsearched = 0;
};

}  // namespace swimscope::cli
