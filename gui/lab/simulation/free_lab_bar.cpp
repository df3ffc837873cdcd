#include "gui/lab/simulation/free_lab_bar.h"

#include <QBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QShortcut>
#include <algorithm>
#include <vector>

#include "engine/simulator/lab/play/free_lab.h"
#include "gui/lab/picture/caption_label.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/simulation/action_menu.h"
#include "gui/lab/simulation/experiment_dialog.h"
#include "gui/lab/simulation/player_driver.h"
#include "gui/models/common/engine_text.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/charts/time_slider.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// The unit of the slider.
using SliderTime = std::chrono::duration<int, std::milli>;

int toSliderValue(base::Instant time) {
    return std::chrono::duration_cast<SliderTime>(time.time_since_epoch()).count();
}

/// A mark on the slider, for either an action or a moment.
struct RunMark {
    base::Instant at;
    Glyph glyph = Glyph::Info;
    const sim::Fault* fault = nullptr;
    base::Phrase text = {};
};

Glyph chooseMomentGlyph(lab::Moment::Kind kind) {
    using enum lab::Moment::Kind;
    switch (kind) {
        case MissedAck:
            return Glyph::Warning;
        case Suspicion:
            return Glyph::Suspect;
        case Death:
            return Glyph::Dead;
        case Refutation:
        case LateAck:
        case Delivery:
            return Glyph::Ok;
        default:
            return Glyph::Notice;
    }
}

std::vector<RunMark> listRunMarks(const lab::Playback& playback) {
    std::vector<RunMark> marks;
    for (const lab::Action& action : playback.run().actions()) {
        marks.push_back({action.at, Glyph::Info, &action.fault});
    }
    for (const lab::Moment& moment : playback.moments()) {
        if (moment.kind != lab::Moment::Kind::Action) {
            marks.push_back({moment.at, chooseMomentGlyph(moment.kind), nullptr, moment.text});
        }
    }
    std::ranges::stable_sort(marks, {}, &RunMark::at);
    return marks;
}

}  // namespace

FreeLabBar::FreeLabBar(PlayerDriver& driver, QWidget* parent) : QFrame(parent), m_driver(driver) {
    setObjectName(QStringLiteral("freeLabBar"));
    setProperty("panel", QStringLiteral("foot"));
    const auto addButton = [this](const char* name, const QString& text,
                                  const char* kind = nullptr) {
        QPushButton* button = makeButton(this, QLatin1String(name), kind);
        button->setText(text);
        return button;
    };
    m_caption = makeCaptionLabel(this, QStringLiteral("labCaption"));
    m_caption->setAlignment(Qt::AlignCenter);
    m_captionTime = makeLabel(this, QStringLiteral("labCaptionTime"), FontRole::Body, "secondary");
    m_captionTime->setAlignment(Qt::AlignCenter);
    m_captionTime->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_menu = new ActionMenu(driver, this);
    m_actions = addButton("labActions", tr("Actions"));
    m_actions->setMenu(m_menu);
    QPushButton* add = addButton("labAdd", SceneLabels::nameAction(sim::AddHost{}, {}));
    QPushButton* heal = addButton("labHeal", SceneLabels::nameAction(sim::Heal{}, {}));
    heal->setToolTip(tr("Repair all links, and resume all slow and frozen nodes"));
    m_undo = addButton("labUndo", tr("Undo"));
    m_back = addButton("labBackToLesson", tr("Back to lesson"));
    m_back->hide();
    QPushButton* experiments = addButton("labExperiments", tr("Experiments"));
    experiments->setMenu(makeExperimentMenu());
    m_slider = new TimeSlider(
        [](int value) { return SceneLabels::formatSeconds(SliderTime(value), 2); }, this);
    m_slider->setObjectName(QStringLiteral("labTime"));
    m_slider->setAccessibleName(tr("Time"));
    m_slider->setTickFormat([](int value) {
        return SceneLabels::formatSeconds(SliderTime(value), value % 1000 == 0 ? 0 : 1);
    });
    m_buttonRow = makeRowLayout(
        nullptr, {m_actions, add, heal, m_undo, {m_captionTime, 1}, m_back, experiments},
        {.spacing = 8});
    makeColumnLayout(this, {m_caption, m_buttonRow, m_slider},
                     {.margins = {16, 8, 16, 4}, .spacing = 4});

    connect(add, &QPushButton::clicked, this, [this] { m_driver.apply(sim::AddHost{}); });
    connect(heal, &QPushButton::clicked, this, [this] { m_driver.apply(sim::Heal{}); });
    connect(m_undo, &QPushButton::clicked, this, [this] { m_driver.playback().undo(); });
    connect(m_back, &QPushButton::clicked, this, [this] { m_driver.player().goBack(); });
    connect(new QShortcut(QKeySequence::Undo, m_undo), &QShortcut::activated, m_undo,
            &QPushButton::click);
    connectSlider();
    connect(&driver, &PlayerDriver::changed, this, &FreeLabBar::refresh);
}

QMenu* FreeLabBar::makeExperimentMenu() {
    auto* menu = makeWidget<QMenu>(this, QStringLiteral("labExperimentMenu"));
    for (const lab::ExperimentKind kind : lab::kExperimentKinds) {
        menu->addAction(translatePhrase(lab::describeExperiment(kind).title), this, [this, kind] {
            m_driver.playback().setPlaying(false);
            ExperimentDialog(kind, lab::chooseExperimentCluster(m_driver.playback().run()), this)
                .exec();
        });
    }
    return menu;
}

void FreeLabBar::connectSlider() {
    const auto seek = [this](base::Instant time) {
        m_driver.playback().setPlaying(false);
        m_driver.playback().seek(time);
    };
    connect(m_slider, &TimeSlider::valueChanged, this,
            [seek](int value) { seek(base::Instant(SliderTime(value))); });
    connect(m_slider, &TimeSlider::endRequested, this,
            [this, seek] { seek(m_driver.playback().end()); });
    connect(m_slider, &TimeSlider::playRequested, this,
            [this] { m_driver.playback().setPlaying(!m_driver.playback().isPlaying()); });
    connect(m_slider, &TimeSlider::markClicked, this, [this, seek](std::size_t index) {
        seek(listRunMarks(m_driver.playback()).at(index).at);
        m_driver.playback().followNarration();
    });
    connect(m_slider, &TimeSlider::stepRequested, this,
            [this, seek](TimeSlider::Step step, bool forward) {
                constexpr SliderTime kSteps[] = {SliderTime(25), SliderTime(1000),
                                                 SliderTime(10'000)};
                seek(m_driver.playback().run().now() +
                     kSteps[static_cast<int>(step)] * (forward ? 1 : -1));
            });
}

void FreeLabBar::showMenu(const QPoint& position) {
    if (m_actions->isEnabled()) {
        m_menu->popup(position);
    }
}

void FreeLabBar::setCaptionLineHeight(int pixels) {
    m_caption->setMinimumHeight(lab::Player::kNarrationLines * pixels);
}

void FreeLabBar::setCompact(bool isCompact) {
    m_captionTime->setVisible(!isCompact);
    if (isCompact) {
        m_buttonRow->insertWidget(m_buttonRow->indexOf(m_captionTime), m_slider, 1);
    } else {
        layout()->addWidget(m_slider);
    }
}

void FreeLabBar::refresh() {
    if (!isVisible()) {
        return;
    }
    const lab::Prompt prompt = m_driver.player().prompt(makeLabLocale());
    m_caption->setText(QString::fromStdString(prompt.text));
    m_captionTime->setText(QString::fromStdString(prompt.detail));
    const lab::Run& run = m_driver.playback().run();
    const lab::SceneSelection selection = m_driver.playback().selection();
    const QString node =
        QString::fromStdString(lab::PictureLabels(m_driver.playback().scene(), {}, translateToUtf8)
                                   .nameOf(selection.node));
    m_actions->setText(node.isEmpty() || selection.packet != 0 ? tr("Actions")
                                                               : tr("Actions on %1").arg(node));
    const bool hasSelection = selection != lab::SceneSelection();
    setDisabledReason(*m_actions, reasonIf(!hasSelection, tr("Select a node first")));
    m_back->setVisible(prompt.canGoBack);
    setDisabledReason(*m_undo, reasonIf(run.appliedActions().empty(), tr("No action to undo")));

    // The range grows in steps, so that the labels do not move in every frame.
    constexpr int kRangeStep = 30'000;
    const int end = toSliderValue(m_driver.playback().end());
    m_slider->showValue(toSliderValue(run.now()), (end / kRangeStep + 1) * kRangeStep);
    m_slider->setSpans({{0, end}});
    std::vector<TimeSlider::Mark> marks;
    for (const RunMark& mark : listRunMarks(m_driver.playback())) {
        marks.push_back({toSliderValue(mark.at), mark.glyph});
    }
    m_slider->setMarks(std::move(marks), [this](std::size_t index) {
        const RunMark mark = listRunMarks(m_driver.playback()).at(index);
        return mark.fault ? SceneLabels::nameAction(*mark.fault, m_driver.playback().scene())
                          : translatePhrase(mark.text);
    });
}

}  // namespace swimscope::gui

#include "moc_free_lab_bar.cpp"
