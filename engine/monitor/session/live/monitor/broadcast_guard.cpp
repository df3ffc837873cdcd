#include "engine/monitor/session/live/monitor/broadcast_guard.h"

#include <algorithm>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::session {

namespace {

bool isKnownProduct(const diagnosis::Product& product) {
    return &product != &diagnosis::knownProducts().plain();
}

bool isProductNamed(const LiveSettings& settings) {
    const bool hasAgentConfig =
        settings.agent.location != diagnosis::ConfiguredAgent::Location::None;
    return hasAgentConfig || isKnownProduct(diagnosis::knownProducts().find(settings.app));
}

/// A dead node counts too, because it may still run.
bool listsOnlySwimscopeNodes(const poller::MemberView& view) {
    return std::all_of(view.rows.begin(), view.rows.end(), [](const poller::ViewRow& row) {
        return app_protocols::isSwimscope(*row.identity);
    });
}

}  // namespace

bool relaysBroadcasts(const poller::MemberView& view) {
    const diagnosis::ProductList& products = diagnosis::knownProducts();
    return isKnownProduct(products.findProduct(products.detectState(view))) ||
           listsOnlySwimscopeNodes(view);
}

BroadcastGuard::BroadcastGuard(const LiveSettings& settings)
    : m_settings(settings), m_isRelaying(isProductNamed(settings)) {}

void BroadcastGuard::handleView(const poller::MemberView& view, const diagnosis::Product& product) {
    m_hasOnlySwimscopeNodes = m_hasOnlySwimscopeNodes && listsOnlySwimscopeNodes(view);
    m_isRelaying = isKnownProduct(product) || m_hasOnlySwimscopeNodes;
}

bool BroadcastGuard::allowsUdpAnywhere() const {
    return m_settings.alwaysPing || isProductNamed(m_settings);
}

}  // namespace swimscope::session
