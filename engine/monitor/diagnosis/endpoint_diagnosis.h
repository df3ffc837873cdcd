#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"
#include "engine/monitor/diagnosis/input/configured_agent.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

class ProductList;

/// Whether the endpoint can ping this host. If it cannot, peers would constantly suspect a node
/// that joins from this host.
enum class InboundStatus : std::uint8_t { NotRequested, NotMeasured, Open, Closed };

/// The result of checking one endpoint: a summary, the evidence and advice.
struct EndpointDiagnosis {
    /// Empty if the endpoint is healthy.
    std::optional<CauseCode> cause;
    /// The possible causes if `cause` is a symptom.
    std::vector<Candidate> candidates;
    /// True if a node responds over at least one transport, even if it has a problem.
    bool responds = false;
    base::Endpoint address;
    /// Name of the responding node, or empty if it was not identified.
    std::string node;
    base::Phrase text;
    /// One line for each request and its response.
    std::vector<base::Phrase> evidence;
    /// The response bytes that determined the cause, at most poller::kMaxEvidence. Empty if the
    /// response was a valid member list.
    base::Bytes bytes;
    base::Phrase advice;
    InboundStatus inbound = InboundStatus::NotRequested;
    /// Explains `inbound` to the user, with advice. Empty if the inbound check was not requested.
    base::Phrase joinAdvice;
    /// For CauseCode::KeyOrder, the zero-based index of the local key that the node accepts.
    std::optional<std::size_t> key;

    bool isHealthy() const { return !cause; }
    bool operator==(const EndpointDiagnosis&) const = default;
};

/// Returns true if the endpoint rejects a join with the current configuration, so retrying cannot
/// help.
bool preventsJoin(const EndpointDiagnosis& finding);

using EndpointDiagnoses = std::vector<EndpointDiagnosis>;

/// Diagnoses an endpoint. The cause is the first rule whose endpoint clause matches, or else
/// a large state.
EndpointDiagnosis diagnoseEndpoint(const poller::EndpointCheckResult& check,
                                   const ProductList& products, const ConfiguredAgent& agent = {});
/// Returns the most severe diagnosis, or the first one in a tie. `findings` must not be empty.
const EndpointDiagnosis& worstDiagnosis(const EndpointDiagnoses& findings);

}  // namespace swimscope::diagnosis
