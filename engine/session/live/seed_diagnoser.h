#pragma once

#include <functional>
#include <string>
#include <vector>

#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"

namespace swimscope::session {

/// Determines why a join through the seeds fails by testing each seed's address, for example for a
/// closed port or a wrong gossip key.
class SeedDiagnoser {
public:
    /// Receives the diagnoses in the order in which the checks finished.
    using DoneHandler = std::function<void(const diagnosis::EndpointDiagnoses&)>;

    explicit SeedDiagnoser(DoneHandler onDone) : m_onDone(std::move(onDone)) {}

    /// Calls `startCheck` for each seed; the results must be passed to handleDiagnosis(). Does
    /// nothing while checks are pending.
    void diagnose(const std::vector<std::string>& seeds,
                  const std::function<void(const std::string&)>& startCheck);
    void handleDiagnosis(diagnosis::EndpointDiagnosis finding);

private:
    DoneHandler m_onDone;
    std::size_t m_pending = 0;
    diagnosis::EndpointDiagnoses m_findings;
};

}  // namespace swimscope::session
