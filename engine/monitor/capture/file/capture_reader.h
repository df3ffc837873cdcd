#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "engine/monitor/capture/file/capture_step.h"
#include "engine/monitor/capture/pcap/pcap_reader.h"
#include "engine/node/wire/security.h"

namespace swimscope::capture {

/// Finds the gossip in a capture, and reports its packets, nodes and messages in steps. Sends
/// nothing, runs no timers and uses bounded memory. Use one object for one capture, on one thread.
///
/// A message from a pipe is reported as soon as the pipe is empty. A message from a file is
/// reported kCopyWindow after its first copy, when it is usually complete.
class CaptureReader final : public PayloadSink {
public:
    /// Returns false to stop. May block, which pauses the reading. While a pipe is idle, it
    /// receives an empty step every 100 ms.
    using StepHandler = std::function<bool(CaptureStep step)>;
    /// Returns true once no further step is needed. Unlike a stop, this discards the unfinished
    /// messages. It is polled for each packet and each message.
    using AbortCheck = std::function<bool()>;

    /// Only the keys and the label of `security` apply. Plaintext is always decoded. A label is not
    /// secret, so without one, each packet is decoded with its own.
    CaptureReader(wire::Security security, StepHandler handleStep, AbortCheck isAborted = {});
    ~CaptureReader() override;

    /// Calls readPcap() and finish().
    void read(const std::string& path);
    /// Applies to the packets that follow. May be called from the step handler.
    void setSecurity(wire::Security security);
    /// Sets the value of --app. Call it before the first packet.
    void setApplication(std::string_view application);

    void handlePayload(const TransportPayload& payload) override;
    bool handleProgress(const ReadProgress& progress) override;
    /// Delivers the remaining steps, also after a stop. An error in `result` becomes the notice.
    void finish(const base::Status& result);

private:
    class Impl;
    const std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::capture
