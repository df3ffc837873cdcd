#include "gui/lab/lessons/lesson_progress.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <algorithm>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

namespace {

constexpr int kMaxDashes = 12;
constexpr int kDashWidth = 20;
constexpr int kDashGap = 4;
constexpr int kDashHeight = 4;
constexpr int kTotalWidth = 120;
/// Height of the clickable area, which extends above and below the dashes.
constexpr int kTargetHeight = 20;

}  // namespace

LessonProgress::LessonProgress(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("lessonProgress"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(tr("Lesson steps"));
    setToolTip(tr("Click a step to jump to it"));
}

QSize LessonProgress::sizeHint() const {
    return {scaled(kTotalWidth), scaled(kTargetHeight)};
}

void LessonProgress::setSteps(int done, int total) {
    if (done != m_done || total != m_total) {
        m_done = done;
        m_total = total;
        update();
    }
}

void LessonProgress::selectStep(int step) {
    if (step >= 0 && step < m_total) {
        Q_EMIT stepSelected(step);
    }
}

void LessonProgress::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton && rect().contains(event->pos())) {
        selectStep(event->pos().x() * m_total / std::max(1, width()));
    }
}

void LessonProgress::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Left) {
        selectStep(m_done - 2);
    } else if (event->key() == Qt::Key_Right) {
        selectStep(m_done);
    } else {
        QWidget::keyPressEvent(event);
    }
}

void LessonProgress::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    const double h = scaled(kDashHeight);
    const double top = (height() - h) / 2;
    if (hasFocus()) {
        painter.setPen(QPen(theme().focus, 1.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 3, 3);
        painter.setPen(Qt::NoPen);
    }
    const auto dash = [&](double left, double w, bool filled) {
        painter.setBrush(filled ? theme().accent : theme().border);
        painter.drawRoundedRect(QRectF(left, top, w, h), 2, 2);
    };
    if (m_total > kMaxDashes) {
        dash(0, width(), /*filled=*/false);
        dash(0, static_cast<double>(width()) * m_done / m_total, /*filled=*/true);
        return;
    }
    const double gap = scaled(kDashGap);
    const double w =
        std::min<double>(scaled(kDashWidth), (width() + gap) / std::max(1, m_total) - gap);
    double left = width() - m_total * (w + gap) + gap;
    for (int i = 0; i < m_total; ++i, left += w + gap) {
        dash(left, w, i < m_done);
    }
}

}  // namespace swimscope::gui

#include "moc_lesson_progress.cpp"
