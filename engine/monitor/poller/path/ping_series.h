#pragma once

#include <string>

#include "engine/monitor/poller/activity.h"

namespace swimscope::poller {

/// Measures loss, delay and stalls on the path to a node; see SendPingSeries.
io::Task<PingSeriesCompleted> runPingSeries(PollerContext& context, const base::Endpoint& address,
                                            const std::string& node);

}  // namespace swimscope::poller
