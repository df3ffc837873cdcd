#include "gui/models/logs/transmission_table_model.h"

#include "gui/models/common/text_format.h"
#include "gui/models/logs/console_row.h"

namespace swimscope::gui {

int TransmissionTableModel::rowCount(const QModelIndex& parent) const {
    if (parent.isValid() || !m_message) {
        return 0;
    }
    return static_cast<int>(std::ssize(m_message->transmissions) + m_unknown.size());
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

void TransmissionTableModel::setMessage(const events::MessageRef& message) {
    if (message != m_message) {
        changeRows(
            [&] {
                m_message = message;
                m_unknown = listUnknownRecipients(*message);
            },
            [](int row) { return row; }, std::identity());
    }
}

QStringList TransmissionTableModel::formatRow(std::size_t row) const {
    const std::size_t count = m_message->transmissions.size();
    if (row >= count) {
        return {TextFormat::placeholder(), TextFormat::placeholder(),
                m_unknown[static_cast<qsizetype>(row - count)].escaped(), tr("None seen")};
    }
    const events::Transmission& copy = m_message->transmissions[row];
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
