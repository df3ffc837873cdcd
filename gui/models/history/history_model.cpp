#include "gui/models/history/history_model.h"

#include <algorithm>
#include <utility>

namespace swimscope::gui {

namespace {

/// Limits on the length of a range that fits the recording.
constexpr std::chrono::milliseconds kMinFittedLength = std::chrono::minutes(1);
constexpr std::chrono::milliseconds kMaxFittedLength = std::chrono::hours(24);

}  // namespace

recording::TimeRange HistoryModel::range() const {
    const recording::TimeRange extent = m_info.extent.value_or(recording::TimeRange{});
    const recording::WallTime end = m_rangeEnd.value_or(extent.until);
    const auto fitted = std::clamp(extent.length(), kMinFittedLength, kMaxFittedLength);
    return {end - (m_rangeLength.count() > 0 ? m_rangeLength : fitted), end};
}

void HistoryModel::seek(recording::WallTime time) {
    if (!isAvailable()) {
        return;
    }
    time = std::clamp(time, m_info.extent->from, m_info.extent->until);
    if (std::exchange(m_cursor, time) != time) {
        if (revealCursor()) {
            Q_EMIT selectionChanged();
        }
        Q_EMIT cursorChanged();
    }
}

void HistoryModel::goLive() {
    if (std::exchange(m_rangeEnd, std::nullopt)) {
        Q_EMIT selectionChanged();
    }
    if (m_source == Source::File && isAvailable()) {
        seek(m_info.extent->until);
    } else if (std::exchange(m_cursor, std::nullopt)) {
        Q_EMIT cursorChanged();
    }
}

void HistoryModel::seekToFinding(recording::WallTime since, const QString& key) {
    if (isAvailable()) {
        Q_EMIT findingRequested(since, key);
    }
}

bool HistoryModel::revealCursor() {
    if (!m_cursor || range().contains(*m_cursor)) {
        return false;
    }
    const recording::WallTime end = *m_cursor + range().length() / 2;
    m_rangeEnd = end < m_info.extent->until ? std::optional(end) : std::nullopt;
    return true;
}

void HistoryModel::setRangeLength(std::chrono::milliseconds length) {
    m_rangeLength = length;
    m_rangeEnd.reset();
    revealCursor();
    Q_EMIT selectionChanged();
}

void HistoryModel::setRange(recording::TimeRange range) {
    if (!isAvailable()) {
        return;
    }
    m_rangeLength = std::max(range.length(), kMinRangeLength);
    const recording::WallTime end = std::max(range.until, m_info.extent->from + m_rangeLength);
    m_rangeEnd = end < m_info.extent->until ? std::optional(end) : std::nullopt;
    Q_EMIT selectionChanged();
}

void HistoryModel::setFocusedNode(const std::string& node) {
    if (std::exchange(m_focusedNode, node) != node) {
        m_focusedNodeRtt.clear();
        Q_EMIT selectionChanged();
    }
}

void HistoryModel::setSource(Source source) {
    m_source = source;
    Q_EMIT infoChanged();
}

void HistoryModel::setInfo(recording::RecordingInfo info, SummaryRef outline) {
    m_info = std::move(info);
    m_outline = std::move(outline);
    if (!isAvailable() || (m_source == Source::File && !m_cursor)) {
        goLive();
    }
    Q_EMIT infoChanged();
}

void HistoryModel::setSummary(SummaryRef summary,
                              std::vector<recording::RttRollup> focusedNodeRtt) {
    m_summary = std::move(summary);
    m_focusedNodeRtt = std::move(focusedNodeRtt);
    Q_EMIT summaryChanged();
}

void HistoryModel::clear() {
    const auto empty = std::make_shared<const recording::Summary>();
    setInfo({}, empty);
    setSummary(empty, {});
}

}  // namespace swimscope::gui

#include "moc_history_model.cpp"
