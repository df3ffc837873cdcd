#include "gui/pages/frame/side_bar.h"

#include <QPainter>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kWideWidth = 176;
constexpr int kCompactWidth = 48;
constexpr int kItemHeight = 30;
constexpr int kIconSize = 18;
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
        painter.drawText(box.adjusted(35, 0, 0, 0), Qt::AlignVCenter | Qt::AlignLeft, text());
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
    setAccessibleName(tr("Pages"));
    m_column = makeColumnLayout(this, {}, {.margins = {0, 6, 0, 6}, .spacing = 1});
    addPage("sideBarCluster", "cluster", tr("Cluster"));
    addPage("sideBarTimeline", "timeline", tr("Timeline"));
    addPage("sideBarFindings", "findings", tr("Findings"));
    addPage("sideBarMemberViews", "member-views", tr("Member views"));
    addPage("sideBarConnectivity", "connectivity", tr("Connectivity"));
    addPage("sideBarState", "state", tr("Application state"));
    addPage("sideBarPackets", "packets", tr("Packets"));
    m_column->addStretch(1);
    connect(addItem("sideBarLearn", "lab", tr("Learn SWIM")), &QAbstractButton::clicked, this,
            &SideBar::lessonsRequested);
    connect(&Zoom::instance(), &Zoom::changed, this, [this] { setCompact(m_compact); });
    setView(Cluster);
    setCompact(false);
}

SideBarItem* SideBar::addItem(const char* name, const char* iconName, const QString& text) {
    auto* item = new SideBarItem(QLatin1String(name), QLatin1String(iconName), this);
    item->setText(text);
    item->setAccessibleName(text);
    item->setToolTip(text);
    m_column->addWidget(item);
    return item;
}

void SideBar::addPage(const char* name, const char* iconName, const QString& text) {
    const auto page = static_cast<int>(m_items.size());
    SideBarItem* item = addItem(name, iconName, text);
    item->setCheckable(true);
    item->setAutoExclusive(true);
    const QKeySequence keys(QStringLiteral("Ctrl+%1").arg(page + 1));
    item->setToolTip(QStringLiteral("%1 (%2)").arg(text, keys.toString(QKeySequence::NativeText)));
    connect(item, &QAbstractButton::clicked, this, [this, page] { Q_EMIT viewSelected(page); });
    m_items << item;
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
    return Cluster;
}

void SideBar::setBadge(int view, int count, std::optional<Glyph> mark) {
    m_items.at(view)->setBadge(count, mark);
}

void SideBar::setCompact(bool compact) {
    m_compact = compact;
    setFixedWidth(compact ? kCompactWidth : scaled(kWideWidth));
    for (SideBarItem* item : findChildren<SideBarItem*>()) {
        item->setCompact(compact);
    }
}

}  // namespace swimscope::gui

#include "moc_side_bar.cpp"
