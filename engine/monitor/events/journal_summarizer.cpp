#include "engine/monitor/events/journal_summarizer.h"

#include <algorithm>
#include <chrono>

namespace swimscope::events {

namespace {

/// Number of nodes in a wave that keep their own entries.
constexpr std::size_t kFirstWaveNodes = 3;
/// The pause that ends a wave: two poll intervals.
constexpr base::Duration kWavePause = std::chrono::seconds(10);
constexpr base::Duration kFirstWaveInterval = std::chrono::seconds(10);
constexpr base::Duration kMaxWaveInterval = std::chrono::seconds(60);
/// Bounds the size of one entry.
constexpr std::size_t kMaxSummaryNodes = 1000;

/// Returns an empty phrase for a kind that is never summarized.
base::Phrase formatWave(const JournalEntry& entry, const base::Phrase& nodes) {
    using base::phrase;
    switch (entry.kind) {
        case JournalKind::Suspected:
            return phrase("Also suspected: {0}", nodes);
        case JournalKind::Died:
            return entry.callback.empty()
                       ? phrase("Also marked dead: {0}", nodes)
                       : phrase("Also declared dead in the local node's view: {0}", nodes);
        case JournalKind::Refuted:
            return phrase("Also refuted a suspicion: {0}", nodes);
        case JournalKind::Joined:
        case JournalKind::Recovered:
            return phrase("Also listed as alive again: {0}", nodes);
        case JournalKind::Restarted:
            return phrase("Also restarted: {0}", nodes);
        case JournalKind::Reaped:
            return phrase("Also reaped: {0}", nodes);
        case JournalKind::Disputed:
            return phrase("Views also differ about {0}", nodes);
        case JournalKind::DisputeEnded:
            return phrase("Also no longer disputed: {0}", nodes);
        default:
            return {};
    }
}

}  // namespace

std::vector<JournalEntry> JournalSummarizer::add(base::Instant now, JournalEntry& entry,
                                                 bool maySummarize) {
    std::vector<JournalEntry> summaries = takeSummaries(now, /*isFinal=*/false);
    std::ranges::move(endEarlierState(entry), std::back_inserter(summaries));
    if (!maySummarize || entry.node().empty() || formatWave(entry, {}).empty()) {
        return summaries;
    }
    Wave& wave = m_waves[entry.kind];
    wave.lastAt = now;
    if (wave.firstNodes.size() < kFirstWaveNodes) {
        wave.firstNodes.insert(entry.node());
        wave.interval = kFirstWaveInterval;
        wave.due = now + wave.interval;
    }
    if (wave.firstNodes.contains(entry.node())) {
        return summaries;
    }
    wave.waitingNodes.insert(entry.node());
    wave.last = entry;
    entry.isRoutine = true;
    if (wave.waitingNodes.size() >= kMaxSummaryNodes) {
        summaries.push_back(takeSummary(wave));
    }
    return summaries;
}

std::vector<JournalEntry> JournalSummarizer::endEarlierState(const JournalEntry& entry) {
    std::vector<JournalEntry> summaries;
    if (!entry.state) {
        return summaries;
    }
    for (auto& [kind, wave] : m_waves) {
        if (kind == entry.kind || !wave.last.state) {
            continue;
        }
        if (kind == JournalKind::Suspected) {
            wave.waitingNodes.erase(entry.node());
        } else if (wave.waitingNodes.contains(entry.node())) {
            summaries.push_back(takeSummary(wave));
        }
    }
    return summaries;
}

std::vector<JournalEntry> JournalSummarizer::takeSummaries(base::Instant now, bool isFinal) {
    std::vector<JournalEntry> summaries;
    const auto hasEnded = [&](const Wave& wave) { return now >= wave.lastAt + kWavePause; };
    for (auto& [kind, wave] : m_waves) {
        const bool isDue = isFinal || now >= wave.due || hasEnded(wave);
        if (isDue && !wave.waitingNodes.empty()) {
            summaries.push_back(takeSummary(wave));
            wave.interval = std::min(2 * wave.interval, kMaxWaveInterval);
            wave.due = now + wave.interval;
        }
    }
    std::erase_if(m_waves, [&](const auto& item) { return hasEnded(item.second); });
    return summaries;
}

void JournalSummarizer::follow(base::Instant now, const JournalEntry& entry) {
    // The remote engine has summarized these waves.
    std::erase_if(m_waves,
                  [now](const auto& item) { return now > item.second.lastAt + kMaxWaveInterval; });
    if (entry.kind == JournalKind::Summary) {
        for (const std::string& node : entry.nodes) {
            m_waves[entry.summarizedKind].waitingNodes.erase(node);
        }
        return;
    }
    if (entry.category() != JournalCategory::Members || entry.count == 0 || entry.node().empty()) {
        return;
    }
    if (entry.state && entry.kind != JournalKind::Suspected) {
        m_waves[JournalKind::Suspected].waitingNodes.erase(entry.node());
    }
    if (formatWave(entry, {}).empty()) {
        return;
    }
    Wave& wave = m_waves[entry.kind];
    const bool hasFirstNodes = wave.firstNodes.size() >= kFirstWaveNodes;
    if (entry.isRoutine && !hasFirstNodes) {
        // The entry is routine for another reason, and awaits no summary.
        return;
    }
    wave.lastAt = now;
    if (!hasFirstNodes) {
        wave.firstNodes.insert(entry.node());
    } else if (entry.isRoutine && wave.waitingNodes.size() < kMaxSummaryNodes) {
        wave.waitingNodes.insert(entry.node());
        wave.last = entry;
    }
}

JournalEntry JournalSummarizer::takeSummary(Wave& wave) {
    JournalEntry summary{.kind = JournalKind::Summary,
                         .severity = wave.last.severity,
                         .state = wave.last.state,
                         .nodes = {wave.waitingNodes.begin(), wave.waitingNodes.end()},
                         .source = base::verbatim("Swimscope"),
                         .callback = wave.last.callback,
                         .count = static_cast<std::uint32_t>(wave.waitingNodes.size()),
                         .summarizedKind = wave.last.kind};
    summary.text = formatWave(wave.last, base::formatList(summary.nodes));
    if (summary.count == 1 && wave.last.nodes == summary.nodes) {
        summary.text = wave.last.text;
    }
    wave.waitingNodes.clear();
    return summary;
}

}  // namespace swimscope::events
