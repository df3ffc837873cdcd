#pragma once

#include <optional>

#include "engine/monitor/diagnosis/status/finding.h"

namespace swimscope::diagnosis {

/// Selects the description that a finding keeps when it resolves.
///
/// A *phase* is a time with one title, severity and number of nodes. The worst phase that has
/// lasted kSettleTime is selected: by severity, then by nodes, then by duration. Its evidence comes
/// from its second quarter, because the first evidence is incomplete and the last shows the
/// recovery. Not thread-safe.
class DescriptionSelector {
public:
    /// Records the description of a condition that is present at `now`.
    void addSample(base::Instant now, const Finding& description);
    /// Records the description at a new event, such as a restart. It includes the earlier events,
    /// so it replaces the evidence of its phase.
    void addEvent(base::Instant now, const Finding& description);
    /// Records that the current phase has lasted until `now`.
    void extend(base::Instant now);
    /// Returns the description of the worst phase, or of the last one if all were brief.
    const Finding& selected() const { return m_worst ? *m_worst : *m_sample; }

private:
    /// The description that represents the current phase. Set by the first sample or event.
    std::optional<Finding> m_sample;
    base::Instant m_phaseStart{};
    /// Replaces `m_sample` once the age of the phase has doubled.
    Finding m_candidate;
    base::Duration m_candidateAge{};
    std::optional<Finding> m_worst;
    base::Duration m_worstDuration{};
};

}  // namespace swimscope::diagnosis
