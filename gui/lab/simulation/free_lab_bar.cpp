#include "gui/lab/simulation/free_lab_bar.h"

#include <QPushButton>
#include <QShortcut>

#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/simulation/action_menu.h"
#include "gui/lab/simulation/action_text.h"
#include "gui/lab/simulation/playback.h"
#include "gui/lab/simulation/protocol_comparison.h"
#include "gui/widgets/charts/time_slider.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// The unit of the slider.
using SliderTime = std::chrono::duration<int, std::milli>;

int toSliderValue(base::Instant time) {
    return std::chrono::duration_cast<SliderTime>(time.time_since_epoch()).count();
}

}  // namespace

FreeLabBar::FreeLabBar(Playback& playback, QWidget* parent) : QFrame(parent), m_playback(playback) {
    setObjectName(QStringLiteral("freeLabBar"));
    setProperty("panel", QStringLiteral("foot"));
    const auto addButton = [this](const char* name, const QString& text,
                                  const char* kind = nullptr) {
        QPushButton* button = makeButton(this, QLatin1String(name), kind);
        button->setText(text);
        return button;
    };
    m_menu = new ActionMenu(playback, this);
    m_actions = addButton("labActions", tr("Actions"));
    m_actions->setMenu(m_menu);
    QPushButton* add = addButton("labAdd", ActionText::describe(sim::AddHost{}, {}));
    QPushButton* heal = addButton("labHeal", ActionText::describe(sim::Heal{}, {}));
    heal->setToolTip(tr("Repair all links, and resume all slow and suspended nodes"));
    m_undo = addButton("labUndo", tr("Undo"));
    QPushButton* compare = addButton("labCompare", tr("Compare protocols…"));
    m_slider = new TimeSlider(
        [](int value) { return SceneLabels::formatSeconds(SliderTime(value), 2); }, this);
    m_slider->setObjectName(QStringLiteral("labTime"));
    m_slider->setAccessibleName(tr("Time"));
    m_slider->setTickFormat([](int value) {
        return SceneLabels::formatSeconds(SliderTime(value), value % 1000 == 0 ? 0 : 1);
    });
    makeColumnLayout(
        this,
        {makeRowLayout(nullptr, {m_actions, add, heal, m_undo, Stretch{}, compare}, {.spacing = 8}),
         m_slider},
        {.margins = {16, 8, 16, 4}, .spacing = 4});

    connect(add, &QPushButton::clicked, this, [this] { m_playback.apply(sim::AddHost{}); });
    connect(heal, &QPushButton::clicked, this, [this] { m_playback.apply(sim::Heal{}); });
    connect(m_undo, &QPushButton::clicked, &playback, &Playback::undo);
    connect(new QShortcut(QKeySequence::Undo, m_undo), &QShortcut::activated, m_undo,
            &QPushButton::click);
    connect(compare, &QPushButton::clicked, this, [this] {
        m_playback.setPlaying(false);
        ProtocolComparisonDialog(m_playback, this).exec();
    });
    connectSlider();
    connect(&playback, &Playback::changed, this, &FreeLabBar::refresh);
}

void FreeLabBar::connectSlider() {
    const auto seek = [this](base::Instant time) {
        m_playback.setPlaying(false);
        m_playback.seek(time);
    };
    connect(m_slider, &TimeSlider::valueChanged, this,
            [seek](int value) { seek(base::Instant(SliderTime(value))); });
    connect(m_slider, &TimeSlider::endRequested, this, [this, seek] { seek(m_playback.end()); });
    connect(m_slider, &TimeSlider::playRequested, this,
            [this] { m_playback.setPlaying(!m_playback.isPlaying()); });
    connect(m_slider, &TimeSlider::markClicked, this,
            [this, seek](std::size_t index) { seek(m_playback.run().actions().at(index).at); });
    connect(m_slider, &TimeSlider::stepRequested, this,
            [this, seek](TimeSlider::Step step, bool forward) {
                constexpr SliderTime kSteps[] = {SliderTime(25), SliderTime(1000),
                                                 SliderTime(10'000)};
                seek(m_playback.run().now() + kSteps[static_cast<int>(step)] * (forward ? 1 : -1));
            });
}

void FreeLabBar::showMenu(const QPoint& position) {
    m_menu->popup(position);
}

void FreeLabBar::refresh() {
    if (!isVisible()) {
        return;
    }
    const lab::Run& run = m_playback.run();
    const SceneSelection& selection = m_playback.selection();
    const QString node = SceneLabels(m_playback.scene(), {}).nameOf(selection.node);
    m_actions->setText(node.isEmpty() || selection.packet != 0 ? tr("Actions")
                                                               : tr("Actions on %1").arg(node));
    setDisabledReason(*m_undo, reasonIf(run.appliedActions().empty(), tr("No action to undo")));

    // The range grows in steps, so that the labels do not move in every frame.
    constexpr int kRangeStep = 30'000;
    const int end = toSliderValue(m_playback.end());
    m_slider->showValue(toSliderValue(run.now()), (end / kRangeStep + 1) * kRangeStep);
    m_slider->setSpans({{0, end}});
    std::vector<TimeSlider::Mark> marks;
    for (const lab::Action& action : run.actions()) {
        marks.push_back({toSliderValue(action.at)});
    }
    m_slider->setMarks(std::move(marks), [this](std::size_t index) {
        return ActionText::describe(m_playback.run().actions().at(index).fault, m_playback.scene());
    });
}

}  // namespace swimscope::gui

#include "moc_free_lab_bar.cpp"
