#pragma once

#include <QWidget>
#include <vector>

#include "engine/simulator/lab/play/player.h"
#include "gui/lab/picture/shape_painter.h"

namespace swimscope::gui {

/// Shows the picture of a lesson step or of a running simulation. In a simulation, the pointer and
/// the arrow keys select a node or a packet.
class SceneView final : public QWidget {
    Q_OBJECT

public:
    explicit SceneView(QWidget* parent = nullptr);

    void showFrame(const lab::Frame& frame);
    /// Sets whether the user can select items. Initially false.
    void setInteractive(bool isOn);

    const lab::Scene& scene() const { return m_scene; }
    const lab::SceneSelection& selection() const { return m_selection; }
    /// Returns the labels of the last paint.
    std::vector<lab::shape::Text> paintedLabels() const { return m_painted.texts(); }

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
    bool isInteractive() const { return focusPolicy() != Qt::NoFocus; }
    QTransform canvasTransform() const;
    lab::SceneSelection selectionOf(int index) const;
    lab::SceneSelection selectionAt(const QPoint& position) const;
    void selectItem(int index);
    QPoint menuPosition() const;

    lab::Scene m_scene;
    lab::Display m_display;
    base::Instant m_now{};
    lab::SceneLayout m_layout{lab::Canvas::Wide, 0};
    lab::SceneSelection m_selection;
    lab::Picture m_painted;
};

}  // namespace swimscope::gui
