#pragma once

#include "engine/library/cluster.h"
#include "engine/swim/counters.h"
#include "engine/swim/event.h"
#include "engine/swim/member.h"

namespace swimscope::library {

/// Copies an entry of the member list into the type of the public API.
Member toMember(const swim::Identity& identity, swim::State state);
ErrorCode toPublicCode(base::ErrorCode code);
OperationResult toOperationResult(const swim::CommandResult& result);
Metrics toMetrics(const swim::Counters& counters);

}  // namespace swimscope::library
