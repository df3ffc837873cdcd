#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/bytes.h"
#include "engine/base/localized_text.h"
#include "engine/base/time.h"
#include "engine/poller/doctor/endpoint_check_result.h"
#include "engine/wire/stream_codec.h"

/// What a doctor makes of raw reactions, and what it tries next: nothing here sends or waits.
namespace swimscope::poller {

/// One stream from dialling to its end.
struct RawCheckResponse {
    enum class End : std::uint8_t { NotOpened, TimedOut, Closed, Done, Faulted };
    End end = End::NotOpened;
    /// Why a connection did not come about.
    io::Failure failure = io::Failure::Other;
    /// The network's words, where it had any.
    base::LocalizedText reason;
    /// The beginning of what came.
    base::Bytes head;
    std::size_t received = 0;
    base::Duration elapsed{};
    /// After Faulted, and where the peer closed in the middle.
    std::optional<wire::StreamFault> fault;
    bool hasKey = false;
    /// More was said after it had kept silent.
    bool followUpSent = false;
};

/// Judges bytes and ends; `done` is the message when the end is Done.
CheckResponse classifyResponse(CheckRequest request, const RawCheckResponse& raw,
                               const wire::StreamMessage* done);

/// The experiment that would tell more; nothing when the chart says enough.
std::optional<CheckRequest> nextCheckRequest(const EndpointCheckResult& result);
/// Whether the pings have a say in the diagnosis: without them it would be worth less.
bool needsPingResults(const EndpointCheckResult& result);

}  // namespace swimscope::poller
