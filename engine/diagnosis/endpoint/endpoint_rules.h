#pragma once

#include <optional>
#include <span>

#include "engine/base/phrase.h"
#include "engine/diagnosis/endpoint/endpoint_observations.h"
#include "engine/diagnosis/rules/rule.h"
#include "engine/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// A rule that maps the observations from an endpoint check, such as a refused connection, to a
/// cause.
struct EndpointRule {
    CauseCode code;
    /// Observations that must all be present for the rule to match.
    Facts requiresAll;
    /// Observations of which at least one must be present for the rule to match. Ignored if empty.
    Facts requiresAny;
    /// Observations that this cause explains.
    Facts explains;
    /// Observations that rule out this cause.
    Facts excludedBy;
    EndpointMessage (*describe)(const poller::EndpointCheckResult& check);

    bool matches(Facts signs) const {
        return signs.hasAll(requiresAll) && (signs & excludedBy).isEmpty() &&
               (requiresAny.isEmpty() || !(signs & requiresAny).isEmpty());
    }
};

/// Returns all endpoint rules, most likely cause first.
std::span<const EndpointRule> endpointRules();
/// Returns the matching cause that explains the most symptoms, preferring the more likely one in a
/// tie. Returns null if there are no symptoms.
const EndpointRule* findBestRule(Facts signs);

/// Returns the message for a healthy endpoint.
EndpointMessage describeHealthy(const poller::EndpointCheckResult& check);

}  // namespace swimscope::diagnosis
