#pragma once

#include <functional>
#include <string>
#include <vector>

#include "engine/simulator/sim/cluster/fault.h"
#include "engine/simulator/sim/script/script_line.h"

namespace swimscope::sim {

/// Parses the fault after "at TIME" in a script. A line that names several hosts yields one fault
/// per host. Errors are stored in `reader`.
std::vector<Fault> readFaults(TokenReader& reader);

/// Formats a fault in the syntax that readFaults() parses. `nameOf` supplies the host names.
std::string formatFault(const Fault& fault, const std::function<std::string(HostId)>& nameOf);

/// Formats a latency as "5ms", "1ms..5ms" or "5ms~40%", exact to the nanosecond.
std::string formatLatency(const Latency& latency);
std::string formatScriptDuration(base::Duration duration);

}  // namespace swimscope::sim
