#include "gui/models/logs/transmission_table_model.h"

#include "gui/models/common/node_name.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

int TransmissionTableModel::rowCount(const QModelIndex& parent) const {
    if (parent.isValid() || !m_spread) {
        return 0;
    }
    return static_cast<int>(m_spread->transmissions.size() + m_spread->missed.size());
}

int TransmissionTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant TransmissionTableModel::headerData(int section, Qt::Orientation orientation,
                                            int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Time"), tr("From"), tr("To"), tr("Copy")}.value(section);
}

QVariant TransmissionTableModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) {
        return {};
    }
    const QString text = formatRow(static_cast<std::size_t>(index.row())).at(index.column());
    return role == Qt::ToolTipRole ? TextFormat::toolTip(text) : text;
}

void TransmissionTableModel::setSpread(const std::shared_ptr<const events::Spread>& spread) {
    if (spread != m_spread) {
        changeRows([&] { m_spread = spread; }, [](int row) { return row; }, std::identity());
    }
}

QStringList TransmissionTableModel::formatRow(std::size_t row) const {
    const std::size_t count = m_spread->transmissions.size();
    if (row >= count) {
        return {TextFormat::placeholder(), TextFormat::placeholder(),
                NodeName(m_spread->missed[row - count]).escaped(), tr("None seen")};
    }
    const events::Transmission& copy = m_spread->transmissions[row];
    const QString order = copy.isFirstCopy ? tr("First") : tr("Duplicate");
    return {formatElapsed(copy), NodeName(copy.from).escaped(), NodeName(copy.to).escaped(),
            copy.isTcp ? TextFormat::joinList({order, QStringLiteral("TCP")}) : order};
}

QString formatElapsed(const events::Transmission& transmission) {
    const auto elapsed =
        std::chrono::duration_cast<std::chrono::milliseconds>(transmission.elapsed);
    return TransmissionTableModel::tr("+%1 ms").arg(elapsed.count());
}

}  // namespace swimscope::gui

#include "moc_transmission_table_model.cpp"
