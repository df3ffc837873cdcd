#pragma once

#include "engine/node/library/cluster.h"
#include "engine/node/swim/counters.h"
#include "engine/node/swim/event.h"
#include "engine/node/swim/member.h"

namespace swimscope::library {

/// Copies an entry of the member list into the type of the public API.
Member toMember(const swim::Identity& identity, swim::State state);
ErrorCode toPublicCode(base::ErrorCode code);
OperationResult toOperationResult(const swim::CommandResult& result);
Metrics toMetrics(const swim::Counters& counters);

}  // namespace swimscope::library
