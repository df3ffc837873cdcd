#include "gui/models/nodes/node_order.h"

#include <algorithm>
#include <limits>

#include "engine/common/base/natural_order.h"
#include "gui/models/nodes/node_columns.h"
#include "gui/models/nodes/node_text.h"

namespace swimscope::gui {

namespace {

/// Precomputed sort key of a row. It is kept small because sorting moves it often.
struct NodeSortKey {
    double number = 0;
    /// Position of the node's name in natural order.
    int rank = 0;
    int index = 0;
};

}  // namespace

int compareNatural(QStringView a, QStringView b) {
    return base::compareNatural(std::u16string_view(a.utf16(), static_cast<std::size_t>(a.size())),
                                std::u16string_view(b.utf16(), static_cast<std::size_t>(b.size())));
}

int stateRank(MemberState state) {
    switch (state) {
        case MemberState::Suspect:
            return 0;
        case MemberState::Dead:
            return 1;
        case MemberState::Disputed:
            return 2;
        case MemberState::Unknown:
            return 3;
        case MemberState::Alive:
            return 4;
        // Nodes that left gracefully need no attention, so they sort last.
        case MemberState::Left:
            break;
    }
    return 5;
}

std::vector<int> sortNodes(const NodeStore& store, std::vector<int> indexes, int column,
                           Qt::SortOrder order, const QString& tag, base::WallTime now) {
    const bool descending = order == Qt::DescendingOrder;
    const bool byTag = column >= NodeTableModel::ColumnCount;
    const NodeColumn& spec = nodeColumn(byTag ? NodeTableModel::Tags : column);
    const bool byName = column == NodeTableModel::Name;
    const bool byText = !byName && spec.sortKey == nullptr && spec.number == nullptr;
    const std::vector<int>& ranks = store.nameRanks();
    std::vector<NodeSortKey> keys;
    std::vector<QString> texts(byText ? static_cast<std::size_t>(store.size()) : 0);
    keys.reserve(indexes.size());
    for (const int index : indexes) {
        const NodeRecord& record = store.at(index);
        const int rank = ranks[static_cast<std::size_t>(index)];
        double number = byName ? rank : 0;
        if (spec.sortKey != nullptr) {
            number = spec.sortKey(record);
        } else if (spec.number != nullptr) {
            number = spec.number(record, /*now=*/{}).value_or(std::numeric_limits<double>::max());
        }
        if (column == NodeTableModel::StateColumn && record.hasUnacknowledgedAlarm) {
            number = std::min(number, stateRank(MemberState::Alive) - 0.5);
        } else if (column == NodeTableModel::StateColumn && record.isLongGone(now)) {
            number += static_cast<double>(kMemberStates.size());
        }
        keys.push_back({number, rank, index});
        if (byText) {
            texts[static_cast<std::size_t>(index)] =
                byTag ? tagValueText(record, tag) : spec.text(record, /*now=*/{});
        }
    }
    std::sort(keys.begin(), keys.end(), [&](const NodeSortKey& a, const NodeSortKey& b) {
        if (a.number != b.number) {
            return descending ? a.number > b.number : a.number < b.number;
        }
        if (byText) {
            const int text = compareNatural(texts[static_cast<std::size_t>(a.index)],
                                            texts[static_cast<std::size_t>(b.index)]);
            if (text != 0) {
                return descending ? text > 0 : text < 0;
            }
        }
        return a.rank < b.rank;
    });
    std::transform(keys.begin(), keys.end(), indexes.begin(),
                   [](const NodeSortKey& key) { return key.index; });
    return indexes;
}

}  // namespace swimscope::gui
