#include "gui/widgets/playback_buttons.h"

#include <QComboBox>
#include <QPushButton>
#include <utility>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

PlaybackButtons::PlaybackButtons(const QString& prefix, const QList<std::uint32_t>& speeds,
                                 ToolTips toolTips, QWidget* parent)
    : QWidget(parent),
      m_toolTips(std::move(toolTips)),
      m_play(makeButton(this, prefix + QLatin1String("Play"), nullptr, QStringLiteral("pause"))),
      m_step(makeButton(this, prefix + QLatin1String("Step"), nullptr, QStringLiteral("step"))),
      m_speed(makeWidget<QComboBox>(this, prefix + QLatin1String("Speed"))) {
    m_play->setText(tr("Pause"));
    m_play->setMinimumWidth(m_play->sizeHint().width());
    m_step->setText(tr("Step"));
    m_speed->setAccessibleName(tr("Speed"));
    m_speed->addItem(tr("Slow motion"), kSlowMotion);
    for (const std::uint32_t speed : speeds) {
        m_speed->addItem(tr("%1× speed").arg(speed), speed);
    }
    makeRowLayout(this, {m_play, m_step, m_speed}, {.spacing = 8});
    setBlockReason({});

    connect(m_play, &QPushButton::clicked, this, &PlaybackButtons::playToggled);
    connect(m_step, &QPushButton::clicked, this, &PlaybackButtons::stepRequested);
    connect(m_speed, &QComboBox::activated, this,
            [this] { Q_EMIT speedSelected(m_speed->currentData().toUInt()); });
}

void PlaybackButtons::setState(bool isPlaying, std::uint32_t speed) {
    if (const QString text = isPlaying ? tr("Pause") : tr("Play"); text != m_play->text()) {
        m_play->setText(text);
        m_play->setIcon(icon(isPlaying ? QStringLiteral("pause") : QStringLiteral("run")));
    }
    // Setting the current item again would reset the highlight of an open list in every frame.
    if (const int index = m_speed->findData(speed); index != m_speed->currentIndex()) {
        m_speed->setCurrentIndex(index);
    }
}

void PlaybackButtons::setBlockReason(const QString& reason) {
    const auto update = [&reason](QWidget& control, const QString& toolTip) {
        setDisabledReason(control, reason);
        control.setToolTip(firstReason({reason, toolTip}));
    };
    update(*m_play, m_toolTips.play);
    update(*m_step, m_toolTips.step);
    update(*m_speed, m_toolTips.speed);
}

}  // namespace swimscope::gui

#include "moc_playback_buttons.cpp"
