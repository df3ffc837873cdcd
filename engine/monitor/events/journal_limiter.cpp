#include "engine/monitor/events/journal_limiter.h"

#include <algorithm>
#include <utility>

namespace swimscope::events {

namespace {

bool isRateLimited(JournalKind kind) {
    switch (kind) {
        case JournalKind::Rejected:
        case JournalKind::NameConflict:
        case JournalKind::LocalRefutation:
        case JournalKind::UdpBlocked:
        case JournalKind::InternalQuery:
            return true;
        default:
            return false;
    }
}

std::string joinTemplates(const base::Phrase& text) {
    std::string key = text.key();
    for (const base::Argument& argument : text.arguments()) {
        if (!argument.nested.empty()) {
            key += joinTemplates(argument.nested);
        }
    }
    return key;
}

std::string findTopic(const JournalEntry& entry) {
    // The steps of a key rotation differ only in the name of the query.
    if (entry.kind == JournalKind::InternalQuery) {
        return entry.text.english();
    }
    const std::string subject = entry.nodes.empty() ? entry.peer.ip.toString() : entry.node();
    return subject + '\n' + entry.from + '\n' + joinTemplates(entry.text);
}

}  // namespace

bool JournalLimiter::admit(base::Instant now, const JournalEntry& entry) {
    if (!isRateLimited(entry.kind)) {
        return true;
    }
    std::tuple key(entry.kind, entry.isRoutine, findTopic(entry));
    if (m_series.size() >= kMaxSeries && !m_series.contains(key)) {
        std::get<std::string>(key).clear();
    }
    const auto [series, isNew] = m_series.try_emplace(std::move(key));
    if (isNew) {
        series->second.due = now + kFirstInterval;
    } else {
        ++series->second.count;
        series->second.last = entry;
    }
    return isNew;
}

std::vector<JournalEntry> JournalLimiter::takeSummaries(base::Instant now, bool isFinal) {
    std::erase_if(m_series, [now](const auto& item) {
        return item.second.count == 0 && now >= item.second.due;
    });
    std::vector<JournalEntry> summaries;
    for (auto& [key, series] : m_series) {
        if (series.count == 0 || (now < series.due && !isFinal)) {
            continue;
        }
        JournalEntry& summary = summaries.emplace_back(std::move(series.last));
        summary.count = std::exchange(series.count, 0);
        if (summary.count > 1) {
            summary.text =
                base::phrase("{0} (last of {1} similar events)", summary.text, summary.count);
        }
        series.interval = std::min(2 * series.interval, kMaxInterval);
        series.due = now + series.interval;
    }
    return summaries;
}

}  // namespace swimscope::events
