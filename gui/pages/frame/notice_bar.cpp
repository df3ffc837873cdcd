#include "gui/pages/frame/notice_bar.h"

#include <QToolButton>
#include <algorithm>
#include <utility>

#include "gui/models/status/findings_model.h"
#include "gui/widgets/banner.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

// Sizes in pixels at normal zoom.
constexpr int kNoticeBarHeight = 32;
constexpr int kMinNoticeTextWidth = 160;
constexpr int kNoticeToggleMargin = 12;

/// A dismissible notice reports an event once, so a lasting condition must not hide it.
enum class NoticeUrgency { Info, Warning, DismissibleWarning, Error, DismissibleError, Replay };

NoticeUrgency rateUrgency(const QWidget* item) {
    using enum NoticeUrgency;
    const auto* banner = qobject_cast<const Banner*>(item);
    if (banner == nullptr) {
        return Warning;
    }
    const Banner::Message& message = banner->message();
    switch (message.severity) {
        case Banner::Severity::Replay:
            return Replay;
        case Banner::Severity::Error:
            return message.isDismissible ? DismissibleError : Error;
        case Banner::Severity::Warning:
            return message.isDismissible ? DismissibleWarning : Warning;
        default:
            return Info;
    }
}

}  // namespace

NoticeBar::NoticeBar(QWidget* headline, const FindingsModel& findings, QWidget& host)
    : QFrame(&host),
      m_headline(headline),
      m_headlineArea(new QWidget(this)),
      m_panel(makeWidget<QWidget>(this, QStringLiteral("noticePanel"))),
      m_toggle(makeToolButton(m_panel, QStringLiteral("noticeToggle"), Qt::ToolButtonTextOnly)) {
    setObjectName(QStringLiteral("noticeBar"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFixedHeight(scaled(kNoticeBarHeight));
    headline->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    makeRowLayout(m_headlineArea, {headline});
    makeColumnLayout(m_panel);
    m_panel->hide();
    m_toggle->setAccessibleName(tr("More"));
    connect(m_toggle, &QToolButton::clicked, this, [this] {
        m_wantsExpansion = !m_wantsExpansion.value_or(startsExpanded());
        arrange();
    });
    connect(&findings, &FindingsModel::statusUpdated, this,
            [this, &findings] { followAlarm(findings); });
    connect(&Zoom::instance(), &Zoom::changed, this, &NoticeBar::arrange);
    for (QWidget* watched : std::initializer_list<QWidget*>{this, headline, m_panel}) {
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
    connect(banner, &Banner::messageChanged, this, &NoticeBar::arrange);
    return banner;
}

void NoticeBar::setKeepsEmptyRow(bool keepsRow) {
    if (m_keepsEmptyRow != keepsRow) {
        m_keepsEmptyRow = keepsRow;
        arrange();
    }
}

bool NoticeBar::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    bool affectsLayout = false;
    if (watched == m_panel) {
        affectsLayout = type == QEvent::LayoutRequest;
    } else if (watched == m_headline) {
        affectsLayout = type == QEvent::ShowToParent || type == QEvent::HideToParent;
    } else {
        affectsLayout = type == QEvent::Show || type == QEvent::Resize;
    }
    if (affectsLayout) {
        arrange();
    }
    return false;
}

void NoticeBar::moveToFront(QWidget* item) {
    m_active.removeOne(item);
    m_active.prepend(item);
    arrange();
}

void NoticeBar::followAlarm(const FindingsModel& findings) {
    const Acknowledgment alarm = findings.headline().acknowledgment();
    const bool isAlarm = findings.headline().isAlarm() && !alarm.isSet;
    const std::optional<std::string> id = isAlarm ? alarm.findingId : std::nullopt;
    if (id == m_alarmId) {
        return;
    }
    m_alarmId = id;
    m_active.removeOne(m_headline);
    if (id) {
        m_active.prepend(m_headline);
    }
    arrange();
}

QList<QWidget*> NoticeBar::listByUrgency() const {
    QList<QWidget*> items = m_active;
    items.removeIf([](const QWidget* item) { return item->isHidden(); });
    std::ranges::stable_sort(items, std::greater(), rateUrgency);
    return items;
}

bool NoticeBar::wouldHideAlarm() const {
    const QList<QWidget*> items = listByUrgency();
    const auto* first = qobject_cast<const Banner*>(items.value(0));
    return first != nullptr && first->message().isDismissible && items.contains(m_headline);
}

bool NoticeBar::startsExpanded() const {
    return m_headline->isHidden() || wouldHideAlarm();
}

int NoticeBar::findLineWidth(const Banner& banner) const {
    if (m_headline->isHidden() || rateUrgency(&banner) != NoticeUrgency::Replay) {
        return width();
    }
    return std::clamp(banner.controlsWidth() + scaled(kMinNoticeTextWidth), width() / 2, width());
}

void NoticeBar::arrange() {
    const QList<QWidget*> items = listByUrgency();
    QList<QWidget*> banners = items;
    banners.removeOne(m_headline);
    if (banners.isEmpty()) {
        m_wantsExpansion.reset();
    }
    // The banner in the row, or null if the headline has the row.
    auto* lead = wouldHideAlarm() ? nullptr : qobject_cast<Banner*>(items.value(0));
    const bool isShared = lead != nullptr && findLineWidth(*lead) < width();
    const qsizetype hiddenCount = (isShared ? banners : items).size() - 1;
    const bool hasMore =
        hiddenCount > 0 || (lead != nullptr && !lead->fitsOnLine(findLineWidth(*lead)));
    const bool isExpanded = hasMore && m_wantsExpansion.value_or(startsExpanded());
    if (isExpanded && !m_headline->isHidden()) {
        lead = nullptr;
    }
    updateToggle(lead, hiddenCount, isExpanded);
    m_toggle->setVisible(hasMore);

    auto& column = *static_cast<QBoxLayout*>(m_panel->layout());
    for (int i = 0; i < banners.size(); ++i) {
        static_cast<Banner*>(banners[i])->setSingleLine(!isExpanded);
        QWidget* container = banners[i]->parentWidget();
        container->setVisible(isExpanded || banners[i] == lead);
        if (column.indexOf(container) != i) {
            column.removeWidget(container);
            column.insertWidget(i, container);
        }
    }

    const int rowHeight = scaled(kNoticeBarHeight);
    QRect area(0, 0, width(), rowHeight);
    int headlineWidth = width();
    if (lead != nullptr) {
        headlineWidth -= findLineWidth(*lead);
        area.adjust(headlineWidth, 0, 0, 0);
    } else if (hasMore) {
        headlineWidth = m_toggle->x() - kNoticeToggleMargin;
        area.translate(0, rowHeight);
    }
    if (isExpanded) {
        area.setHeight(std::max(rowHeight, m_panel->heightForWidth(area.width())));
    }
    m_headlineArea->setGeometry(0, 0, headlineWidth, rowHeight);
    m_headlineArea->setVisible(headlineWidth > 0);
    m_panel->setGeometry(area);
    m_panel->setVisible(isExpanded || lead != nullptr);
    if (isExpanded) {
        setFixedHeight(area.bottom() + 1);
    } else {
        setFixedHeight(m_keepsEmptyRow || !items.isEmpty() ? rowHeight : 0);
    }
}

void NoticeBar::updateToggle(Banner* banner, qsizetype hiddenCount, bool isExpanded) {
    if (isExpanded) {
        m_toggle->setText(tr("Less"));
    } else if (hiddenCount > 0) {
        m_toggle->setText(tr("%1 more").arg(hiddenCount));
    } else {
        m_toggle->setText(tr("More"));
    }
    m_toggle->setAccessibleName(m_toggle->text());

    QWidget* host = banner != nullptr ? static_cast<QWidget*>(banner) : this;
    if (m_toggle->parentWidget() != host) {
        const bool hadFocus = m_toggle->hasFocus();
        m_toggle->setParent(host);
        if (banner != nullptr) {
            banner->addWidget(m_toggle);
        }
        if (hadFocus) {
            m_toggle->setFocus();
        }
    }
    if (banner == nullptr) {
        m_toggle->adjustSize();
        m_toggle->move(width() - m_toggle->width() - kNoticeToggleMargin,
                       (scaled(kNoticeBarHeight) - m_toggle->height()) / 2);
    }
}

}  // namespace swimscope::gui
