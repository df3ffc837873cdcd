#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/base/result.h"
#include "engine/base/time.h"
#include "engine/sim/cluster/fault.h"

/// User actions on a run, recorded with their exact position so that the run can be replayed.
namespace swimscope::sim {

/// Drops a UDP packet in flight.
struct DropMessage {
    std::uint64_t serial = 0;
};
/// Delays a UDP packet in flight.
struct DelayMessage {
    std::uint64_t serial = 0;
    base::Duration delay{};
};

using LabAction = std::variant<Fault, DropMessage, DelayMessage>;

/// A position in a run, given as the number of processed events and the virtual time. The time may
/// be later than that of the last event.
struct RunPosition {
    std::uint64_t steps = 0;
    base::Instant at{};

    auto operator<=>(const RunPosition&) const = default;
};

struct RecordedAction {
    RunPosition position;
    LabAction action;
};

bool isSameAction(const RecordedAction& a, const RecordedAction& b);
/// Returns the time of the first action that differs between two runs of a script, or
/// Instant::max() if all are the same.
base::Instant divergenceTime(const std::vector<RecordedAction>& a,
                             const std::vector<RecordedAction>& b);

/// Formats a duration exactly, as in "12.345678901s", in a form that scripts can parse.
std::string formatExactSeconds(base::Duration duration);

/// Formats an action, as in "kill n-0003", "drop 4711" or "delay 4711 20ms". Hosts always get their
/// default names, so that the line can be parsed without the run.
std::string formatAction(const LabAction& action);
/// Parses the output of formatAction(). A line that names several hosts is an error.
base::Result<LabAction> readAction(std::string_view text);

}  // namespace swimscope::sim
