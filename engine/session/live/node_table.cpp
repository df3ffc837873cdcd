#include "engine/session/live/node_table.h"

#include <algorithm>
#include <span>
#include <tuple>
#include <utility>

#include "engine/base/memory.h"
#include "engine/session/limits.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

watch::Belief beliefOf(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return watch::Belief::Alive;
        case swim::State::Suspect:
            return watch::Belief::Suspect;
        case swim::State::Left:
            return watch::Belief::Left;
        case swim::State::Dead:
            break;
    }
    return watch::Belief::Dead;
}

struct SortedRow {
    std::uint64_t key = 0;
    swim::Slot row = 0;
};

/// For names that agree in their first `from` bytes. Names lie far apart in memory, so seven bytes
/// of each are fetched at a time, and are compared as a number that ends with how many there were.
void sortByName(const swim::MemberTable& table, std::span<SortedRow> rows, std::size_t from) {
    constexpr std::size_t kBytes = 7;
    for (SortedRow& one : rows) {
        const std::string_view part = table.name(one.row).substr(from, kBytes);
        one.key = part.size();
        for (std::size_t i = 0; i < part.size(); ++i) {
            one.key |= std::uint64_t{static_cast<std::uint8_t>(part[i])} << 8 * (kBytes - i);
        }
    }
    const auto byKey = [](const SortedRow& a, const SortedRow& b) { return a.key < b.key; };
    if (!std::is_sorted(rows.begin(), rows.end(), byKey)) {
        std::sort(rows.begin(), rows.end(), byKey);
    }
    for (auto first = rows.begin(); first != rows.end();) {
        const auto end = std::find_if(first, rows.end(),
                                      [&](const SortedRow& one) { return one.key != first->key; });
        // No two have one name, so equal keys are whole ones.
        if (end - first > 1) {
            sortByName(table, {first, end}, from + kBytes);
        }
        first = end;
    }
}

}  // namespace

void NodeTable::look(base::Instant now, dialect::DialectNode& dialectNode, ClusterWatch& watch) {
    followKeys(std::as_const(dialectNode).node().security(), watch);
    if (!watch.hasNode()) {
        m_toldAt = {};
    } else if (due(now, std::as_const(dialectNode).node().table())) {
        const base::Endpoint& at = std::as_const(dialectNode).node().options().advertise;
        watch.record().hear(now, watch::Event(watch::Answered{read(now, dialectNode, at)}));
        if (m_rows.size() > kSmallCluster) {
            // It has had its pause, and until it is judged the last status holds a second table.
            watch.record().judgeNews();
        }
    }
}

/// Told again in the rhythm of the rounds, since only the present counts.
bool NodeTable::due(base::Instant now, const swim::MemberTable& table) const {
    const base::Duration rest =
        std::min(kOwnTablePause * std::ssize(table.order()), kOwnTableInterval);
    return now - m_toldAt >= (isTold(table) ? kOwnTableInterval : rest);
}

bool NodeTable::isTold(const swim::MemberTable& table) const {
    return m_lastChange == table.lastChange() && m_pools.lock() == table.pools();
}

watch::ViewRef NodeTable::read(base::Instant now, dialect::DialectNode& dialectNode,
                               const base::Endpoint& asked) {
    m_toldAt = now;
    auto view = std::make_shared<watch::View>();
    view->observer = std::as_const(dialectNode).node().options().name;
    view->asked = asked;
    view->askedAt = view->answeredAt = now;
    // As the others read it: sealed with our first key.
    const wire::Security& security = std::as_const(dialectNode).node().security();
    view->encrypted = security.encryptionEnabled() && security.verifyOutgoing;
    view->userState = dialectNode.dialect().localState(/*join=*/false);
    const swim::MemberTable& table = std::as_const(dialectNode).node().table();
    if (!isTold(table)) {
        m_rows = rowsOf(table);
        m_pools = table.pools();
        m_lastChange = table.lastChange();
    }
    view->rows = m_rows;
    return view;
}

watch::Rows NodeTable::rowsOf(const swim::MemberTable& table) {
    follow(table);
    // The node's rows are read as they lie in memory, and so are their identities.
    std::vector<std::uint32_t> places(table.pools()->identities.nameLimit());
    for (std::uint32_t place = 0; place < m_order.size(); ++place) {
        places[m_order[place]] = place;
    }
    std::vector<watch::Row> rows;
    base::reserveToFill(rows, m_order.size());
    rows.resize(m_order.size());
    table.forEach([&](swim::Slot row) {
        rows[places[row]] = {table.identityRef(row), table.incarnation(row),
                             beliefOf(table.state(row))};
    });
    return rows;
}

void NodeTable::follow(const swim::MemberTable& table) {
    // The row of somebody who was forgotten may be another one's by now.
    std::size_t kept = 0;
    for (std::size_t i = 0; i < m_order.size(); ++i) {
        const swim::Slot row = m_order[i];
        const watch::Row& told = m_rows[i];
        if (table.holds(row) &&
            (table.identityRef(row) == told.identity || table.name(row) == told.name())) {
            m_order[kept++] = row;
        }
    }
    m_order.resize(kept);
    if (kept == table.size()) {
        return;
    }
    std::vector<bool> listed(table.pools()->identities.nameLimit());
    for (const swim::Slot row : m_order) {
        listed[row] = true;
    }
    std::vector<SortedRow> added;
    added.reserve(table.size() - kept);
    table.forEach([&](swim::Slot row) {
        if (!listed[row]) {
            added.push_back({0, row});
        }
    });
    sortByName(table, added, 0);
    m_order.reserve(table.size());
    for (const SortedRow& one : added) {
        m_order.push_back(one.row);
    }
    const auto byName = [&table](swim::Slot a, swim::Slot b) {
        return table.name(a) < table.name(b);
    };
    const auto fresh = m_order.begin() + static_cast<std::ptrdiff_t>(kept);
    std::inplace_merge(m_order.begin(), fresh, m_order.end(), byName);
}

void NodeTable::followKeys(const wire::Security& security, ClusterWatch& watch) {
    std::vector<base::Bytes> keys = security.keyring.keys();
    const std::pair verifies(security.verifyIncoming, security.verifyOutgoing);
    if (keys == m_keys && verifies == m_verifies) {
        return;
    }
    auto changed = makeSecurity(keys, security.label);
    if (changed) {
        changed->skipInboundLabelCheck = security.skipInboundLabelCheck;
        changed->protocolVersion = security.protocolVersion;
        std::tie(changed->verifyIncoming, changed->verifyOutgoing) = verifies;
        watch.setSecurity(*std::move(changed));
    }
    m_keys = std::move(keys);
    m_verifies = verifies;
}

}  // namespace swimscope::session
