#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>

#include "engine/common/base/phrase.h"

namespace swimscope::diagnosis {

struct Rule;

/// Identifies a rule and the findings that it reports. A code is built in or belongs to a product.
/// Codes compare in the order of their rules' precedence. findings.md describes each code.
class CauseCode {
public:
    enum Builtin : std::uint8_t {
#define SWIMSCOPE_RULE(name) name,
#include "engine/monitor/diagnosis/rule_list.inc"
#undef SWIMSCOPE_RULE
        /// A code that another version has recorded and this version lacks. No rule reports it.
        Unknown,
    };

    constexpr CauseCode(Builtin code = Unknown) : m_position(code) {}
    /// Creates the code of a product's rule, which must outlive all copies of the code.
    explicit CauseCode(const Rule& rule);

    /// Returns Unknown for the code of a product.
    constexpr Builtin builtin() const { return m_productRule ? Unknown : m_position; }
    /// Returns null for a built-in code.
    constexpr const Rule* productRule() const { return m_productRule; }

    constexpr bool operator==(const CauseCode&) const = default;
    std::strong_ordering operator<=>(const CauseCode& other) const;

private:
    /// The built-in code, or Rule::precedes.
    Builtin m_position;
    const Rule* m_productRule = nullptr;
};

/// Number of built-in codes that have a rule.
inline constexpr std::size_t kBuiltinCauseCount = CauseCode::Unknown;

/// Returns the stable name of a code for use in scripts, for example "dead".
const char* causeName(CauseCode code);
/// Returns the text with which a symptom lists this code as a possible cause.
base::Phrase nameCandidate(CauseCode code);
/// Returns true if the code names an observed symptom instead of a confirmed cause.
bool isSymptom(CauseCode code);
/// Returns true if the code states that the service cannot work.
bool isOutage(CauseCode code);
/// Returns true if the code names a fault of this host's access to the cluster.
bool isAccessFault(CauseCode code);

}  // namespace swimscope::diagnosis
