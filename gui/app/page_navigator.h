#pragma once

#include <QObject>
#include <QString>

namespace swimscope::gui {

class SessionBridge;
class WindowLayout;
class WindowMenus;
class WindowParts;

/// Which page is open and which node is chosen, on all pages at once; and where a press on a node,
/// the headline or an alert leads.
class PageNavigator final : public QObject {
    Q_OBJECT

public:
    PageNavigator(SessionBridge& bridge, const WindowParts& parts, const WindowMenus& menus,
                  WindowLayout& layout, QObject* parent);

    /// Empty as long as no node is known.
    const QString& node() const { return m_node; }
    /// A value of ViewRail::View.
    void showPage(int page);
    /// A value of LabPage::View, on the lab's page.
    void showLabView(int view);
    void chooseNode(const QString& name);
    /// Its row among the nodes, also when a filter hides it.
    void showNode(const QString& name);
    /// What `observer` believes of `node`.
    void showBelief(const QString& node, const QString& observer);
    void writeTo(const QString& node);
    /// The page where the headline is best seen, with its members chosen.
    void showHeadline();
    /// By its findingKey(); what is not found any more leads to the headline.
    void showFinding(const QString& key);

Q_SIGNALS:
    void pageShown();
    void nodeChosen();

private:
    void connectMenus(const WindowMenus& menus);
    void connectPages();
    void connectLab();
    void connectSession();
    void step(int rows);
    void focusFilter();

    SessionBridge& m_bridge;
    const WindowParts& m_parts;
    WindowLayout& m_layout;
    QString m_node;
};

}  // namespace swimscope::gui
