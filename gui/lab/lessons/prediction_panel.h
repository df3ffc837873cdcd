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

/// What a lesson asks of people: a prediction, judged by the run with its reasons, and at the end
/// something to do by oneself.
class PredictionPanel final : public QWidget {
    Q_OBJECT

public:
    explicit PredictionPanel(LessonGuide& guide, QWidget* parent = nullptr);
    void refresh();
    bool hasExplanation() const { return m_hasExplanation; }
    /// There is a lesson after this one.
    void setHasNext(bool hasNext);

Q_SIGNALS:
    void nextLessonRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Choice {
        QWidget* line;
        QRadioButton* button;
        /// Beside it, because a button does not break its text into lines. A click on it chooses.
        QLabel* text;
        GlyphLabel* resultIcon;
    };

    Choice& choice(int index);
    void showQuestion();
    void showTask();
    void showChoices(const QStringList& texts, int correct);
    void showResult(const QStringList& texts, int correct);
    /// Why the choice that was made is not right, and why the right one is.
    QString explanation(int correct) const;
    void choose(int index);
    void resume();
    void retranslate();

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
    /// The question whose choices are shown.
    const void* m_currentQuestion = nullptr;
};

}  // namespace swimscope::gui
