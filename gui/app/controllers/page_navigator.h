#pragma once

#include <QObject>
#include <QString>

namespace swimscope::gui {

class SessionBridge;
class WindowLayout;
class WindowMenus;
class WindowWidgets;

/// Which page is open and which node is chosen, on all pages at once; and where a press on a node,
/// the headline or an alert leads.
class PageNavigator final : public QObject {
    Q_OBJECT

public:
    PageNavigator(SessionBridge& bridge, const WindowWidgets& parts, const WindowMenus& menus,
                  WindowLayout& layout, QObject* parent);

    /// Empty as long as no node is known.
    const QString& selectedNode() const { return m_node; }
    /// A value of SideBar::View.
    void showPage(int page);
    /// A value of LabPage::View, on the lab's page.
    void showLabView(int view);
    void selectNode(const QString& name);
    /// Its row among the nodes, also when a filter hides it.
    void showNode(const QString& name);
    /// What `observer` believes of `node`.
    void showReportedState(const QString& selectedNode, const QString& observer);
    void composeMessageTo(const QString& selectedNode);
    /// The page where the headline is best seen, with its members chosen.
    void showHeadline();
    /// By its findingKey(); what is not found any more leads to the headline.
    void showFinding(const QString& key);

Q_SIGNALS:
    void pageShown();
    void nodeSelected();

private:
    void connectMenus(const WindowMenus& menus);
    void connectPages();
    void connectLab();
    void connectSession();
    void moveSelection(int rows);
    void focusFilter();

    SessionBridge& m_bridge;
    const WindowWidgets& m_parts;
    WindowLayout& m_layout;
    QString m_node;
};

}  // namespace swimscope::gui
