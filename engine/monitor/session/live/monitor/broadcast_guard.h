#pragma once

#include "engine/monitor/diagnosis/product/product.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/monitor/session/settings/live_settings.h"

namespace swimscope::session {

/// Returns true if this response alone identifies a program whose nodes relay broadcasts.
bool relaysBroadcasts(const poller::MemberView& view);

/// Decides whether a session may send UDP that the user has not requested.
///
/// A node sends each broadcast only a few times, and also attaches it to acks. Any ack to the
/// poller uses up one of those times, so a program loses broadcasts unless its nodes relay them.
/// The known products and Swimscope nodes do. Performs no I/O.
class BroadcastGuard {
public:
    /// `settings` must outlive the guard.
    explicit BroadcastGuard(const LiveSettings& settings);

    /// Handles a member list of the cluster. `product` is the result of all lists so far.
    void handleView(const poller::MemberView& view, const diagnosis::Product& product);

    /// Returns true if the user has allowed UDP, or the cluster is known to relay broadcasts. A
    /// running local node counts as permission, because the user has confirmed its join.
    bool allowsUdp(bool hasLocalNode) const {
        const bool isPermitted = m_settings.alwaysPing || hasLocalNode;
        return isPermitted || m_isRelaying || m_settings.isDemo();
    }
    /// Returns true if the settings alone allow UDP, so that this holds for any address.
    bool allowsUdpAnywhere() const;

private:
    const LiveSettings& m_settings;
    /// Until the first member list, true only if the user has named a product.
    bool m_isRelaying;
    bool m_hasOnlySwimscopeNodes = true;
};

}  // namespace swimscope::session
