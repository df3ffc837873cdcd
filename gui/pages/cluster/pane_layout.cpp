#include "gui/pages/cluster/pane_layout.h"

#include <QStringList>

namespace swimscope::gui {
namespace {

constexpr QLatin1String kCollapsedPanesKey("collapsed");
constexpr QLatin1String kMaximizedPaneKey("maximized");
constexpr QLatin1String kCurrentPaneKey("current");

QString storedPaneName(ClusterPane pane) {
    constexpr std::array kNames{"map", "nodes", "messages"};
    return QLatin1String(kNames.at(static_cast<std::size_t>(pane)));
}

}  // namespace

QList<ClusterPane> PaneLayout::visiblePanes() const {
    if (m_isTabbed) {
        return {m_current};
    }
    if (m_maximized) {
        return {*m_maximized};
    }
    QList<ClusterPane> panes(kClusterPanes.begin(), kClusterPanes.end());
    panes.removeIf([this](ClusterPane pane) { return m_collapsed.contains(pane); });
    if (panes.isEmpty()) {
        return {ClusterPane::Nodes};
    }
    return panes;
}

ClusterPane PaneLayout::current() const {
    const QList<ClusterPane> panes = visiblePanes();
    return panes.contains(m_current) ? m_current : panes.first();
}

void PaneLayout::show(ClusterPane pane) {
    m_current = pane;
    if (!visiblePanes().contains(pane)) {
        expand(pane);
    }
}

void PaneLayout::expand(ClusterPane pane) {
    if (m_maximized != pane) {
        m_maximized.reset();
    }
    m_collapsed.removeAll(pane);
}

void PaneLayout::collapse(ClusterPane pane) {
    m_maximized.reset();
    if (!m_collapsed.contains(pane)) {
        m_collapsed << pane;
    }
}

void PaneLayout::toggleMaximized(ClusterPane pane) {
    m_current = pane;
    if (visiblePanes().size() > 1) {
        m_maximized = pane;
        return;
    }
    m_maximized.reset();
    if (visiblePanes().size() == 1) {
        m_collapsed.clear();
    }
}

QVariantMap PaneLayout::save() const {
    QStringList collapsed;
    for (const ClusterPane pane : m_collapsed) {
        collapsed << storedPaneName(pane);
    }
    return {{kCollapsedPanesKey, collapsed},
            {kMaximizedPaneKey, m_maximized ? storedPaneName(*m_maximized) : QString()},
            {kCurrentPaneKey, storedPaneName(m_current)}};
}

void PaneLayout::restore(const QVariantMap& state) {
    m_collapsed.clear();
    m_maximized.reset();
    for (const ClusterPane pane : kClusterPanes) {
        const QString name = storedPaneName(pane);
        if (state.value(kCollapsedPanesKey).toStringList().contains(name)) {
            m_collapsed << pane;
        }
        if (state.value(kMaximizedPaneKey).toString() == name) {
            m_maximized = pane;
        }
        if (state.value(kCurrentPaneKey).toString() == name) {
            m_current = pane;
        }
    }
}

}  // namespace swimscope::gui
