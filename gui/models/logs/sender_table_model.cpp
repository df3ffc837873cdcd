#include "gui/models/logs/sender_table_model.h"

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

int SenderTableModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_senders.size());
}

int SenderTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant SenderTableModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Sender"), tr("Copies"), tr("After first copy")}.value(section);
}

QVariant SenderTableModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    switch (role) {
        case Qt::DisplayRole:
            return displayText(index.row(), index.column());
        case Qt::ToolTipRole:
            return TextFormat::toolTip(displayText(index.row(), index.column()));
        default:
            return {};
    }
}

void SenderTableModel::setSenders(const std::vector<events::CopySender>& senders) {
    if (senders == m_senders) {
        return;
    }
    changeRows([&] { m_senders = senders; },
               [this](int row) { return m_senders.at(static_cast<std::size_t>(row)).address; },
               [this](const base::Endpoint& address) {
                   return findRowOf(m_senders, address, &events::CopySender::address);
               });
}

QString SenderTableModel::displayText(int row, int column) const {
    const events::CopySender& sender = m_senders.at(static_cast<std::size_t>(row));
    switch (column) {
        case Node:
            return TextFormat::escapeName(sender.displayName());
        case Copies:
            return TextFormat::number(static_cast<qint64>(sender.copies));
        case Delay:
            return row == 0 ? TextFormat::placeholder() : TextFormat::rtt(sender.elapsed);
    }
    return {};
}

}  // namespace swimscope::gui

#include "moc_sender_table_model.cpp"
