#pragma once

#include <QWidget>

namespace swimscope::gui {

/// How far a lesson has come: a dash for every step, filled when it has been told. A click on one,
/// or Left and Right, goes to that step. Many steps become one line.
class LessonProgress final : public QWidget {
    Q_OBJECT

public:
    explicit LessonProgress(QWidget* parent = nullptr);
    void setSteps(int done, int total);
    QSize sizeHint() const override;

Q_SIGNALS:
    /// Counted from 0.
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
