#include "gui/pages/findings/traffic_table.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"

namespace swimscope::gui {
namespace {

enum TrafficColumn : std::uint8_t { TrafficLabel, TrafficValue, TrafficColumnCount };
enum TrafficRole : std::uint16_t { IsDetailRole = Qt::UserRole, IsLinkRole };

/// Paints wrapped plain text, and indents the labels of details.
class TrafficDelegate final : public QStyledItemDelegate {
public:
    explicit TrafficDelegate(QTableView& table) : QStyledItemDelegate(&table), m_table(table) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        painter->save();
        if (m_table.hasFocus() && index.row() == m_table.currentIndex().row()) {
            painter->fillRect(option.rect, theme().hover);
        }
        painter->setFont(selectFont(index));
        painter->setPen(selectColor(index));
        painter->drawText(option.rect.marginsRemoved(selectMargins(index)), selectFlags(index),
                          index.data().toString());
        painter->restore();
    }

    QSize sizeHint(const QStyleOptionViewItem& /*option*/,
                   const QModelIndex& index) const override {
        const QMargins margins = selectMargins(index);
        const QRect cell(0, 0, m_table.columnWidth(TrafficLabel), QWIDGETSIZE_MAX);
        const QRect text = QFontMetrics(selectFont(index))
                               .boundingRect(cell.marginsRemoved(margins), selectFlags(index),
                                             index.data().toString());
        return text.size().grownBy(margins);
    }

private:
    static bool isDetail(const QModelIndex& index) { return index.data(IsDetailRole).toBool(); }
    static QFont selectFont(const QModelIndex& index) {
        return fontForRole(isDetail(index) ? FontRole::Small : FontRole::Body);
    }
    static QColor selectColor(const QModelIndex& index) {
        if (index.column() == TrafficLabel && index.data(IsLinkRole).toBool()) {
            return theme().link;
        }
        return isDetail(index) ? theme().text2 : theme().text;
    }
    static QMargins selectMargins(const QModelIndex& index) {
        const int top = isDetail(index) ? 3 : 6;
        if (index.column() == TrafficValue) {
            return {scaled(4), top, 1, 3};
        }
        return {isDetail(index) ? scaled(8) : 0, top, 0, 3};
    }
    static int selectFlags(const QModelIndex& index) {
        const bool isValue = index.column() == TrafficValue;
        return isValue ? static_cast<int>(Qt::AlignRight) : static_cast<int>(Qt::TextWordWrap);
    }

    const QTableView& m_table;
};

}  // namespace

TrafficTable::TrafficTable(QWidget* parent) : QTableWidget(0, TrafficColumnCount, parent) {
    setObjectName(QStringLiteral("trafficTable"));
    setAccessibleName(tr("Captured traffic"));
    setItemDelegate(new TrafficDelegate(*this));
    horizontalHeader()->hide();
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(0);
    setShowGrid(false);
    setEditTriggers(NoEditTriggers);
    setSelectionMode(NoSelection);
    setTabKeyNavigation(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setMouseTracking(true);
    connect(this, &QTableWidget::cellEntered, this, [this](int row) {
        viewport()->setCursor(isLink(row) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    });
    connect(this, &QTableWidget::currentCellChanged, viewport(), qOverload<>(&QWidget::update));
    connect(this, &QTableWidget::cellClicked, this, &TrafficTable::requestMessages);
    onRowActivated(*this, [this] { requestMessages(currentRow()); });
    onWidgetEvents(*this, {QEvent::Resize, QEvent::FontChange}, [this] { fitHeight(); });
}

void TrafficTable::setRows(std::vector<events::TrafficRow> rows) {
    if (rows != m_rows) {
        m_rows = std::move(rows);
        fillCells();
        fitHeight();
    }
}

bool TrafficTable::isLink(int row) const {
    return row >= 0 && row < std::ssize(m_rows) &&
           !m_rows[static_cast<std::size_t>(row)].kindId.empty();
}

void TrafficTable::requestMessages(int row) {
    if (isLink(row)) {
        // The receiver can change the rows.
        const events::TrafficRow requested = m_rows[static_cast<std::size_t>(row)];
        Q_EMIT messagesRequested(requested);
    }
}

void TrafficTable::fillCells() {
    setRowCount(static_cast<int>(m_rows.size()));
    for (int row = 0; row < rowCount(); ++row) {
        const events::TrafficRow& shown = m_rows[static_cast<std::size_t>(row)];
        for (const int column : {TrafficLabel, TrafficValue}) {
            auto* cell = new QTableWidgetItem(
                translatePhrase(column == TrafficLabel ? shown.label : shown.value));
            cell->setData(IsDetailRole, shown.isDetail);
            cell->setData(IsLinkRole, isLink(row));
            cell->setToolTip(isLink(row) ? tr("Show these messages") : QString());
            setItem(row, column, cell);
        }
    }
}

void TrafficTable::fitHeight() {
    resizeColumnToContents(TrafficValue);
    setColumnWidth(TrafficLabel, contentsRect().width() - columnWidth(TrafficValue));
    resizeRowsToContents();
    setFixedHeight(verticalHeader()->length() + 2 * frameWidth());
}

}  // namespace swimscope::gui

#include "moc_traffic_table.cpp"
