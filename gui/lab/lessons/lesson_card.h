#pragma once

#include <QFrame>
#include <QString>
#include <utility>

class QBoxLayout;
class QDialog;
class QLabel;
class QPlainTextEdit;
class QToolButton;

namespace swimscope::gui {

class LabModel;
class LessonCues;
class LessonGuide;
class LessonProgress;
class PredictionPanel;

/// What a lesson says at the present time, the prediction that it asks for, and which of its claims
/// have held. Hidden when the script has nothing to say to people. It is one class because the step
/// that is shown decides about all of its parts.
class LessonCard final : public QFrame {
    Q_OBJECT

public:
    explicit LessonCard(LabModel& model, QWidget* parent = nullptr);
    void setCollapsed(bool collapsed);
    bool collapsed() const { return m_collapsed; }
    /// There is a script that tells people something.
    bool hasLesson() const;
    /// One below the other what else stands side by side.
    void setNarrow(bool narrow);
    PredictionPanel& prediction() const { return *m_prediction; }
    const LessonCues& cues() const { return *m_cues; }

Q_SIGNALS:
    /// Something else is told or asked.
    void stepChanged();
    /// What stands there now, for pages on which the card does not; empty without a lesson.
    void captionChanged(const QString& caption);

private:
    QWidget* makeHeader();
    QWidget* makeCaptionArea();
    QWidget* makeAssertionArea();
    void refresh();
    void updateCaption();
    void updatePredictionWidth();
    void updateAssertions();
    void showTranscript();
    void retranslate();

    LabModel& m_model;
    LessonGuide* m_guide;
    LessonCues* m_cues;
    QLabel* m_step;
    QLabel* m_title;
    LessonProgress* m_progress;
    QToolButton* m_transcriptButton;
    QToolButton* m_collapseButton;
    QWidget* m_body;
    QBoxLayout* m_sides;
    QLabel* m_caption;
    QWidget* m_assertionRow;
    QLabel* m_passedLabel;
    QLabel* m_problems;
    PredictionPanel* m_prediction;
    bool m_collapsed = false;
    std::pair<std::size_t, bool> m_lastStep;
    QDialog* m_transcriptDialog = nullptr;
    QPlainTextEdit* m_transcriptText = nullptr;
};

}  // namespace swimscope::gui
