#pragma once

#include <QAbstractButton>
#include <QFrame>
#include <QList>
#include <optional>

#include "gui/widgets/style/state_glyph.h"

class QBoxLayout;

namespace swimscope::gui {

/// One entry of the sidebar, with an icon, a label and a badge. The checked entry has an accent bar
/// and a tinted background.
class SideBarItem final : public QAbstractButton {
    Q_OBJECT

public:
    SideBarItem(const QString& objectName, const QString& iconName, QWidget* parent);
    /// Sets the badge count. If `mark` is given, the badge shows that glyph and its color.
    void setBadge(int count, std::optional<Glyph> mark = {});
    int badge() const { return m_badge; }
    void setCompact(bool compact);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void paintBadge(QPainter& painter, const QRect& pill) const;

    QString m_iconName;
    int m_badge = 0;
    std::optional<Glyph> m_mark;
    bool m_compact = false;
};

/// Navigation bar on the left, with one item per page. In compact mode it shows only icons, with
/// names in tooltips.
class SideBar final : public QFrame {
    Q_OBJECT

public:
    enum View { Cluster, Timeline, Findings, MemberViews, Connectivity, State, Packets, ViewCount };

    explicit SideBar(QWidget* parent = nullptr);
    void setView(int view);
    int view() const;
    void setViewVisible(int view, bool isVisible) { m_items.at(view)->setVisible(isVisible); }
    void setBadge(int view, int count, std::optional<Glyph> mark = {});
    void setCompact(bool compact);
    bool isCompact() const { return m_compact; }

Q_SIGNALS:
    void viewSelected(int view);
    void lessonsRequested();

private:
    SideBarItem* addItem(const char* name, const char* iconName, const QString& text);
    /// Adds the item of the next View.
    void addPage(const char* name, const char* iconName, const QString& text);

    QBoxLayout* m_column;
    /// Indexed by View.
    QList<SideBarItem*> m_items;
    bool m_compact = false;
};

}  // namespace swimscope::gui
