#include "gui/lab/lab_workspace.h"

#include <QComboBox>
#include <QLabel>
#include <QTimer>

#include "gui/lab/lessons/lesson_bar.h"
#include "gui/lab/lessons/lesson_library.h"
#include "gui/lab/lessons/lesson_progress.h"
#include "gui/lab/picture/caption_label.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/picture/scene_view.h"
#include "gui/lab/simulation/free_lab_bar.h"
#include "gui/lab/simulation/playback_controls.h"
#include "gui/lab/simulation/side_panel.h"
#include "gui/models/common/engine_text.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// The rows of the lesson list that precede the lessons.
constexpr int kContentsRow = 0;
constexpr int kFreeLabRow = 1;

}  // namespace

LabWorkspace::LabWorkspace(const LessonLibrary& library, QWidget* parent)
    : QWidget(parent), m_library(library) {
    setObjectName(QStringLiteral("labWorkspace"));
    QWidget* header = createHeader();
    m_view = new SceneView(this);
    // The message lies over the picture, which therefore keeps its size.
    m_error = makeParagraph(m_view, QStringLiteral("labError"), FontRole::Body, "production");
    m_error->hide();
    makeColumnLayout(m_view, {Stretch{}, m_error}, {.margins = {16, 0, 16, 4}});
    m_panel = new SidePanel(m_driver, this);
    m_lessonBar = new LessonBar(m_driver, this);
    m_freeLabBar = new FreeLabBar(m_driver, this);
    makeColumnLayout(
        this,
        {header, {makeRowLayout(nullptr, {{m_view, 1}, m_panel}), 1}, m_lessonBar, m_freeLabBar});
    connect(&Zoom::instance(), &Zoom::changed, this, &LabWorkspace::updateSizes);
    onWidgetEvents(*this, {QEvent::Resize}, [this] { updateSizes(); });
    updateSizes();
    setTabOrderFromLayout(*this);

    connect(m_lessonBar, &LessonBar::nextLessonRequested, this, [this] {
        if (hasNextLesson()) {
            Q_EMIT lessonRequested(findLessonIndex() + 1);
        } else {
            Q_EMIT contentsRequested();
        }
    });
    connect(m_view, &SceneView::selectionRequested, this,
            [this](lab::SceneSelection selection) { m_player.select(selection); });
    connect(m_view, &SceneView::playRequested, this,
            [this] { playback().setPlaying(!playback().isPlaying()); });
    connect(m_view, &SceneView::menuRequested, this, [this](const QPoint& position) {
        if (mode() == Mode::FreeLab) {
            m_freeLabBar->showMenu(position);
        }
    });
    auto* errorTimer = new QTimer(this);
    errorTimer->setSingleShot(true);
    connect(errorTimer, &QTimer::timeout, m_error, &QWidget::hide);
    connect(&m_driver, &PlayerDriver::failed, this, [this, errorTimer](const QString& reason) {
        setTextOrHide(*m_error, reason);
        errorTimer->start(std::chrono::seconds(10));
    });
    connect(&m_driver, &PlayerDriver::changed, this, &LabWorkspace::refresh);
    connect(&library, &LessonLibrary::changed, this, &LabWorkspace::fillLessonList);
}

void LabWorkspace::updateSizes() {
    m_panel->setFixedWidth(scaled(300));
    const int lineHeight = scaleCaptions(*this);
    m_freeLabBar->setCaptionLineHeight(lineHeight);
    // Room for a question and its answer keeps the picture from changing its size between steps.
    constexpr int kLessonLines = 5;
    constexpr int kButtonRowHeight = 72;
    m_lessonBar->setMinimumHeight(kLessonLines * lineHeight + kButtonRowHeight);
}

QWidget* LabWorkspace::createHeader() {
    QFrame* header = makePanel(this, QStringLiteral("labHeader"), "bar");
    m_lessonList = makeWidget<QComboBox>(header, QStringLiteral("labLessonList"));
    m_lessonList->setAccessibleName(tr("Lesson"));
    m_lessonList->setMaxVisibleItems(24);
    m_lessonList->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_lessonList->setMinimumWidth(120);
    m_protocolLabel =
        makeLabel(header, QStringLiteral("labProtocolLabel"), FontRole::Body, "secondary");
    m_protocolList = makeWidget<QComboBox>(header, QStringLiteral("labProtocol"));
    m_protocolList->setAccessibleName(tr("Protocol"));
    m_protocolList->setToolTip(tr("Repeat this run with another protocol"));
    for (const sim::Protocol protocol : sim::kProtocols) {
        m_protocolList->addItem(SceneLabels::nameProtocol(protocol));
    }
    m_stepLabel = makeLabel(header, QStringLiteral("lessonStep"), FontRole::Small, "secondary");
    m_progress = new LessonProgress(header);
    m_controls = new PlaybackControls(m_driver, header);
    makeRowLayout(header,
                  {m_lessonList, m_protocolLabel, m_protocolList, Stretch{}, m_stepLabel,
                   m_progress, m_controls},
                  {.margins = {16, 0, 16, 0}, .spacing = 12});
    // The controls of all modes together would widen a small window.
    m_controls->hide();
    setScaledHeight(*header, 42);

    connect(m_lessonList, &QComboBox::activated, this, [this] {
        const QVariant index = m_lessonList->currentData();
        if (m_lessonList->currentIndex() == kContentsRow) {
            Q_EMIT contentsRequested();
        } else if (index.isValid()) {
            Q_EMIT lessonRequested(index.toInt());
        }
        fillLessonList();
    });
    connect(m_protocolList, &QComboBox::activated, this, [this](int index) {
        playback().setProtocol(sim::kProtocols[static_cast<std::size_t>(index)]);
    });
    connect(m_progress, &LessonProgress::stepSelected, this,
            [this](int index) { m_player.showStep(static_cast<std::size_t>(index)); });
    return header;
}

int LabWorkspace::findLessonIndex() const {
    const std::vector<LibraryLesson>& lessons = m_library.lessons();
    for (std::size_t i = 0; i < lessons.size(); ++i) {
        if (lessons[i].lesson.source == lesson().source) {
            return static_cast<int>(i);
        }
    }
    return -1;
}

bool LabWorkspace::hasNextLesson() const {
    const int index = findLessonIndex();
    return index >= 0 && index + 1 < std::ssize(m_library.lessons());
}

void LabWorkspace::fillLessonList() {
    m_lessonList->clear();
    m_lessonList->addItem(tr("Contents"));
    m_lessonList->addItem(tr("Free lab"), -1);
    for (std::size_t i = 0; i < m_library.lessons().size(); ++i) {
        if (i == 0 || m_library.formatPart(i) != m_library.formatPart(i - 1)) {
            m_lessonList->insertSeparator(m_lessonList->count());
        }
        m_lessonList->addItem(m_library.formatEntry(i), static_cast<int>(i));
    }
    if (mode() == Mode::FreeLab) {
        m_lessonList->setCurrentIndex(kFreeLabRow);
    } else if (const int index = findLessonIndex(); index >= 0) {
        m_lessonList->setCurrentIndex(m_lessonList->findData(index));
    } else {
        m_lessonList->addItem(SceneLabels::formatTitle(lesson()));
        m_lessonList->setCurrentIndex(m_lessonList->count() - 1);
    }
}

void LabWorkspace::resetForNewLesson() {
    m_shownMode.reset();
    m_expectedHash.reset();
    m_reportedProblems = 0;
}

void LabWorkspace::openLesson(lab::Lesson staged) {
    resetForNewLesson();
    m_player.openLesson(std::move(staged));
}

void LabWorkspace::openRun(lab::SavedRun saved) {
    resetForNewLesson();
    m_expectedHash = {saved.end, saved.hash};
    m_player.openRun(std::move(saved));
}

void LabWorkspace::setProjectorMode(bool isOn) {
    m_isProjectorMode = isOn;
    m_panel->setVisible(mode() == Mode::FreeLab && !isOn);
    m_freeLabBar->setCompact(isOn);
}

void LabWorkspace::showMode() {
    const bool isFreeLab = mode() == Mode::FreeLab;
    m_view->setInteractive(mode() != Mode::Steps);
    m_protocolLabel->setVisible(!isFreeLab);
    m_protocolList->setVisible(isFreeLab);
    m_stepLabel->setVisible(mode() == Mode::Steps);
    m_progress->setVisible(mode() == Mode::Steps);
    m_controls->setVisible(mode() != Mode::Steps);
    m_panel->setVisible(isFreeLab && !m_isProjectorMode);
    m_freeLabBar->setVisible(isFreeLab);
    m_lessonBar->setVisible(!isFreeLab);
    m_lessonBar->setHasNextLesson(hasNextLesson());
    m_error->hide();
    fillLessonList();
    Q_EMIT modeChanged();
    if (isFreeLab) {
        m_view->setFocus();
    } else {
        m_lessonBar->focusDefaultButton();
    }
}

void LabWorkspace::showProtocol(sim::Protocol protocol) {
    m_protocolLabel->setText(SceneLabels::nameProtocol(protocol));
    if (const int index = static_cast<int>(protocol); index != m_protocolList->currentIndex()) {
        m_protocolList->setCurrentIndex(index);
    }
}

void LabWorkspace::refresh() {
    if (m_shownMode != mode()) {
        m_shownMode = mode();
        showMode();
    }
    const lab::Frame frame = m_player.frame();
    m_view->showFrame(frame);
    showProtocol(frame.scene.protocol);
    if (mode() == Mode::Steps) {
        const int number = static_cast<int>(m_player.stepIndex()) + 1;
        const int count = static_cast<int>(lesson().steps.size());
        m_stepLabel->setText(tr("Step %1 of %2").arg(number).arg(count));
        m_progress->setSteps(number, count);
    } else {
        reportProblems();
    }
    const bool isNewlyDone = m_player.isDone() && !m_wasDone;
    m_wasDone = m_player.isDone();
    if (isNewlyDone && findLessonIndex() >= 0) {
        Q_EMIT lessonCompleted(findLessonIndex());
    }
}

void LabWorkspace::reportProblems() {
    const lab::Run& run = playback().run();
    if (playback().isSeeking()) {
        return;
    }
    const std::vector<base::Phrase> problems = run.problems();
    const bool hasNewProblem = problems.size() > m_reportedProblems;
    m_reportedProblems = problems.size();
    if (hasNewProblem) {
        Q_EMIT m_driver.failed(
            tr("The run differs from its script: %1").arg(translatePhrase(problems.back())));
    }
    const auto expected = std::exchange(m_expectedHash, std::nullopt);
    if (expected && expected->first == run.now() && expected->second != run.cluster().traceHash()) {
        Q_EMIT m_driver.failed(tr("The replay differs from the saved run."));
    }
}

}  // namespace swimscope::gui

#include "moc_lab_workspace.cpp"
