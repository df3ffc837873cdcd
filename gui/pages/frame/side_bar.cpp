#include "gui/pages/frame/side_bar.h"

#include <QLabel>
#include <QPainter>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kWideWidth = 168;
constexpr int kCompactWidth = 48;
constexpr int kItemHeight = 30;
constexpr int kIconSize = 18;
constexpr int kSectionTitleHeight = 22;
constexpr int kMarkSize = 12;

QColor badgeBackground(std::optional<Glyph> mark) {
    if (mark == Glyph::Error) {
        return theme().errorTint;
    }
    if (mark == Glyph::Warning) {
        return theme().warningTint;
    }
    return theme().selectionInactive;
}

}  // namespace

SideBarItem::SideBarItem(const QString& objectName, const QString& iconName, QWidget* parent)
    : QAbstractButton(parent), m_iconName(iconName) {
    setObjectName(objectName);
    setCheckable(true);
    setAutoExclusive(true);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setScaledHeight(*this, kItemHeight);
}

void SideBarItem::setBadge(int count, std::optional<Glyph> mark) {
    m_badge = count;
    m_mark = mark;
    update();
}

void SideBarItem::setCompact(bool compact) {
    m_compact = compact;
    updateGeometry();
    update();
}

QSize SideBarItem::sizeHint() const {
    return {m_compact ? kCompactWidth : scaled(kWideWidth), scaled(kItemHeight)};
}

void SideBarItem::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRect box = rect().adjusted(8, 0, -8, 0);
    painter.setPen(hasFocus() ? QPen(theme().focus, 2) : QPen(Qt::NoPen));
    if (isChecked()) {
        painter.setBrush(theme().selection);
    } else if (underMouse()) {
        painter.setBrush(theme().selectionInactive);
    } else {
        painter.setBrush(theme().window);
    }
    painter.drawRoundedRect(QRectF(box).adjusted(1, 1, -1, -1), 6, 6);
    if (isChecked()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme().accent);
        painter.drawRoundedRect(QRectF(0, 8, 3, height() - 16), 1.5, 1.5);
    }
    const QColor foreground = isChecked() ? theme().selectionText : theme().text2;
    const int left = m_compact ? box.center().x() - kIconSize / 2 + 1 : box.left() + 8;
    painter.drawPixmap(left, (height() - kIconSize) / 2,
                       iconPixmap(m_iconName, foreground, kIconSize, devicePixelRatioF()));
    if (!m_compact) {
        painter.setPen(foreground);
        painter.setFont(fontForRole(isChecked() ? FontRole::Heading : FontRole::Body));
        painter.drawText(box.adjusted(35, 0, -8, 0), Qt::AlignVCenter | Qt::AlignLeft, text());
    }
    if (m_badge > 0) {
        paintBadge(painter, box);
    }
}

void SideBarItem::paintBadge(QPainter& painter, const QRect& box) const {
    painter.setPen(Qt::NoPen);
    if (m_compact && m_mark) {
        paintGlyph(painter, QRectF(box.right() - 11, box.top() + 1, kMarkSize, kMarkSize), *m_mark);
        return;
    }
    if (m_compact) {
        painter.setBrush(theme().accent);
        painter.drawEllipse(QPointF(box.right() - 5, box.top() + 7), 3.5, 3.5);
        return;
    }
    const QFont font = fontForRole(FontRole::TinyStrong);
    const QString number = m_badge > 999 ? QStringLiteral("999+") : QString::number(m_badge);
    const int mark = m_mark ? kMarkSize + 2 : 0;
    const int width = qMax(18, QFontMetrics(font).horizontalAdvance(number) + 10) + mark;
    const QRect pill(box.right() - width - 7, box.center().y() - 7, width, 16);
    painter.setBrush(isChecked() ? theme().surface : badgeBackground(m_mark));
    painter.drawRoundedRect(pill, 8, 8);
    if (m_mark) {
        paintGlyph(painter, QRectF(pill.left() + 3, pill.top() + 2, kMarkSize, kMarkSize), *m_mark);
    }
    painter.setPen(theme().text2);
    painter.setFont(font);
    painter.drawText(pill.adjusted(mark, 0, 0, 0), Qt::AlignCenter, number);
}

SideBar::SideBar(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("sideBar"));
    setProperty("panel", QStringLiteral("sideBar"));
    m_clusterTitle =
        makeLabel(this, QStringLiteral("sideBarCluster"), FontRole::TinyStrong, "secondary");
    m_clusterTitle->setText(tr("Cluster"));
    m_activityTitle =
        makeLabel(this, QStringLiteral("sideBarActivity"), FontRole::TinyStrong, "secondary");
    m_activityTitle->setText(tr("Activity"));
    // Use setIndent() instead of contents margins, because a hidden label loses its margins when
    // the style sheet changes.
    for (QLabel* title : {m_clusterTitle, m_activityTitle}) {
        title->setIndent(16);
        title->setMinimumHeight(scaled(kSectionTitleHeight));
        title->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    }
    m_items << new SideBarItem(QStringLiteral("sideBarTimeline"), QStringLiteral("timeline"), this)
            << new SideBarItem(QStringLiteral("sideBarNodes"), QStringLiteral("nodes"), this)
            << new SideBarItem(QStringLiteral("sideBarMemberViews"), QStringLiteral("member-views"),
                               this)
            << new SideBarItem(QStringLiteral("sideBarConnectivity"),
                               QStringLiteral("connectivity"), this)
            << new SideBarItem(QStringLiteral("sideBarState"), QStringLiteral("state"), this)
            << new SideBarItem(QStringLiteral("sideBarFindings"), QStringLiteral("findings"), this)
            << new SideBarItem(QStringLiteral("sideBarEvents"), QStringLiteral("events"), this)
            << new SideBarItem(QStringLiteral("sideBarMessages"), QStringLiteral("messages"), this)
            << new SideBarItem(QStringLiteral("sideBarPackets"), QStringLiteral("packets"), this);
    makeColumnLayout(
        this,
        {m_clusterTitle, m_items[Timeline], m_items[Nodes], m_items[MemberViews],
         m_items[Connectivity], m_items[State], m_items[Findings], Spacing{8}, m_activityTitle,
         m_items[Events], m_items[Messages], m_items[Packets], Stretch{}},
        {.margins = {0, 8, 0, 8}, .spacing = 1});
    connect(&Zoom::instance(), &Zoom::changed, this, [this] { setCompact(m_compact); });
    for (int i = 0; i < m_items.size(); ++i) {
        connect(m_items[i], &QAbstractButton::clicked, this, [this, i] { Q_EMIT viewSelected(i); });
    }
    setView(Timeline);
    setCompact(false);
    setAccessibleName(tr("Pages"));
    const QStringList names{tr("Timeline"),     tr("Nodes"),    tr("Member views"),
                            tr("Connectivity"), tr("State"),    tr("Findings"),
                            tr("Events"),       tr("Messages"), tr("Packets")};
    for (int i = 0; i < m_items.size(); ++i) {
        m_items[i]->setText(names[i]);
        m_items[i]->setAccessibleName(names[i]);
        const QKeySequence keys(QStringLiteral("Ctrl+%1").arg(i + 1));
        m_items[i]->setToolTip(
            QStringLiteral("%1 (%2)").arg(names[i], keys.toString(QKeySequence::NativeText)));
    }
}

void SideBar::setView(int view) {
    m_items.at(view)->setChecked(true);
}

int SideBar::view() const {
    for (int i = 0; i < m_items.size(); ++i) {
        if (m_items[i]->isChecked()) {
            return i;
        }
    }
    return Timeline;
}

void SideBar::setBadge(int view, int count, std::optional<Glyph> mark) {
    m_items.at(view)->setBadge(count, mark);
}

void SideBar::setCompact(bool compact) {
    m_compact = compact;
    setFixedWidth(compact ? kCompactWidth : scaled(kWideWidth));
    m_clusterTitle->setVisible(!compact);
    m_activityTitle->setVisible(!compact);
    for (SideBarItem* item : std::as_const(m_items)) {
        item->setCompact(compact);
    }
}

}  // namespace swimscope::gui

#include "moc_side_bar.cpp"
