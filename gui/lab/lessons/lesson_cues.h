#pragma once

#include <QObject>
#include <memory>
#include <optional>
#include <vector>

#include "gui/lab/lessons/lesson_steps.h"

namespace swimscope::gui {

class LabModel;

/// Guides the eye as the script of a run says: selects nodes, changes the view and the speed.
class LessonCues final : public QObject {
    Q_OBJECT

public:
    explicit LessonCues(LabModel& model, QObject* parent = nullptr);
    /// Takes the run to that time and shows what the lesson shows there. Whoever goes elsewhere by
    /// other means keeps what he looks at.
    void seekTo(base::Instant at);

Q_SIGNALS:
    /// Another view is to be shown. A lesson begins with its own, or with the map.
    void viewRequested(swimscope::sim::ShowViewCue::View view);
    /// A node was selected, for people to look at while they read on.
    void nodeSelected();

private:
    void onFrame();
    void loadScript();
    void applyCue(const sim::Cue& cue);
    bool hasReachedTarget() const;
    /// The last word of each kind up to the present time.
    void applyLatestCues();
    void playAt(double speed);
    /// That the lesson has at the present time.
    double scriptedSpeed() const;
    void highlightInformedNodes(sim::HostId subject);

    LabModel& m_model;
    std::shared_ptr<const sim::Script> m_script;
    std::shared_ptr<const std::vector<sim::Mark>> m_marks;
    std::vector<LessonStep> m_cues;
    base::Instant m_lastTime{base::Duration(-1)};
    /// The speed that the lesson set last. Who has chosen another keeps it.
    double m_speed = 1;
    bool m_seeking = false;
    /// Where somebody was led from and to.
    struct SeekRange {
        base::Instant from{};
        base::Instant to{};
    };
    std::optional<SeekRange> m_pendingSeek;
};

}  // namespace swimscope::gui
