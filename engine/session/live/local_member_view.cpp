#include "engine/session/live/local_member_view.h"

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>

#include "engine/base/memory.h"
#include "engine/session/limits.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

struct SortedRow {
    std::uint64_t key = 0;
    swim::Slot row = 0;
};

/// Sorts rows by name. All names must share their first `from` bytes. Comparing the strings
/// directly would cause many cache misses, so each row gets an integer sort key instead. The key
/// packs up to seven bytes of the name, starting at `from`, and the number of bytes packed.
void sortByName(const swim::MemberTable& table, std::span<SortedRow> rows, std::size_t from) {
    constexpr std::size_t kBytes = 7;
    for (SortedRow& item : rows) {
        const std::string_view part = table.name(item.row).substr(from, kBytes);
        item.key = part.size();
        for (std::size_t i = 0; i < part.size(); ++i) {
            item.key |= std::uint64_t{static_cast<std::uint8_t>(part[i])} << 8 * (kBytes - i);
        }
    }
    const auto byKey = [](const SortedRow& a, const SortedRow& b) { return a.key < b.key; };
    if (!std::is_sorted(rows.begin(), rows.end(), byKey)) {
        std::sort(rows.begin(), rows.end(), byKey);
    }
    for (auto first = rows.begin(); first != rows.end();) {
        const auto end = std::find_if(
            first, rows.end(), [&](const SortedRow& item) { return item.key != first->key; });
        // Names are unique, so rows with equal keys must differ in later bytes.
        if (end - first > 1) {
            sortByName(table, {first, end}, from + kBytes);
        }
        first = end;
    }
}

}  // namespace

void LocalMemberView::publish(base::Instant now, apps::AppNode& appNode, ClusterMonitor& monitor) {
    syncKeys(std::as_const(appNode).node().security(), monitor);
    if (!monitor.hasLocalNode()) {
        m_lastPublished = {};
    } else if (isDue(now, std::as_const(appNode).node().table())) {
        const base::Endpoint& at = std::as_const(appNode).node().options().advertise;
        monitor.analyzer().handle(
            now, poller::PollerEvent(poller::FetchSucceeded{makeView(now, appNode, at)}));
        if (m_rows.size() > kSmallCluster) {
            // In a large cluster, recompute the cluster status immediately instead of after the
            // usual delay. This list has already been delayed because of its size, and the previous
            // status keeps the old copy of the list in memory until it is replaced.
            monitor.analyzer().evaluateIfChanged(now);
        }
    }
}

/// Even an unchanged list is republished every kLocalViewInterval, because the analyzer ignores
/// member views that are too old.
bool LocalMemberView::isDue(base::Instant now, const swim::MemberTable& table) const {
    const base::Duration delay =
        std::min(kLocalViewDelayPerRow * std::ssize(table.probeOrder()), kLocalViewInterval);
    return now - m_lastPublished >= (isUpToDate(table) ? kLocalViewInterval : delay);
}

bool LocalMemberView::isUpToDate(const swim::MemberTable& table) const {
    return m_lastChange == table.revision() && m_pools.lock() == table.pools();
}

poller::MemberViewRef LocalMemberView::makeView(base::Instant now, apps::AppNode& appNode,
                                                const base::Endpoint& target) {
    m_lastPublished = now;
    auto view = std::make_shared<poller::MemberView>();
    view->observer = std::as_const(appNode).node().options().name;
    view->address = target;
    view->requestedAt = view->receivedAt = now;
    // Set the view's encryption flag as if the list had been fetched over the network.
    const wire::Security& security = std::as_const(appNode).node().security();
    view->encrypted = security.encryptionEnabled() && security.verifyOutgoing;
    view->userState = appNode.protocol().localState(/*join=*/false);
    const swim::MemberTable& table = std::as_const(appNode).node().table();
    if (!isUpToDate(table)) {
        m_rows = makeRows(table);
        m_pools = table.pools();
        m_lastChange = table.revision();
    }
    view->rows = m_rows;
    return view;
}

poller::ViewRows LocalMemberView::makeRows(const swim::MemberTable& table) {
    updateOrder(table);
    // Visit the rows and their identities in memory order for cache locality.
    std::vector<std::uint32_t> positions(table.pools()->identities.nameIdLimit());
    for (std::uint32_t position = 0; position < m_order.size(); ++position) {
        positions[m_order[position]] = position;
    }
    std::vector<poller::ViewRow> rows;
    base::reserveAndPrefault(rows, m_order.size());
    rows.resize(m_order.size());
    table.forEach([&](swim::Slot row) {
        rows[positions[row]] = {table.identityRef(row), table.incarnation(row), table.state(row)};
    });
    return rows;
}

void LocalMemberView::updateOrder(const swim::MemberTable& table) {
    // Keep only the slots that still contain the same member. The slot of a reaped member may have
    // been reused for another member.
    std::size_t count = 0;
    for (std::size_t i = 0; i < m_order.size(); ++i) {
        const swim::Slot row = m_order[i];
        const poller::ViewRow& previous = m_rows[i];
        if (table.contains(row) &&
            (table.identityRef(row) == previous.identity || table.name(row) == previous.name())) {
            m_order[count++] = row;
        }
    }
    m_order.resize(count);
    if (count == table.size()) {
        return;
    }
    std::vector<bool> listed(table.pools()->identities.nameIdLimit());
    for (const swim::Slot row : m_order) {
        listed[row] = true;
    }
    std::vector<SortedRow> added;
    added.reserve(table.size() - count);
    table.forEach([&](swim::Slot row) {
        if (!listed[row]) {
            added.push_back({0, row});
        }
    });
    sortByName(table, added, 0);
    m_order.reserve(table.size());
    for (const SortedRow& item : added) {
        m_order.push_back(item.row);
    }
    const auto byName = [&table](swim::Slot a, swim::Slot b) {
        return table.name(a) < table.name(b);
    };
    const auto fresh = m_order.begin() + static_cast<std::ptrdiff_t>(count);
    std::inplace_merge(m_order.begin(), fresh, m_order.end(), byName);
}

void LocalMemberView::syncKeys(const wire::Security& security, ClusterMonitor& monitor) {
    std::vector<base::Bytes> keys = security.keyring.keys();
    const std::pair verifies(security.verifyIncoming, security.verifyOutgoing);
    if (keys == m_keys && verifies == m_verifyFlags) {
        return;
    }
    auto changed = makeSecurity(keys, security.label);
    if (changed) {
        changed->skipInboundLabelCheck = security.skipInboundLabelCheck;
        changed->protocolVersion = security.protocolVersion;
        std::tie(changed->verifyIncoming, changed->verifyOutgoing) = verifies;
        monitor.setSecurity(*std::move(changed));
    }
    m_keys = std::move(keys);
    m_verifyFlags = verifies;
}

}  // namespace swimscope::session
