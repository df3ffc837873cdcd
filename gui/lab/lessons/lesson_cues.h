#pragma once

#include <QObject>
#include <memory>
#include <optional>
#include <vector>

#include "gui/lab/lessons/lesson_steps.h"

namespace swimscope::gui {

class LabModel;

/// Applies the cues of a lab script. A cue is a timed presentation command that selects a node or
/// changes the view, the viewpoint node or the playback speed.
class LessonCues final : public QObject {
    Q_OBJECT

public:
    explicit LessonCues(LabModel& model, QObject* parent = nullptr);
    /// Seeks to `at` and restores the view and selection that the lesson script sets for that time.
    /// Seeking by other means leaves the user's view and selection unchanged.
    void seekTo(base::Instant at);

Q_SIGNALS:
    /// Requests a view change. Also emitted when a lesson starts, with its initial view (default:
    /// the map).
    void viewRequested(swimscope::sim::ShowViewCue::View view);
    /// Emitted when the lesson script selects a node.
    void nodeSelected();

private:
    void onFrame();
    void loadScript();
    void applyCue(const sim::Cue& cue);
    bool hasReachedSeekTarget() const;
    /// Restores the presentation that the lesson script sets for the current time, by applying its
    /// most recent command (cue) of each kind. Cues that change the speed or pause the run are
    /// skipped.
    void applyLatestCues();
    void playAtSpeed(double speed);
    /// Returns the playback speed that the script sets for the current time.
    double scriptedSpeed() const;
    void highlightInformedNodes(sim::HostId subject);

    LabModel& m_model;
    std::shared_ptr<const sim::Script> m_script;
    std::shared_ptr<const std::vector<sim::TimelineMark>> m_marks;
    std::vector<LessonStep> m_cues;
    base::Instant m_lastTime{base::Duration(-1)};
    /// Playback speed last set by the lesson script. If the user has chosen a different speed, the
    /// script does not override it.
    double m_speed = 1;
    bool m_seeking = false;
    /// Start and target times of a pending seekTo().
    struct SeekRange {
        base::Instant from{};
        base::Instant to{};
    };
    std::optional<SeekRange> m_pendingSeek;
};

}  // namespace swimscope::gui
