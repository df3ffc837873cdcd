#include "gui/lab/lessons/prediction_panel.h"

#include <QButtonGroup>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>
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
    m_question = makeLabel(this, QStringLiteral("lessonQuestion"), FontRole::Heading);
    m_question->setWordWrap(true);
    m_group = new QButtonGroup(this);
    m_choiceColumn = new QVBoxLayout;
    m_choiceColumn->setSpacing(4);
    m_resultLabel = makeLabel(this, QStringLiteral("lessonVerdict"), FontRole::Small, "secondary");
    m_resultLabel->setWordWrap(true);
    m_explanationLabel = makeLabel(this, QStringLiteral("lessonBecause"), FontRole::Body);
    m_explanationLabel->setWordWrap(true);
    m_resumeButton = makeButton(this, QStringLiteral("lessonPlayOn"), "primary");
    m_next = makeButton(this, QStringLiteral("lessonNext"), "primary");
    auto* foot = new QHBoxLayout;
    foot->addWidget(m_resultLabel, 1);
    foot->addWidget(m_resumeButton);
    foot->addWidget(m_next);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 4, 0);
    column->setSpacing(6);
    column->addWidget(m_question);
    column->addLayout(m_choiceColumn);
    column->addWidget(m_explanationLabel);
    column->addStretch(1);
    column->addLayout(foot);
    connect(m_resumeButton, &QPushButton::clicked, this, &PredictionPanel::resume);
    connect(m_next, &QPushButton::clicked, this, &PredictionPanel::nextLessonRequested);
    connect(m_group, &QButtonGroup::idClicked, this, &PredictionPanel::choose);
    connect(&Zoom::instance(), &Zoom::changed, this, &PredictionPanel::refresh);
    onLanguageChange(*this, [this] { retranslate(); });
}

PredictionPanel::Choice& PredictionPanel::choice(int index) {
    while (m_choices.size() <= index) {
        const auto number = static_cast<int>(m_choices.size());
        auto* line = new QWidget(this);
        auto* button = new QRadioButton(line);
        button->setObjectName(QStringLiteral("lessonChoice%1").arg(number));
        auto* text = makeLabel(line, QStringLiteral("lessonChoiceText%1").arg(number));
        text->setWordWrap(true);
        text->installEventFilter(this);
        auto* resultIcon = new GlyphLabel(Glyph::Ok, scaled(kResultIconSize), line);
        auto* row = new QHBoxLayout(line);
        row->setContentsMargins(0, 0, 0, 0);
        row->setSpacing(2);
        row->addWidget(button, 0, Qt::AlignTop);
        row->addWidget(text, 1);
        row->addWidget(resultIcon, 0, Qt::AlignTop);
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
    m_explanationLabel->setText(because);
    m_hasExplanation = !because.isEmpty();
    m_explanationLabel->setVisible(m_hasExplanation);
    m_resultLabel->setVisible(!text.isEmpty());
    m_resultLabel->setText(text);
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

void PredictionPanel::retranslate() {
    m_resumeButton->setText(tr("Continue"));
    m_next->setText(tr("Next lesson"));
    refresh();
}

}  // namespace swimscope::gui

#include "moc_prediction_panel.cpp"
