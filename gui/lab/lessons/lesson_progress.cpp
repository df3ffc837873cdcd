#include "gui/lab/lessons/lesson_progress.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <algorithm>

#include "gui/views/theme.h"
#include "gui/views/widget_kit.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {

namespace {

constexpr int kMostDashes = 12;
constexpr int kDashWidth = 20;
constexpr int kDashGap = 4;
constexpr int kDashHeight = 4;
constexpr int kWholeWidth = 120;
/// Room to be hit with a pointer, above and below the dashes.
constexpr int kTargetHeight = 20;

}  // namespace

LessonProgress::LessonProgress(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("lessonProgress"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    followLanguage(*this, [this] {
        setAccessibleName(tr("Steps of the lesson"));
        setToolTip(tr("Click a step to go there"));
    });
}

QSize LessonProgress::sizeHint() const {
    return {scaled(kWholeWidth), scaled(kTargetHeight)};
}

void LessonProgress::setSteps(int done, int all) {
    if (done != m_done || all != m_all) {
        m_done = done;
        m_all = all;
        update();
    }
}

void LessonProgress::choose(int step) {
    if (step >= 0 && step < m_all) {
        Q_EMIT chosen(step);
    }
}

void LessonProgress::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton && rect().contains(event->pos())) {
        choose(event->pos().x() * m_all / std::max(1, width()));
    }
}

void LessonProgress::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Left) {
        choose(m_done - 2);
    } else if (event->key() == Qt::Key_Right) {
        choose(m_done);
    } else {
        QWidget::keyPressEvent(event);
    }
}

void LessonProgress::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    const double high = scaled(kDashHeight);
    const double top = (height() - high) / 2;
    if (hasFocus()) {
        painter.setPen(QPen(theme().focus, 1.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 3, 3);
        painter.setPen(Qt::NoPen);
    }
    const auto dash = [&](double left, double wide, bool filled) {
        painter.setBrush(filled ? theme().accent : theme().border);
        painter.drawRoundedRect(QRectF(left, top, wide, high), 2, 2);
    };
    if (m_all > kMostDashes) {
        dash(0, width(), /*filled=*/false);
        dash(0, static_cast<double>(width()) * m_done / m_all, /*filled=*/true);
        return;
    }
    const double gap = scaled(kDashGap);
    const double wide =
        std::min<double>(scaled(kDashWidth), (width() + gap) / std::max(1, m_all) - gap);
    double left = width() - m_all * (wide + gap) + gap;
    for (int i = 0; i < m_all; ++i, left += wide + gap) {
        dash(left, wide, i < m_done);
    }
}

}  // namespace swimscope::gui

#include "moc_lesson_progress.cpp"
