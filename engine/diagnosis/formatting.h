#pragma once

#include <string>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/diagnosis/state/verdict.h"
#include "engine/poller/member_view.h"
#include "engine/swim/member.h"

/// The words that sentences of findings share.
namespace swimscope::diagnosis {

using base::counted;
using base::formatDuration;
using base::formatList;
using base::phrase;
using base::Phrase;
using base::plural;

Phrase formatReportedState(poller::ReportedState state);
Phrase formatVerdict(Verdict verdict);
/// "alive", "dead", ...
Phrase formatState(swim::State state);
/// "a holds it dead at incarnation 3"; "a and b hold it dead at incarnation 3".
Phrase formatReport(const std::string& reporter, const poller::ViewRow& row);
Phrase formatReport(const std::vector<std::string>& reporters, poller::ReportedState state,
                    std::uint32_t incarnation);
/// "a" and what is said of it: "dead: a and b".
Phrase formatLabeledNames(const Phrase& description, const std::vector<std::string>& names);
/// "split in two: a and b | c".
Phrase formatPartition(const std::vector<std::vector<std::string>>& groups);
/// "3 observers".
Phrase formatObserverCount(std::size_t count);

}  // namespace swimscope::diagnosis
