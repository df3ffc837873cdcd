#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/base/time.h"
#include "engine/diagnosis/cause_code.h"

namespace swimscope::diagnosis {

enum class Severity : std::uint8_t { Info, Warning, Critical };
/// "info", "warning", "critical".
const char* severityName(Severity severity);

/// One thing that is wrong, or worth knowing, as a value: one cause, one finding. Ages are told
/// beside it and never inside its sentences, so that it stays the same while it lasts.
struct Finding {
    CauseCode cause = CauseCode::Suspected;
    Severity severity = Severity::Warning;
    /// Names what it is about, stable while it lasts: with `cause`, the key of the finding.
    std::string subject;
    /// One sentence that names the culprit.
    base::Phrase text;
    /// What it rests on, a line each; at most kMaxEvidenceLines.
    std::vector<base::Phrase> evidence;
    /// What to do, one sentence.
    base::Phrase advice;
    /// The advice is to remove a member from the cluster, which needs proof that it is gone.
    bool advisesRemoval = false;
    /// Members to show: the culprits first, then the victims; at most kMaxFindingNodes once it is
    /// told.
    std::vector<std::string> nodes;
    /// How many of `nodes` are culprits.
    std::size_t culpritCount = 0;
    /// `sinceIsUpperBound` when it was so already as we first could see it, so that only the latest
    /// possible beginning is known.
    base::Instant since{};
    bool sinceIsUpperBound = false;
    /// Set when it is over.
    std::optional<base::Instant> until;

    bool operator==(const Finding&) const = default;
};

}  // namespace swimscope::diagnosis
