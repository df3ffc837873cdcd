#pragma once

#include <optional>
#include <span>

#include "engine/base/phrase.h"
#include "engine/diagnosis/cause_code.h"
#include "engine/diagnosis/endpoint/endpoint_signs.h"
#include "engine/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// What is said of a contact, and whose bytes decided.
struct EndpointMessage {
    base::Phrase text;
    base::Phrase advice;
    const poller::CheckResponse* decisiveResponse = nullptr;
};

/// One thing that can be wrong with a contact.
struct EndpointCause {
    CauseCode code;
    /// Without all of these it is not this cause.
    EndpointSigns requiresAll;
    /// Nor without one of these, where there are any.
    EndpointSigns requiresAny;
    /// Signs that it brings about.
    EndpointSigns explains;
    /// Signs that rule it out.
    EndpointSigns excludedBy;
    EndpointMessage (*describe)(const poller::EndpointCheckResult& check);

    bool matches(EndpointSigns signs) const {
        return signs.hasAll(requiresAll) && (signs & excludedBy).none() &&
               (requiresAny.none() || !(signs & requiresAny).none());
    }
};

/// The likelier ones first.
std::span<const EndpointCause> endpointCauses();
/// The one that fits and explains most, of equals the likelier; nothing without symptoms.
const EndpointCause* findCause(EndpointSigns signs);

/// Of a contact that is as it should be.
EndpointMessage describeHealthy(const poller::EndpointCheckResult& check);

}  // namespace swimscope::diagnosis
