#pragma once

#include <QList>
#include <QString>
#include <QStringList>
#include <QWidget>

class QButtonGroup;
class QLabel;
class QPushButton;
class QRadioButton;
class QVBoxLayout;

namespace swimscope::gui {

class GlyphLabel;
class LessonGuide;

/// Shows a lesson's multiple-choice question, then the result and explanation once the run reveals
/// the answer. At the end of the lesson it shows the exercise.
class PredictionPanel final : public QWidget {
    Q_OBJECT

public:
    explicit PredictionPanel(LessonGuide& guide, QWidget* parent = nullptr);
    void refresh();
    bool hasExplanation() const { return m_hasExplanation; }
    /// Sets whether another lesson follows, which enables the "Next lesson" button.
    void setHasNext(bool hasNext);

Q_SIGNALS:
    void nextLessonRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Choice {
        QWidget* line;
        QRadioButton* button;
        /// A separate label, because QRadioButton does not wrap text. Clicking it selects the
        /// choice.
        QLabel* text;
        GlyphLabel* resultIcon;
    };

    Choice& choice(int index);
    void showQuestion();
    void showTask();
    void showChoices(const QStringList& texts, int correct);
    void showResult(const QStringList& texts, int correct);
    /// Returns the explanation of the user's wrong choice, if any, followed by that of the correct
    /// choice.
    QString explanation(int correct) const;
    void choose(int index);
    void resume();

    LessonGuide& m_guide;
    QLabel* m_question;
    QVBoxLayout* m_choiceColumn;
    QButtonGroup* m_group;
    QList<Choice> m_choices;
    QLabel* m_resultLabel;
    QLabel* m_explanationLabel;
    QPushButton* m_resumeButton;
    QPushButton* m_next;
    bool m_hasNext = false;
    bool m_hasExplanation = false;
    /// The question whose choices are currently displayed. Only compared, never dereferenced.
    const void* m_currentQuestion = nullptr;
};

}  // namespace swimscope::gui
