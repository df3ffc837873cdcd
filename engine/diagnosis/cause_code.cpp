#include "engine/diagnosis/cause_code.h"

#include <algorithm>

#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

const char* causeName(CauseCode code) {
    return findRule(code).code;
}

std::optional<CauseCode> parseCauseCode(std::string_view name) {
    const std::span<const Rule> rules = allRules();
    const auto found = std::find_if(rules.begin(), rules.end(),
                                    [name](const Rule& rule) { return rule.code == name; });
    return found == rules.end() ? std::nullopt
                                : std::optional(static_cast<CauseCode>(found - rules.begin()));
}

bool isSymptom(CauseCode code) {
    return findRule(code).kind == RuleKind::Symptom;
}

}  // namespace swimscope::diagnosis
