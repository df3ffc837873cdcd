#pragma once

#include <QVariantAnimation>
#include <QWidget>

#include "gui/lab/lessons/lesson_painter.h"

namespace swimscope::gui {

/// Shows the picture of a lesson step. To advance, it lets the previous step's packet arrive, skips
/// the idle time, and then sends the new step's packet halfway.
class LessonPicture final : public QWidget {
    Q_OBJECT

public:
    explicit LessonPicture(QWidget* parent = nullptr);

    /// Shows `step`, with an animation if it follows `previous`. Either may be null, and both must
    /// stay valid until the next call.
    void showStep(const sim::LessonStep* step, const sim::LessonStep* previous = nullptr);
    /// Returns the texts and the virtual time of the last paint.
    const QList<PaintedLabel>& paintedLabels() const { return m_labels; }
    base::Instant paintedTime() const { return m_paintedTime; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const sim::LessonStep* m_step = nullptr;
    const sim::LessonStep* m_previous = nullptr;
    /// Runs from -1 to 0 for the previous packet, and from 0 to 1 for the current one.
    QVariantAnimation m_animation{this};
    QList<PaintedLabel> m_labels;
    base::Instant m_paintedTime{};
};

}  // namespace swimscope::gui
