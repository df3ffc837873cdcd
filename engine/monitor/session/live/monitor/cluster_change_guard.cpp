#include "engine/monitor/session/live/monitor/cluster_change_guard.h"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::session {

void ClusterChangeGuard::start() {
    if (!m_config.settings.autoStart) {
        return;
    }
    m_poller.poller().restrictToOneCluster(
        {.isEntered =
             [this](const base::Endpoint& address) {
                 return m_poller.isAddressOf(m_config.pollSeeds, address) ||
                        m_poller.isAddressOf(m_joinSeeds, address);
             },
         .isInApplicationState =
             [this](const poller::MemberView& view) { return isInApplicationState(view); },
         .isSwimscopeNode =
             [](const poller::ViewRow& row) { return app_protocols::isSwimscope(*row.identity); }});
}

/// Serf keeps the name of a failed agent for a day. After a partition from before the session, that
/// name is all that connects the groups.
bool ClusterChangeGuard::isInApplicationState(const poller::MemberView& view) const {
    const auto isFailedAgent = [this](const poller::ViewRow& row) {
        const diagnosis::MemberStatus* member = m_analyzer.status().find(row.name());
        if (member == nullptr || member->serfStatus() != diagnosis::SerfStatus::Failed) {
            return false;
        }
        const base::Endpoint address = member->address();
        return address.ip.empty() || address.isSameAddress(row.identity->address());
    };
    return std::ranges::any_of(view.rows, isFailedAgent) || m_analyzer.isRegisteredInstance(view);
}

void ClusterChangeGuard::handle(const poller::BoundaryEvent& event) {
    using Severity = events::SessionNotice::Severity;
    const std::string address = event.view->address.toString();
    if (event.kind == poller::BoundaryEvent::Kind::Foreign) {
        m_outbox.notify(event.hasLeft ? Severity::Info : Severity::Warning,
                        base::phrase("{0}, the last address of {1}, now belongs to another "
                                     "cluster. Swimscope ignores the nodes of that cluster.",
                                     address, event.node));
    } else if (!m_unapproved) {
        m_unapproved = event.view->address;
        m_outbox.notify(Severity::Warning,
                        base::phrase("The node at {0} lists none of its former peers. Swimscope "
                                     "now shows the nodes that it lists, which may be another "
                                     "cluster, and asks before it sends a message.",
                                     address));
    }
}

base::Status ClusterChangeGuard::checkSend() const {
    if (!m_unapproved) {
        return {};
    }
    return base::Error{base::phrase("approval is required, because the node at {0} lists none of "
                                    "its former peers and may belong to another cluster",
                                    m_unapproved->toString()),
                       base::ErrorCode::Rejected};
}

bool ClusterChangeGuard::approve() {
    return std::exchange(m_unapproved, std::nullopt).has_value();
}

}  // namespace swimscope::session
