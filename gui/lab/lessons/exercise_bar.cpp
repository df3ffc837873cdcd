#include "gui/lab/lessons/exercise_bar.h"

#include <QLabel>
#include <QPushButton>

#include "engine/lab/lesson/lesson_reader.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/lessons/step_bar.h"
#include "gui/lab/picture/caption_label.h"
#include "gui/lab/simulation/action_text.h"
#include "gui/lab/simulation/experiment_dialog.h"
#include "gui/lab/simulation/new_lab_dialog.h"
#include "gui/lab/simulation/playback.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ExerciseBar::ExerciseBar(Playback& playback, QWidget* parent)
    : QFrame(parent), m_playback(playback) {
    setObjectName(QStringLiteral("exerciseBar"));
    setProperty("panel", QStringLiteral("foot"));
    const auto addButton = [this](const char* name, const QString& text,
                                  const char* kind = nullptr) {
        QPushButton* button = makeButton(this, QLatin1String(name), kind);
        button->setText(text);
        return button;
    };
    m_task = makeCaptionLabel(this, QStringLiteral("exerciseTask"));
    m_feedback = makeCaptionLabel(this, QStringLiteral("exerciseFeedback"));
    m_offerRow = makeRowLayout(nullptr, {}, {.spacing = 8});
    m_hint = addButton("exerciseHint", tr("Show hint"), "flat");
    m_hint->setCheckable(true);
    m_solve = addButton("exerciseSolve", tr("Play solution"), "flat");
    m_retry = addButton("exerciseRetry", tr("Try again"));
    m_experiment = addButton("exerciseExperiment", tr("Run experiment"));
    QPushButton* back = addButton("exerciseBack", tr("Back"));
    QPushButton* explore = addButton("exerciseExplore", tr("Open in free lab"));
    m_next = addButton("lessonNext", tr("Next lesson"), "primary");
    addClickKeys(*back, {Qt::Key_PageUp});
    addClickKeys(*m_next, {Qt::Key_PageDown});
    makeColumnLayout(
        this,
        {m_task, makeRowLayout(nullptr, {Stretch{}, m_offerRow, Stretch{}}), m_feedback, Stretch{},
         makeRowLayout(nullptr,
                       {m_retry, m_hint, m_solve, Stretch{}, back, m_experiment, explore, m_next},
                       {.spacing = 8})},
        {.margins = {16, 8, 16, 8}, .spacing = 4});

    connect(m_hint, &QPushButton::toggled, this, &ExerciseBar::refresh);
    connect(m_solve, &QPushButton::clicked, this, [this] {
        m_hint->setChecked(true);
        play(m_lesson->exercise->solution);
    });
    connect(m_retry, &QPushButton::clicked, this, &ExerciseBar::start);
    connect(m_experiment, &QPushButton::clicked, this, &ExerciseBar::runExperiment);
    connect(back, &QPushButton::clicked, this, &ExerciseBar::backRequested);
    connect(explore, &QPushButton::clicked, this, &ExerciseBar::freeLabRequested);
    connect(m_next, &QPushButton::clicked, this, &ExerciseBar::nextLessonRequested);
    connect(&playback, &Playback::changed, this, &ExerciseBar::refresh);
}

void ExerciseBar::setLesson(std::shared_ptr<const lab::Lesson> lesson, bool hasNextLesson) {
    m_lesson = std::move(lesson);
    const std::optional<lab::Exercise>& exercise = m_lesson->exercise;
    m_next->setText(hasNextLesson ? tr("Next lesson") : tr("Show contents"));
    m_hint->setChecked(false);
    m_hint->setVisible(exercise && !exercise->hint.empty());
    m_solve->setVisible(exercise && !exercise->solution.empty());
    m_retry->setVisible(exercise.has_value());
    m_experiment->setVisible(!exercise && m_lesson->experiment);
    // Enter continues to the next lesson, but must not skip an exercise.
    setFocusProxy(exercise ? nullptr : m_next);
    m_feedback->hide();
    qDeleteAll(std::exchange(m_offers, {}));
    if (!exercise) {
        m_task->setText(
            tr("The lesson is complete. You can experiment with its cluster in the free lab."));
        return;
    }
    m_task->setText(tr("Exercise: %1").arg(LessonText::localize(exercise->text)));
    for (const lab::Exercise::Offer& offer : exercise->offers) {
        QPushButton* button =
            makeButton(this, QStringLiteral("exerciseAction%1").arg(m_offers.size()));
        button->setText(ActionText::describe(offer.fault, m_lesson->steps.back().scene));
        connect(button, &QPushButton::clicked, this, [this, fault = offer.fault] {
            m_playback.apply(fault);
            m_playback.setPlaying(!m_hasResult);
        });
        m_offerRow->addWidget(button);
        button->show();
        m_offers << button;
    }
    setTabOrderFromLayout(*this);
}

void ExerciseBar::start() {
    play({});
    if (!m_lesson->exercise) {
        Q_EMIT completed();
    }
}

void ExerciseBar::play(std::vector<lab::Action> actions) {
    const std::optional<lab::Exercise>& exercise = m_lesson->exercise;
    const lab::Display& display = exercise ? exercise->display : m_lesson->steps.back().display;
    m_playback.open(m_lesson, m_lesson->script.cluster.protocol, std::move(actions),
                    base::Instant(m_lesson->script.duration));
    m_playback.select({display.subjects.empty() ? lab::kNoHost : *display.subjects.begin()});
    m_playback.setSpeed(exercise ? exercise->speed : Playback::kSlowMotion);
    m_playback.setPlaying(true);
}

void ExerciseBar::runExperiment() {
    m_playback.setPlaying(false);
    // A lesson's own options are tuned for its story.
    const auto freeLab = lab::readLesson(NewLabDialog::defaultScript());
    ExperimentDialog(*m_lesson->experiment, freeLab->script.cluster, this).exec();
}

void ExerciseBar::refresh() {
    if (!isVisible() || !m_lesson || !m_lesson->exercise) {
        return;
    }
    const std::optional<lab::ExerciseResult> result = m_playback.run().exerciseResult();
    QString feedback;
    QString tone = QStringLiteral("secondary");
    if (result) {
        feedback = (result->isSolved ? tr("Solved. %1") : tr("Not solved. %1"))
                       .arg(LessonText::localize(result->explanation));
        tone = QLatin1String(result->isSolved ? "ok" : "error");
    } else if (m_hint->isChecked()) {
        feedback = tr("Hint: %1").arg(LessonText::localize(m_lesson->exercise->hint));
    } else if (!m_playback.run().appliedActions().empty()) {
        feedback = tr("No result yet. Watch how the cluster reacts.");
    }
    setTextOrHide(*m_feedback, feedback);
    setStyleProperty(*m_feedback, "tone", tone);
    // The result takes the place of the actions, so that the picture keeps its size.
    for (QPushButton* button : std::as_const(m_offers)) {
        button->setVisible(!result);
    }
    m_hint->setVisible(!result && !m_lesson->exercise->hint.empty());
    const bool isSolved = result && result->isSolved;
    m_solve->setVisible(!isSolved && !m_lesson->exercise->solution.empty());
    m_experiment->setVisible(isSolved && m_lesson->experiment);
    setDisabledReason(*m_retry, reasonIf(m_playback.run().actions().empty(),
                                         tr("No action has been applied yet")));
    const bool isNewResult = result && !m_hasResult;
    m_hasResult = result.has_value();
    if (isNewResult) {
        m_playback.setPlaying(false);
        (result->isSolved ? m_next : m_retry)->setFocus();
        if (result->isSolved) {
            Q_EMIT completed();
        }
    }
}

}  // namespace swimscope::gui

#include "moc_exercise_bar.cpp"
