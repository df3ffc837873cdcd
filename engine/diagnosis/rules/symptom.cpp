#include "engine/diagnosis/rules/symptom.h"

#include <array>

namespace swimscope::diagnosis {

const char* symptomName(SymptomKind kind) {
    constexpr std::array<const char*, kSymptomKindCount> kSymptomNames{
        "reported-dead",        "reported-suspect", "missing",   "reaped",
        "poll-failed",          "no-ack",           "ping-loss", "link-down",
        "repeated-refutations", "restarted",        "renamed"};
    return kSymptomNames[static_cast<std::size_t>(kind)];
}

}  // namespace swimscope::diagnosis
