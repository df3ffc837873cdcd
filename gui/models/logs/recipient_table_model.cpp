#include "gui/models/logs/recipient_table_model.h"

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

int RecipientTableModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_results.size());
}

int RecipientTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant RecipientTableModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Node"), tr("Status"), tr("Time"), tr("Evidence")}.value(section);
}

QVariant RecipientTableModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    switch (role) {
        case Qt::DisplayRole:
            return displayText(index.row(), index.column());
        case Qt::ToolTipRole:
            return TextFormat::toolTip(displayText(index.row(), index.column()));
        case FailedRole:
            return m_results.at(index.row()).status() == events::RecipientStatus::Failed;
        default:
            return {};
    }
}

void RecipientTableModel::setMessage(const events::MessageRef& message) {
    if (message == m_message) {
        return;
    }
    const std::vector<events::RecipientResult> sorted = events::sortRecipientsByUrgency(*message);
    changeRows(
        [&] {
            m_results = {sorted.begin(), sorted.end()};
            m_message = message;
        },
        [this](int row) { return m_results.at(row).node; },
        [this](const std::string& node) {
            return findRowOf(m_results, node, &events::RecipientResult::node);
        });
}

QString RecipientTableModel::describeRow(int row) const {
    return tr("%1: %2").arg(displayText(row, Node), displayText(row, Evidence));
}

QString RecipientTableModel::displayText(int row, int column) const {
    const events::RecipientResult& result = m_results.at(row);
    const NodeName node(result.node);
    switch (column) {
        case Node:
            return node.escaped();
        case Status:
            return translatePhrase(events::formatRecipientStatus(result.status()));
        case Elapsed:
            return TextFormat::rtt(result.elapsed);
        case Evidence:
            return translatePhrase(events::formatDeliveryEvidence(*m_message, result));
    }
    return {};
}

}  // namespace swimscope::gui

#include "moc_recipient_table_model.cpp"
