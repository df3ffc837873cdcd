#pragma once

#include <QList>
#include <QWidget>

#include "engine/sim/frame/lab_frame.h"

class QCheckBox;
class QFrame;
class QToolButton;

namespace swimscope::gui {

class LabMap;
class LabModel;
class MessageLegend;

/// The lab map with its controls: layout shape, a toggle between real and reported node states,
/// message legend, partition tool and zoom buttons.
class MapView final : public QWidget {
    Q_OBJECT

public:
    explicit MapView(LabModel& model, QWidget* parent = nullptr);
    LabMap& map() { return *m_map; }
    /// Hides the toolbar controls. If the view is short, also hides the legend.
    void setPresentationMode(bool enabled);

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* makeToolBar();
    void makeZoomButtons();
    void positionZoomButtons();
    void updateToolBarVisibility();
    void onShapeChanged();

    LabModel& m_model;
    LabMap* m_map;
    QFrame* m_bar;
    bool m_presentationMode = false;
    QList<QToolButton*> m_shapes;
    QCheckBox* m_actualStateBox;
    QToolButton* m_partition;
    MessageLegend* m_legend;
    /// Zoom buttons, overlaid on the map's upper right corner.
    QWidget* m_zoom;
    QToolButton* m_zoomOut;
    QToolButton* m_zoomIn;
    QToolButton* m_fit;
};

}  // namespace swimscope::gui
