#include "gui/lab/lessons/exercise_bar.h"

#include <QLabel>
#include <QPushButton>
#include <QShortcut>

#include "gui/lab/lessons/lesson_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ExerciseBar::ExerciseBar(LabModel& model, QWidget* parent) : QFrame(parent), m_model(model) {
    setObjectName(QStringLiteral("exerciseBar"));
    setProperty("panel", QStringLiteral("foot"));
    m_text = makeParagraph(this, QStringLiteral("exerciseText"));
    m_result = makeLabel(this, QStringLiteral("exerciseResult"), FontRole::BodyStrong, "ok");
    m_result->setText(tr("Solved"));
    m_hint = makeButton(this, QStringLiteral("exerciseHint"));
    m_hint->setText(tr("Show hint"));
    m_hint->setCheckable(true);
    m_solve = makeButton(this, QStringLiteral("exerciseSolve"));
    m_solve->setText(tr("Play solution"));
    QPushButton* back = makeButton(this, QStringLiteral("exerciseBack"));
    back->setText(tr("Back"));
    connect(new QShortcut(Qt::Key_PageUp, back), &QShortcut::activated, back, &QPushButton::click);
    m_next = makeButton(this, QStringLiteral("lessonNext"), "primary");
    m_next->setText(tr("Next lesson"));
    connect(new QShortcut(Qt::Key_PageDown, m_next), &QShortcut::activated, m_next,
            &QPushButton::click);
    makeColumnLayout(
        this,
        {m_text, makeRowLayout(nullptr, {m_hint, m_solve, m_result, Stretch{}, back, m_next},
                               {.spacing = 8})},
        {.margins = {12, 6, 12, 6}, .spacing = 4});
    connect(m_hint, &QPushButton::toggled, this, &ExerciseBar::refresh);
    connect(m_solve, &QPushButton::clicked, this, &ExerciseBar::startSolution);
    connect(back, &QPushButton::clicked, this, [this] {
        m_nextAction.reset();
        Q_EMIT backRequested();
    });
    connect(m_next, &QPushButton::clicked, this, &ExerciseBar::nextLessonRequested);
    connect(&model, &LabModel::frameChanged, this, &ExerciseBar::onFrame);
    refresh();
}

void ExerciseBar::setHasNextLesson(bool hasNext) {
    m_next->setVisible(hasNext);
}

void ExerciseBar::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    if (std::exchange(m_script, frame.script) != frame.script) {
        m_nextAction.reset();
        m_isDone = false;
        m_hint->setChecked(false);
        refresh();
    }
    m_isDone =
        m_script && frame.now > base::Instant(m_script->duration) && (m_isDone || frame.taskDone);
    m_result->setVisible(m_isDone);
    if (m_nextAction && !frame.seekProgress) {
        applyDueAction();
    }
}

void ExerciseBar::refresh() {
    setVisible(m_script && !m_script->steps.empty());
    const sim::Task* task = m_script && m_script->task ? &*m_script->task : nullptr;
    m_hint->setVisible(task && !task->hint.empty());
    m_solve->setVisible(task && !task->solution.empty());
    if (!task) {
        m_text->setText(tr("The lesson is complete. You can experiment with its cluster here."));
        return;
    }
    QStringList lines{tr("Exercise: %1").arg(LessonText::localize(task->text))};
    if (m_hint->isChecked()) {
        lines << tr("Hint: %1").arg(LessonText::localize(task->hint));
    }
    m_text->setText(lines.join(QLatin1Char('\n')));
}

void ExerciseBar::startSolution() {
    m_nextAction = 0;
    m_hint->setChecked(true);
    m_model.requestCommand(sim::SeekTime{base::Instant(m_script->duration)});
}

/// The first action is applied as soon as the lab has returned to the end of the lesson. That
/// starts a branch without the user's own attempts.
void ExerciseBar::applyDueAction() {
    const std::vector<sim::ScriptEntry>& solution = m_script->task->solution;
    const std::size_t index = *m_nextAction;
    const base::Duration elapsed = m_model.frame().now - base::Instant(m_script->duration);
    if (index == 0 ? elapsed != base::Duration() : elapsed < solution[index].at - solution[0].at) {
        return;
    }
    m_nextAction = index + 1 < solution.size() ? std::optional(index + 1) : std::nullopt;
    m_model.requestFault(std::get<sim::Fault>(solution[index].content));
    if (index == 0) {
        // The later actions follow the frames, which are too coarse at a high speed.
        m_model.requestCommand(sim::SetSpeed{2});
        m_model.requestCommand(sim::ResumePlayback{});
    }
}

}  // namespace swimscope::gui
