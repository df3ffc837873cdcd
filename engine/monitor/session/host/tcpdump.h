#pragma once

#include <cstdint>
#include <span>

#include "engine/monitor/capture/pcap/pcap_reader.h"

namespace swimscope::session {

/// handleProgress() is also called every 100 ms while tcpdump starts, and can stop it then.
class TcpdumpSink : public capture::PayloadSink {
public:
    /// Called once tcpdump captures.
    virtual void handleStart() = 0;
    /// Reports further packets that the kernel has dropped, about a second after the loss.
    virtual void handleDropped(std::uint64_t count) = 0;
};

/// Captures the traffic of 1 to events::kMaxCapturedNodes `addresses` with the helper in
/// packaging/capture. The helper runs directly if the user may capture, and otherwise through
/// pkexec. Blocks until `sink` stops the capture, or returns the reason for an earlier end with the
/// next step.
base::Status runTcpdump(std::span<const base::Endpoint> addresses, TcpdumpSink& sink);

}  // namespace swimscope::session
