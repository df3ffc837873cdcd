#include "gui/models/nodes/node_table_model.h"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <utility>

#include "gui/models/common/node_label.h"
#include "gui/models/common/text_format.h"
#include "gui/models/filter/filter_completion.h"
#include "gui/models/nodes/node_columns.h"
#include "gui/models/nodes/node_order.h"
#include "gui/models/nodes/node_summary.h"
#include "gui/models/nodes/node_text.h"

namespace swimscope::gui {

NodeTableModel::NodeTableModel(QObject* parent) : KeyedModel(parent) {
    connect(&m_stateColumns, &StateColumns::changed, this, &NodeTableModel::showStateCells);
    updatePopulatedColumns();
}

int NodeTableModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_order.size());
}

int NodeTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0
                            : firstStateColumn() + static_cast<int>(m_stateColumns.paths().size());
}

QVariant NodeTableModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const NodeRecord& node = m_store.at(m_order[static_cast<std::size_t>(index.row())]);
    const bool isTag = index.column() >= ColumnCount;
    if (role == HighlightRole) {
        return isHighlighted(m_order[static_cast<std::size_t>(index.row())], index.column());
    }
    if (role == ExceptionRole) {
        return isException(node, index.column());
    }
    if (role == ShortNameRole) {
        return labelNode(node.name(), node.status.address(), m_store.domain());
    }
    if (role == InjectedFaultRole) {
        return injectedFault(node.name());
    }
    if (role == RecordRole) {
        return QVariant::fromValue(static_cast<void*>(const_cast<NodeRecord*>(&node)));
    }
    if (findStatePath(index.column()) != nullptr) {
        return stateCellData(node, index.column(), role);
    }
    return isTag ? tagCellData(node, m_tagColumns[index.column() - ColumnCount], role)
                 : nodeCellData(node, index.column(), role, m_now);
}

const payload::FieldPath* NodeTableModel::findStatePath(int column) const {
    const bool isState = column >= firstStateColumn() && column < columnCount();
    return isState ? &m_stateColumns.paths()[static_cast<std::size_t>(column - firstStateColumn())]
                   : nullptr;
}

const FieldCell& NodeTableModel::findStateCell(const NodeRecord& node, int column) const {
    static const FieldCell kUnknown;
    const StateColumns::NodeCells* polled = m_stateColumns.find(node.name());
    return polled != nullptr ? polled->cells[static_cast<std::size_t>(column - firstStateColumn())]
                             : kUnknown;
}

QVariant NodeTableModel::stateCellData(const NodeRecord& node, int column, int role) const {
    if (role != Qt::DisplayRole && role != Qt::AccessibleTextRole && role != Qt::ToolTipRole) {
        return nodeCellData(node, Tags, role, m_now);
    }
    const StateColumns::NodeCells* polled = m_stateColumns.find(node.name());
    if (polled == nullptr) {
        return role == Qt::DisplayRole ? TextFormat::placeholder()
                                       : tr("No current poll of this node");
    }
    const FieldCell& cell = findStateCell(node, column);
    const QString text = cell && cell->empty() ? tr("(absent)") : formatFieldCell(cell);
    if (role != Qt::ToolTipRole) {
        return text;
    }
    const QString time = TextFormat::shortTime(m_store.toWallTime(polled->polledAt));
    return TextFormat::toolTip(
        (cell ? text
              : tr("The state is too large, is not available, or lacks its protobuf type.")) +
        u'\n' + tr("Polled at %1").arg(time));
}

void NodeTableModel::setDecoding(const payload::SchemaRef& schema,
                                 std::vector<payload::FieldPath> columns) {
    if (schema != m_store.schema()) {
        m_store.setSchema(schema);
        applyStoreChanges();
    }
    if (columns == m_stateColumns.paths()) {
        m_stateColumns.configure(std::move(columns), schema);
        return;
    }
    if (findStatePath(m_sortColumn) != nullptr) {
        sort(StateColumn, Qt::AscendingOrder);
    }
    if (!m_stateColumns.paths().empty()) {
        beginRemoveColumns({}, firstStateColumn(), columnCount() - 1);
        m_stateColumns.configure({}, schema);
        endRemoveColumns();
    }
    if (!columns.empty()) {
        beginInsertColumns({}, firstStateColumn(),
                           firstStateColumn() + static_cast<int>(columns.size()) - 1);
        m_stateColumns.configure(std::move(columns), schema);
        endInsertColumns();
    }
    Q_EMIT columnsChanged();
}

void NodeTableModel::showStateCells() {
    if (findStatePath(m_sortColumn) != nullptr) {
        m_orderStale = true;
    }
    if (!m_order.empty() && firstStateColumn() < columnCount()) {
        Q_EMIT dataChanged(index(0, firstStateColumn()), index(rowCount() - 1, columnCount() - 1));
    }
}

void NodeTableModel::setInjectedFaults(const QHash<NodeName, QString>& faults) {
    if (faults == m_injectedFaults) {
        return;
    }
    m_injectedFaults = faults;
    if (rowCount() > 0) {
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    }
}

QVariant NodeTableModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount()) {
        return {};
    }
    if (const payload::FieldPath* path = findStatePath(section)) {
        if (role == Qt::ToolTipRole) {
            return TextFormat::toolTip(
                tr("Field “%1” of the application state").arg(formatFieldPath(*path)));
        }
        return tagHeaderData(formatFieldPath(*path), role);
    }
    return section < ColumnCount ? nodeHeaderData(section, role)
                                 : tagHeaderData(m_tagColumns[section - ColumnCount], role);
}

bool NodeTableModel::isHighlighted(int record, int column) const {
    const unsigned fields = m_highlighted.value(record) | m_fading.value(record);
    if (column < ColumnCount) {
        return (fields & nodeColumn(column).changeFlag) != 0;
    }
    return column < firstStateColumn() && (fields & NodeStore::Metadata) != 0 &&
           m_store.at(record).replacedTags.contains(
               m_tagColumns[column - ColumnCount].toStdString());
}

bool NodeTableModel::isException(const NodeRecord& node, int column) const {
    if (node.isLocal || node.isDeadOrLeft() || column >= firstStateColumn()) {
        return false;
    }
    if (column >= ColumnCount) {
        const QString& key = m_tagColumns[column - ColumnCount];
        const QString value = tagValueText(node, key);
        return !value.isEmpty() && m_tagStatistics.isException(key, value);
    }
    if (column != Build) {
        return false;
    }
    const QString build = TextFormat::escapeForDisplay(node.status.role()->version);
    return !build.isEmpty() && m_tagStatistics.commonBuild.value_or(build) != build;
}

void NodeTableModel::sort(int column, Qt::SortOrder order) {
    m_sortColumn = column >= 0 && column < columnCount() ? column : StateColumn;
    m_sortOrder = column >= 0 ? order : Qt::AscendingOrder;
    m_orderStale = false;
    setRows(sortRecords(m_order));
}

void NodeTableModel::apply(const std::vector<events::FeedRecord>& reports) {
    for (const events::FeedRecord& report : reports) {
        m_store.apply(report);
    }
    m_now = std::max(m_now, m_store.now());
    m_stateColumns.setStatus(m_store.sharedStatus());
    applyStoreChanges();
}

void NodeTableModel::reset(const events::Capabilities& capabilities) {
    clearNodes();
    m_store = NodeStore(capabilities, m_store.schema());
    if (m_sortColumn >= ColumnCount) {
        sort(StateColumn, Qt::AscendingOrder);
    }
    if (!m_tagColumns.isEmpty()) {
        beginRemoveColumns({}, ColumnCount, firstStateColumn() - 1);
        m_tagColumns.clear();
        endRemoveColumns();
    }
    updateCounts();
}

void NodeTableModel::clearNodes() {
    beginResetModel();
    m_store = NodeStore(m_store.capabilities(), m_store.schema());
    m_stateColumns.setStatus(nullptr);
    m_now = {};
    m_order.clear();
    m_rows.clear();
    m_highlighted.clear();
    m_fading.clear();
    endResetModel();
    m_scale = kDefaultScale;
    updateCounts();
}

FilterError NodeTableModel::setFilter(const QString& text) {
    m_filter = NodeFilter(text, [this](const QString& key) { return m_store.hasTag(key); });
    FilterError error = m_filter.error();
    std::vector<int> matching = matchingRecords();
    if (matching.empty() && totalCount() > 0) {
        // The user is probably still typing if the last word is the start of a field name.
        const FilterCompletion fields = completeFilter(text, NodeFilter::fields());
        if (!fields.candidates.isEmpty()) {
            error = {
                FilterText::tr("No nodes match “%1”. Filter fields that start with this text: %2")
                    .arg(text.mid(fields.from), fields.candidates.join(u", ")),
                /*isIncomplete=*/true};
            m_filter = NodeFilter();
            matching = allRecords();
        }
    }
    setRows(sortRecords(std::move(matching)));
    Q_EMIT countsChanged();
    return error;
}

FilterVocabulary NodeTableModel::filterVocabulary() const {
    return collectFilterVocabulary(m_store);
}

void NodeTableModel::fadeHighlights() {
    const ChangedCells expired = std::exchange(m_fading, std::exchange(m_highlighted, {}));
    emitHighlightsChanged(expired);
}

void NodeTableModel::addHighlights(const ChangedCells& values) {
    for (auto value = values.begin(); value != values.end(); ++value) {
        m_highlighted[value.key()] |= value.value();
    }
    if (!values.isEmpty()) {
        Q_EMIT highlightsAdded();
    }
}

void NodeTableModel::emitHighlightsChanged(const ChangedCells& cells) {
    for (auto cell = cells.begin(); cell != cells.end(); ++cell) {
        const int row = m_rows[static_cast<std::size_t>(cell.key())];
        if (row >= 0) {
            Q_EMIT dataChanged(index(row, 0), index(row, columnCount() - 1), {HighlightRole});
        }
    }
}

void NodeTableModel::tick(base::WallTime now) {
    using std::chrono::minutes;
    const base::WallTime before = std::exchange(m_now, std::max(now, m_store.now()));
    // Dead nodes move down as they age.
    if (countByState(MemberState::Dead) > 0 &&
        std::chrono::floor<minutes>(before) != std::chrono::floor<minutes>(m_now)) {
        m_orderStale = true;
    }
    const bool hasNewSamples = std::exchange(m_scaleStale, false);
    if (hasNewSamples) {
        m_scale = computeSparklineScale(m_store).value_or(m_scale);
    }
    const bool isSortedBySamples =
        m_sortColumn < ColumnCount && nodeColumn(m_sortColumn).isTimeDependent;
    if (hasNewSamples && (isSortedBySamples || !m_filter.isEmpty())) {
        m_orderStale = true;
    }
    if (m_orderStale || m_filter.isTimeDependent()) {
        m_orderStale = m_frozen;
        setRows(m_frozen ? visibleRecords(allRecords()) : sortRecords(matchingRecords()));
    }
    for (const NodeColumn& column : nodeColumns()) {
        if (column.isTimeDependent && !m_order.empty()) {
            Q_EMIT dataChanged(index(0, column.column), index(rowCount() - 1, column.column),
                               {Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole});
        }
    }
}

void NodeTableModel::setOrderFrozen(bool frozen) {
    m_frozen = frozen;
    if (!frozen && m_orderStale) {
        m_orderStale = false;
        setRows(sortRecords(m_order));
    }
}

void NodeTableModel::removeRecords(const std::vector<bool>& marked) {
    std::vector<int> target = m_order;
    std::erase_if(target, [&](int i) { return marked[static_cast<std::size_t>(i)]; });
    setRows(std::move(target));
    m_highlighted.clear();
    m_fading.clear();
    const std::vector<std::optional<int>> moved = m_store.remove(marked);
    for (int& record : m_order) {
        record = *moved[static_cast<std::size_t>(record)];
    }
    rebuildRowIndex();
    updateCounts();
}

int NodeTableModel::totalCount() const {
    return m_store.size();
}

int NodeTableModel::countByState(MemberState state) const {
    return m_stateCounts[static_cast<std::size_t>(state)];
}

const NodeRecord* NodeTableModel::record(const std::optional<NodeName>& name) const {
    return name ? m_store.find(*name) : nullptr;
}

int NodeTableModel::findRow(const std::optional<NodeName>& name) const {
    const std::optional<int> found = name ? m_store.indexOf(*name) : std::nullopt;
    return found ? m_rows[static_cast<std::size_t>(*found)] : -1;
}

NodeNames NodeTableModel::nodeNames() const {
    const std::vector<int>& ranks = m_store.nameRanks();
    NodeNames names;
    names.resize(m_store.size());
    for (int i = 0; i < m_store.size(); ++i) {
        names[ranks[static_cast<std::size_t>(i)]] = m_store.at(i).name();
    }
    return names;
}

std::vector<ReportedStateRow> NodeTableModel::reportedStates(const NodeName& name) const {
    return m_store.reportedStates(name);
}

base::Duration NodeTableModel::sparklineScale() const {
    return m_scale;
}

void NodeTableModel::applyStoreChanges() {
    const NodeStore::Changes changes = m_store.takeChanges();
    if (changes.rttsChanged) {
        m_scaleStale = true;
    }
    if (changes.touched.empty() && !changes.connectionChanged) {
        return;
    }
    m_rows.resize(static_cast<std::size_t>(m_store.size()), -1);
    m_orderStale = true;
    if (changes.statesChanged || hasVisibilityChanged(changes.touched)) {
        std::vector<int> target = visibleRecords(changes.touched);
        if (!m_frozen) {
            target = sortRecords(std::move(target));
            m_orderStale = false;
        }
        setRows(std::move(target));
    }
    addHighlights(changes.changedFields);
    emitRowsChanged(changes.touched);
    if (changes.connectionChanged && !m_order.empty()) {
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    }
    // Collect the names for nodeChanged() now. Record indexes could become invalid, because a slot
    // connected to the signals below may modify the records.
    NodeNames names;
    for (const int record : changes.touched) {
        names.append(m_store.at(record).name());
    }
    if (changes.hasPendingRemovals) {
        removeRecords(m_store.pendingRemovalMask());
    } else if (changes.statesChanged || changes.tagsChanged || changes.connectionChanged) {
        updateCounts();
    }
    for (const NodeName& name : names) {
        Q_EMIT nodeChanged(name);
    }
}

bool NodeTableModel::hasVisibilityChanged(const std::vector<int>& touched) const {
    return std::any_of(touched.begin(), touched.end(), [&](int i) {
        return matchesFilter(i) != (m_rows[static_cast<std::size_t>(i)] >= 0);
    });
}

std::vector<int> NodeTableModel::visibleRecords(const std::vector<int>& touched) const {
    std::vector<int> target;
    target.reserve(m_order.size() + touched.size());
    std::copy_if(m_order.begin(), m_order.end(), std::back_inserter(target),
                 [&](int i) { return matchesFilter(i); });
    std::copy_if(touched.begin(), touched.end(), std::back_inserter(target), [&](int i) {
        return m_rows[static_cast<std::size_t>(i)] < 0 && matchesFilter(i);
    });
    return target;
}

std::vector<int> NodeTableModel::allRecords() const {
    std::vector<int> all(static_cast<std::size_t>(m_store.size()));
    std::iota(all.begin(), all.end(), 0);
    return all;
}

std::vector<int> NodeTableModel::matchingRecords() const {
    std::vector<int> found = allRecords();
    std::erase_if(found, [this](int i) { return !matchesFilter(i); });
    return found;
}

bool NodeTableModel::matchesFilter(int record) const {
    return m_filter.matches(m_store.at(record), m_now);
}

std::vector<int> NodeTableModel::sortRecords(std::vector<int> indexes) const {
    if (findStatePath(m_sortColumn) != nullptr) {
        indexes = sortNodes(m_store, std::move(indexes), Name, Qt::AscendingOrder);
        std::ranges::stable_sort(indexes, [this](int a, int b) {
            return compareFieldCells(findStateCell(m_store.at(a), m_sortColumn),
                                     findStateCell(m_store.at(b), m_sortColumn), m_sortOrder) < 0;
        });
        return indexes;
    }
    return sortNodes(m_store, std::move(indexes), m_sortColumn, m_sortOrder,
                     m_tagColumns.value(m_sortColumn - ColumnCount), m_now);
}

void NodeTableModel::setRows(std::vector<int> target) {
    if (target == m_order) {
        return;
    }
    changeRows(
        [&] {
            m_order = std::move(target);
            rebuildRowIndex();
        },
        [this](int row) { return m_order[static_cast<std::size_t>(row)]; },
        [this](int record) { return m_rows[static_cast<std::size_t>(record)]; });
}

void NodeTableModel::rebuildRowIndex() {
    m_rows.assign(static_cast<std::size_t>(m_store.size()), -1);
    for (std::size_t row = 0; row < m_order.size(); ++row) {
        m_rows[static_cast<std::size_t>(m_order[row])] = static_cast<int>(row);
    }
}

void NodeTableModel::emitRowsChanged(const std::vector<int>& touched) {
    std::vector<int> rows;
    for (const int record : touched) {
        if (m_rows[static_cast<std::size_t>(record)] >= 0) {
            rows.push_back(m_rows[static_cast<std::size_t>(record)]);
        }
    }
    std::sort(rows.begin(), rows.end());
    for (std::size_t first = 0; first < rows.size();) {
        std::size_t last = first;
        while (last + 1 < rows.size() && rows[last + 1] == rows[last] + 1) {
            ++last;
        }
        Q_EMIT dataChanged(index(rows[first], 0), index(rows[last], columnCount() - 1));
        first = last + 1;
    }
}

void NodeTableModel::updateCounts() {
    m_stateCounts = {};
    for (int i = 0; i < m_store.size(); ++i) {
        ++m_stateCounts[static_cast<std::size_t>(m_store.at(i).state())];
    }
    updateTagColumns();
    updatePopulatedColumns();
    Q_EMIT countsChanged();
}

void NodeTableModel::updateTagColumns() {
    const TagStatistics before = std::exchange(m_tagStatistics, collectTagStatistics(m_store));
    if (before == m_tagStatistics) {
        return;
    }
    for (const QString& key : std::as_const(m_tagStatistics.keys)) {
        if (m_tagColumns.size() < TagStatistics::kMaxKeys && !m_tagColumns.contains(key)) {
            beginInsertColumns({}, firstStateColumn(), firstStateColumn());
            if (findStatePath(m_sortColumn) != nullptr) {
                ++m_sortColumn;
            }
            m_tagColumns.append(key);
            endInsertColumns();
        }
    }
    if (before.keys != m_tagStatistics.keys ||
        before.constantKeys != m_tagStatistics.constantKeys) {
        Q_EMIT columnsChanged();
    }
    if (!m_order.empty()) {
        Q_EMIT dataChanged(index(0, Build), index(rowCount() - 1, columnCount() - 1),
                           {ExceptionRole});
    }
}

void NodeTableModel::updatePopulatedColumns() {
    QSet<int> populated;
    for (const NodeColumn& column : nodeColumns()) {
        if (column.isMeasured && !capabilities().hasMeasurements) {
            continue;
        }
        bool hasData = column.hasData == nullptr;
        for (int i = 0; i < m_store.size() && !hasData; ++i) {
            hasData = column.hasData(m_store.at(i));
        }
        if (hasData) {
            populated << column.column;
        }
    }
    for (int i = 0; i < m_tagColumns.size(); ++i) {
        if (m_tagStatistics.keys.contains(m_tagColumns[i])) {
            populated << ColumnCount + i;
        }
    }
    if (populated != m_populatedColumns) {
        m_populatedColumns = populated;
        Q_EMIT columnsChanged();
    }
}

}  // namespace swimscope::gui

#include "moc_node_table_model.cpp"
