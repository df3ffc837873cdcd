#pragma once

#include <QWidget>

namespace swimscope::gui {

/// Lesson progress indicator with one dash per step, filled once the step is reached. Clicking a
/// dash or pressing Left or Right selects a step. With many steps it draws a continuous bar.
class LessonProgress final : public QWidget {
    Q_OBJECT

public:
    explicit LessonProgress(QWidget* parent = nullptr);
    void setSteps(int done, int total);
    QSize sizeHint() const override;

Q_SIGNALS:
    /// Emitted with the zero-based index of the step that the user selected.
    void stepSelected(int step);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void selectStep(int step);

    int m_done = 0;
    int m_total = 0;
};

}  // namespace swimscope::gui
