#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/phrase.h"
#include "engine/diagnosis/cause_code.h"
#include "engine/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// Whether a contact can ping this computer, without which whoever joins is accused all the time.
enum class InboundStatus : std::uint8_t { NotRequested, NotMeasured, Open, Closed };

/// What an examination of one contact leads to: one sentence, what it rests on, what to do.
struct EndpointDiagnosis {
    /// Nothing: the contact is as it should be.
    std::optional<CauseCode> cause;
    /// A member answers there in at least one way, though something may be wrong with it.
    bool responds = false;
    base::Endpoint address;
    /// Who lives there, as far as it told; "" when it did not.
    std::string node;
    base::Phrase text;
    /// What was done and what came back, a line each.
    std::vector<base::Phrase> evidence;
    /// The bytes that decided, at most poller::kMaxEvidence.
    base::Bytes bytes;
    base::Phrase advice;
    InboundStatus inbound = InboundStatus::NotRequested;
    /// The same for a person, with what to do; empty when nobody asked.
    base::Phrase joinAdvice;
    /// Of keys in the wrong order: the place among ours, from 0, of the one that is read there.
    std::optional<std::size_t> key;

    bool healthy() const { return !cause; }
    bool operator==(const EndpointDiagnosis&) const = default;
};

/// Somebody is there who does not take us in as we are configured, and waiting changes nothing.
bool preventsJoin(const EndpointDiagnosis& finding);

using EndpointDiagnoses = std::vector<EndpointDiagnosis>;

/// The likeliest cause that explains most of what the contact showed and that none of it excludes.
EndpointDiagnosis diagnoseEndpoint(const poller::EndpointCheckResult& check);
/// The worst of several, which a person should hear first; of equals the first. Not empty.
const EndpointDiagnosis& worstDiagnosis(const EndpointDiagnoses& findings);

}  // namespace swimscope::diagnosis
