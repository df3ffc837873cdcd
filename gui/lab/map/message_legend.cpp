#include "gui/lab/map/message_legend.h"

#include <QEvent>
#include <QFontMetrics>
#include <QHelpEvent>
#include <QPainter>
#include <QStringList>
#include <QToolTip>

#include "gui/models/common/text_format.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// Number of legend entries. The style for encrypted messages (Opaque) has no entry, because it
/// appears only in encrypted clusters.
constexpr int kEntryCount = static_cast<int>(MessageStyle::Opaque);
constexpr int kGlyphWidth = 20;
constexpr int kLegendGap = 10;

QString entryLabel(int entry) {
    return messageStyleName(static_cast<MessageStyle>(entry));
}

}  // namespace

MessageLegend::MessageLegend(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("mapLegend"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this,
            qOverload<>(&QWidget::update));
    updateAccessibleText();
    onWidgetEvents(*this, {QEvent::FontChange}, [this] {
        updateGeometry();
        update();
    });
}

void MessageLegend::updateAccessibleText() {
    QStringList labels;
    for (int entry = 0; entry < kEntryCount; ++entry) {
        labels << entryLabel(entry);
    }
    setAccessibleName(tr("Message legend"));
    setAccessibleDescription(TextFormat::joinList(labels));
}

int MessageLegend::entryWidth(int entry, bool labels) const {
    const QFontMetrics metrics(fontForRole(FontRole::Small));
    return scaled(kGlyphWidth) +
           (labels ? metrics.horizontalAdvance(entryLabel(entry)) + kLegendGap : 0);
}

int MessageLegend::totalWidth(bool labels) const {
    int total = 0;
    for (int entry = 0; entry < kEntryCount; ++entry) {
        total += entryWidth(entry, labels);
    }
    return total;
}

bool MessageLegend::showsLabels() const {
    return width() >= totalWidth(/*labels=*/true);
}

QSize MessageLegend::sizeHint() const {
    return {totalWidth(/*labels=*/true), scaled(24)};
}

QSize MessageLegend::minimumSizeHint() const {
    return {totalWidth(/*labels=*/false), scaled(24)};
}

bool MessageLegend::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) {
        return QWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    int left = 0;
    for (int entry = 0; entry < kEntryCount; ++entry) {
        left += entryWidth(entry, showsLabels());
        if (help->pos().x() < left) {
            QToolTip::showText(help->globalPos(), entryLabel(entry), this);
            return true;
        }
    }
    QToolTip::hideText();
    return true;
}

void MessageLegend::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const bool labels = showsLabels();
    painter.setFont(fontForRole(FontRole::Small));
    int left = 0;
    for (int entry = 0; entry < kEntryCount; ++entry) {
        paintMessage(painter, QPointF(left + scaled(kGlyphWidth) / 2.0, height() / 2.0),
                     static_cast<MessageStyle>(entry), 0);
        if (labels) {
            painter.setPen(theme().text2);
            painter.drawText(QRect(left + scaled(kGlyphWidth), 0, width(), height()),
                             Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                             entryLabel(entry));
        }
        left += entryWidth(entry, labels);
    }
}

}  // namespace swimscope::gui

#include "moc_message_legend.cpp"
