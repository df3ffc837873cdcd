#include "engine/monitor/session/live/join/local_member_view.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session {

namespace {

base::Duration findPublicationSpacing(const swim::MemberTable& table) {
    return std::min(kLocalViewSpacingPerRow * std::ssize(table.probeOrder()), kLocalViewInterval);
}

}  // namespace

void LocalMemberView::handleChange(base::Instant now, const swim::MemberTable& table) {
    if (!m_deadline) {
        m_deadline =
            std::max(now + kEvaluateDelay, m_lastPublished + findPublicationSpacing(table));
    }
}

void LocalMemberView::publish(base::Instant now, app_protocols::AppNode& appNode,
                              ClusterMonitor& monitor) {
    if (!monitor.hasLocalNode()) {
        m_lastPublished = {};
        m_deadline.reset();
    } else if (isDue(now, std::as_const(appNode).node().table())) {
        const base::Endpoint& at = std::as_const(appNode).node().options().advertise;
        const poller::MemberViewRef view = monitor.renumberKey(makeView(now, appNode, at));
        monitor.analyzer().handle(now, poller::PollerEvent(poller::FetchSucceeded{view}));
        // The analyzer's own delay grows to seconds in a large cluster.
        if (m_deadline) {
            m_deadline.reset();
            monitor.analyzer().evaluateIfChanged(now);
        }
    }
}

/// Even an unchanged list is republished every kLocalViewInterval, because the analyzer ignores
/// member views that are too old.
bool LocalMemberView::isDue(base::Instant now, const swim::MemberTable& table) const {
    if (m_deadline) {
        return now >= *m_deadline;
    }
    return now - m_lastPublished >=
           (isUpToDate(table) ? kLocalViewInterval : findPublicationSpacing(table));
}

bool LocalMemberView::isUpToDate(const swim::MemberTable& table) const {
    return m_lastChange == table.revision() && m_pools.lock() == table.pools();
}

poller::MemberViewRef LocalMemberView::makeView(base::Instant now, app_protocols::AppNode& appNode,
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
    std::vector<poller::ViewRow> rows;
    rows.reserve(m_order.size());
    for (const swim::Slot row : m_order) {
        rows.push_back({table.identityRef(row), table.incarnation(row), table.state(row)});
    }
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
    table.forEach([&](swim::Slot row) {
        if (!listed[row]) {
            m_order.push_back(row);
        }
    });
    const auto byName = [&table](swim::Slot a, swim::Slot b) {
        return table.name(a) < table.name(b);
    };
    const auto fresh = m_order.begin() + static_cast<std::ptrdiff_t>(count);
    std::sort(fresh, m_order.end(), byName);
    std::inplace_merge(m_order.begin(), fresh, m_order.end(), byName);
}

}  // namespace swimscope::session
