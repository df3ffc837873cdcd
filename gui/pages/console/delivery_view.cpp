#include "gui/pages/console/delivery_view.h"

#include <QHeaderView>
#include <QPainter>
#include <QPainterPath>
#include <QTableView>
#include <QTextLayout>
#include <QtMath>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/logs/console_row.h"
#include "gui/models/logs/delivery_list_model.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/receipt_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {
namespace {

/// In pixels at 100% zoom.
constexpr int kDeliveryRowHeight = 22;
constexpr int kDeliveryGlyphSize = 14;
constexpr int kDeliveryCaptionGap = 9;
constexpr int kDeliveryBarHeight = 6;

/// Returns the height of the caption, including the gap above it.
int layOutDeliveryCaption(QTextLayout& layout, int width) {
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    layout.setFont(fontForRole(FontRole::Small));
    double height = scaled(kDeliveryCaptionGap);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        line.setPosition({0, height});
        height += line.height();
    }
    layout.endLayout();
    return qCeil(height) + 1;
}

/// The heading of the times has its own line, because a caption can fill the width.
int measureTimeHeading(const DeliveryListModel::Row& caption) {
    return caption.timeHeading.isEmpty() ? 0 : QFontMetrics(fontForRole(FontRole::Small)).height();
}

class DeliveryDelegate final : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const auto& row = static_cast<const DeliveryListModel*>(index.model())->at(index.row());
        painter->save();
        if (row.isCaption) {
            QTextLayout layout(row.text);
            layOutDeliveryCaption(layout, option.rect.width());
            painter->setPen(row.status == events::RecipientStatus::Failed ? theme().error
                                                                          : theme().text2);
            layout.draw(painter, option.rect.topLeft());
            QRect heading = option.rect;
            heading.setTop(heading.bottom() + 1 - measureTimeHeading(row));
            paintRunsRightAligned(*painter, heading,
                                  {{row.timeHeading, theme().text2, fontForRole(FontRole::Small)}});
        } else {
            paintNode(*painter, option.rect, row);
        }
        painter->restore();
    }

private:
    static void paintNode(QPainter& painter, QRect rect, const DeliveryListModel::Row& row) {
        if (row.status) {
            const int size = scaled(kDeliveryGlyphSize);
            const QRectF glyph(rect.left() + 1, rect.top() + (rect.height() - size) / 2.0, size,
                               size);
            painter.setRenderHint(QPainter::Antialiasing);
            paintReceiptGlyph(painter, glyph, *row.status);
            rect.adjust(size + kCellPadding, 0, 0, 0);
        }
        const QFont font = fontForRole(FontRole::Body);
        paintRunsRightAligned(painter, rect, {{row.value, theme().text2, font}});
        rect.adjust(0, 0, -QFontMetrics(font).horizontalAdvance(row.value) - kCellPadding, 0);
        paintRuns(painter, rect, {{row.text, theme().text, font}});
    }
};

}  // namespace

/// Shows the shares of the confirmed, sent and failed recipients.
class DeliveryBar final : public QWidget {
public:
    using QWidget::QWidget;

    void setCounts(const events::RecipientCounts& counts) {
        m_counts = counts;
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        QPainterPath track;
        track.addRoundedRect(rect(), height() / 2.0, height() / 2.0);
        painter.fillPath(track, theme().selectionInactive);
        const QColor confirmed = packetColor(capture::PacketKind::User);
        QColor sent = confirmed;
        sent.setAlphaF(0.55f);
        double left = 0;
        for (const auto& [count, color] :
             {std::pair(m_counts.confirmed, confirmed), std::pair(m_counts.sent, sent),
              std::pair(m_counts.failed, theme().error)}) {
            if (count > 0) {
                const double share =
                    static_cast<double>(count) / static_cast<double>(m_counts.total());
                painter.setClipRect(QRectF(left, 0, share * width(), height()));
                painter.fillPath(track, color);
                left += share * width();
            }
        }
    }

private:
    events::RecipientCounts m_counts;
};

DeliveryView::DeliveryView(QWidget* action, QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("messageDelivery"));
    QLabel* heading =
        makeLabel(this, QStringLiteral("deliveryHeading"), FontRole::SmallStrong, "secondary");
    heading->setText(tr("Delivery"));
    m_reach = new WrappingLabel(this, QStringLiteral("deliveryReach"), FontRole::Title);
    m_bar = makeWidget<DeliveryBar>(this, QStringLiteral("deliveryBar"));
    setScaledHeight(*m_bar, kDeliveryBarHeight);
    m_result =
        new WrappingLabel(this, QStringLiteral("deliveryResult"), FontRole::Small, "secondary");
    m_caveats =
        new WrappingLabel(this, QStringLiteral("deliveryCaveats"), FontRole::Small, "secondary");

    m_model = new DeliveryListModel(this);
    m_list = makeWidget<QTableView>(this, QStringLiteral("deliveryList"));
    m_list->setAccessibleName(tr("Result per node"));
    m_list->setModel(m_model);
    m_list->setItemDelegate(new DeliveryDelegate(m_list));
    m_list->setShowGrid(false);
    m_list->setSelectionMode(QAbstractItemView::NoSelection);
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->horizontalHeader()->hide();
    m_list->verticalHeader()->hide();
    m_list->verticalHeader()->setMinimumSectionSize(1);
    QBoxLayout* column = makeColumnLayout(
        this, {heading, m_reach, m_bar, m_result, m_caveats, {action, 0, Qt::AlignLeft}, m_list},
        {.spacing = 6});
    column->addStretch(0);
    connect(m_model, &QAbstractItemModel::modelReset, this, &DeliveryView::fitListHeight);
    connect(&Zoom::instance(), &Zoom::changed, this, &DeliveryView::fitListHeight);
    onWidgetEvents(*this, {QEvent::Resize}, [this] { fitListHeight(); });
}

void DeliveryView::setMessage(const events::MessageRecord& message, const ConsoleModel& console) {
    m_model->setMessage(message, console);
    const bool hasRows = m_model->rowCount() > 0;
    m_list->setVisible(hasRows);
    const QString verdict = translatePhrase(events::formatMessageResult(message));
    const bool isHeading = hasSeveralRecipients(message) && message.error.empty();
    setTextOrHide(*m_reach, isHeading ? verdict : QString());
    m_bar->setCounts(message.counts);
    // The empty part of the bar would suggest that the other nodes have missed a relayed message.
    m_bar->setVisible(isHeading && !events::isRelayedUnseen(message));

    // The list has the same result for a single recipient, with more detail.
    const bool hasOneResult = message.recipients.size() == 1 && message.counts.unknown == 0;
    const bool isPlainSend = message.isOutgoing() && message.error.empty() && !hasSpread(message);
    const bool isListed = hasOneResult && isPlainSend;
    QStringList lines{isHeading || isListed ? QString() : verdict,
                      translatePhrase(events::formatCopies(message))};
    lines.removeAll(QString());
    setTextOrHide(*m_result, lines.join(u'\n'));
    setStyleProperty(*m_result, "tone",
                     QLatin1String(message.error.empty() ? "secondary" : "error"));
    QStringList caveats;
    for (const base::Phrase& caveat : events::listMessageCaveats(message)) {
        caveats << tr("%1.").arg(translatePhrase(caveat));
    }
    setTextOrHide(*m_caveats, caveats.join(u' '));
    const bool hasText = isHeading || !lines.isEmpty() || !caveats.isEmpty();
    setVisible(hasRows || hasText);
}

void DeliveryView::fitListHeight() {
    m_list->setColumnWidth(0, width());
    m_list->verticalHeader()->setDefaultSectionSize(scaled(kDeliveryRowHeight));
    for (int row = 0; row < m_model->rowCount(); ++row) {
        if (m_model->at(row).isCaption) {
            QTextLayout caption(m_model->at(row).text);
            m_list->setRowHeight(row, layOutDeliveryCaption(caption, width()) +
                                          measureTimeHeading(m_model->at(row)));
        }
    }
    m_list->setFixedHeight(m_list->verticalHeader()->length() + 2 * m_list->frameWidth());
}

}  // namespace swimscope::gui
