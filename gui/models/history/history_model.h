#pragma once

#include <QObject>
#include <memory>
#include <optional>
#include <vector>

#include "engine/monitor/recording/summary.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// The recorded history of the current cluster, and the time range and cursor that all pages share.
/// Views move the cursor and the range, and the bridge supplies the data. GUI thread only.
class HistoryModel final : public QObject {
    Q_OBJECT

public:
    using SummaryRef = std::shared_ptr<const recording::Summary>;
    enum class Source { RunningSession, EndedSession, File };

    static constexpr base::Duration kMinRangeLength = std::chrono::seconds(10);

    using QObject::QObject;

    Source source() const { return m_source; }
    /// Returns true while the history ends at the present.
    bool isGrowing() const { return m_source == Source::RunningSession; }
    /// Returns true once anything has been recorded.
    bool isAvailable() const { return m_info.extent.has_value(); }
    const recording::RecordingInfo& info() const { return m_info; }
    /// Returns the instant that the pages show, or nullopt if they show the live session. A file
    /// always has a cursor.
    std::optional<base::WallTime> cursor() const { return m_cursor; }
    /// Returns the visible time range. It follows the end of the recording until the user moves it.
    /// During the replay of a session, it advances only when the cursor passes its end.
    recording::TimeRange range() const;
    bool isFollowingEnd() const { return !m_rangeEnd; }
    /// Returns the period that the lists show. It is range(), but unbounded where that range
    /// reaches an end of the recording, because the recording lags behind the session.
    recording::TimeRange listedRange() const;
    /// Returns the periods within the recording in which the cluster was not observed, sorted.
    const std::vector<recording::TimeRange>& gaps() const { return m_gaps; }
    /// Returns the selected length of the range, or zero if it fits the recording.
    base::Duration rangeLength() const { return m_rangeLength; }
    /// Returns the summary of a recent range(). Never null. It is loaded asynchronously.
    const SummaryRef& summary() const { return m_summary; }
    /// Returns the observed periods and findings of the whole recording. Never null.
    const SummaryRef& outline() const { return m_outline; }
    /// Returns the first instant whose replay has the finding, or nullopt if it is not recorded.
    std::optional<base::WallTime> findDetectionTime(const std::string& id) const;
    /// Returns the node whose RTTs are loaded, and its RTTs in a recent range().
    const std::optional<NodeName>& focusedNode() const { return m_focusedNode; }
    const std::vector<recording::RttRollup>& focusedNodeRtt() const { return m_focusedNodeRtt; }

    /// Moves all pages to `time`, clamped to the recording, and scrolls the range to include it.
    void seek(base::WallTime time);
    /// Seeks to findDetectionTime(), or to the end if the finding has not been recorded yet.
    void seekToFinding(const std::string& id);
    /// Returns to the live session, or to the end of a file, and makes the range follow it. A zoom
    /// into the past ends.
    void goLive();
    /// Sets the length of the range, keeping the cursor visible. Zero fits the recording.
    void setRangeLength(base::Duration length);
    /// Zooms or scrolls to `range`. A range that reaches the end of the recording follows it.
    void setRange(recording::TimeRange range);
    void setFocusedNode(const std::optional<NodeName>& node);

    void setSource(Source source);
    void setInfo(recording::RecordingInfo info, SummaryRef outline);
    void setSummary(SummaryRef summary, std::vector<recording::RttRollup> focusedNodeRtt);
    /// Removes all data and the cursor. The range length stays.
    void clear();

Q_SIGNALS:
    void cursorChanged();
    /// Emitted when the user changes range() or focusedNode(), so that the summary must be loaded.
    void selectionChanged();
    /// Emitted when info() and outline() were loaded, or source() has changed.
    void infoChanged();
    /// Emitted when summary() and focusedNodeRtt() were loaded.
    void summaryChanged();

private:
    /// Centers the range on the cursor if the cursor is outside it. Returns true if it moved.
    bool revealCursor();
    /// Ends the range at `end`, or makes it follow the recording if `end` is not before its end.
    void moveRangeEnd(base::WallTime end);

    Source m_source = Source::RunningSession;
    recording::RecordingInfo m_info;
    SummaryRef m_summary = std::make_shared<const recording::Summary>();
    SummaryRef m_outline = m_summary;
    std::vector<recording::TimeRange> m_gaps;
    std::optional<base::WallTime> m_cursor;
    base::Duration m_rangeLength{};
    /// The last argument of setRangeLength().
    base::Duration m_presetLength{};
    /// Unset while the range follows the end of the recording.
    std::optional<base::WallTime> m_rangeEnd;
    /// The end of the range if m_rangeEnd is unset. New data does not move it during a replay.
    base::WallTime m_followedEnd{};
    std::optional<NodeName> m_focusedNode;
    std::vector<recording::RttRollup> m_focusedNodeRtt;
};

}  // namespace swimscope::gui
