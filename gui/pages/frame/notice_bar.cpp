#include "gui/pages/frame/notice_bar.h"

#include <QToolButton>
#include <algorithm>
#include <utility>

#include "gui/widgets/banner.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

// Sizes in pixels at normal zoom.
constexpr int kNoticeBarHeight = 32;
constexpr int kMinNoticeTextWidth = 160;

}  // namespace

NoticeBar::NoticeBar(QWidget* headline, QWidget& page)
    : QFrame(page.window()),
      m_headline(headline),
      m_page(page),
      m_panel(makeWidget<QWidget>(page.window(), QStringLiteral("noticePanel"))),
      m_toggle(makeToolButton(m_panel, QStringLiteral("noticeToggle"), Qt::ToolButtonTextOnly)) {
    setObjectName(QStringLiteral("noticeBar"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setScaledHeight(*this, kNoticeBarHeight);
    headline->setParent(this);
    makeColumnLayout(m_panel);
    m_panel->hide();
    m_toggle->setAccessibleName(tr("More"));
    connect(m_toggle, &QToolButton::clicked, this, [this] {
        m_wantsExpansion = !m_active.isEmpty() && m_active.first()->isSingleLine();
        arrange();
    });
    for (QWidget* watched : std::initializer_list<QWidget*>{this, headline, &page, m_panel}) {
        watched->installEventFilter(this);
    }
}

Banner* NoticeBar::addBanner(const QString& objectName) {
    // A banner controls its own visibility, so the bar shows and hides a container.
    auto* container = new QWidget(m_panel);
    auto* banner = new Banner(objectName, container);
    makeColumnLayout(container, {banner});
    container->hide();
    onWidgetEvents(*banner, {QEvent::ShowToParent}, [this, banner] { moveToFront(banner); });
    onWidgetEvents(*banner, {QEvent::HideToParent}, [this, banner, container] {
        m_active.removeOne(banner);
        container->hide();
        arrange();
    });
    return banner;
}

bool NoticeBar::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    bool affectsLayout = false;
    if (watched == m_panel) {
        affectsLayout = type == QEvent::LayoutRequest;
    } else if (watched == m_headline) {
        affectsLayout = type == QEvent::ShowToParent || type == QEvent::HideToParent;
    } else if (watched == this && type == QEvent::Hide) {
        m_panel->hide();
    } else {
        affectsLayout = type == QEvent::Show || type == QEvent::Move || type == QEvent::Resize;
    }
    if (affectsLayout) {
        arrange();
    }
    return false;
}

void NoticeBar::moveToFront(Banner* banner) {
    m_active.removeOne(banner);
    m_active.prepend(banner);
    auto* column = static_cast<QBoxLayout*>(m_panel->layout());
    column->removeWidget(banner->parentWidget());
    column->insertWidget(0, banner->parentWidget());
    arrange();
}

int NoticeBar::findLineWidth(const Banner& banner) const {
    if (m_headline->isHidden()) {
        return width();
    }
    return std::clamp(banner.controlsWidth() + scaled(kMinNoticeTextWidth), width() / 2, width());
}

void NoticeBar::arrange() {
    if (m_active.isEmpty()) {
        m_wantsExpansion.reset();
        m_headline->setGeometry(rect());
        m_panel->hide();
        return;
    }
    Banner& newest = *m_active.first();
    const bool hasMore = m_active.size() > 1 || !newest.fitsOnLine(findLineWidth(newest));
    const bool isExpanded = hasMore && m_wantsExpansion.value_or(m_headline->isHidden());
    updateToggle(newest, isExpanded);
    m_toggle->setVisible(hasMore);
    for (Banner* banner : std::as_const(m_active)) {
        banner->setSingleLine(!isExpanded);
        banner->parentWidget()->setVisible(isExpanded || banner == &newest);
    }
    QRect area(mapTo(window(), QPoint()), size());
    if (isExpanded) {
        // The side bar stays usable.
        area.setLeft(m_page.mapTo(window(), QPoint()).x());
        area.setHeight(std::max(height(), m_panel->heightForWidth(area.width())));
    } else {
        area.setLeft(area.left() + width() - findLineWidth(newest));
    }
    m_headline->setGeometry(0, 0, width() - area.width(), height());
    m_panel->setGeometry(area);
    m_panel->setVisible(isVisible());
    m_panel->raise();
}

void NoticeBar::updateToggle(Banner& newest, bool isExpanded) {
    if (m_toggle->parentWidget() != &newest) {
        m_toggle->setParent(&newest);
        newest.addWidget(m_toggle);
    }
    if (isExpanded) {
        m_toggle->setText(tr("Less"));
    } else if (m_active.size() > 1) {
        m_toggle->setText(tr("%1 more").arg(m_active.size() - 1));
    } else {
        m_toggle->setText(tr("More"));
    }
    m_toggle->setAccessibleName(m_toggle->text());
}

}  // namespace swimscope::gui
