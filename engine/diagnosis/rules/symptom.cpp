#include "engine/diagnosis/rules/symptom.h"

#include <array>

namespace swimscope::diagnosis {

const char* symptomName(SymptomKind kind) {
    constexpr std::array<const char*, kSymptomKindCount> kSymptomNames{
        "held-dead",   "held-suspect", "missing", "forgotten", "unread", "no-ack",
        "loses-pings", "unlinked",     "refutes", "restarted", "renamed"};
    return kSymptomNames[static_cast<std::size_t>(kind)];
}

}  // namespace swimscope::diagnosis
