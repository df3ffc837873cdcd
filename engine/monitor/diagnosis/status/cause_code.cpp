#include "engine/monitor/diagnosis/status/cause_code.h"

#include <string_view>

#include "engine/monitor/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

CauseCode::CauseCode(const Rule& rule) : m_position(rule.precedes), m_productRule(&rule) {}

std::strong_ordering CauseCode::operator<=>(const CauseCode& other) const {
    if (m_position != other.m_position) {
        return m_position <=> other.m_position;
    }
    if (m_productRule && other.m_productRule) {
        return std::string_view(m_productRule->code) <=> other.m_productRule->code;
    }
    return (m_productRule == nullptr) <=> (other.m_productRule == nullptr);
}

const char* causeName(CauseCode code) {
    return findRule(code).code;
}

base::Phrase nameCandidate(CauseCode code) {
    return findRule(code).candidate.name;
}

bool isSymptom(CauseCode code) {
    return findRule(code).kind == RuleKind::Symptom;
}

bool isOutage(CauseCode code) {
    return findRule(code).kind == RuleKind::Outage;
}

bool isAccessFault(CauseCode code) {
    return findRule(code).kind == RuleKind::Access;
}

}  // namespace swimscope::diagnosis
