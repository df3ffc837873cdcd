#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "engine/simulator/lab/picture/picture.h"
#include "engine/simulator/lab/run/run.h"

namespace swimscope::lab {

/// Plays a Run in real time, and stores the selection. A long seek continues in one slice per
/// tick(), during which the scene is updated and actions are refused. Single-threaded; reads no
/// clock.
class Playback {
public:
    /// The value of speed() for slow motion. See advanceInSlowMotion().
    static constexpr std::uint32_t kSlowMotion = 0;

    /// Starts paused, with a cluster of one node.
    Playback();

    /// Sets a function that is called after each change.
    void setChangeCallback(std::function<void()> callback);

    /// Starts a new run, paused at the time `at`.
    void open(std::shared_ptr<const Lesson> lesson, sim::Protocol protocol,
              std::vector<Action> actions, base::Instant at);

    const Run& run() const { return *m_run; }
    /// Returns the current scene. Its focus has the packets that are slow enough to read.
    const Scene& scene() const { return m_scene; }
    /// Returns the latest time that the run has reached with its current actions.
    base::Instant end() const { return m_end; }
    bool isSeeking() const { return m_seekTarget.has_value(); }

    /// Returns the selection, whose node is in scene() or is kNoHost. While the narration is
    /// followed, its subject is selected.
    SceneSelection selection() const;
    /// Selecting a packet pauses the run. Any other selection stops following the narration.
    void select(const SceneSelection& selection);
    /// Returns the node whose member list, decisions and probe are shown. While the narration is
    /// followed, this is the node at which the latest moment occurred. The node is in scene(), or
    /// is kNoHost if no node is selected.
    HostId inspectedNode() const;

    /// Sets whether steps, slow motion and the selection follow the narration.
    void setNarrated(bool isNarrated);
    /// Follows the narration again after select(). An action or a step to a moment does the same.
    void followNarration();
    /// Returns the moments of the run, including the later ones after a rewind.
    const std::vector<Moment>& moments() const { return m_moments; }

    bool isPlaying() const { return m_isPlaying; }
    void setPlaying(bool isPlaying);
    /// In virtual seconds per real second.
    std::uint32_t speed() const { return m_speed; }
    void setSpeed(std::uint32_t speed);
    /// Pauses and advances to the next moment, or without one to the next packet or decision.
    void step();
    void seek(base::Instant time);

    /// Applies a fault at the current time. The error is a whole sentence.
    base::Status apply(const sim::Fault& fault);
    /// Pauses, and returns to the time of the last action, without that action and later ones.
    void undo();
    /// Repeats the run up to the current time with another protocol.
    void setProtocol(sim::Protocol protocol);

    /// Returns true while tick() must be called once per frame.
    bool isMoving() const { return m_isPlaying || isSeeking(); }
    /// Advances by `elapsed` of real time, with a bounded amount of work.
    void tick(base::Duration elapsed);

private:
    /// Returns the latest moment if the narration is followed, or else null.
    const Moment* findFollowedMoment() const;
    bool isShowingMoment() const;
    bool isShowingResult() const;
    void playInSlowMotion(base::Duration elapsed);
    void restart(sim::Protocol protocol, std::vector<Action> actions, base::Instant at);
    base::Instant targetTime() const { return m_seekTarget.value_or(m_run->now()); }
    void continueSeek();
    void publish();
    void chooseFocus();

    std::shared_ptr<const Lesson> m_lesson;
    std::unique_ptr<Run> m_run;
    Scene m_scene;
    /// During a seek, the node may not exist yet. selection() accounts for that.
    SceneSelection m_selection;
    bool m_isNarrated = false;
    bool m_isFollowing = false;
    std::vector<Moment> m_moments;
    /// The real time that slow motion still waits, so that a new caption can be read.
    base::Duration m_readingTime{};
    base::Instant m_end{};
    std::optional<base::Instant> m_seekTarget;
    bool m_isPlaying = false;
    std::uint32_t m_speed = kSlowMotion;
    std::function<void()> m_onChange;
};

}  // namespace swimscope::lab
