#include "gui/lab/lessons/lesson_picture.h"

#include <QPainter>

#include "gui/lab/lessons/lesson_labels.h"
#include "gui/widgets/style/motion_settings.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

LessonPicture::LessonPicture(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("lessonPicture"));
    connect(&m_animation, &QVariantAnimation::valueChanged, this, [this] { update(); });
}

void LessonPicture::showStep(const sim::LessonStep* step, const sim::LessonStep* previous) {
    constexpr int kHalfFlightMs = 600;
    m_animation.stop();
    m_step = step;
    m_previous = previous;
    setAccessibleName(step ? LessonLabels(*step).describePicture() : QString());
    update();
    if (!step || !previous || isMotionReduced()) {
        return;
    }
    const auto& last = previous->scene.focus;
    // The new caption is already visible, so the old packet flies on only if the step results from
    // it.
    const bool isResult = last && !last->isLost && last->arrival <= step->scene.at &&
                          step->scene.at - last->arrival <= last->arrival - last->sent;
    const int from = isResult ? -1 : 0;
    const int to = step->scene.focus ? 1 : 0;
    m_animation.setStartValue(double(from));
    m_animation.setEndValue(double(to));
    m_animation.setDuration((to - from) * kHalfFlightMs);
    m_animation.start();
}

void LessonPicture::paintEvent(QPaintEvent*) {
    if (!m_step) {
        return;
    }
    const double phase = m_animation.state() == QVariantAnimation::Running
                             ? m_animation.currentValue().toDouble()
                             : 1;
    const sim::LessonStep& step = phase < 0 ? *m_previous : *m_step;
    m_paintedTime = step.scene.at;
    if (const auto& packet = step.scene.focus) {
        const base::Duration half = (packet->arrival - packet->sent) / 2;
        m_paintedTime +=
            std::chrono::duration_cast<base::Duration>(half * (phase < 0 ? phase + 1 : phase - 1));
    }
    QPainter painter(this);
    m_labels = paintLessonStep(painter, rect(), theme(), step, m_paintedTime);
}

}  // namespace swimscope::gui
