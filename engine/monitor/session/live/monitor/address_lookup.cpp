#include "engine/monitor/session/live/monitor/address_lookup.h"

#include <variant>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

std::optional<poller::SendAppQuery> AddressLookup::makeQuery(const std::string& node,
                                                             const diagnosis::ClusterStatus& status,
                                                             const base::Endpoint& replyTo) {
    auto query = makeStatusQuery(node, status, replyTo);
    if (query) {
        if (m_pending.size() >= kMaxLookups) {
            m_pending.clear();
        }
        m_pending.insert(node);
    }
    return query;
}

std::optional<poller::SendAppQuery> AddressLookup::makeStatusQuery(
    const std::string& node, const diagnosis::ClusterStatus& status,
    const base::Endpoint& replyTo) {
    const diagnosis::ViewMatrix& matrix = status.matrix;
    const std::size_t count = matrix.observers().size();
    ++m_lastId;
    for (std::size_t i = 0, decoded = 0; i < count && decoded < kMaxLookupAgents; ++i) {
        const std::size_t column = (m_lastId + i) % count;
        const poller::MemberView& view = *matrix.view(column);
        const diagnosis::MemberStatus* agent = status.find(view.observer);
        const bool isSwimscope = agent && agent->runsSwimscope();
        // An agent ignores a query about itself.
        if (!matrix.isResponding(column) || view.observer == node || isSwimscope) {
            continue;
        }
        ++decoded;
        const diagnosis::Product& product = diagnosis::knownProducts().findProduct(view.state);
        if (const auto clock =
                view.state ? product.findLookupClock(*view.state, node) : std::nullopt) {
            return poller::SendAppQuery{
                view.address, app_protocols::encodeAddressQuery(node, *clock, m_lastId, replyTo),
                static_cast<std::uint8_t>(app_protocols::SerfType::QueryResponse)};
        }
    }
    return std::nullopt;
}

std::optional<poller::AddFormerMember> AddressLookup::handleResponse(
    const app_protocols::SerfMemberAddress& member) {
    if (m_pending.erase(member.name) == 0) {
        return std::nullopt;
    }
    return poller::AddFormerMember{member.name, member.address};
}

}  // namespace swimscope::session
