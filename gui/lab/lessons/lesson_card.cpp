#include "gui/lab/lessons/lesson_card.h"

#include <QCheckBox>
#include <QDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStringList>
#include <QToolButton>
#include <algorithm>

#include "gui/lab/lessons/lesson_cues.h"
#include "gui/lab/lessons/lesson_guide.h"
#include "gui/lab/lessons/lesson_progress.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/lessons/prediction_panel.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kQuestionWidth = 280;
/// The explanation is given more width than the question, because it consists of full sentences.
constexpr int kExplanationWidth = 440;
constexpr std::size_t kMaxProblems = 2;

/// Creates the transcript dialog and returns its text view.
QPlainTextEdit* makeTranscriptDialog(QWidget* parent) {
    auto* dialog = makeWidget<QDialog>(parent, QStringLiteral("lessonWhole"));
    dialog->resize(scaled(560), scaled(420));
    auto* text = makeWidget<QPlainTextEdit>(dialog, QStringLiteral("lessonWholeText"));
    text->setReadOnly(true);
    makeColumnLayout(dialog)->addWidget(text);
    return text;
}

}  // namespace

LessonCard::LessonCard(LabModel& model, QWidget* parent)
    : QFrame(parent),
      m_model(model),
      m_guide(new LessonGuide(model, this)),
      m_cues(new LessonCues(model, this)) {
    setObjectName(QStringLiteral("lessonCard"));
    setProperty("panel", QStringLiteral("foot"));
    m_body = new QWidget(this);
    m_sides = makeRowLayout(m_body, {{makeCaptionArea(), 1}}, {.spacing = kInheritedSpacing});
    m_prediction = new PredictionPanel(*m_guide, m_body);
    m_sides->addWidget(m_prediction);
    auto* column =
        makeColumnLayout(this, {makeHeader()}, {.margins = {16, 8, 12, 10}, .spacing = 6});
    setNarrow(false);
    column->addWidget(m_body);
    connect(m_guide, &LessonGuide::changed, this, &LessonCard::refresh);
    connect(m_cues, &LessonCues::nodeSelected, this, &LessonCard::stepChanged);
    connect(m_progress, &LessonProgress::stepSelected, this, [this](int step) {
        if (const auto at = m_guide->stepTime(static_cast<std::size_t>(step))) {
            m_cues->seekTo(*at);
        }
    });
    connect(&model, &LabModel::nodesChanged, this, &LessonCard::refresh);
    setAccessibleName(tr("Lesson"));
    setCollapsed(collapsed());
    refresh();
}

QWidget* LessonCard::makeHeader() {
    auto* head = new QWidget(this);
    m_step = makeLabel(head, QStringLiteral("lessonStep"), FontRole::SmallStrong);
    m_title = makeLabel(head, QStringLiteral("lessonTitle"), FontRole::Small, "secondary");
    m_title->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_progress = new LessonProgress(head);
    QToolButton* transcript =
        makeIconButton(head, QStringLiteral("lessonAsText"), QStringLiteral("details"));
    m_collapseButton =
        makeIconButton(head, QStringLiteral("lessonFold"), QStringLiteral("chevron-down"));
    makeRowLayout(head,
                  {m_step, {m_title, 1}, m_progress, Spacing{4}, transcript, m_collapseButton},
                  {.spacing = 8});
    connect(m_collapseButton, &QToolButton::clicked, this, [this] { setCollapsed(!collapsed()); });
    connect(transcript, &QToolButton::clicked, this, &LessonCard::showTranscript);
    transcript->setToolTip(tr("Show transcript"));
    transcript->setAccessibleName(transcript->toolTip());
    return head;
}

QWidget* LessonCard::makeCaptionArea() {
    auto* area = new QWidget(m_body);
    m_caption = makeParagraph(area, QStringLiteral("lessonCaption"));
    QFont large = fontForRole(FontRole::Title);
    large.setWeight(QFont::Normal);
    m_caption->setFont(large);
    m_caption->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_problems = makeParagraph(area, QStringLiteral("lessonProblems"), FontRole::Small, "error");
    makeColumnLayout(area, {m_caption, Stretch{}, m_problems, makePlaybackRow()}, {.spacing = 6});
    return area;
}

QWidget* LessonCard::makePlaybackRow() {
    auto* container = new QWidget(m_body);
    m_autoPlay = makeWidget<QCheckBox>(container, QStringLiteral("lessonAutoPlay"));
    m_autoPlay->setText(tr("Auto-play"));
    m_autoPlay->setToolTip(tr("Play the lesson without pausing at each caption"));
    m_continueButton = makeButton(container, QStringLiteral("lessonContinue"), "primary");
    m_continueButton->setText(tr("Continue"));
    // The Continue button is visible only while the lesson is paused. Reserve its space, so that
    // the map above is not resized at every pause.
    QSizePolicy policy = m_continueButton->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_continueButton->setSizePolicy(policy);
    makeRowLayout(container, {m_autoPlay, Stretch{}, m_continueButton},
                  {.spacing = kInheritedSpacing});
    connect(m_autoPlay, &QCheckBox::toggled, m_guide, &LessonGuide::setAutoPlay);
    connect(m_continueButton, &QPushButton::clicked, m_guide, &LessonGuide::resume);
    return container;
}

void LessonCard::setAutoPlay(bool enabled) {
    m_autoPlay->setChecked(enabled);
}

void LessonCard::setCollapsed(bool collapsed) {
    m_body->setVisible(!collapsed);
    m_collapseButton->setIcon(
        icon(collapsed ? QStringLiteral("chevron-up") : QStringLiteral("chevron-down"),
             IconTone::Secondary));
    const QString label = collapsed ? tr("Expand lesson") : tr("Collapse lesson");
    m_collapseButton->setToolTip(label);
    m_collapseButton->setAccessibleName(label);
}

bool LessonCard::hasLesson() const {
    return m_guide->hasSteps();
}

void LessonCard::setNarrow(bool narrow) {
    m_sides->setDirection(narrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_sides->setSpacing(narrow ? 12 : 24);
    m_progress->setVisible(!narrow);
    updatePredictionWidth();
}

void LessonCard::updatePredictionWidth() {
    const bool narrow = m_sides->direction() == QBoxLayout::TopToBottom;
    const int width = scaled(m_prediction->hasExplanation() ? kExplanationWidth : kQuestionWidth);
    m_prediction->setMinimumWidth(narrow ? 0 : width);
    m_prediction->setMaximumWidth(narrow ? QWIDGETSIZE_MAX : width);
}

void LessonCard::refresh() {
    setVisible(m_guide->hasSteps());
    if (!m_guide->hasSteps()) {
        Q_EMIT captionChanged({});
        return;
    }
    updateCaption();
    updateContinueButton();
    const bool isPaused = m_guide->isPausedAtCaption() || m_guide->isAwaitingAnswer() ||
                          m_guide->isShowingExplanation();
    // Expand the card so that the reason for the pause is visible.
    if (isPaused && collapsed()) {
        setCollapsed(false);
    }
    m_prediction->refresh();
    updatePredictionWidth();
    updateProblems();
    const std::pair last(m_guide->reachedStepCount(), isPaused);
    if (std::exchange(m_lastStep, last) != last) {
        Q_EMIT stepChanged();
    }
}

void LessonCard::updateCaption() {
    const auto step = static_cast<int>(m_guide->reachedStepCount());
    const auto steps = static_cast<int>(m_guide->stepCount());
    m_step->setText(m_guide->isFinished() ? tr("Lesson complete")
                                          : tr("Step %1 of %2").arg(std::max(1, step)).arg(steps));
    m_title->setText(LessonText::localize(m_guide->script()->title));
    m_progress->setSteps(step, steps);
    const sim::Caption* caption = m_guide->caption();
    const QString text = caption != nullptr ? LessonText::localize(caption->text)
                                            : tr("Run the simulation to start the lesson.");
    m_caption->setText(text);
    Q_EMIT captionChanged(text);
}

/// Shows the Continue button while the lesson is paused at a caption. The card takes the focus
/// while the button is hidden and returns it afterward, so that Space keeps activating the button.
void LessonCard::updateContinueButton() {
    const bool visible = m_guide->isPausedAtCaption();
    if (!visible && m_continueButton->hasFocus()) {
        setFocus();
    }
    m_continueButton->setVisible(visible);
    if (visible && hasFocus()) {
        m_continueButton->setFocus();
    }
}

void LessonCard::updateProblems() {
    QStringList problems;
    const auto& failures = m_model.frame().problems;
    for (std::size_t i = 0; i < std::min(failures.size(), kMaxProblems); ++i) {
        problems << translatePhrase(failures[i]);
    }
    if (failures.size() > kMaxProblems) {
        problems << tr("and %n more", nullptr, static_cast<int>(failures.size() - kMaxProblems));
    }
    m_problems->setText(problems.join(QLatin1Char('\n')));
    // Show the failed assertions of the lesson script only if the user has not changed the run.
    // After a user action, such as killing a node, they are expected to fail.
    m_problems->setVisible(!problems.isEmpty() && !m_model.frame().canUndo);
}

void LessonCard::showTranscript() {
    auto* text = findChild<QPlainTextEdit*>();
    if (text == nullptr) {
        text = makeTranscriptDialog(this);
    }
    text->setAccessibleName(tr("Lesson transcript"));
    text->setPlainText(LessonText::formatTranscript(m_model, *m_guide->script()));
    text->window()->setWindowTitle(LessonText::localize(m_guide->script()->title));
    text->window()->show();
    text->window()->raise();
}

}  // namespace swimscope::gui

#include "moc_lesson_card.cpp"
