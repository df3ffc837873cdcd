#include "gui/lab/timeline/playback_clock.h"

#include <QLabel>
#include <QProgressBar>
#include <QToolButton>

#include "gui/lab/timeline/time_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

PlaybackClock::PlaybackClock(LabModel& model, QWidget* parent)
    : QStackedWidget(parent), m_model(model) {
    constexpr int kProgressDelayMs = 150;
    setObjectName(QStringLiteral("labClock"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    m_time = makeLabel(this, QStringLiteral("labTime"), FontRole::Title);
    addWidget(m_time);
    addWidget(makeSeekProgress());
    m_progressDelay.setSingleShot(true);
    m_progressDelay.setInterval(kProgressDelayMs);
    connect(&m_progressDelay, &QTimer::timeout, this, [this] { setCurrentIndex(1); });
    connect(&model, &LabModel::frameChanged, this, &PlaybackClock::onFrame);
    connect(&Zoom::instance(), &Zoom::changed, this, &PlaybackClock::fitWidthToFont);
    fitWidthToFont();
    onFrame();
}

QWidget* PlaybackClock::makeSeekProgress() {
    auto* seeking = new QWidget(this);
    m_progress = makeWidget<QProgressBar>(seeking, QStringLiteral("labSeekProgress"));
    m_progress->setRange(0, 100);
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(scaled(6));
    m_progress->setAccessibleName(tr("Progress of the jump to the selected time"));
    QToolButton* cancel =
        makeIconButton(seeking, QStringLiteral("labCancelSeek"), QStringLiteral("close"));
    makeRowLayout(seeking, {{m_progress, 1}, cancel}, {.spacing = 6});
    connect(cancel, &QToolButton::clicked, this,
            [this] { m_model.requestCommand(sim::CancelSeek{}); });
    cancel->setAccessibleName(tr("Cancel the jump to the selected time"));
    cancel->setToolTip(tr("Cancel the jump to the selected time"));
    return seeking;
}

void PlaybackClock::fitWidthToFont() {
    setFixedWidth(m_time->fontMetrics().horizontalAdvance(QStringLiteral("0000.000 s")) + 4);
}

void PlaybackClock::onFrame() {
    m_time->setText(TimeText::formatTime(m_model.frame().now));
    const auto& seeking = m_model.frame().seekProgress;
    if (!seeking) {
        m_progressDelay.stop();
        setCurrentIndex(0);
        return;
    }
    m_progress->setValue(static_cast<int>(100 * *seeking));
    if (currentIndex() == 0 && !m_progressDelay.isActive()) {
        m_progressDelay.start();
    }
}

}  // namespace swimscope::gui

#include "moc_playback_clock.cpp"
