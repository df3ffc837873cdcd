#include "gui/models/logs/recipient_table_model.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "engine/base/natural_order.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

/// Returns only the reason of a send error, because the row already shows the node and the status.
base::Phrase extractSendFailureReason(const base::Phrase& error) {
    const std::string_view key = error.key();
    if (key == "Cannot send to {0}: {1}") {
        const base::Argument& reason = error.arguments().back();
        return reason.nested.empty() ? base::verbatim(reason.text) : reason.nested;
    }
    return error;
}

}  // namespace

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

void RecipientTableModel::setMessage(const LoggedMessage& message) {
    QList<events::RecipientResult> results = message.recipients.values();
    std::ranges::sort(results, [](const auto& a, const auto& b) {
        return base::compareNatural(a.node, b.node) < 0;
    });
    std::ranges::stable_sort(results, {}, [](const events::RecipientResult& result) {
        const bool hasFailed = result.status() == events::RecipientStatus::Failed;
        const bool mayBeHung = result.evidence == events::DeliveryEvidence::TcpWritten;
        return std::tuple(!hasFailed, !mayBeHung, result.status());
    });
    m_isBroadcast = message.content.delivery == events::Delivery::Broadcast;
    if (results == m_results && message.responses == m_responses) {
        return;
    }
    changeRows(
        [&] {
            m_results = std::move(results);
            m_responses = message.responses;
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
            if (m_isBroadcast && result.status() == events::RecipientStatus::Unknown) {
                return tr("Reached only if the program relays broadcasts");
            }
            if (m_responses.contains(node)) {
                return tr("Response: %1").arg(m_responses.value(node));
            }
            return translatePhrase(
                extractSendFailureReason(events::formatDeliveryEvidence(result)));
    }
    return {};
}

}  // namespace swimscope::gui

#include "moc_recipient_table_model.cpp"
