#include "gui/models/history/history_model.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/recording/timeline/wall_time_scale.h"

namespace swimscope::gui {

namespace {

/// Limits on the observed time in a range that fits the recording.
constexpr base::Duration kMinFittedLength = std::chrono::seconds(1);
constexpr base::Duration kMaxFittedLength = std::chrono::hours(24);

}  // namespace

recording::TimeRange HistoryModel::range() const {
    const recording::TimeRange extent = m_info.extent.value_or(recording::TimeRange{});
    const base::WallTime end = m_rangeEnd.value_or(m_followedEnd);
    const base::WallTime earliest = std::min(extent.from, end - kMinFittedLength);
    if (m_rangeLength.count() > 0) {
        return {std::max(end - m_rangeLength, earliest), end};
    }
    base::WallTime start = end - kMaxFittedLength;
    for (auto gap = m_gaps.rbegin(); gap != m_gaps.rend() && gap->until > start; ++gap) {
        start -= std::min(gap->until, end) - std::min(gap->from, end);
    }
    return {std::max(start, earliest), end};
}

recording::TimeRange HistoryModel::listedRange() const {
    const base::WallTime start = range().from;
    return {isAvailable() && start > m_info.extent->from ? start : base::WallTime::min(),
            m_rangeEnd.value_or(base::WallTime::max())};
}

void HistoryModel::seek(base::WallTime time) {
    if (!isAvailable()) {
        return;
    }
    // The cursor has the resolution of the recording, so that a step cannot skip an event.
    time = std::chrono::floor<std::chrono::milliseconds>(
        std::clamp(time, m_info.extent->from, m_info.extent->until));
    if (m_cursor != time) {
        m_cursor = time;
        if (revealCursor()) {
            Q_EMIT selectionChanged();
        }
        Q_EMIT cursorChanged();
    }
}

void HistoryModel::goLive() {
    const bool isZoomed = m_rangeEnd.has_value();
    const base::WallTime previousEnd = m_followedEnd;
    moveRangeEnd(base::WallTime::max());
    if (isZoomed) {
        m_rangeLength = m_presetLength;
    }
    if (isZoomed || m_followedEnd != previousEnd) {
        Q_EMIT selectionChanged();
    }
    if (m_source == Source::File && isAvailable()) {
        seek(m_info.extent->until);
    } else if (m_cursor) {
        m_cursor.reset();
        Q_EMIT cursorChanged();
    }
}

std::optional<base::WallTime> HistoryModel::findDetectionTime(const std::string& id) const {
    const auto span = std::ranges::find(m_outline->findings, id,
                                        [](const auto& other) { return other.finding.id; });
    if (span == m_outline->findings.end()) {
        return std::nullopt;
    }
    return span->detectedAt;
}

void HistoryModel::seekToFinding(const std::string& id) {
    seek(findDetectionTime(id).value_or(base::WallTime::max()));
}

bool HistoryModel::revealCursor() {
    if (!m_cursor || range().contains(*m_cursor)) {
        return false;
    }
    // A fitted range grows. Centering it would cut off the end of the recording.
    const bool isFitted = m_rangeLength.count() == 0 && *m_cursor > range().until && !m_rangeEnd;
    moveRangeEnd(isFitted ? base::WallTime::max() : *m_cursor + range().length() / 2);
    return true;
}

void HistoryModel::moveRangeEnd(base::WallTime end) {
    m_followedEnd = m_info.extent.value_or(recording::TimeRange{}).until;
    m_rangeEnd = end < m_followedEnd ? std::optional(end) : std::nullopt;
}

void HistoryModel::setRangeLength(base::Duration length) {
    m_rangeLength = m_presetLength = length;
    moveRangeEnd(base::WallTime::max());
    revealCursor();
    Q_EMIT selectionChanged();
}

void HistoryModel::setRange(recording::TimeRange range) {
    if (!isAvailable()) {
        return;
    }
    // A range that is longer than the recording is cut, and a shorter one is moved into it.
    if (range.length() > m_info.extent->length()) {
        range = {std::max(range.from, m_info.extent->from),
                 std::min(range.until, m_info.extent->until)};
    }
    if (range == m_info.extent && measureObservedTime(range, m_gaps) <= kMaxFittedLength) {
        setRangeLength({});
        return;
    }
    m_rangeLength = std::max(range.length(), kMinRangeLength);
    moveRangeEnd(std::max(range.until, m_info.extent->from + m_rangeLength));
    Q_EMIT selectionChanged();
}

void HistoryModel::setFocusedNode(const std::optional<NodeName>& node) {
    if (m_focusedNode != node) {
        m_focusedNode = node;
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
    m_gaps = findGaps(m_outline->observed);
    const base::WallTime end = m_info.extent.value_or(recording::TimeRange{}).until;
    const bool isReplayingSession = m_cursor && m_source != Source::File;
    m_followedEnd = isReplayingSession ? std::min(m_followedEnd, end) : end;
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
