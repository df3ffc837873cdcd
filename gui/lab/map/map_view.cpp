#include "gui/lab/map/map_view.h"

#include <QCheckBox>
#include <QEvent>
#include <QFrame>
#include <QLocale>
#include <QToolButton>
#include <array>

#include "gui/lab/map/lab_map.h"
#include "gui/lab/map/message_legend.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kToolRow = 40;
constexpr int kShapes = 3;
/// In presentation mode, the legend is hidden below this view height to give the map more space.
constexpr int kMinHeightForLegend = 300;
constexpr double kButtonZoom = 1.25;
constexpr int kZoomMargin = 10;

}  // namespace

MapView::MapView(LabModel& model, QWidget* parent) : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("mapView"));
    m_map = new LabMap(model, this);
    makeColumnLayout(this, {makeToolBar(), {m_map, 1}});
    makeZoomButtons();
    connect(m_map, &LabMap::shapeChanged, this, &MapView::onShapeChanged);
    connect(m_map, &LabMap::partitioningChanged, m_partition, &QToolButton::setChecked);
    setAccessibleName(tr("Map"));
    const std::array titles = {tr("Ring"), tr("Zones"), tr("Matrix")};
    for (int shape = 0; shape < kShapes; ++shape) {
        m_shapes[shape]->setText(titles[static_cast<std::size_t>(shape)]);
        m_shapes[shape]->setAccessibleName(titles[static_cast<std::size_t>(shape)]);
    }
    const auto name = [](QToolButton* button, const QString& text) {
        button->setToolTip(text);
        button->setAccessibleName(text);
    };
    name(m_zoomOut, tr("Zoom out"));
    name(m_zoomIn, tr("Zoom in"));
    name(m_fit, tr("Zoom to fit"));
    onShapeChanged();
}

QWidget* MapView::makeToolBar() {
    QFrame* bar = makePanel(this, QStringLiteral("mapBar"), "bar");
    m_bar = bar;
    setScaledHeight(*bar, kToolRow);
    m_shapes = makeSegmentButtons(bar, QStringLiteral("mapShape"), kShapes);
    m_actualStateBox = makeWidget<QCheckBox>(bar, QStringLiteral("mapActualState"));
    m_actualStateBox->setText(tr("Show actual state"));
    m_actualStateBox->setToolTip(
        tr("Show the actual state of each node instead of the state reported in member lists."));
    m_partition = makeIconButton(bar, QStringLiteral("mapPartition"), QStringLiteral("partition"));
    m_partition->setCheckable(true);
    m_partition->setToolTip(tr(
        "Draw a loop around nodes to partition them from the rest of the cluster (Shift+drag)."));
    m_partition->setAccessibleName(tr("Draw partition"));
    m_legend = new MessageLegend(bar);
    auto* row = makeRowLayout(bar, {}, {.margins = {12, 4, 12, 4}});
    for (int shape = 0; shape < kShapes; ++shape) {
        row->addWidget(m_shapes[shape]);
        connect(m_shapes[shape], &QToolButton::clicked, this,
                [this, shape] { m_map->setShape(static_cast<MapShape>(shape)); });
    }
    row->addSpacing(12);
    row->addWidget(m_actualStateBox);
    row->addSpacing(8);
    row->addWidget(m_partition);
    row->addSpacing(10);
    row->addWidget(m_legend, 1);
    connect(m_actualStateBox, &QCheckBox::toggled, m_map, &LabMap::setShowActualState);
    connect(m_partition, &QToolButton::toggled, m_map, &LabMap::setPartitioning);
    return bar;
}

void MapView::makeZoomButtons() {
    m_zoom = makeWidget<QWidget>(m_map, QStringLiteral("mapZoom"));
    m_zoomOut = makeIconButton(m_zoom, QStringLiteral("mapZoomOut"), QStringLiteral("minus"));
    m_zoomIn = makeIconButton(m_zoom, QStringLiteral("mapZoomIn"), QStringLiteral("plus"));
    m_fit = makeIconButton(m_zoom, QStringLiteral("mapFit"), QStringLiteral("fit"));
    auto* row = makeRowLayout(m_zoom, {}, {.spacing = 4});
    for (QToolButton* button : {m_zoomOut, m_zoomIn, m_fit}) {
        row->addWidget(button);
    }
    connect(m_zoomOut, &QToolButton::clicked, m_map, [this] { m_map->zoomBy(1 / kButtonZoom); });
    connect(m_zoomIn, &QToolButton::clicked, m_map, [this] { m_map->zoomBy(kButtonZoom); });
    connect(m_fit, &QToolButton::clicked, m_map, &LabMap::zoomToFit);
    m_map->installEventFilter(this);
    positionZoomButtons();
}

void MapView::setPresentationMode(bool enabled) {
    m_presentationMode = enabled;
    for (QToolButton* shape : m_shapes) {
        shape->setVisible(!enabled);
    }
    m_actualStateBox->setVisible(!enabled);
    m_partition->setVisible(!enabled);
    updateToolBarVisibility();
}

void MapView::updateToolBarVisibility() {
    m_bar->setVisible(!m_presentationMode || height() >= scaled(kMinHeightForLegend));
}

void MapView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    updateToolBarVisibility();
}

void MapView::positionZoomButtons() {
    m_zoom->adjustSize();
    m_zoom->move(m_map->width() - m_zoom->width() - kZoomMargin, kZoomMargin);
}

bool MapView::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_map && event->type() == QEvent::Resize) {
        positionZoomButtons();
    }
    return QWidget::eventFilter(watched, event);
}

void MapView::onShapeChanged() {
    const int count = static_cast<int>(m_model.frame().nodes.size());
    const QLocale locale;
    const std::array limits = {MapLayout::kMaxRingNodes, MapLayout::kMaxZoneNodes};
    for (int shape = 0; shape < kShapes; ++shape) {
        const bool fits = MapLayout::canFit(static_cast<MapShape>(shape), count);
        m_shapes[shape]->setEnabled(fits);
        m_shapes[shape]->setToolTip(
            fits ? QString()
                 : tr("This layout supports up to %1 nodes. The lab has %2.")
                       .arg(locale.toString(limits[static_cast<std::size_t>(shape)]),
                            locale.toString(count)));
        m_shapes[shape]->setAccessibleDescription(m_shapes[shape]->toolTip());
    }
    m_shapes[static_cast<int>(m_map->scene().layout.shape())]->setChecked(true);
    m_map->setFooterText(count > MapLayout::kMaxZoneNodes
                             ? tr("Labs with more than %1 nodes use the matrix layout.")
                                   .arg(locale.toString(MapLayout::kMaxZoneNodes))
                             : QString());
    m_zoom->setVisible(count > 0);
}

}  // namespace swimscope::gui

#include "moc_map_view.cpp"
