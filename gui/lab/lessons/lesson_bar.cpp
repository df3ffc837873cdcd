#include "gui/lab/lessons/lesson_bar.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <utility>

#include "engine/simulator/lab/play/free_lab.h"
#include "gui/lab/picture/caption_label.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/simulation/experiment_dialog.h"
#include "gui/lab/simulation/player_driver.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

QString namePromptTone(lab::Prompt::Tone tone) {
    if (tone == lab::Prompt::Tone::Neutral) {
        return {};
    }
    return QLatin1String(tone == lab::Prompt::Tone::Success ? "ok" : "error");
}

}  // namespace

void addClickKeys(QPushButton& button, const QList<Qt::Key>& keys) {
    for (const Qt::Key key : keys) {
        QObject::connect(new QShortcut(key, &button), &QShortcut::activated, &button,
                         &QPushButton::click);
    }
}

LessonBar::LessonBar(PlayerDriver& driver, QWidget* parent)
    : QFrame(parent), m_driver(driver), m_player(driver.player()) {
    setObjectName(QStringLiteral("lessonBar"));
    setProperty("panel", QStringLiteral("foot"));
    const auto addButton = [this](const char* name, const QString& text,
                                  const char* kind = nullptr) {
        QPushButton* button = makeButton(this, QLatin1String(name), kind);
        button->setText(text);
        return button;
    };
    m_caption = makeCaptionLabel(this, QStringLiteral("lessonCaption"));
    m_caption->setFocusPolicy(Qt::ClickFocus);
    m_detail = makeCaptionLabel(this, QStringLiteral("lessonExplanation"));
    m_result = makeLabel(this, QStringLiteral("lessonResult"), FontRole::Title);
    m_choiceArea = new QWidget(this);
    // The font follows the size of the window, so the buttons must not enlarge the window in turn.
    m_choiceArea->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_choiceLayout = makeRowLayout(m_choiceArea, {}, {.margins = {0, 4, 0, 0}, .spacing = 8});
    m_choiceLayout->setAlignment(Qt::AlignHCenter);
    m_retry = addButton("exerciseRetry", tr("Try again"));
    m_hint = addButton("exerciseHint", tr("Show hint"), "flat");
    m_solve = addButton("exerciseSolve", tr("Play solution"), "flat");
    m_back = addButton("lessonBack", tr("Back"));
    m_experiment = addButton("exerciseExperiment", tr("Run experiment"));
    m_explore = addButton("exerciseExplore", tr("Open in free lab"));
    m_continue = addButton("lessonContinue", tr("Continue"), "primary");
    m_next = addButton("lessonNext", tr("Next lesson"), "primary");
    // All buttons together would widen a small window.
    for (QPushButton* button : findChildren<QPushButton*>()) {
        button->setVisible(button == m_back);
    }
    QBoxLayout* buttons = makeRowLayout(nullptr,
                                        {m_retry, m_hint, m_solve, Stretch{}, m_result, Stretch{},
                                         m_back, m_experiment, m_explore, m_continue, m_next},
                                        {.spacing = 8});
    makeColumnLayout(
        this,
        {makeCaptionRow(*m_caption), m_choiceArea, makeCaptionRow(*m_detail), Stretch{}, buttons},
        {.margins = {16, 8, 16, 8}, .spacing = 4});

    connectButtons();
    onWidgetEvents(*m_choiceArea, {QEvent::Resize, QEvent::LayoutRequest},
                   [this] { arrangeChoices(); });
    connect(&driver, &PlayerDriver::changed, this, &LessonBar::refresh);
}

void LessonBar::connectButtons() {
    connect(m_retry, &QPushButton::clicked, this, [this] { m_player.showExercise(); });
    connect(m_hint, &QPushButton::clicked, this, [this] {
        // The button disappears, and would pass the focus to "Play solution".
        m_caption->setFocus();
        m_player.showHint();
    });
    connect(m_solve, &QPushButton::clicked, this, [this] { m_player.playSolution(); });
    connect(m_back, &QPushButton::clicked, this, [this] { m_player.goBack(); });
    connect(m_experiment, &QPushButton::clicked, this, &LessonBar::runExperiment);
    connect(m_explore, &QPushButton::clicked, this, [this] { m_player.showFreeLab(); });
    connect(m_continue, &QPushButton::clicked, this, [this] { m_player.goForward(); });
    connect(m_next, &QPushButton::clicked, this, &LessonBar::nextLessonRequested);
    m_next->installEventFilter(this);
    addClickKeys(*m_back, {Qt::Key_PageUp});
    addClickKeys(*m_continue, {Qt::Key_PageDown, Qt::Key_Right});
    addClickKeys(*m_next, {Qt::Key_PageDown});
    // In an exercise, Continue is hidden and the arrow keys select a node.
    connect(new QShortcut(Qt::Key_Left, m_continue), &QShortcut::activated, m_back,
            &QPushButton::click);
}

/// "Next lesson" appears in the place of the last "Continue", so a double click there would skip
/// the exercise.
bool LessonBar::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_next && event->type() == QEvent::MouseButtonDblClick) {
        return true;
    }
    return QFrame::eventFilter(watched, event);
}

void LessonBar::setHasNextLesson(bool hasNextLesson) {
    m_next->setText(hasNextLesson ? tr("Next lesson") : tr("Show contents"));
}

void LessonBar::refresh() {
    if (m_player.mode() == lab::Player::Mode::FreeLab) {
        return;
    }
    const lab::Prompt previous = std::exchange(m_prompt, m_player.prompt(makeLabLocale()));
    if (m_prompt == previous) {
        return;
    }
    const bool isStep = m_player.mode() == lab::Player::Mode::Steps;
    setCaptionText(*m_caption, QString::fromStdString(m_prompt.text));
    setCaptionText(*m_detail, QString::fromStdString(m_prompt.detail));
    m_detail->setVisible(!m_prompt.detail.empty());
    setTextOrHide(*m_result, QString::fromStdString(m_prompt.result));
    const bool hasResult = !m_prompt.result.empty();
    setStyleProperty(*m_caption, "tone", QLatin1String(hasResult ? "secondary" : ""));
    setStyleProperty(*m_detail, "tone", QLatin1String(hasResult ? "" : "secondary"));
    setStyleProperty(*m_result, "tone", namePromptTone(m_prompt.tone));
    const bool hasFailed = m_prompt.tone == lab::Prompt::Tone::Failure;
    setStyleProperty(*m_retry, "kind", QLatin1String(hasFailed ? "primary" : ""));
    setStyleProperty(*m_next, "kind", QLatin1String(m_player.isComplete() ? "primary" : ""));
    showChoices();
    m_retry->setVisible(!isStep && m_player.lesson().exercise);
    setDisabledReason(*m_retry, reasonIf(!m_prompt.canRetry, tr("No action has been applied yet")));
    m_hint->setVisible(m_prompt.canShowHint);
    m_solve->setVisible(m_prompt.canPlaySolution);
    setDisabledReason(*m_back, reasonIf(!m_prompt.canGoBack, tr("This is the first step")));
    m_experiment->setVisible(m_prompt.canRunExperiment);
    m_explore->setVisible(!isStep);
    m_continue->setVisible(isStep);
    m_next->setVisible(!isStep);
    if (m_prompt.text != previous.text || m_prompt.result != previous.result) {
        focusDefaultButton();
    }
}

void LessonBar::focusDefaultButton() {
    if (m_player.mode() == lab::Player::Mode::Steps) {
        m_continue->setFocus();
    } else if (m_player.isComplete()) {
        m_next->setFocus();
    } else if (!m_prompt.result.empty()) {
        m_retry->setFocus();
    } else {
        // One more press of the key that advances the steps must not change an open exercise.
        m_caption->setFocus();
    }
}

void LessonBar::showChoices() {
    while (m_choices.size() < m_prompt.choices.size()) {
        const std::size_t index = m_choices.size();
        QPushButton* button = makeButton(m_choiceArea, QStringLiteral("lessonChoice%1").arg(index));
        markAsCaption(*button);
        button->setFont(m_caption->font());
        connect(button, &QPushButton::clicked, this,
                [this, index] { m_driver.report(m_player.choose(index)); });
        m_choiceLayout->addWidget(button);
        m_choices.push_back(button);
        setTabOrder(m_caption, m_choices.front());
        setTabOrderFromLayout(*this);
    }
    for (std::size_t i = 0; i < m_choices.size(); ++i) {
        const bool isUsed = i < m_prompt.choices.size();
        if (isUsed) {
            m_choices[i]->setText(QString::fromStdString(m_prompt.choices[i])
                                      .replace(QLatin1Char('&'), QLatin1String("&&")));
        }
        if (!isUsed && window()->focusWidget() == m_choices[i]) {
            // Hiding the button would pass the focus to "Play solution".
            m_caption->setFocus();
        }
        m_choices[i]->setVisible(isUsed);
    }
    m_choiceArea->setVisible(!m_prompt.choices.empty());
    arrangeChoices();
}

void LessonBar::arrangeChoices() {
    int rowWidth = 0;
    for (const QPushButton* button : m_choices) {
        rowWidth += button->isHidden() ? 0 : button->sizeHint().width() + m_choiceLayout->spacing();
    }
    m_choiceLayout->setDirection(rowWidth <= m_choiceArea->width() ? QBoxLayout::LeftToRight
                                                                   : QBoxLayout::TopToBottom);
}

void LessonBar::runExperiment() {
    m_player.playback().setPlaying(false);
    // A lesson's own options are tuned for its story.
    ExperimentDialog(*m_player.lesson().experiment, lab::makeFreeLab()->script.cluster, this)
        .exec();
}

}  // namespace swimscope::gui

#include "moc_lesson_bar.cpp"
