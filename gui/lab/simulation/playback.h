#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <memory>
#include <optional>
#include <vector>

#include "engine/lab/picture/picture.h"
#include "engine/lab/run/run.h"

namespace swimscope::gui {

/// Plays a lab::Run against the wall clock, and stores the selection. Everything happens on the GUI
/// thread. A long seek continues in slices of a few milliseconds, during which the scene is
/// updated and actions are refused.
class Playback final : public QObject {
    Q_OBJECT

public:
    /// The value of speed() for slow motion. See lab::advanceInSlowMotion().
    static constexpr std::uint32_t kSlowMotion = 0;

    /// Starts paused, with a cluster of one node.
    explicit Playback(QObject* parent = nullptr);

    /// Starts a new run, paused at the time `at`.
    void open(std::shared_ptr<const lab::Lesson> lesson, sim::Protocol protocol,
              std::vector<lab::Action> actions, base::Instant at);

    const lab::Run& run() const { return *m_run; }
    /// Returns the current scene. Its focus has the packets that are slow enough to read.
    const lab::Scene& scene() const { return m_scene; }
    /// Returns the latest time that the run has reached with its current actions.
    base::Instant end() const { return m_end; }
    bool isSeeking() const { return m_seekTarget.has_value(); }

    /// Returns the selection, whose node is in scene() or is kNoHost. While the narration is
    /// followed, its subject is selected.
    lab::SceneSelection selection() const;
    /// Selecting a packet pauses the run. Any other selection stops following the narration.
    void select(const lab::SceneSelection& selection);
    /// Returns the node whose member list, decisions and probe are shown. While the narration is
    /// followed, this is the node at which the latest moment occurred. The node is in scene(), or
    /// is kNoHost if no node is selected.
    lab::HostId inspectedNode() const;

    /// Sets whether steps, slow motion and the selection follow the narration.
    void setNarrated(bool isNarrated);
    /// Follows the narration again after select(). An action or a step to a moment does the same.
    void followNarration();
    /// Returns the moments of the run, including the later ones after a rewind.
    const std::vector<lab::Moment>& moments() const { return m_moments; }

    bool isPlaying() const { return m_isPlaying; }
    void setPlaying(bool isPlaying);
    /// In virtual seconds per real second.
    std::uint32_t speed() const { return m_speed; }
    void setSpeed(std::uint32_t speed);
    /// Pauses and advances to the next moment, or without one to the next packet or decision.
    void step();
    void seek(base::Instant time);

    /// Applies a fault at the current time, or emits failed().
    void apply(const sim::Fault& fault);
    /// Pauses, and returns to the time of the last action, without that action and later ones.
    void undo();
    /// Repeats the run up to the current time with another protocol.
    void setProtocol(sim::Protocol protocol);

Q_SIGNALS:
    /// Emitted after any change, up to 60 times per second.
    void changed();
    void failed(const QString& reason);

private:
    /// Returns the latest moment if the narration is followed, or else null.
    const lab::Moment* findFollowedMoment() const;
    bool isShowingMoment() const;
    void playInSlowMotion(base::Duration elapsed);
    void restart(sim::Protocol protocol, std::vector<lab::Action> actions, base::Instant at);
    base::Instant targetTime() const { return m_seekTarget.value_or(m_run->now()); }
    void tick();
    /// Returns true if the time was reached within one slice.
    bool advanceSlice(base::Instant time);
    void continueSeek();
    void publish();
    void chooseFocus();

    std::shared_ptr<const lab::Lesson> m_lesson;
    std::unique_ptr<lab::Run> m_run;
    lab::Scene m_scene;
    /// During a seek, the node may not exist yet. selection() accounts for that.
    lab::SceneSelection m_selection;
    bool m_isNarrated = false;
    bool m_isFollowing = false;
    std::vector<lab::Moment> m_moments;
    /// The real time that slow motion still waits, so that a new caption can be read.
    base::Duration m_readingTime{};
    base::Instant m_end{};
    std::optional<base::Instant> m_seekTarget;
    bool m_isPlaying = false;
    std::uint32_t m_speed = kSlowMotion;
    QTimer m_timer{this};
    QElapsedTimer m_sinceTick;
};

}  // namespace swimscope::gui
