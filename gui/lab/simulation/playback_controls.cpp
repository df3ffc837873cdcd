#include "gui/lab/simulation/playback_controls.h"

#include <QComboBox>
#include <QPushButton>
#include <QShortcut>

#include "gui/lab/simulation/player_driver.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

PlaybackControls::PlaybackControls(PlayerDriver& driver, QWidget* parent)
    : QWidget(parent), m_driver(driver) {
    m_play = makeButton(this, QStringLiteral("labPlay"), nullptr, QStringLiteral("pause"));
    m_play->setText(tr("Pause"));
    m_play->setMinimumWidth(m_play->sizeHint().width());
    m_play->setToolTip(tr("Play or pause the simulation (F5)"));
    QPushButton* step =
        makeButton(this, QStringLiteral("labStep"), nullptr, QStringLiteral("step"));
    step->setText(tr("Step"));
    step->setToolTip(
        tr("Advance to the next caption, or else to the next packet or decision (F6)"));
    m_speed = makeWidget<QComboBox>(this, QStringLiteral("labSpeed"));
    m_speed->setAccessibleName(tr("Speed"));
    m_speed->setToolTip(tr("Slow motion follows the packets of the selected node"));
    m_speed->addItem(tr("Slow motion"), lab::Playback::kSlowMotion);
    for (const std::uint32_t speed : lab::kSpeeds) {
        m_speed->addItem(tr("%1× speed").arg(speed), speed);
    }
    makeRowLayout(this, {m_play, step, m_speed}, {.spacing = 8});

    connect(m_play, &QPushButton::clicked, this,
            [this] { m_driver.playback().setPlaying(!m_driver.playback().isPlaying()); });
    connect(step, &QPushButton::clicked, this, [this] { m_driver.playback().step(); });
    connect(new QShortcut(Qt::Key_F5, m_play), &QShortcut::activated, m_play, &QPushButton::click);
    connect(new QShortcut(Qt::Key_F6, step), &QShortcut::activated, step, &QPushButton::click);
    connect(m_speed, &QComboBox::activated, this,
            [this] { m_driver.playback().setSpeed(m_speed->currentData().toUInt()); });
    connect(&driver, &PlayerDriver::changed, this, &PlaybackControls::refresh);
    refresh();
}

void PlaybackControls::refresh() {
    const bool isPlaying = m_driver.playback().isPlaying();
    if (const QString text = isPlaying ? tr("Pause") : tr("Play"); text != m_play->text()) {
        m_play->setText(text);
        m_play->setIcon(icon(isPlaying ? QStringLiteral("pause") : QStringLiteral("run")));
    }
    // Setting the current item again would reset the highlight of an open list in every frame.
    if (const int index = m_speed->findData(m_driver.playback().speed());
        index != m_speed->currentIndex()) {
        m_speed->setCurrentIndex(index);
    }
}

}  // namespace swimscope::gui

#include "moc_playback_controls.cpp"
