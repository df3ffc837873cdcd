#pragma once

namespace swimscope::poller {

/// The start of the name under which a member pings this host in a reverse probe. It names no node.
inline constexpr const char* kReverseProbeToken = "swimscope-pulse-";

}  // namespace swimscope::poller
