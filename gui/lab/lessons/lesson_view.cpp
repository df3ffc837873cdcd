#include "gui/lab/lessons/lesson_view.h"

#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>

#include "gui/lab/lessons/lesson_picture.h"
#include "gui/lab/lessons/lesson_progress.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

LessonView::LessonView(LabModel& model, QWidget* parent) : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("lessonView"));
    setAccessibleName(tr("Lesson"));
    QFrame* header = makePanel(this, QStringLiteral("lessonHeader"), "chrome");
    m_title = makeLabel(header, QStringLiteral("lessonTitle"), FontRole::BodyStrong);
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_stepLabel = makeLabel(header, QStringLiteral("lessonStep"), FontRole::Small, "secondary");
    m_progress = new LessonProgress(header);
    makeRowLayout(header, {{m_title, 1}, m_stepLabel, m_progress},
                  {.margins = {16, 4, 16, 4}, .spacing = 12});

    m_picture = new LessonPicture(this);
    QFrame* footer = makePanel(this, QStringLiteral("lessonFooter"), "foot");
    m_caption = makeParagraph(footer, QStringLiteral("lessonCaption"), FontRole::Title);
    QFont font = m_caption->font();
    font.setWeight(QFont::Normal);
    m_caption->setFont(font);
    m_caption->setAlignment(Qt::AlignTop);
    m_result = makeLabel(footer, QStringLiteral("lessonResult"), FontRole::BodyStrong);
    m_choiceRow = makeRowLayout(nullptr, {}, {.spacing = 8});
    m_back = makeButton(footer, QStringLiteral("lessonBack"));
    m_back->setText(tr("Back"));
    m_continue = makeButton(footer, QStringLiteral("lessonContinue"), "primary");
    m_continue->setText(tr("Continue"));
    // Presentation remotes send these keys. A button's own shortcut would click 100 ms later, when
    // the lesson may have been closed.
    connect(new QShortcut(Qt::Key_PageUp, m_back), &QShortcut::activated, m_back,
            &QPushButton::click);
    connect(new QShortcut(Qt::Key_PageDown, m_continue), &QShortcut::activated, m_continue,
            &QPushButton::click);
    makeColumnLayout(
        footer,
        {m_caption, makeRowLayout(nullptr, {m_choiceRow, m_result, Stretch{}, m_back, m_continue},
                                  {.spacing = 8})},
        {.margins = {16, 8, 16, 8}, .spacing = 6});
    makeColumnLayout(this, {header, {m_picture, 1}, footer});
    setFocusProxy(m_continue);

    connect(m_back, &QPushButton::clicked, this, [this] { showStep(m_index - 1); });
    connect(m_continue, &QPushButton::clicked, this, &LessonView::advance);
    connect(m_progress, &LessonProgress::stepSelected, this, &LessonView::showStep);
    connect(&model, &LabModel::frameChanged, this, &LessonView::loadLesson);
}

void LessonView::loadLesson() {
    if (m_model.frame().script == m_script) {
        return;
    }
    m_picture->showStep(nullptr);
    m_script = m_model.frame().script;
    if (!m_script || m_script->steps.empty()) {
        Q_EMIT activeChanged(false);
        return;
    }
    m_title->setText(LessonText::formatTitle(*m_script));
    showStep(0);
}

void LessonView::showStep(int index) {
    const int count = m_script ? static_cast<int>(m_script->steps.size()) : 0;
    if (index < 0 || index >= count) {
        return;
    }
    const sim::LessonStep& step = m_script->steps[static_cast<std::size_t>(index)];
    m_picture->showStep(&step, index == m_index + 1 ? &step - 1 : nullptr);
    m_index = index;
    m_stepLabel->setText(tr("Step %1 of %2").arg(index + 1).arg(count));
    m_progress->setSteps(index + 1, count);
    m_caption->setText(LessonText::localize(step.text));
    // Room for two lines keeps the picture from changing its size between steps.
    m_caption->setMinimumHeight(2 * m_caption->fontMetrics().lineSpacing() + 2);
    m_back->setEnabled(index > 0);
    showChoices(step);
    Q_EMIT activeChanged(true);
    m_model.requestCommand(sim::SeekTime{step.scene.at});
}

void LessonView::showChoices(const sim::LessonStep& step) {
    m_result->hide();
    qDeleteAll(std::exchange(m_choices, {}));
    for (const sim::LessonStep::Choice& choice : step.choices) {
        const auto index = static_cast<int>(m_choices.size());
        QPushButton* button =
            makeButton(m_back->parentWidget(), QStringLiteral("lessonChoice%1").arg(index));
        button->setText(LessonText::localize(choice.text));
        connect(button, &QPushButton::clicked, this, [this, index] { revealAnswer(index); });
        m_choiceRow->addWidget(button);
        button->show();
        m_choices << button;
    }
    m_awaitsAnswer = !m_choices.isEmpty();
    setTabOrderFromLayout(*this);
}

void LessonView::revealAnswer(int choice) {
    const sim::LessonStep& step = m_script->steps[static_cast<std::size_t>(m_index)];
    const bool isCorrect = choice >= 0 && step.choices[static_cast<std::size_t>(choice)].isCorrect;
    QString result = tr("Answer: %1");
    if (choice >= 0) {
        result = isCorrect ? tr("Correct: %1") : tr("Incorrect. Answer: %1");
    }
    m_awaitsAnswer = false;
    m_continue->setFocus();
    for (QPushButton* button : std::as_const(m_choices)) {
        button->hide();
    }
    setTextOrHide(*m_result, result.arg(LessonText::findAnswer(step)));
    setStyleProperty(*m_result, "tone", QLatin1String(isCorrect || choice < 0 ? "ok" : "error"));
    if (!step.explanation.empty()) {
        m_caption->setText(LessonText::localize(step.explanation));
    }
}

void LessonView::advance() {
    if (m_awaitsAnswer) {
        revealAnswer(-1);
    } else if (m_index + 1 < std::ssize(m_script->steps)) {
        showStep(m_index + 1);
    } else {
        // The user's actions then lie after the end, where the solution starts its own branch.
        m_model.requestCommand(
            sim::SeekTime{base::Instant(m_script->duration + std::chrono::milliseconds(1))});
        Q_EMIT activeChanged(false);
    }
}

}  // namespace swimscope::gui
