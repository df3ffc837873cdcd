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
using base::inWords;
using base::listed;
using base::plural;
using base::sentence;
using base::Sentence;

Sentence beliefWord(watch::Belief belief);
Sentence verdictWord(Verdict verdict);
/// "alive", "dead", ...
Sentence stateWord(swim::State state);
/// "a holds it dead at incarnation 3"; "a and b hold it dead at incarnation 3".
Sentence heldAt(const std::string& holder, const watch::Row& row);
Sentence heldAt(const std::vector<std::string>& holders, watch::Belief belief,
                std::uint32_t incarnation);
/// "a" and what is said of it: "dead: a and b".
Sentence ofWhom(const Sentence& what, const std::vector<std::string>& names);
/// "split in two: a and b | c".
Sentence splitInWords(const std::vector<std::vector<std::string>>& groups);
/// "3 observers".
Sentence observers(std::size_t count);

}  // namespace swimscope::diagnosis
