#pragma once

#include <string>

#include "engine/monitor/diagnosis/endpoint_diagnosis.h"

namespace swimscope::test {

/// Creates an endpoint diagnosis with placeholder evidence and advice, for testing output.
inline diagnosis::EndpointDiagnosis makeEndpointDiagnosis(const char* address,
                                                          std::optional<diagnosis::CauseCode> cause,
                                                          std::string text) {
    diagnosis::EndpointDiagnosis finding;
    finding.cause = cause;
    finding.responds = !cause;
    finding.address = *base::Endpoint::parse(address);
    finding.text = base::verbatim(std::move(text));
    finding.evidence = {base::verbatim("TCP: sent"), base::verbatim("TCP: got")};
    finding.bytes = {0x0a, 0x00};
    finding.advice = base::verbatim("Do it.");
    return finding;
}

}  // namespace swimscope::test
