#pragma once

#include <string>
#include <vector>

#include "engine/base/sentence.h"
#include "engine/diagnosis/verdict.h"
#include "engine/swim/member.h"
#include "engine/watch/view.h"

/// The words that sentences of findings share.
namespace swimscope::diagnosis {

using base::counted;
using base::formatDuration;
using base::formatList;
using base::phrase;
using base::Phrase;
using base::plural;

Phrase formatReportedState(watch::ReportedState state);
Phrase formatVerdict(Verdict verdict);
/// "alive", "dead", ...
Phrase formatState(swim::State state);
/// "a holds it dead at incarnation 3"; "a and b hold it dead at incarnation 3".
Phrase formatReport(const std::string& reporter, const watch::ViewRow& row);
Phrase formatReport(const std::vector<std::string>& reporters, watch::ReportedState state,
                    std::uint32_t incarnation);
/// "a" and what is said of it: "dead: a and b".
Phrase formatLabeledNames(const Phrase& description, const std::vector<std::string>& names);
/// "split in two: a and b | c".
Phrase formatPartition(const std::vector<std::vector<std::string>>& groups);
/// "3 observers".
Phrase formatObserverCount(std::size_t count);

}  // namespace swimscope::diagnosis
