#pragma once

#include <QFrame>
#include <QString>
#include <utility>

class QBoxLayout;
class QCheckBox;
class QLabel;
class QPushButton;
class QToolButton;

namespace swimscope::gui {

class LabModel;
class LessonCues;
class LessonGuide;
class LessonProgress;
class PredictionPanel;

/// Shows the current lesson caption, its prediction question and any failed script assertions.
/// Hidden if the script has no captions or questions.
class LessonCard final : public QFrame {
    Q_OBJECT

public:
    explicit LessonCard(LabModel& model, QWidget* parent = nullptr);
    void setCollapsed(bool collapsed);
    bool collapsed() const { return m_body->isHidden(); }
    /// Returns true if the script has captions or questions.
    bool hasLesson() const;
    /// Stacks the caption and the question vertically instead of side by side.
    void setNarrow(bool narrow);
    /// Sets the "Auto-play" check box, which turns off the pauses at captions.
    void setAutoPlay(bool enabled);
    PredictionPanel& prediction() const { return *m_prediction; }
    const LessonCues& cues() const { return *m_cues; }

Q_SIGNALS:
    /// Emitted when the lesson moves to another caption or question, or selects a node.
    void stepChanged();
    /// Emitted with the current caption, for pages that do not show the card. The caption is empty
    /// if there is no lesson.
    void captionChanged(const QString& caption);

private:
    QWidget* makeHeader();
    QWidget* makeCaptionArea();
    QWidget* makePlaybackRow();
    void refresh();
    void updateCaption();
    void updateContinueButton();
    void updatePredictionWidth();
    void updateProblems();
    void showTranscript();

    LabModel& m_model;
    LessonGuide* m_guide;
    LessonCues* m_cues;
    QLabel* m_step;
    QLabel* m_title;
    LessonProgress* m_progress;
    QToolButton* m_collapseButton;
    QWidget* m_body;
    QBoxLayout* m_sides;
    QLabel* m_caption;
    QCheckBox* m_autoPlay;
    QPushButton* m_continueButton;
    QLabel* m_problems;
    PredictionPanel* m_prediction;
    std::pair<std::size_t, bool> m_lastStep;
};

}  // namespace swimscope::gui
