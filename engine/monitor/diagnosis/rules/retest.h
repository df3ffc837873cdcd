#pragma once

#include <cstdint>

#include "engine/monitor/diagnosis/status/finding.h"

namespace swimscope::diagnosis {

struct RuleContext;

/// Whether the subject of a finding has been examined again. A rule also stops matching if its
/// evidence expires or is lost in a restart, which shows no recovery.
enum class Retest : std::uint8_t {
    Done,
    Pending,
    /// The check is turned off.
    Off,
};

/// Returns the state of a retest that needs UDP probes.
Retest rateUdpRetest(const RuleContext& context, bool hasResult);

// Values for Rule::retest. They skip the culprits that are not running.

/// Requires a poll of the culprits since the session started.
Retest checkPollRetest(const RuleContext& context, const Finding& finding);
/// Requires a current ping series to the culprits or, without culprits, an ack from any node.
Retest checkPingRetest(const RuleContext& context, const Finding& finding);
/// Requires each of Finding::links to work, or to fail as a part of another reported fault.
Retest checkLinkRetest(const RuleContext& context, const Finding& finding);
/// Requires only that the session sends UDP probes.
Retest checkUdpRetest(const RuleContext& context, const Finding& finding);
/// For a cause of failed polls that only UDP probes confirm. Requires UDP while the polls fail.
Retest checkFailedPollRetest(const RuleContext& context, const Finding& finding);

}  // namespace swimscope::diagnosis
