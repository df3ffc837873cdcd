#pragma once

#include <chrono>
#include <vector>

#include "engine/diagnosis/address_findings.h"
#include "engine/diagnosis/leave_orders.h"
#include "engine/diagnosis/replica_findings.h"
#include "engine/diagnosis/round_trip_findings.h"
#include "engine/diagnosis/serf_findings.h"
#include "engine/diagnosis/setting_findings.h"
#include "engine/dialect/peek_state.h"
#include "engine/watch/event.h"

namespace swimscope::diagnosis {

/// What members say of themselves, compared: settings, versions, addresses, round trips, and the
/// states of their applications. What differs is proven by their own words.
class ConsistencyChecks {
public:
    void handleView(const watch::MemberView& view, const dialect::UserState& state);
    void handle(base::Instant now, const watch::GossipReceived& event) {
        m_addresses.handleGossip(now, event);
    }
    void handle(const watch::PingCompleted& event) { m_roundTrips.handlePing(event); }
    void handle(const watch::LinkProbed& event);
    void handle(const watch::ReverseProbeReceived& event);
    void syncWallClock(base::Instant instant, std::chrono::system_clock::time_point time) {
        m_replicas.syncWallClock(instant, time);
    }

    void find(const ClusterSnapshot& snapshot, bool isPartitioned, std::vector<Finding>& out);

private:
    RoundTripFindings m_roundTrips;
    SettingFindings m_settings;
    AddressFindings m_addresses;
    SerfFindings m_serf;
    StaleLeaveIntents m_leaveIntents;
    ReplicaFindings m_replicas;
};

}  // namespace swimscope::diagnosis
