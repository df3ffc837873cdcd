#pragma once

#include <QAbstractButton>
#include <QFrame>
#include <QList>
#include <optional>

#include "gui/widgets/style/state_glyph.h"

class QLabel;

namespace swimscope::gui {

/// One line of the rail: icon, word, badge; the checked one carries a bar and a tint.
class SideBarItem final : public QAbstractButton {
    Q_OBJECT

public:
    SideBarItem(const QString& objectName, const QString& iconName, QWidget* parent);
    /// With a mark the badge has its shape and colour.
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

/// The left rail: one item a view. Compact it shows icons only and names in tooltips.
class SideBar final : public QFrame {
    Q_OBJECT

public:
    enum View { Nodes, MemberViews, Connectivity, Findings, Events, Messages, Lab, ViewCount };

    explicit SideBar(QWidget* parent = nullptr);
    void setView(int view);
    int view() const;
    void setBadge(int view, int count, std::optional<Glyph> mark = {});
    /// A lab has a view more, and none of those that measure a cluster of others.
    void setLab(bool lab);
    bool isAvailable(int view) const;
    void setCompact(bool compact);
    bool isCompact() const { return m_compact; }

Q_SIGNALS:
    void viewSelected(int view);

private:
    void retranslate();

    QList<SideBarItem*> m_items;
    QLabel* m_clusterTitle;
    QLabel* m_activityTitle;
    QLabel* m_learnTitle;
    bool m_compact = false;
    bool m_lab = false;
};

}  // namespace swimscope::gui
