#include "gui/models/member_views/member_views_snapshot.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <string_view>
#include <tuple>
#include <utility>

#include "engine/common/base/natural_order.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

/// Coarse state used to compare observers. Dead, left and reaped entries all count as Down.
enum class Liveness : std::size_t { Alive, Suspect, Down };
/// Number of observers for each Liveness value.
using LivenessCounts = std::array<std::uint32_t, 3>;

Liveness toLiveness(const poller::ViewRow* row) {
    if (row == nullptr || row->state == wire::NodeState::Dead ||
        row->state == wire::NodeState::Left) {
        return Liveness::Down;
    }
    return row->state == wire::NodeState::Suspect ? Liveness::Suspect : Liveness::Alive;
}

LivenessCounts countLiveness(const diagnosis::ViewMatrix& matrix, std::size_t member) {
    const diagnosis::Tally tally = matrix.tally(member);
    LivenessCounts counts{tally.alive, tally.suspect, tally.dead + tally.left + tally.absent};
    const auto selfIndex = matrix.findObserver(matrix.members()[member]);
    if (selfIndex && matrix.isResponding(*selfIndex)) {
        ++counts[static_cast<std::size_t>(toLiveness(matrix.row(member, *selfIndex)))];
    }
    return counts;
}

/// A node whose state or metadata differs between observers.
struct DisputedNode {
    std::size_t member;
    Liveness majority;
};

std::vector<DisputedNode> findDisputedNodes(const MemberViewsSnapshot& snapshot) {
    const diagnosis::ViewMatrix& matrix = snapshot.matrix();
    std::vector<DisputedNode> disputed;
    for (std::size_t member = 0; member < matrix.members().size(); ++member) {
        const LivenessCounts counts = countLiveness(matrix, member);
        const auto majority = std::max_element(counts.begin(), counts.end());
        const std::uint32_t minority =
            std::accumulate(counts.begin(), counts.end(), std::uint32_t{0}) - *majority;
        if (minority > 0 || matrix.hasMetadataConflict(member)) {
            disputed.push_back({member, static_cast<Liveness>(majority - counts.begin())});
        }
    }
    return disputed;
}

/// Returns, for each observer, the number of nodes on which it differs from the majority.
std::vector<std::size_t> countDisagreements(const diagnosis::ViewMatrix& matrix,
                                            const std::vector<DisputedNode>& disputed) {
    std::vector<std::size_t> disagreements(matrix.observers().size(), 0);
    for (std::size_t observer = 0; observer < disagreements.size(); ++observer) {
        const bool partial = matrix.view(observer)->partial;
        for (const DisputedNode& node : disputed) {
            const poller::ViewRow* row = matrix.row(node.member, observer);
            const bool isConclusive = row != nullptr || !partial;
            if (isConclusive && toLiveness(row) != node.majority) {
                ++disagreements[observer];
            }
        }
    }
    return disagreements;
}

/// Returns the partition group index of each observer. Observers in no group get the group count,
/// so they sort last.
std::vector<std::size_t> mapObserversToGroups(const MemberViews& views) {
    std::vector<std::size_t> groupIndices(views.matrix.observers().size(), views.partitions.size());
    for (std::size_t group = 0; group < views.partitions.size(); ++group) {
        for (const std::string& name : views.partitions[group]) {
            if (const auto observer = views.matrix.findObserver(name)) {
                groupIndices[*observer] = group;
            }
        }
    }
    return groupIndices;
}

/// Returns the indices of `names` in natural name order.
template <typename Names>
std::vector<std::size_t> listIndicesByName(const Names& names,
                                           const std::vector<std::size_t>& hint = {}) {
    const auto isBefore = [&names](std::size_t a, std::size_t b) {
        return base::compareNatural(names[a], names[b]) < 0;
    };
    if (hint.size() == names.size() && std::ranges::is_sorted(hint, isBefore)) {
        return hint;
    }
    std::vector<std::size_t> indices(names.size());
    std::iota(indices.begin(), indices.end(), std::size_t{0});
    std::ranges::sort(indices, isBefore);
    return indices;
}

void arrangeColumns(MemberViewsSnapshot& snapshot, const std::vector<DisputedNode>& disputed,
                    const std::vector<std::size_t>& groupIndices) {
    const diagnosis::ViewMatrix& matrix = snapshot.matrix();
    const std::vector<std::size_t> disagreements = countDisagreements(matrix, disputed);
    std::vector<std::string_view> labels;
    for (const diagnosis::ObserverKey& observer : matrix.observers()) {
        labels.push_back(observer.text());
    }
    snapshot.columns = listIndicesByName(labels);
    const auto sortKey = [&](std::size_t observer) {
        return std::tuple(groupIndices[observer], !matrix.isResponding(observer),
                          disputed.size() - disagreements[observer]);
    };
    std::stable_sort(snapshot.columns.begin(), snapshot.columns.end(),
                     [&sortKey](std::size_t a, std::size_t b) { return sortKey(a) < sortKey(b); });
    for (const std::size_t column : snapshot.columns) {
        snapshot.observerNodeIndices.push_back(
            matrix.findMember(matrix.observers()[column].text()));
    }
}

/// Builds the row order. Disputed nodes and the nodes of partition groups come first, in the order
/// in which they appear as observer columns, so that the groups form blocks on the diagonal.
void arrangeRows(MemberViewsSnapshot& snapshot, const std::vector<DisputedNode>& disputed) {
    std::vector<bool> isLeading(snapshot.matrix().members().size(), false);
    for (const DisputedNode& node : disputed) {
        isLeading[node.member] = true;
    }
    // Early in a partition, the other groups can still report a node as alive.
    for (const auto& group : snapshot.views.partitions) {
        for (const std::string& name : group) {
            if (const auto member = snapshot.matrix().findMember(name);
                member && snapshot.matrix().findObserver(name)) {
                isLeading[*member] = true;
            }
        }
    }
    std::vector<bool> pending = isLeading;
    const auto appendRow = [&](std::size_t member) {
        if (pending[member]) {
            pending[member] = false;
            snapshot.rows.push_back(member);
        }
    };
    for (const std::optional<std::size_t>& row : snapshot.observerNodeIndices) {
        if (row) {
            appendRow(*row);
        }
    }
    const std::vector<std::size_t>& members = snapshot.nodesByName;
    for (const std::size_t member : members) {
        appendRow(member);
    }
    snapshot.disputedRowCount = static_cast<int>(snapshot.rows.size());
    for (const std::size_t member : members) {
        if (!isLeading[member]) {
            snapshot.rows.push_back(member);
        }
    }
}

void computePartitionBlocks(MemberViewsSnapshot& snapshot,
                            const std::vector<std::size_t>& groupIndices) {
    snapshot.groups.resize(snapshot.views.partitions.size());
    std::vector<std::size_t> rowGroups(snapshot.matrix().members().size(), snapshot.groups.size());
    for (std::size_t i = 0; i < snapshot.columns.size(); ++i) {
        const std::size_t number = groupIndices[snapshot.columns[i]];
        if (number == snapshot.groups.size()) {
            continue;
        }
        PartitionBlock& group = snapshot.groups[number];
        if (group.columns == 0) {
            group.firstColumn = static_cast<int>(i);
        }
        ++group.columns;
        if (snapshot.observerNodeIndices[i]) {
            rowGroups[*snapshot.observerNodeIndices[i]] = number;
        }
    }
    for (int at = 0; at < snapshot.disputedRowCount; ++at) {
        const std::size_t number = rowGroups[snapshot.rows[static_cast<std::size_t>(at)]];
        if (number < snapshot.groups.size()) {
            PartitionBlock& group = snapshot.groups[number];
            if (group.rows == 0) {
                group.firstRow = at;
            }
            ++group.rows;
        }
    }
}

}  // namespace

std::shared_ptr<MemberViewsSnapshot> buildMemberViewsSnapshot(
    const diagnosis::ClusterStatusRef& status, const WallClock& clock,
    const std::vector<std::size_t>& orderHint) {
    auto snapshot = std::make_shared<MemberViewsSnapshot>();
    snapshot->views = {status->matrix, status->members, status->partitions};
    snapshot->responses = diagnosis::countResponses(*status);
    snapshot->clock = clock;
    snapshot->nodesByName = listIndicesByName(status->matrix.members(), orderHint);
    const std::vector<DisputedNode> disputed = findDisputedNodes(*snapshot);
    const std::vector<std::size_t> groupIndices = mapObserversToGroups(snapshot->views);
    arrangeColumns(*snapshot, disputed, groupIndices);
    arrangeRows(*snapshot, disputed);
    computePartitionBlocks(*snapshot, groupIndices);
    return snapshot;
}

NodeName MemberViewsSnapshot::rowName(int row) const {
    return NodeName(matrix().members()[nodeAt(row)]);
}

NodeName MemberViewsSnapshot::columnName(int column) const {
    return NodeName(matrix().observers()[observerAt(column)].text());
}

bool MemberViewsSnapshot::containsNode(const NodeName& name) const {
    return matrix().findMember(name.wireBytes()).has_value();
}

int MemberViewsSnapshot::findColumn(const NodeName& name) const {
    const auto found = matrix().findObserver(name.wireBytes());
    const auto at = found ? std::find(columns.begin(), columns.end(), *found) : columns.end();
    return at == columns.end() ? -1 : static_cast<int>(at - columns.begin());
}

diagnosis::ViewCell MemberViewsSnapshot::cell(int row, int column) const {
    return matrix().cell(nodeAt(row), observerAt(column));
}

const poller::ViewRow* MemberViewsSnapshot::entry(int row, int column) const {
    return matrix().row(nodeAt(row), observerAt(column));
}

bool MemberViewsSnapshot::isSelf(int row, int column) const {
    return observerNodeIndices[static_cast<std::size_t>(column)] == nodeAt(row);
}

bool MemberViewsSnapshot::hasEntryChanged(int row, int column) const {
    return matrix().hasEntryChanged(nodeAt(row), observerAt(column));
}

std::optional<QString> MemberViewsSnapshot::partialResponseReason(int column) const {
    const poller::MemberView& view = *matrix().view(observerAt(column));
    if (!view.partial || view.reason.empty()) {
        return std::nullopt;
    }
    return translatePhrase(view.reason);
}

base::WallTime MemberViewsSnapshot::responseTime(int column) const {
    return clock.toWallTime(matrix().view(observerAt(column))->receivedAt);
}

}  // namespace swimscope::gui
