#include "gui/pages/history/history_bar.h"

#include <QAction>
#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

#include "gui/models/common/text_format.h"
#include "gui/models/history/history_model.h"
#include "gui/pages/history/history_slider.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Below this width, the slider moves to a row of its own.
constexpr int kMinInlineSliderWidth = 240;

/// Makes `button` trigger `action` and follow its state. A button without an icon shows the text.
QAbstractButton* bindToAction(QAbstractButton* button, QAction& action) {
    const auto update = [button, &action] {
        const QString keys = action.shortcut().toString(QKeySequence::NativeText);
        setDisabledReason(*button, action.isEnabled() ? QString() : action.toolTip());
        if (action.isEnabled() && !keys.isEmpty()) {
            button->setToolTip(HistoryBar::tr("%1 (%2)").arg(action.iconText(), keys));
        }
        button->setAccessibleName(action.iconText());
        if (button->icon().isNull()) {
            button->setText(action.iconText());
        } else {
            button->setIcon(action.icon());
        }
    };
    QObject::connect(&action, &QAction::changed, button, update);
    QObject::connect(button, &QAbstractButton::clicked, &action, &QAction::trigger);
    update();
    return button;
}

}  // namespace

HistoryBar::HistoryBar(HistoryModel& history, const HistoryActions& actions, QWidget* parent)
    : QFrame(parent), m_history(history) {
    setObjectName(QStringLiteral("historyBar"));
    setProperty("panel", QStringLiteral("chrome"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    const auto iconButton = [this](const char* name, QAction* action) {
        return bindToAction(makeIconButton(this, QLatin1String(name), QStringLiteral("run")),
                            *action);
    };
    const auto textButton = [this](const char* name, const char* kind, QAction* action) {
        return bindToAction(makeButton(this, QLatin1String(name), kind), *action);
    };
    m_time = makeLabel(this, QStringLiteral("historyTime"), FontRole::Heading);
    m_speed = makeWidget<QComboBox>(this, QStringLiteral("historySpeed"));
    m_speed->setAccessibleName(tr("Playback speed"));
    m_speed->setToolTip(m_speed->accessibleName());
    for (const int speed : {1, 2, 5, 10, 60, 300}) {
        m_speed->addItem(tr("%1×").arg(speed), speed);
    }
    const auto stepToEvent = [actions](bool forward) {
        (forward ? actions.nextEvent : actions.previousEvent)->trigger();
    };
    QHBoxLayout* playback =
        makeRowLayout(nullptr,
                      {iconButton("historyPrevious", actions.previousEvent),
                       iconButton("historyPlay", actions.play),
                       iconButton("historyNext", actions.nextEvent), m_speed, Spacing{6}, m_time},
                      {.spacing = 6});
    m_slider = makeHistorySlider(history, stepToEvent, this);
    QHBoxLayout* buttons = makeRowLayout(nullptr,
                                         {textButton("historyRange", nullptr, actions.range),
                                          textButton("historyGoLive", "primary", actions.goLive)},
                                         {.spacing = 6});
    m_grid = new QGridLayout(this);
    m_grid->setContentsMargins(12, 1, 12, 1);
    m_grid->setHorizontalSpacing(6);
    m_grid->setVerticalSpacing(0);
    m_grid->setColumnStretch(1, 1);
    m_grid->addLayout(playback, 1, 0);
    m_grid->addWidget(m_slider, 1, 1);
    m_grid->addLayout(buttons, 1, 2);
    onWidgetEvents(*this, {QEvent::Resize}, [this] { placeSlider(); });
    connect(m_slider, &TimeSlider::playRequested, actions.play, &QAction::trigger);
    connect(m_speed, &QComboBox::currentIndexChanged, this,
            [this] { Q_EMIT speedSelected(m_speed->currentData().toInt()); });
    connect(&history, &HistoryModel::cursorChanged, this, &HistoryBar::updateTime);
    connect(&history, &HistoryModel::infoChanged, this, &HistoryBar::updateTime);
    setAccessibleName(tr("Time bar"));
    updateTime();
}

void HistoryBar::setSliderVisible(bool visible) {
    m_slider->setVisible(visible);
}

void HistoryBar::placeSlider() {
    const int controlsWidth = m_grid->itemAtPosition(1, 0)->sizeHint().width() +
                              m_grid->itemAtPosition(1, 2)->sizeHint().width();
    const bool fits = width() - controlsWidth >= scaled(kMinInlineSliderWidth);
    if (fits != (m_grid->itemAtPosition(1, 1) != nullptr)) {
        m_grid->removeWidget(m_slider);
        if (fits) {
            m_grid->addWidget(m_slider, 1, 1);
        } else {
            m_grid->addWidget(m_slider, 0, 0, 1, 3);
        }
        m_grid->setContentsMargins(12, 1, 12, fits ? 1 : 6);
    }
}

void HistoryBar::updateTime() {
    const std::optional<recording::TimeRange>& extent = m_history.info().extent;
    const QString endText = extent ? TextFormat::dayAndTime(extent->until) : QString();
    if (m_history.cursor()) {
        m_time->setText(TextFormat::dayAndTime(*m_history.cursor()));
    } else {
        m_time->setText(m_history.isGrowing() ? tr("Live") : endText);
    }
    m_time->setAccessibleName(tr("Displayed time: %1").arg(m_time->text()));
    // The label never shrinks, so that the slider stays in place during a drag.
    const int needed = m_time->fontMetrics().horizontalAdvance(endText + QLatin1Char('0'));
    m_time->setMinimumWidth(std::max({m_time->minimumWidth(), needed, m_time->sizeHint().width()}));
    placeSlider();
}

}  // namespace swimscope::gui

#include "moc_history_bar.cpp"
