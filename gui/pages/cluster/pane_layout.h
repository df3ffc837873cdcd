#pragma once

#include <QList>
#include <QVariantMap>
#include <array>
#include <optional>

namespace swimscope::gui {

enum class ClusterPane { Map, Nodes, Console };
inline constexpr std::array kClusterPanes{ClusterPane::Map, ClusterPane::Nodes,
                                          ClusterPane::Console};

/// Determines the visible panes of the Cluster page.
///
/// - The user can collapse panes and maximize one pane. Both choices are saved.
/// - The *current* pane had the focus last. A tabbed layout shows only that pane.
///
/// Invariant: the current pane is visible, so the page is never empty.
class PaneLayout {
public:
    QList<ClusterPane> visiblePanes() const;
    ClusterPane current() const;
    /// Makes `pane` visible and current.
    void show(ClusterPane pane);
    /// Reverts the choices that hide `pane`.
    void expand(ClusterPane pane);
    void collapse(ClusterPane pane);
    /// Maximizes `pane`, or restores the other panes if no other pane is visible.
    void toggleMaximized(ClusterPane pane);

    bool isTabbed() const { return m_isTabbed; }
    void setTabbed(bool tabbed) { m_isTabbed = tabbed; }

    QVariantMap save() const;
    /// Ignores invalid values.
    void restore(const QVariantMap& state);

private:
    QList<ClusterPane> m_collapsed;
    std::optional<ClusterPane> m_maximized;
    ClusterPane m_current = ClusterPane::Map;
    bool m_isTabbed = false;
};

}  // namespace swimscope::gui
