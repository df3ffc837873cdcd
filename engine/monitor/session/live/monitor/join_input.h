#pragma once

#include <variant>

#include "engine/common/base/variant.h"
#include "engine/monitor/diagnosis/endpoint_diagnosis.h"
#include "engine/monitor/poller/event.h"
#include "engine/node/app_protocols/serf/serf_address_lookup.h"
#include "engine/node/swim/event.h"

namespace swimscope::session {

/// An event of the poller or the local node that a join can wait for. A view is always complete.
struct JoinInput : std::variant<poller::MemberViewRef, poller::FetchFailed, poller::PollerResult,
                                poller::ReverseProbeReceived, poller::PingCompleted,
                                diagnosis::EndpointDiagnosis, app_protocols::SerfMemberAddress,
                                swim::CommandResult, swim::PushPullDone> {
    SWIMSCOPE_DECLARE_VARIANT(JoinInput);
};

}  // namespace swimscope::session
