#pragma once

#include <map>
#include <string>
#include <utility>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/probe_request.h"
#include "engine/monitor/session/live/monitor/address_lookup.h"
#include "engine/monitor/session/live/monitor/poller_host.h"

namespace swimscope::session {

/// Sends the probes that the analyzer requests. A probe is sent when its request first appears and
/// is then repeated with exponential backoff for as long as the request remains.
class ProbeDispatcher {
public:
    /// `seed` determines the IDs of address queries.
    ProbeDispatcher(PollerHost& poller, std::uint64_t seed)
        : m_poller(poller), m_addressLookup(seed) {}

    /// Submits the requested probes that are due. Omits UDP probes unless `canSendUdp` is set.
    void tick(base::Instant now, const diagnosis::ClusterStatus& status, bool canSendUdp);
    /// Polls a failed node whose address a Serf agent has returned.
    void handleAddress(const app_protocols::SerfMemberAddress& member);

private:
    struct Backoff {
        base::Instant due{};
        base::Duration delay{};
        base::Instant lastRequested{};
    };

    void send(const diagnosis::ProbeRequest& request, const diagnosis::ClusterStatus& status);

    PollerHost& m_poller;
    AddressLookup m_addressLookup;
    /// By probe and node name.
    std::map<std::pair<diagnosis::Probe, std::string>, Backoff> m_backoffs;
};

}  // namespace swimscope::session
