#include "gui/pages/cluster/cluster_page.h"

#include <QApplication>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>
#include <QTabBar>
#include <QToolButton>
#include <algorithm>

#include "gui/models/logs/console_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/nodes/node_details_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/nodes/selection_summary.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Sizes in pixels at 100% zoom. A page below kMinSplitPageSize shows tabs.
constexpr QSize kMinSplitPageSize(770, 400);
constexpr int kMinClusterPaneWidth = 384;
constexpr int kPaneHeaderHeight = 41;
/// Initial proportions. The values exceed any window size, so QSplitter uses them as weights.
constexpr int kMapPaneWeight = 4800;
constexpr int kNodesPaneWeight = 5200;
constexpr int kUpperPanesWeight = 5750;
constexpr int kConsolePaneWeight = 4250;

QSplitter* makePaneSplitter(QWidget* parent, const QString& name, Qt::Orientation orientation) {
    auto* splitter = makeWidget<QSplitter>(parent, name);
    splitter->setOrientation(orientation);
    splitter->setHandleWidth(1);
    splitter->setChildrenCollapsible(false);
    return splitter;
}

void labelPaneButton(QAbstractButton& button, const QString& text) {
    button.setToolTip(text);
    button.setAccessibleName(text);
}

}  // namespace

ClusterPage::ClusterPage(NodeTableModel& nodeModel, ConsoleModel& consoleModel, QWidget* parent)
    : Page(parent), m_consoleModel(consoleModel) {
    setObjectName(QStringLiteral("clusterView"));
    setAccessibleName(tr("Cluster"));
    m_tabLine = makePanel(this, QStringLiteral("paneTabLine"), "bar");
    m_tabs = makeWidget<QTabBar>(m_tabLine, QStringLiteral("paneTabs"));
    m_tabs->setAccessibleName(tr("Panes"));
    m_tabs->setUsesScrollButtons(false);
    makeRowLayout(m_tabLine, {m_tabs, Stretch{}}, {.margins = {12, 0, 0, 0}});

    m_rows = makePaneSplitter(this, QStringLiteral("paneRows"), Qt::Vertical);
    // The split layout must not prevent the window from shrinking to the tabbed one.
    m_rows->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* upper = makeWidget<QWidget>(m_rows, QStringLiteral("upperPanes"));
    m_columns = makePaneSplitter(upper, QStringLiteral("paneColumns"), Qt::Horizontal);
    m_infoLine = makePanel(upper, QStringLiteral("clusterInfoLine"), "foot");
    setScaledHeight(*m_infoLine, SelectionSummary::kHeight + 1);
    m_expandButtons = makeRowLayout(nullptr);
    m_summarySlot = makeWidget<QWidget>(m_infoLine, QStringLiteral("summarySlot"));
    m_summarySlot->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeRowLayout(m_summarySlot);
    m_statisticsSlot = makeWidget<QWidget>(m_infoLine, QStringLiteral("statisticsSlot"));
    // In a narrow page, the statistics shrink before the tabs do.
    m_statisticsSlot->setMinimumWidth(1);
    makeRowLayout(m_statisticsSlot, {}, {.margins = {12, 0, 12, 0}});
    makeRowLayout(m_infoLine, {m_expandButtons, {m_summarySlot, 1}, m_statisticsSlot});
    makeColumnLayout(upper, {{m_columns, 1}, m_infoLine});
    makeColumnLayout(this, {m_tabLine, {m_rows, 1}});

    QWidget* map = makeMapPane();
    m_nodes = new NodesPane(nodeModel, m_columns);
    m_messages = new ConsolePane(consoleModel, m_rows);
    addPane(ClusterPane::Map, map, map, *m_mapHeader);
    addPane(ClusterPane::Nodes, m_nodes, m_nodes->traits().mainView,
            m_nodes->traits().filterBar->row());
    addPane(ClusterPane::Console, m_messages, m_messages->traits().mainView,
            m_messages->traits().filterBar->row());
    m_columns->setSizes({kMapPaneWeight, kNodesPaneWeight});
    m_rows->setSizes({kUpperPanesWeight, kConsolePaneWeight});

    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        m_layout.show(static_cast<ClusterPane>(tab));
        applyLayout();
    });
    connect(m_nodes, &NodesPane::showingDetailsChanged, this, &ClusterPage::followNodesView);
    connect(qApp, &QApplication::focusChanged, this,
            [this](const QWidget*, const QWidget* focused) { trackFocus(focused); });
    connect(&consoleModel, &ConsoleModel::unreadChanged, this, &ClusterPage::updateUnreadCount);
    const auto updateCount = [this, &nodeModel] { updateFilteredCount(nodeModel); };
    connect(&nodeModel, &NodeTableModel::countsChanged, this, updateCount);
    connect(&nodeModel, &NodeTableModel::layoutChanged, this, updateCount);
    connect(&Zoom::instance(), &Zoom::changed, this, [this] {
        updateTabbed();
        applyLayout();
    });
    onWidgetEvents(*this, {QEvent::Resize}, [this] { updateTabbed(); });
    setTraits(m_nodes->traits());
    applyLayout();
}

ClusterPage::~ClusterPage() {
    // The focus can change in ~QWidget(), after the members have been destroyed.
    qApp->disconnect(this);
}

QWidget* ClusterPage::makeMapPane() {
    QFrame* pane = makePanel(m_columns, QStringLiteral("mapPane"), "surface");
    pane->setAccessibleName(tr("Map"));
    QFrame* header = makePanel(pane, QStringLiteral("mapPaneHeader"), "bar");
    setScaledHeight(*header, kPaneHeaderHeight);
    m_mapHeader = makeRowLayout(header, {}, {.margins = {12, 0, 12, 0}, .spacing = 8});
    makeColumnLayout(pane, {{header, 0, Qt::AlignTop}});
    return pane;
}

void ClusterPage::addPane(ClusterPane pane, QWidget* content, QWidget* mainView,
                          QBoxLayout& header) {
    const QString name = content->objectName();
    const QString title = content->accessibleName();
    const PaneWidgets widgets{
        .content = content,
        .mainView = mainView,
        .title = makeLabel(content, name + QLatin1String("Title"), FontRole::Heading),
        .buttons = makeWidget<QWidget>(content, name + QLatin1String("Buttons")),
        .collapse =
            makeIconButton(content, name + QLatin1String("Collapse"), QStringLiteral("minus")),
        .maximize =
            makeIconButton(content, name + QLatin1String("Maximize"), QStringLiteral("maximize")),
        .expand =
            makeButton(m_infoLine, name + QLatin1String("Expand"), "flat", QStringLiteral("plus"))};
    content->setMinimumWidth(kMinClusterPaneWidth);
    widgets.title->setText(title);
    widgets.expand->setText(title);
    widgets.expand->setToolTip(tr("Show %1").arg(title));
    labelPaneButton(*widgets.collapse, tr("Collapse %1").arg(title));
    header.insertWidget(0, widgets.title);
    makeRowLayout(widgets.buttons, {widgets.collapse, widgets.maximize});
    header.addWidget(widgets.buttons);
    m_expandButtons->addWidget(widgets.expand);
    m_tabs->addTab(title);
    m_panes[pane] = widgets;

    connect(widgets.expand, &QPushButton::clicked, this, [this, pane] { showPane(pane); });
    connect(widgets.collapse, &QToolButton::clicked, this, [this, pane] {
        m_layout.collapse(pane);
        applyLayout();
    });
    connect(widgets.maximize, &QToolButton::clicked, this, [this, pane] {
        m_layout.toggleMaximized(pane);
        applyLayout();
    });
}

void ClusterPage::setMap(QWidget* map, QWidget* controls) {
    PaneWidgets& pane = m_panes.at(ClusterPane::Map);
    pane.mainView = map;
    static_cast<QBoxLayout*>(pane.content->layout())->addWidget(map, 1);
    m_mapHeader->insertWidget(m_mapHeader->indexOf(pane.title) + 1, controls, 1);
}

void ClusterPage::setStatistics(QWidget* statistics) {
    m_statisticsSlot->layout()->addWidget(statistics);
}

void ClusterPage::setSelectionSummary(QWidget* summary) {
    m_summarySlot->layout()->addWidget(summary);
}

void ClusterPage::showPane(ClusterPane pane) {
    // The button that expands the pane can have the focus, and is about to be hidden.
    setFocus();
    m_layout.show(pane);
    applyLayout();
    focusMainView();
}

void ClusterPage::showNodes() {
    const QList<ClusterPane> visible = m_layout.visiblePanes();
    const bool hasOnlyMap =
        visible.contains(ClusterPane::Map) && !visible.contains(ClusterPane::Nodes);
    showPane(hasOnlyMap ? ClusterPane::Map : ClusterPane::Nodes);
}

TablePage& ClusterPage::currentTable() const {
    if (m_layout.current() == ClusterPane::Console) {
        return *m_messages;
    }
    return *m_nodes;
}

void ClusterPage::focusMainView() {
    m_panes.at(m_layout.current()).mainView->setFocus();
}

void ClusterPage::focusFilter() {
    if (m_layout.current() == ClusterPane::Map) {
        showPane(ClusterPane::Nodes);
    }
    currentTable().focusFilter();
}

void ClusterPage::followNodesView() {
    PaneWidgets& pane = m_panes.at(ClusterPane::Nodes);
    pane.mainView = m_nodes->traits().mainView;
    QBoxLayout& header = m_nodes->isShowingDetails() ? m_nodes->details().header()
                                                     : m_nodes->traits().filterBar->row();
    header.addWidget(pane.buttons);
    setTabOrderFromLayout(*this);
}

void ClusterPage::trackFocus(const QWidget* focused) {
    for (const ClusterPane pane : m_layout.visiblePanes()) {
        if (m_panes.at(pane).content->isAncestorOf(focused)) {
            m_layout.show(pane);
        }
    }
}

void ClusterPage::setCompact(bool isCompact) {
    m_isCompact = isCompact;
    updateTabbed();
}

void ClusterPage::setCapabilities(const events::Capabilities& capabilities) {
    m_statisticsSlot->setVisible(capabilities.hasMeasurements);
    m_messages->setCapabilities(capabilities);
    m_panes.at(ClusterPane::Console).mainView = m_messages->traits().mainView;
}

void ClusterPage::openConsole() {
    m_layout.expand(ClusterPane::Console);
    applyLayout();
}

QVariantMap ClusterPage::saveLayout() const {
    QVariantMap state = m_layout.save();
    for (const QSplitter* splitter : {m_rows, m_columns}) {
        state[splitter->objectName()] = splitter->saveState();
    }
    return state;
}

void ClusterPage::restoreLayout(const QVariantMap& state) {
    m_layout.restore(state);
    for (QSplitter* splitter : {m_rows, m_columns}) {
        splitter->restoreState(state.value(splitter->objectName()).toByteArray());
    }
    applyLayout();
}

void ClusterPage::updateTabbed() {
    const bool isSmall = width() < scaled(kMinSplitPageSize.width()) ||
                         height() < scaled(kMinSplitPageSize.height());
    const bool isTabbed = m_isCompact || isSmall;
    if (m_layout.isTabbed() != isTabbed) {
        m_layout.setTabbed(isTabbed);
        placeStatistics();
        applyLayout();
    }
}

/// In a narrow page, the summary of the selected node needs the whole line.
void ClusterPage::placeStatistics() {
    QFrame* line = m_layout.isTabbed() ? m_tabLine : m_infoLine;
    line->layout()->addWidget(m_statisticsSlot);
    setTabOrderFromLayout(*this);
}

void ClusterPage::applyLayout() {
    const QList<ClusterPane> visible = m_layout.visiblePanes();
    const bool isTabbed = m_layout.isTabbed();
    const bool isAlone = visible.size() == 1;
    const bool isFocusHidden = std::ranges::any_of(m_panes, [&](const auto& entry) {
        return !visible.contains(entry.first) &&
               entry.second.content->isAncestorOf(QApplication::focusWidget());
    });
    if (isFocusHidden) {
        // Qt would pass the focus on as for the Tab key, which can select a node.
        setFocus();
    }
    for (const auto& [pane, widgets] : m_panes) {
        widgets.content->setVisible(visible.contains(pane));
        widgets.expand->setVisible(!isTabbed && !visible.contains(pane));
        widgets.title->setVisible(!isTabbed);
        widgets.collapse->setVisible(!isAlone);
        widgets.maximize->setVisible(!isTabbed);
        widgets.maximize->setIcon(
            icon(QLatin1String(isAlone ? "restore" : "maximize"), IconTone::Secondary));
        labelPaneButton(*widgets.maximize, isAlone ? tr("Restore the other panes")
                                                   : tr("Maximize %1").arg(widgets.title->text()));
    }
    const bool showsNodes = visible.first() != ClusterPane::Console;
    QWidget* upper = m_columns->parentWidget();
    m_columns->setVisible(showsNodes);
    upper->setVisible(showsNodes || !isTabbed);
    upper->setMaximumHeight(showsNodes ? QWIDGETSIZE_MAX : m_infoLine->maximumHeight());
    m_tabLine->setVisible(isTabbed);
    const QSignalBlocker blocker(m_tabs);
    m_tabs->setCurrentIndex(static_cast<int>(m_layout.current()));
    if (isFocusHidden) {
        focusMainView();
    }
}

void ClusterPage::updateUnreadCount() {
    const PaneWidgets& pane = m_panes.at(ClusterPane::Console);
    const int unread = m_consoleModel.unreadCount();
    const QString text = unread > 0 ? tr("Console (%1 unread)").arg(unread) : pane.title->text();
    setPaneCaption(ClusterPane::Console, text);
}

/// The filter also dims the map while the table and its filter field are hidden.
void ClusterPage::updateFilteredCount(const NodeTableModel& nodes) {
    QString text = m_panes.at(ClusterPane::Nodes).title->text();
    if (nodes.rowCount() < nodes.totalCount()) {
        text = tr("Nodes (filter: %1 of %2)").arg(nodes.rowCount()).arg(nodes.totalCount());
    }
    setPaneCaption(ClusterPane::Nodes, text);
}

void ClusterPage::setPaneCaption(ClusterPane pane, const QString& text) {
    m_panes.at(pane).expand->setText(text);
    m_tabs->setTabText(static_cast<int>(pane), text);
}

}  // namespace swimscope::gui

#include "moc_cluster_page.cpp"
