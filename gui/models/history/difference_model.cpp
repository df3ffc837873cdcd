#include "gui/models/history/difference_model.h"

#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

void DifferenceModel::setDifferences(std::vector<recording::Difference> differences) {
    beginResetModel();
    m_differences = std::move(differences);
    endResetModel();
}

const recording::Difference& DifferenceModel::differenceAt(int row) const {
    return m_differences[static_cast<std::size_t>(row)];
}

int DifferenceModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_differences.size());
}

int DifferenceModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QString DifferenceModel::kindLabel(recording::Difference::Kind kind) {
    using Kind = recording::Difference::Kind;
    switch (kind) {
        case Kind::FindingBegan:
            return tr("New finding");
        case Kind::FindingResolved:
            return tr("Resolved finding");
        case Kind::PartitionGroup:
            return tr("Partition group");
        case Kind::NodeAdded:
            return tr("Added node");
        case Kind::NodeRemoved:
            return tr("Removed node");
        case Kind::State:
            return tr("State");
        case Kind::Address:
            return tr("Address");
        case Kind::Tag:
            return tr("Tag");
        case Kind::Incarnation:
            break;
    }
    return tr("Incarnation");
}

QVariant DifferenceModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || (role != Qt::DisplayRole && role != Qt::ToolTipRole)) {
        return {};
    }
    const recording::Difference& difference = differenceAt(index.row());
    QString text;
    if (index.column() == Change) {
        text = kindLabel(difference.kind);
    } else if (index.column() != Node) {
        text = translatePhrase(index.column() == Before ? difference.before : difference.after);
    } else if (!difference.node.empty()) {
        text = TextFormat::nodeName(difference.node);
    }
    if (role == Qt::ToolTipRole) {
        return text.isEmpty() ? QString() : TextFormat::toolTip(text);
    }
    return text.isEmpty() ? TextFormat::placeholder() : text;
}

QVariant DifferenceModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Change"), tr("Node"), tr("Before"), tr("After")}.value(section);
}

}  // namespace swimscope::gui

#include "moc_difference_model.cpp"
