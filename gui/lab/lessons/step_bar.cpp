#include "gui/lab/lessons/step_bar.h"

#include <QLabel>
#include <QPushButton>
#include <QShortcut>

#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/picture/caption_label.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

void addClickKeys(QPushButton& button, const QList<Qt::Key>& keys) {
    for (const Qt::Key key : keys) {
        QObject::connect(new QShortcut(key, &button), &QShortcut::activated, &button,
                         &QPushButton::click);
    }
}

StepBar::StepBar(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("stepBar"));
    setProperty("panel", QStringLiteral("foot"));
    m_caption = makeCaptionLabel(this, QStringLiteral("lessonCaption"));
    m_explanation = makeCaptionLabel(this, QStringLiteral("lessonExplanation"));
    m_result = makeLabel(this, QStringLiteral("lessonResult"), FontRole::Title);
    m_choiceRow = makeRowLayout(nullptr, {}, {.spacing = 8});
    m_back = makeButton(this, QStringLiteral("lessonBack"));
    m_back->setText(tr("Back"));
    m_continue = makeButton(this, QStringLiteral("lessonContinue"), "primary");
    m_continue->setText(tr("Continue"));
    addClickKeys(*m_back, {Qt::Key_PageUp, Qt::Key_Left});
    addClickKeys(*m_continue, {Qt::Key_PageDown, Qt::Key_Right});
    makeColumnLayout(
        this,
        {m_caption, m_explanation, Stretch{},
         makeRowLayout(nullptr, {Stretch{}, m_choiceRow, m_result, Stretch{}, m_back, m_continue},
                       {.spacing = 8})},
        {.margins = {16, 8, 16, 8}, .spacing = 4});
    setFocusProxy(m_continue);

    connect(m_back, &QPushButton::clicked, this, &StepBar::backRequested);
    connect(m_continue, &QPushButton::clicked, this, [this] {
        if (m_question) {
            revealAnswer(-1);
        } else {
            Q_EMIT nextRequested();
        }
    });
}

void StepBar::showStep(const lab::Step& step, bool isFirst) {
    m_caption->setText(LessonText::localize(step.text));
    setStyleProperty(*m_caption, "tone", QString());
    m_explanation->hide();
    m_result->hide();
    setDisabledReason(*m_back, reasonIf(isFirst, tr("This is the first step")));
    qDeleteAll(std::exchange(m_choices, {}));
    for (const lab::Step::Choice& choice : step.choices) {
        const auto index = static_cast<int>(m_choices.size());
        QPushButton* button = makeButton(this, QStringLiteral("lessonChoice%1").arg(index));
        button->setText(LessonText::localize(choice.text));
        connect(button, &QPushButton::clicked, this, [this, index] { revealAnswer(index); });
        m_choiceRow->addWidget(button);
        button->show();
        m_choices << button;
    }
    m_question = step.choices.empty() ? std::nullopt : std::optional(step);
    setTabOrderFromLayout(*this);
}

void StepBar::revealAnswer(int choice) {
    const lab::Step step = *std::exchange(m_question, std::nullopt);
    const bool isCorrect = choice >= 0 && step.choices[static_cast<std::size_t>(choice)].isCorrect;
    QString result = tr("Answer: %1");
    if (choice >= 0) {
        result = isCorrect ? tr("Correct: %1") : tr("Incorrect. Answer: %1");
    }
    m_continue->setFocus();
    for (QPushButton* button : std::as_const(m_choices)) {
        button->hide();
    }
    setStyleProperty(*m_caption, "tone", QStringLiteral("secondary"));
    setTextOrHide(*m_explanation, LessonText::localize(step.explanation));
    setTextOrHide(*m_result, result.arg(LessonText::findAnswer(step)));
    setStyleProperty(*m_result, "tone", QLatin1String(isCorrect || choice < 0 ? "ok" : "error"));
}

}  // namespace swimscope::gui

#include "moc_step_bar.cpp"
