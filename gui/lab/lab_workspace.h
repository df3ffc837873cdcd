#pragma once

#include <QWidget>
#include <optional>

#include "engine/simulator/lab/lesson/lesson.h"
#include "engine/simulator/lab/run/saved_run.h"
#include "gui/lab/simulation/player_driver.h"

class QComboBox;
class QLabel;

namespace swimscope::gui {

class FreeLabBar;
class LessonBar;
class LessonLibrary;
class LessonProgress;
class PlaybackControls;
class SceneView;
class SidePanel;

/// The picture of a lab::Player, and the controls around it for each mode.
class LabWorkspace final : public QWidget {
    Q_OBJECT

public:
    /// `library` must outlive the workspace.
    LabWorkspace(const LessonLibrary& library, QWidget* parent);

    /// Shows the first step of a staged lesson. A lesson without steps plays in the free lab.
    void openLesson(lab::Lesson staged);
    /// Shows the end of a saved run in the free lab, and reports if its replay differs.
    void openRun(lab::SavedRun saved);
    /// Hides the side panel and compacts the bar, whose larger text would shrink the picture.
    void setProjectorMode(bool isOn);

    lab::Player& player() { return m_player; }
    lab::Player::Mode mode() const { return m_player.mode(); }
    const lab::Lesson& lesson() const { return m_player.lesson(); }
    lab::Playback& playback() { return m_player.playback(); }
    SceneView& view() const { return *m_view; }

Q_SIGNALS:
    /// The argument is an index into the library, or -1 for a new free lab.
    void lessonRequested(int index);
    void contentsRequested();
    /// The argument is an index into the library.
    void lessonCompleted(int index);
    void modeChanged();

private:
    using Mode = lab::Player::Mode;

    QWidget* createHeader();
    void updateSizes();
    void resetForNewLesson();
    void showMode();
    /// Returns the index of the open lesson in the library, or -1.
    int findLessonIndex() const;
    bool hasNextLesson() const;
    void fillLessonList();
    void showProtocol(sim::Protocol protocol);
    void refresh();
    void reportProblems();

    const LessonLibrary& m_library;
    PlayerDriver m_driver{this};
    lab::Player& m_player = m_driver.player();
    /// The state of the player at the last refresh().
    std::optional<Mode> m_shownMode;
    bool m_wasDone = false;
    bool m_isProjectorMode = false;
    /// The trace hash that the replay of a saved run must have once it has ended.
    std::optional<std::pair<base::Instant, std::uint64_t>> m_expectedHash;
    std::size_t m_reportedProblems = 0;

    QComboBox* m_lessonList = nullptr;
    QLabel* m_protocolLabel = nullptr;
    QComboBox* m_protocolList = nullptr;
    QLabel* m_stepLabel = nullptr;
    LessonProgress* m_progress = nullptr;
    PlaybackControls* m_controls = nullptr;
    QLabel* m_error;
    SceneView* m_view;
    SidePanel* m_panel;
    LessonBar* m_lessonBar;
    FreeLabBar* m_freeLabBar;
};

}  // namespace swimscope::gui
