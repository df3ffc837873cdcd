#pragma once

#include <QWidget>
#include <memory>

#include "engine/lab/lesson/lesson.h"
#include "engine/lab/run/saved_run.h"
#include "gui/lab/simulation/playback.h"

class QComboBox;
class QLabel;
class QStackedWidget;

namespace swimscope::gui {

class ExerciseBar;
class FreeLabBar;
class LessonLibrary;
class LessonProgress;
class PlaybackControls;
class SceneView;
class SidePanel;
class StepBar;

/// The picture and the controls around it. A lesson goes through the modes in their order, and all
/// three draw into the same SceneView.
class LabWorkspace final : public QWidget {
    Q_OBJECT

public:
    enum class Mode { Steps, Exercise, FreeLab };

    /// `library` must outlive the workspace.
    LabWorkspace(const LessonLibrary& library, QWidget* parent);

    /// Shows the first step of a staged lesson. A lesson without steps plays in the free lab.
    void openLesson(lab::Lesson lesson);
    /// Shows the end of a saved run in the free lab, and reports if its replay differs.
    void openRun(lab::SavedRun saved);
    /// Shows a zero-based step. Does nothing if there is no such step.
    void showStep(int index);
    void showExercise();
    /// Continues the current run in the free lab.
    void showFreeLab();
    /// Hides the side panel and compacts the bar, whose larger text would shrink the picture.
    void setProjectorMode(bool isOn);

    Mode mode() const { return m_mode; }
    const lab::Lesson& lesson() const { return *m_lesson; }
    Playback& playback() { return m_playback; }
    SceneView& view() const { return *m_view; }

Q_SIGNALS:
    /// The argument is an index into the library, or -1 for a new free lab.
    void lessonRequested(int index);
    void contentsRequested();
    /// The argument is an index into the library.
    void lessonCompleted(int index);
    void modeChanged();

private:
    QWidget* createHeader();
    void connectBars();
    void updateSizes();
    void setLesson(lab::Lesson lesson);
    void setMode(Mode mode);
    /// Returns the index of the open lesson in the library, or -1.
    int findLessonIndex() const;
    bool hasNextLesson() const;
    void fillLessonList();
    void showProtocol(sim::Protocol protocol);
    lab::Display chooseDisplay() const;
    void refresh();
    void reportProblems();

    const LessonLibrary& m_library;
    std::shared_ptr<const lab::Lesson> m_lesson = std::make_shared<lab::Lesson>();
    Playback m_playback{this};
    Mode m_mode = Mode::FreeLab;
    bool m_isProjectorMode = false;
    int m_stepIndex = 0;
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
    QStackedWidget* m_lessonBars;
    StepBar* m_stepBar;
    ExerciseBar* m_exerciseBar;
    FreeLabBar* m_freeLabBar;
};

}  // namespace swimscope::gui
