#pragma once

#include <QVariantAnimation>
#include <QWidget>
#include <optional>
#include <vector>

#include "engine/lab/lesson/lesson.h"
#include "gui/lab/picture/shape_painter.h"

namespace swimscope::gui {

/// Shows the picture of a lesson step or of a running simulation. In a simulation, the pointer and
/// the arrow keys select a node or a packet.
class SceneView final : public QWidget {
    Q_OBJECT

public:
    explicit SceneView(QWidget* parent = nullptr);

    /// Shows a step. If it follows `previous`, the packet of that step arrives first, the idle time
    /// is skipped, and the new packet then travels halfway.
    void showStep(const lab::Step& step, const lab::Step* previous = nullptr);
    /// Shows the current scene of a simulation.
    void showScene(lab::Scene scene, lab::Display display, lab::SceneSelection selection);

    const lab::Scene& scene() const { return m_frame.scene; }
    const lab::SceneSelection& selection() const { return m_selection; }
    /// Return the labels and the virtual time of the last paint.
    std::vector<lab::shape::Text> paintedLabels() const { return m_painted.texts(); }
    base::Instant paintedTime() const { return m_paintedTime; }

    /// The items are the nodes, followed by the packets in the focus.
    int itemCount() const;
    /// These return -1 if there is no such item.
    int currentItem() const;
    int itemAt(const QPoint& position) const;
    QString itemText(int index) const;
    QRect itemRect(int index) const;

    QSize minimumSizeHint() const override { return {320, 150}; }

Q_SIGNALS:
    void selectionRequested(swimscope::lab::SceneSelection selection);
    /// Emitted for the context menu and for Enter. `position` is on the screen.
    void menuRequested(const QPoint& position);
    /// Emitted for Space.
    void playRequested();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Frame {
        lab::Scene scene;
        lab::Display display;
    };

    bool isInteractive() const { return focusPolicy() != Qt::NoFocus; }
    QTransform canvasTransform() const;
    lab::SceneSelection selectionOf(int index) const;
    lab::SceneSelection selectionAt(const QPoint& position) const;
    void selectItem(int index);
    QPoint menuPosition() const;

    Frame m_frame;
    Frame m_previous;
    lab::SceneLayout m_layout{lab::Canvas::Wide, 0};
    lab::SceneSelection m_selection;
    /// Runs from -1 to 0 for the packet of the previous step, and from 0 to 1 for the current one.
    QVariantAnimation m_animation{this};
    lab::Picture m_painted;
    base::Instant m_paintedTime{};
};

}  // namespace swimscope::gui
