#include "gui/models/node_table_model.h"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <utility>

#include "gui/models/node_columns.h"
#include "gui/models/node_digest.h"
#include "gui/models/node_order.h"

namespace swimscope::gui {

NodeTableModel::NodeTableModel(QObject* parent) : QAbstractTableModel(parent) {}

int NodeTableModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_order.size());
}

int NodeTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant NodeTableModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const NodeRecord& shown = m_store.at(m_order[static_cast<std::size_t>(index.row())]);
    if (role == FreshRole) {
        const int record = m_order[static_cast<std::size_t>(index.row())];
        return ((m_fresh.value(record) | m_fading.value(record)) &
                nodeColumn(index.column()).value) != 0;
    }
    if (role == RecordRole) {
        return QVariant::fromValue(static_cast<void*>(const_cast<NodeRecord*>(&shown)));
    }
    return nodeCell(shown, index.column(), role, m_now);
}

QVariant NodeTableModel::headerData(int section, Qt::Orientation orientation, int role) const {
    return orientation == Qt::Horizontal && section >= 0 && section < ColumnCount
               ? nodeHeader(section, role)
               : QVariant();
}

void NodeTableModel::sort(int column, Qt::SortOrder order) {
    m_sortColumn = column >= 0 && column < ColumnCount ? column : StateColumn;
    m_sortOrder = column >= 0 ? order : Qt::AscendingOrder;
    m_orderStale = false;
    arrange(sorted(m_order));
}

void NodeTableModel::apply(const std::vector<observe::Report>& reports) {
    for (const observe::Report& report : reports) {
        m_store.apply(report);
    }
    m_now = m_lab ? clock() : std::max(m_now, m_store.now());
    flush();
}

void NodeTableModel::clear() {
    beginResetModel();
    m_store.clear();
    m_lab.reset();
    m_order.clear();
    m_rows.clear();
    m_fresh.clear();
    m_fading.clear();
    endResetModel();
    m_scale = 1;
    recount();
    Q_EMIT countsChanged();
}

QString NodeTableModel::setFilter(const QString& text) {
    NodeFilter::Parsed parsed = NodeFilter::parse(text);
    m_filterIncomplete = parsed.incomplete;
    if (!parsed.error.isEmpty()) {
        return parsed.error;
    }
    if (QString hint = fieldHint(m_store, text, parsed.filter); !hint.isEmpty()) {
        m_filterIncomplete = true;
        return hint;
    }
    m_filter = std::move(parsed.filter);
    m_filterText = text;
    arrange(sorted(matching()));
    Q_EMIT countsChanged();
    return {};
}

QString NodeTableModel::filterText() const {
    return m_filterText;
}

FilterVocabulary NodeTableModel::vocabulary() const {
    return vocabularyOf(m_store);
}

void NodeTableModel::cool() {
    const ChangedCells cooled = std::exchange(m_fading, std::exchange(m_fresh, {}));
    announceCells(cooled);
}

void NodeTableModel::warm(const ChangedCells& values) {
    for (auto value = values.begin(); value != values.end(); ++value) {
        m_fresh[value.key()] |= value.value();
    }
    if (!values.isEmpty()) {
        Q_EMIT warmed();
    }
}

void NodeTableModel::announceCells(const ChangedCells& cells) {
    for (auto cell = cells.begin(); cell != cells.end(); ++cell) {
        const int row = m_rows[static_cast<std::size_t>(cell.key())];
        if (row >= 0) {
            Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1), {FreshRole});
        }
    }
}

void NodeTableModel::standAt(base::Instant instant) {
    m_lab = m_store.wallOf(instant);
}

QString NodeTableModel::silentViewpoint() const {
    return m_lab && totalCount() == 0 ? m_store.self() : QString();
}

qint64 NodeTableModel::clock() const {
    return m_lab.value_or(m_now);
}

void NodeTableModel::tick(qint64 now) {
    m_now = m_lab ? clock() : std::max(now, m_store.now());
    if (std::exchange(m_scaleStale, false)) {
        m_scale = sparklineScaleOf(m_store).value_or(m_scale);
    }
    if (m_orderStale && !m_frozen) {
        m_orderStale = false;
        arrange(sorted(m_order));
    }
    if (m_filter.ages()) {
        // Whoever was not heard for some time comes to match, or does not any more.
        arrange(m_frozen ? stillWanted(everybody()) : sorted(matching()));
    }
    if (!m_order.empty()) {
        // The two that age stand side by side; nothing else is painted again.
        const int last = rowCount() - 1;
        Q_EMIT dataChanged(index(0, StateFor), index(last, LastHeard),
                           {Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole});
    }
}

void NodeTableModel::setOrderFrozen(bool frozen) {
    m_frozen = frozen;
    if (!frozen && m_orderStale) {
        m_orderStale = false;
        arrange(sorted(m_order));
    }
}

void NodeTableModel::remove(const std::vector<bool>& goes) {
    std::vector<int> wanted = m_order;
    std::erase_if(wanted, [&](int i) { return goes[static_cast<std::size_t>(i)]; });
    arrange(std::move(wanted));
    m_fresh.clear();
    m_fading.clear();
    const std::vector<int> moved = m_store.remove(goes);
    for (int& record : m_order) {
        record = moved[static_cast<std::size_t>(record)];
    }
    renumber();
    recount();
    Q_EMIT countsChanged();
}

int NodeTableModel::totalCount() const {
    return m_store.size();
}

int NodeTableModel::countOf(MemberState state) const {
    return m_counts.states[static_cast<std::size_t>(state)];
}

const NodeRecord* NodeTableModel::record(const QString& name) const {
    const int found = m_store.find(name);
    return found < 0 ? nullptr : &m_store.at(found);
}

int NodeTableModel::rowOf(const QString& name) const {
    const int found = m_store.find(name);
    return found < 0 ? -1 : m_rows[static_cast<std::size_t>(found)];
}

QStringList NodeTableModel::nodeNames() const {
    const std::vector<int>& ranks = m_store.nameRanks();
    QStringList names;
    names.resize(m_store.size());
    for (int i = 0; i < m_store.size(); ++i) {
        names[ranks[static_cast<std::size_t>(i)]] = m_store.at(i).name;
    }
    return names;
}

std::vector<WhoSays> NodeTableModel::whoSays(const QString& name) const {
    return m_store.whoSays(name);
}

double NodeTableModel::sparklineScale() const {
    return m_scale;
}

void NodeTableModel::flush() {
    const NodeStore::Changes changes = m_store.takeChanges();
    if (changes.touched.empty() && !changes.blind) {
        return;
    }
    m_rows.resize(static_cast<std::size_t>(m_store.size()), -1);
    m_orderStale = true;
    m_scaleStale = m_scaleStale || changes.rtts;
    if (changes.states || visibilityChanged(changes.touched)) {
        std::vector<int> wanted = stillWanted(changes.touched);
        if (!m_frozen) {
            wanted = sorted(std::move(wanted));
            m_orderStale = false;
        }
        arrange(std::move(wanted));
    }
    warm(changes.values);
    announceRows(changes.touched);
    if (changes.blind && !m_order.empty()) {
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    }
    // By name, because a slot may lead to another change of the records.
    QStringList names;
    for (const int record : changes.touched) {
        names.append(m_store.at(record).name);
    }
    if (changes.gone) {
        remove(m_store.gone());
    } else if (changes.states || changes.blind) {
        recount();
        Q_EMIT countsChanged();
    }
    // Peers of a lab invent names for nothing, and what is left of them must not pile up. A quarter
    // goes at once, or every further one would walk the whole table.
    if (m_counts.forgotten > kMaxForgotten && !m_store.concludes()) {
        remove(m_store.oldestForgotten(m_counts.forgotten - kMaxForgotten * 3 / 4));
    }
    for (const QString& name : names) {
        Q_EMIT nodeChanged(name);
    }
}

bool NodeTableModel::visibilityChanged(const std::vector<int>& touched) const {
    return std::any_of(touched.begin(), touched.end(), [&](int i) {
        return wants(i) != (m_rows[static_cast<std::size_t>(i)] >= 0);
    });
}

std::vector<int> NodeTableModel::stillWanted(const std::vector<int>& touched) const {
    std::vector<int> wanted;
    wanted.reserve(m_order.size() + touched.size());
    std::copy_if(m_order.begin(), m_order.end(), std::back_inserter(wanted),
                 [&](int i) { return wants(i); });
    std::copy_if(touched.begin(), touched.end(), std::back_inserter(wanted),
                 [&](int i) { return m_rows[static_cast<std::size_t>(i)] < 0 && wants(i); });
    return wanted;
}

std::vector<int> NodeTableModel::everybody() const {
    std::vector<int> all(static_cast<std::size_t>(m_store.size()));
    std::iota(all.begin(), all.end(), 0);
    return all;
}

std::vector<int> NodeTableModel::matching() const {
    std::vector<int> found = everybody();
    std::erase_if(found, [this](int i) { return !wants(i); });
    return found;
}

bool NodeTableModel::wants(int record) const {
    return m_filter.matches(m_store.at(record), m_now);
}

std::vector<int> NodeTableModel::sorted(std::vector<int> indexes) const {
    return sortedNodes(m_store, std::move(indexes), m_sortColumn, m_sortOrder);
}

void NodeTableModel::recount() {
    m_counts = {};
    for (int i = 0; i < m_store.size(); ++i) {
        const NodeRecord& record = m_store.at(i);
        ++m_counts.states[static_cast<std::size_t>(record.state())];
        m_counts.forgotten += record.forgottenSince ? 1 : 0;
        if (record.told &&
            (record.told->role()->product == "Consul" || record.told->role()->product == "Nomad")) {
            m_counts.told << Type << Build << Datacenter;
            if (!record.told->role()->segment.empty()) {
                m_counts.told << Segment;
            }
        }
    }
}

}  // namespace swimscope::gui

#include "moc_node_table_model.cpp"
