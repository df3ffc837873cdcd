#pragma once

#include <optional>
#include <span>

#include "engine/base/phrase.h"
#include "engine/diagnosis/cause_code.h"
#include "engine/diagnosis/endpoint/endpoint_signs.h"
#include "engine/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// The text and advice for an endpoint, and the response that determined them.
struct EndpointMessage {
    base::Phrase text;
    base::Phrase advice;
    const poller::CheckResponse* decisiveResponse = nullptr;
};

/// A rule that maps the signs observed at an endpoint to a cause.
struct EndpointCause {
    CauseCode code;
    /// Signs that must all be present.
    EndpointSigns requiresAll;
    /// Signs of which at least one must be present. Ignored if empty.
    EndpointSigns requiresAny;
    /// Signs that this cause explains.
    EndpointSigns explains;
    /// Signs that rule out this cause.
    EndpointSigns excludedBy;
    EndpointMessage (*describe)(const poller::EndpointCheckResult& check);

    bool matches(EndpointSigns signs) const {
        return signs.hasAll(requiresAll) && (signs & excludedBy).none() &&
               (requiresAny.none() || !(signs & requiresAny).none());
    }
};

/// Returns all endpoint rules, most likely cause first.
std::span<const EndpointCause> endpointCauses();
/// Returns the matching cause that explains the most symptoms, preferring the more likely one in a
/// tie. Returns null if there are no symptoms.
const EndpointCause* findCause(EndpointSigns signs);

/// Returns the message for a healthy endpoint.
EndpointMessage describeHealthy(const poller::EndpointCheckResult& check);

}  // namespace swimscope::diagnosis
