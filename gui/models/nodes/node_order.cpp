#include "gui/models/nodes/node_order.h"

#include <algorithm>
#include <limits>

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

qsizetype digitRunLength(QStringView text, qsizetype from) {
    qsizetype end = from;
    while (end < text.size() && text[end].isDigit()) {
        ++end;
    }
    return end - from;
}

int compareDigits(QStringView a, QStringView b) {
    while (a.size() > 1 && a.front() == QLatin1Char('0')) {
        a = a.mid(1);
    }
    while (b.size() > 1 && b.front() == QLatin1Char('0')) {
        b = b.mid(1);
    }
    return a.size() != b.size() ? static_cast<int>(a.size() - b.size()) : a.compare(b);
}

}  // namespace

int compareNatural(QStringView a, QStringView b) {
    qsizetype i = 0;
    qsizetype j = 0;
    while (i < a.size() && j < b.size()) {
        const qsizetype digitsA = digitRunLength(a, i);
        const qsizetype digitsB = digitRunLength(b, j);
        int order = 0;
        if (digitsA > 0 && digitsB > 0) {
            order = compareDigits(a.mid(i, digitsA), b.mid(j, digitsB));
        } else {
            order = a.mid(i, 1).compare(b.mid(j, 1), Qt::CaseInsensitive);
        }
        if (order != 0) {
            return order;
        }
        i += std::max<qsizetype>(digitsA, 1);
        j += std::max<qsizetype>(digitsB, 1);
    }
    const qsizetype restA = a.size() - i;
    const qsizetype restB = b.size() - j;
    // The shorter name sorts first. If the names differ only in case or leading zeros, compare them
    // exactly to get a deterministic order.
    return restA != restB ? static_cast<int>(restA - restB) : a.compare(b);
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
                           Qt::SortOrder order, const QString& tag) {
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
            number = spec.number(record, /*now=*/0).value_or(std::numeric_limits<double>::max());
        }
        keys.push_back({number, rank, index});
        if (byText) {
            texts[static_cast<std::size_t>(index)] =
                byTag ? tagValueText(record, tag) : spec.text(record, /*now=*/0);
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
