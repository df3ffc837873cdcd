#pragma once

#include <cstdint>
#include <optional>

#include "engine/common/base/bytes.h"
#include "engine/common/base/localized_text.h"
#include "engine/common/base/time.h"
#include "engine/monitor/poller/doctor/endpoint_check_result.h"
#include "engine/node/wire/stream_codec.h"

/// Pure functions that classify endpoint check responses and choose the next request. They perform
/// no I/O.
namespace swimscope::poller {

/// Unclassified record of one TCP connection, from connect to close.
struct RawCheckResponse {
    enum class End : std::uint8_t { NotOpened, TimedOut, Closed, Done, Faulted };
    End end = End::NotOpened;
    /// Cause of the failure if the connection could not be established.
    io::Failure failure = io::Failure::Other;
    /// Network or decoder error text, if any.
    base::LocalizedText reason;
    /// The first bytes received.
    base::Bytes head;
    std::size_t received = 0;
    base::Duration elapsed{};
    /// Decoder fault. Set after End::Faulted or if the peer closed in the middle of a message.
    std::optional<wire::StreamFault> fault;
    bool hasKey = false;
    /// True if follow-up bytes were sent because the peer did not respond.
    bool followUpSent = false;
};

/// Classifies a response by its bytes and by how the connection ended. `done` is the decoded
/// message if the end is End::Done.
CheckResponse classifyResponse(CheckRequest request, const RawCheckResponse& raw,
                               const wire::StreamMessage* done);
/// Returns true if the response starts like an encrypted memberlist message.
bool isEncrypted(const CheckResponse& response);
/// Returns true if the response exceeds a limit of memberlist and could not be read.
bool isOversized(const CheckResponse& response);
/// Returns true if the expected node has acked a UDP ping for its name, and advertises the checked
/// address. A node with several interfaces also acks at addresses that it does not advertise.
bool isExpectedNodeConfirmed(const EndpointCheckResult& result);

/// Returns the next request to try, or nullopt if the result is already conclusive.
std::optional<CheckRequest> nextCheckRequest(const EndpointCheckResult& result);
/// Returns true if the diagnosis depends on the UDP pings, so the check must wait for them.
bool needsPingResults(const EndpointCheckResult& result);
/// Returns true if the results so far suggest loss, delay or stalls. Requires the padded pings.
bool needsPingSeries(const EndpointCheckResult& result);

}  // namespace swimscope::poller
