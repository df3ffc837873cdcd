#include "gui/lab/lessons/prediction_panel.h"

#include <QButtonGroup>
#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <algorithm>

#include "gui/lab/lessons/lesson_guide.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/style_sheet.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kResultIconSize = 14;

}  // namespace

PredictionPanel::PredictionPanel(LessonGuide& guide, QWidget* parent)
    : QWidget(parent), m_guide(guide) {
    m_question = makeParagraph(this, QStringLiteral("lessonQuestion"), FontRole::Heading);
    m_group = new QButtonGroup(this);
    m_choiceColumn = makeColumnLayout(nullptr, {}, {.spacing = 4});
    m_resultLabel =
        makeParagraph(this, QStringLiteral("lessonVerdict"), FontRole::Small, "secondary");
    m_explanationLabel = makeParagraph(this, QStringLiteral("lessonBecause"), FontRole::Body);
    m_resumeButton = makeButton(this, QStringLiteral("lessonPlayOn"), "primary");
    m_resumeButton->setText(tr("Continue"));
    m_next = makeButton(this, QStringLiteral("lessonNext"), "primary");
    m_next->setText(tr("Next lesson"));
    auto* foot = makeRowLayout(nullptr, {{m_resultLabel, 1}, m_resumeButton, m_next},
                               {.spacing = kInheritedSpacing});
    makeColumnLayout(this, {m_question, m_choiceColumn, m_explanationLabel, Stretch{}, foot},
                     {.margins = {0, 0, 4, 0}, .spacing = 6});
    connect(m_resumeButton, &QPushButton::clicked, this, &PredictionPanel::resume);
    connect(m_next, &QPushButton::clicked, this, &PredictionPanel::nextLessonRequested);
    connect(m_group, &QButtonGroup::idClicked, this, &PredictionPanel::choose);
    connect(&Zoom::instance(), &Zoom::changed, this, &PredictionPanel::refresh);
    refresh();
}

PredictionPanel::Choice& PredictionPanel::choice(int index) {
    while (m_choices.size() <= index) {
        const auto number = static_cast<int>(m_choices.size());
        auto* line = new QWidget(this);
        auto* button = makeWidget<QRadioButton>(line, QStringLiteral("lessonChoice%1").arg(number));
        auto* text = makeParagraph(line, QStringLiteral("lessonChoiceText%1").arg(number));
        text->installEventFilter(this);
        auto* resultIcon = new GlyphLabel(Glyph::Ok, scaled(kResultIconSize), line);
        makeRowLayout(line, {{button, 0, Qt::AlignTop}, {text, 1}, {resultIcon, 0, Qt::AlignTop}},
                      {.spacing = 2});
        m_group->addButton(button, number);
        m_choiceColumn->addWidget(line);
        m_choices.append({line, button, text, resultIcon});
    }
    return m_choices[index];
}

void PredictionPanel::setHasNext(bool hasNext) {
    m_hasNext = hasNext;
    refresh();
}

void PredictionPanel::refresh() {
    m_hasExplanation = false;
    m_next->setVisible(m_guide.isFinished() && m_hasNext);
    if (m_guide.task() != nullptr) {
        showTask();
    } else {
        showQuestion();
    }
}

void PredictionPanel::showQuestion() {
    const sim::Prediction* question = m_guide.question();
    setVisible(question != nullptr || m_next->isVisibleTo(this));
    if (question == nullptr) {
        m_currentQuestion = nullptr;
        return;
    }
    m_question->setText(LessonText::localize(question->text));
    QStringList texts;
    int correct = -1;
    for (const sim::Prediction::Choice& each : question->choices) {
        correct = each.correct ? static_cast<int>(texts.size()) : correct;
        texts << LessonText::localize(each.text);
    }
    if (m_currentQuestion != question) {
        m_currentQuestion = question;
        m_group->setExclusive(false);
        for (const Choice& each : m_choices) {
            each.button->setChecked(false);
        }
        m_group->setExclusive(true);
    }
    showChoices(texts, correct);
    showResult(texts, correct);
    m_resumeButton->setVisible(m_guide.isAwaitingAnswer() || m_guide.isShowingExplanation());
}

void PredictionPanel::showTask() {
    m_currentQuestion = nullptr;
    show();
    m_resumeButton->hide();
    m_explanationLabel->hide();
    for (const Choice& each : m_choices) {
        each.line->hide();
    }
    m_question->setText(tr("Exercise: %1").arg(LessonText::localize(m_guide.task()->text)));
    m_resultLabel->setText(
        m_guide.isTaskDone() ? tr("Exercise complete.")
                             : tr("Follow the exercise instructions, then resume the simulation."));
    m_resultLabel->show();
    setStyleProperty(*m_resultLabel, "tone",
                     QLatin1String(m_guide.isTaskDone() ? "ok" : "secondary"));
}

QString PredictionPanel::explanation(int correct) const {
    const auto& choices = m_guide.question()->choices;
    const auto answer = m_guide.answer();
    QStringList reasons;
    if (answer && *answer != correct && *answer < static_cast<int>(choices.size())) {
        reasons << LessonText::localize(choices[static_cast<std::size_t>(*answer)].explanation);
    }
    if (correct >= 0) {
        reasons << LessonText::localize(choices[static_cast<std::size_t>(correct)].explanation);
    }
    reasons.removeAll(QString());
    return reasons.join(QLatin1Char('\n'));
}

/// Shows whether the prediction was correct, but only after the run has revealed the answer.
void PredictionPanel::showResult(const QStringList& texts, int correct) {
    const auto answer = m_guide.answer();
    const bool isRevealed = m_guide.isAnswerRevealed() && !m_guide.isAwaitingAnswer();
    const char* tone = "secondary";
    QString text;
    if (isRevealed && !answer) {
        text = tr("Answer: %1").arg(texts.value(correct));
    } else if (isRevealed) {
        text = *answer == correct ? tr("Correct.")
                                  : tr("Incorrect. Answer: %1").arg(texts.value(correct));
        tone = *answer == correct ? "ok" : "error";
    } else if (answer) {
        text =
            tr("The answer will be revealed when the simulation reaches %1.")
                .arg(TimeText::formatDuration(m_guide.question()->answeredAt.time_since_epoch()));
    }
    // If the user answered, show the explanation only while the run is paused for it. If the user
    // did not answer, there is no such pause, so keep the explanation visible.
    const bool showExplanation = isRevealed && (m_guide.isShowingExplanation() || !answer);
    const QString because = showExplanation ? explanation(correct) : QString();
    setTextOrHide(*m_explanationLabel, because);
    m_hasExplanation = !because.isEmpty();
    setTextOrHide(*m_resultLabel, text);
    setStyleProperty(*m_resultLabel, "tone", QLatin1String(tone));
}

void PredictionPanel::showChoices(const QStringList& texts, int correct) {
    const auto answer = m_guide.answer();
    const auto count = static_cast<int>(texts.size());
    const bool isRevealed = m_guide.isAnswerRevealed() && !m_guide.isAwaitingAnswer();
    for (int i = 0; i < std::max(count, static_cast<int>(m_choices.size())); ++i) {
        const Choice& item = choice(i);
        item.line->setVisible(i < count);
        if (i >= count) {
            continue;
        }
        item.text->setText(texts[i]);
        item.button->setFixedHeight(
            std::max(item.text->fontMetrics().lineSpacing(), indicatorSize()));
        item.button->setAccessibleName(texts[i]);
        item.button->setEnabled(!answer && (m_guide.isAwaitingAnswer() || !isRevealed));
        item.text->setEnabled(item.button->isEnabled());
        item.resultIcon->setVisible(isRevealed && (i == correct || answer == i));
        item.resultIcon->setGlyph(i == correct ? Glyph::Ok : Glyph::Dead);
        if (answer == i) {
            item.button->setChecked(true);
        }
    }
}

/// Records the user's choice. A user who resumed the run without answering can still answer until
/// the result is revealed.
void PredictionPanel::choose(int index) {
    m_resumeButton->setDefault(true);
    if (!m_guide.isAwaitingAnswer()) {
        m_guide.setAnswer(index);
    }
}

void PredictionPanel::resume() {
    if (!m_guide.answer() && m_group->checkedId() >= 0) {
        m_guide.setAnswer(m_group->checkedId());
    }
    // Take the focus first. Otherwise, hiding the focused button would move the focus to an
    // arbitrary widget.
    setFocus();
    m_guide.resume();
}

bool PredictionPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::MouseButtonRelease) {
        for (const Choice& each : m_choices) {
            if (each.text == watched) {
                each.button->click();
            }
        }
    }
    return QWidget::eventFilter(watched, event);
}

}  // namespace swimscope::gui

#include "moc_prediction_panel.cpp"
