#include "gui/pages/nodes/broadcast_queue_view.h"

#include <QHeaderView>
#include <QLabel>
#include <QTableWidget>
#include <algorithm>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr std::size_t kMinQueueRows = 3;

/// Dims the disabled rows, which are the finished broadcasts.
class QueueRowDelegate final : public RowDelegate {
public:
    using RowDelegate::RowDelegate;

protected:
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        const QColor color =
            index.flags().testFlag(Qt::ItemIsEnabled) ? theme().text : theme().text3;
        paintRuns(painter, content,
                  {{index.data().toString(), color, fontForRole(FontRole::Body)}});
    }
};

}  // namespace

BroadcastQueueView::BroadcastQueueView(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("broadcastQueue"));
    QLabel* title =
        makeLabel(this, QStringLiteral("queueTitle"), FontRole::SmallStrong, "secondary");
    title->setText(tr("Broadcast queue"));
    m_count = makeLabel(this, QStringLiteral("queueCount"), FontRole::Small, "secondary");
    m_table = new QTableWidget(this);
    setUpTable(*m_table, QStringLiteral("queueTable"));
    m_table->setAccessibleName(title->text());
    m_table->setItemDelegate(new QueueRowDelegate(m_table));
    m_table->setSelectionMode(QAbstractItemView::NoSelection);
    m_table->setFocusPolicy(Qt::NoFocus);
    m_table->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setSizeAdjustPolicy(QAbstractScrollArea::AdjustToContents);
    m_table->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_table->setColumnCount(3);
    QHeaderView& header = *m_table->horizontalHeader();
    header.hide();
    header.setStretchLastSection(false);
    header.setSectionResizeMode(QHeaderView::ResizeToContents);
    header.setSectionResizeMode(1, QHeaderView::Stretch);
    makeColumnLayout(this, {makeRowLayout(nullptr, {title, Stretch{}, m_count}), m_table},
                     {.spacing = 4});
}

void BroadcastQueueView::clear() {
    m_rows.clear();
    showSample({});
}

void BroadcastQueueView::showSample(const events::LocalNodeSample& sample) {
    for (events::QueuedBroadcast& previous : std::exchange(m_rows, sample.queue)) {
        const bool isListed = std::ranges::any_of(m_rows, [&previous](const auto& row) {
            return row.type == previous.type && row.content == previous.content;
        });
        if (!isListed && m_rows.size() < kMinQueueRows) {
            m_rows.push_back(std::move(previous));
        }
    }
    const int queued = static_cast<int>(sample.queue.size());
    m_table->clearContents();
    m_table->setRowCount(static_cast<int>(m_rows.size()));
    m_table->setVisible(!m_rows.empty());
    for (int row = 0; row < std::ssize(m_rows); ++row) {
        showRow(row, /*isQueued=*/row < queued);
    }
    if (sample.queueSize > sample.queue.size()) {
        m_count->setText(tr("Next %1 of %2 queued").arg(queued).arg(sample.queueSize));
    } else {
        m_count->setText(tr("%1 queued").arg(queued));
    }
}

void BroadcastQueueView::showRow(int row, bool isQueued) {
    const events::QueuedBroadcast& broadcast = m_rows.at(static_cast<std::size_t>(row));
    const QStringList cells{
        TextFormat::escapeName(broadcast.type), translatePhrase(broadcast.content),
        isQueued ? tr("%1 of %2 sent").arg(broadcast.transmits).arg(broadcast.transmitLimit)
                 : tr("Finished")};
    for (int column = 0; column < cells.size(); ++column) {
        auto* item = new QTableWidgetItem(cells[column]);
        item->setToolTip(TextFormat::toolTip(cells[column]));
        item->setFlags(isQueued ? Qt::ItemIsEnabled : Qt::NoItemFlags);
        m_table->setItem(row, column, item);
    }
}

}  // namespace swimscope::gui

#include "moc_broadcast_queue_view.cpp"
