#include "gui/lab/lab_workspace.h"

#include <QComboBox>
#include <QLabel>
#include <QStackedWidget>
#include <QTimer>

#include "gui/lab/lessons/exercise_bar.h"
#include "gui/lab/lessons/lesson_library.h"
#include "gui/lab/lessons/lesson_progress.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/lessons/step_bar.h"
#include "gui/lab/picture/caption_label.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/picture/scene_view.h"
#include "gui/lab/simulation/free_lab_bar.h"
#include "gui/lab/simulation/playback_controls.h"
#include "gui/lab/simulation/side_panel.h"
#include "gui/models/common/engine_text.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// The rows of the lesson list that precede the lessons.
constexpr int kContentsRow = 0;
constexpr int kFreeLabRow = 1;

/// Returns the inspected node if its probe involves the selected node, or else kNoHost. The ack of
/// an unrelated probe would seem to contradict the caption.
lab::HostId chooseDisplayedProber(const Playback& playback) {
    const lab::HostId prober = playback.inspectedNode();
    const lab::HostId selected = playback.selection().node;
    if (prober == selected) {
        return prober;
    }
    const std::optional<lab::Probe>& probe = playback.scene().node(prober).probe;
    return probe && probe->target == selected ? prober : lab::kNoHost;
}

lab::GossipSettings readGossipSettings(const lab::Run& run) {
    const swim::Options options =
        sim::restrictToProtocol(run.cluster().options().node, run.protocol());
    return {options.gossipNodes, options.gossipInterval, options.retransmitMult};
}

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
    m_panel = new SidePanel(m_playback, this);
    m_lessonBars = new QStackedWidget(this);
    m_stepBar = new StepBar(m_lessonBars);
    m_exerciseBar = new ExerciseBar(m_playback, m_lessonBars);
    m_lessonBars->addWidget(m_stepBar);
    m_lessonBars->addWidget(m_exerciseBar);
    m_freeLabBar = new FreeLabBar(m_playback, this);
    makeColumnLayout(
        this,
        {header, {makeRowLayout(nullptr, {{m_view, 1}, m_panel}), 1}, m_lessonBars, m_freeLabBar});
    connect(&Zoom::instance(), &Zoom::changed, this, &LabWorkspace::updateSizes);
    onWidgetEvents(*this, {QEvent::Resize}, [this] { updateSizes(); });
    updateSizes();
    setTabOrderFromLayout(*this);

    connectBars();
    connect(m_view, &SceneView::selectionRequested, this, [this](lab::SceneSelection selection) {
        // An exercise has no side panel that could show a packet.
        if (m_mode == Mode::FreeLab || (selection.packet == 0 && selection.node != lab::kNoHost)) {
            m_playback.select(selection);
        }
    });
    connect(m_view, &SceneView::playRequested, this,
            [this] { m_playback.setPlaying(!m_playback.isPlaying()); });
    connect(m_view, &SceneView::menuRequested, this, [this](const QPoint& position) {
        if (m_mode == Mode::FreeLab) {
            m_freeLabBar->showMenu(position);
        }
    });
    auto* errorTimer = new QTimer(this);
    errorTimer->setSingleShot(true);
    connect(errorTimer, &QTimer::timeout, m_error, &QWidget::hide);
    connect(&m_playback, &Playback::failed, this, [this, errorTimer](const QString& reason) {
        setTextOrHide(*m_error, reason);
        errorTimer->start(std::chrono::seconds(10));
    });
    connect(&m_playback, &Playback::changed, this, &LabWorkspace::refresh);
    connect(&library, &LessonLibrary::changed, this, &LabWorkspace::fillLessonList);
}

void LabWorkspace::updateSizes() {
    m_panel->setFixedWidth(scaled(300));
    const int lineHeight = scaleCaptions(*this);
    m_freeLabBar->setCaptionLineHeight(lineHeight);
    // Room for a question and its answer keeps the picture from changing its size between steps.
    constexpr int kLessonLines = 4;
    constexpr int kButtonRowHeight = 56;
    m_lessonBars->setMinimumHeight(kLessonLines * lineHeight + kButtonRowHeight);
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
    m_controls = new PlaybackControls(m_playback, header);
    makeRowLayout(header,
                  {m_lessonList, m_protocolLabel, m_protocolList, Stretch{}, m_stepLabel,
                   m_progress, m_controls},
                  {.margins = {16, 0, 16, 0}, .spacing = 12});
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
        m_playback.setProtocol(sim::kProtocols[static_cast<std::size_t>(index)]);
    });
    connect(m_progress, &LessonProgress::stepSelected, this, &LabWorkspace::showStep);
    return header;
}

void LabWorkspace::connectBars() {
    connect(m_stepBar, &StepBar::backRequested, this, [this] { showStep(m_stepIndex - 1); });
    connect(m_stepBar, &StepBar::nextRequested, this, [this] {
        if (m_stepIndex + 1 < std::ssize(m_lesson->steps)) {
            showStep(m_stepIndex + 1);
        } else {
            showExercise();
        }
    });
    connect(m_exerciseBar, &ExerciseBar::backRequested, this,
            [this] { showStep(static_cast<int>(m_lesson->steps.size()) - 1); });
    connect(m_exerciseBar, &ExerciseBar::freeLabRequested, this, &LabWorkspace::showFreeLab);
    connect(m_exerciseBar, &ExerciseBar::nextLessonRequested, this, [this] {
        if (hasNextLesson()) {
            Q_EMIT lessonRequested(findLessonIndex() + 1);
        } else {
            Q_EMIT contentsRequested();
        }
    });
    connect(m_exerciseBar, &ExerciseBar::completed, this, [this] {
        if (const int index = findLessonIndex(); index >= 0) {
            Q_EMIT lessonCompleted(index);
        }
    });
}

int LabWorkspace::findLessonIndex() const {
    const std::vector<LibraryLesson>& lessons = m_library.lessons();
    for (std::size_t i = 0; i < lessons.size(); ++i) {
        if (lessons[i].lesson.source == m_lesson->source) {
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
    if (m_mode == Mode::FreeLab) {
        m_lessonList->setCurrentIndex(kFreeLabRow);
    } else if (const int index = findLessonIndex(); index >= 0) {
        m_lessonList->setCurrentIndex(m_lessonList->findData(index));
    } else {
        m_lessonList->addItem(LessonText::formatTitle(*m_lesson));
        m_lessonList->setCurrentIndex(m_lessonList->count() - 1);
    }
}

void LabWorkspace::setLesson(lab::Lesson lesson) {
    m_lesson = std::make_shared<const lab::Lesson>(std::move(lesson));
    m_expectedHash.reset();
    m_reportedProblems = 0;
    m_stepIndex = 0;
}

void LabWorkspace::openLesson(lab::Lesson lesson) {
    setLesson(std::move(lesson));
    if (m_lesson->steps.empty()) {
        setMode(Mode::FreeLab);
        m_playback.open(m_lesson, m_lesson->script.cluster.protocol, {}, {});
        m_playback.select({1});
        m_playback.setSpeed(Playback::kSlowMotion);
        m_playback.setPlaying(true);
        m_view->setFocus();
        return;
    }
    m_exerciseBar->setLesson(m_lesson, hasNextLesson());
    showStep(0);
}

void LabWorkspace::openRun(lab::SavedRun saved) {
    setLesson(std::move(saved.lesson));
    setMode(Mode::FreeLab);
    m_playback.open(m_lesson, saved.protocol, std::move(saved.actions), saved.end);
    m_expectedHash = {saved.end, saved.hash};
    m_playback.select({1});
    m_playback.followNarration();
    m_view->setFocus();
}

void LabWorkspace::showStep(int index) {
    const auto count = static_cast<int>(m_lesson->steps.size());
    if (index < 0 || index >= count) {
        return;
    }
    const lab::Step& step = m_lesson->steps[static_cast<std::size_t>(index)];
    const bool isNext = m_mode == Mode::Steps && index == m_stepIndex + 1;
    m_stepIndex = index;
    setMode(Mode::Steps);
    m_playback.setPlaying(false);
    m_view->showStep(step, isNext ? &step - 1 : nullptr);
    showProtocol(step.scene.protocol);
    m_stepLabel->setText(tr("Step %1 of %2").arg(index + 1).arg(count));
    m_progress->setSteps(index + 1, count);
    m_stepBar->showStep(step, index == 0);
    m_stepBar->setFocus();
}

void LabWorkspace::showExercise() {
    setMode(Mode::Exercise);
    m_exerciseBar->start();
    // In the picture, one more press of the key that advances the steps would select another node.
    m_exerciseBar->setFocus();
}

void LabWorkspace::showFreeLab() {
    setMode(Mode::FreeLab);
    if (m_playback.selection().node == lab::kNoHost) {
        m_playback.select({1});
    }
    m_playback.followNarration();
    m_view->setFocus();
}

void LabWorkspace::setProjectorMode(bool isOn) {
    m_isProjectorMode = isOn;
    m_panel->setVisible(m_mode == Mode::FreeLab && !isOn);
    m_freeLabBar->setCompact(isOn);
}

void LabWorkspace::setMode(Mode mode) {
    m_mode = mode;
    const bool isFreeLab = mode == Mode::FreeLab;
    m_playback.setNarrated(isFreeLab);
    m_protocolLabel->setVisible(!isFreeLab);
    m_protocolList->setVisible(isFreeLab);
    m_stepLabel->setVisible(mode == Mode::Steps);
    m_progress->setVisible(mode == Mode::Steps);
    m_controls->setVisible(mode != Mode::Steps);
    m_panel->setVisible(isFreeLab && !m_isProjectorMode);
    m_freeLabBar->setVisible(isFreeLab);
    m_lessonBars->setVisible(!isFreeLab);
    m_lessonBars->setCurrentIndex(mode == Mode::Steps ? 0 : 1);
    m_error->hide();
    fillLessonList();
    Q_EMIT modeChanged();
}

void LabWorkspace::showProtocol(sim::Protocol protocol) {
    m_protocolLabel->setText(SceneLabels::nameProtocol(protocol));
    if (const int index = static_cast<int>(protocol); index != m_protocolList->currentIndex()) {
        m_protocolList->setCurrentIndex(index);
    }
}

/// An exercise keeps the items that its author chose. The free lab keeps those that are about the
/// nodes, and adds what its actions can change.
lab::Display LabWorkspace::chooseDisplay() const {
    using enum lab::Display::Item;
    lab::Display display;
    if (m_lesson->exercise) {
        display = m_lesson->exercise->display;
    } else if (!m_lesson->steps.empty()) {
        display = m_lesson->steps.back().display;
    } else {
        display.items = {Incarnation};
    }
    const lab::HostId selected = m_playback.selection().node;
    if (m_mode == Mode::FreeLab) {
        for (const lab::Display::Item item : {Lists, Heartbeats, Probes, Suspicions}) {
            display.items.erase(item);
        }
        display.items.insert({Timer, Messages, Links, Time});
        if (m_lesson->script.cluster.hasKeyValueStore) {
            display.items.insert(Data);
        }
        display.prober = chooseDisplayedProber(m_playback);
        display.inspected = m_playback.inspectedNode();
        display.settings = readGossipSettings(m_playback.run());
        display.subjects.clear();
    }
    if (selected != lab::kNoHost && !display.subjects.contains(selected)) {
        display.subjects = {selected};
    }
    // After a rewind, the lesson may not have added a subject yet.
    std::erase_if(display.subjects,
                  [this](lab::HostId host) { return host > m_playback.scene().nodes.size(); });
    return display;
}

void LabWorkspace::refresh() {
    if (m_mode == Mode::Steps) {
        return;
    }
    m_view->showScene(m_playback.scene(), chooseDisplay(), m_playback.selection());
    showProtocol(m_playback.run().protocol());
    reportProblems();
}

void LabWorkspace::reportProblems() {
    const lab::Run& run = m_playback.run();
    if (m_playback.isSeeking()) {
        return;
    }
    const std::vector<base::Phrase> problems = run.problems();
    const bool hasNewProblem = problems.size() > m_reportedProblems;
    m_reportedProblems = problems.size();
    if (hasNewProblem) {
        Q_EMIT m_playback.failed(
            tr("The run differs from its script: %1").arg(translatePhrase(problems.back())));
    }
    const auto expected = std::exchange(m_expectedHash, std::nullopt);
    if (expected && expected->first == run.now() && expected->second != run.cluster().traceHash()) {
        Q_EMIT m_playback.failed(tr("The replay differs from the saved run."));
    }
}

}  // namespace swimscope::gui

#include "moc_lab_workspace.cpp"
