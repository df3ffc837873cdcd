#pragma once

#include <chrono>
#include <vector>

#include "engine/apps/user_state.h"
#include "engine/diagnosis/rules/checks/address_findings.h"
#include "engine/diagnosis/rules/checks/leave_intents.h"
#include "engine/diagnosis/rules/checks/replica_findings.h"
#include "engine/diagnosis/rules/checks/round_trip_findings.h"
#include "engine/diagnosis/rules/checks/serf_findings.h"
#include "engine/diagnosis/rules/checks/setting_findings.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// Runs the checks that compare nodes: settings, versions, addresses, round-trip times and
/// application state. Their findings count as proven, because they use data that the nodes report
/// themselves.
class ConsistencyChecks {
public:
    void handleView(const poller::MemberView& view, const apps::UserState& state);
    void handle(base::Instant now, const poller::GossipReceived& event) {
        m_addresses.handleGossip(now, event);
    }
    void handle(const poller::PingCompleted& event) { m_roundTrips.handlePing(event); }
    void handle(const poller::LinkProbed& event);
    void handle(const poller::ReverseProbeReceived& event);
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
