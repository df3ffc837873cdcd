#pragma once

#include <functional>
#include <string>
#include <vector>

#include "engine/diagnosis/endpoint/endpoint_diagnosis.h"

namespace swimscope::session {

/// Why seeds let a member wait: the watcher beside its node examines each of them.
class SeedDiagnoser {
public:
    /// In the order in which they were examined.
    using DoneHandler = std::function<void(const diagnosis::EndpointDiagnoses&)>;

    explicit SeedDiagnoser(DoneHandler onDone) : m_onDone(std::move(onDone)) {}

    /// `ask` begins one examination, whose finding comes back by hear(). Does nothing while some
    /// are still open.
    void diagnose(const std::vector<std::string>& seeds,
                  const std::function<void(const std::string&)>& startCheck);
    void handleDiagnosis(diagnosis::EndpointDiagnosis finding);

private:
    DoneHandler m_onDone;
    std::size_t m_pending = 0;
    diagnosis::EndpointDiagnoses m_findings;
};

}  // namespace swimscope::session
