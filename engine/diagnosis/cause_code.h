#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace swimscope::diagnosis {

/// Identifies a rule and the findings that it reports. docs/findings.md describes each code.
enum class CauseCode : std::uint8_t {
#define SWIMSCOPE_RULE(name) name,
#include "engine/diagnosis/rule_list.inc"
#undef SWIMSCOPE_RULE
    /// A code that another version has recorded and this version lacks. No rule reports it.
    Unknown,
};

/// Number of codes that have a rule.
inline constexpr std::size_t kCauseCodeCount = static_cast<std::size_t>(CauseCode::Unknown);

/// Returns the stable name of a code for use in scripts, for example "dead".
const char* causeName(CauseCode code);
std::optional<CauseCode> parseCauseCode(std::string_view name);
/// Returns true if the code names an observed symptom instead of a confirmed cause.
bool isSymptom(CauseCode code);

}  // namespace swimscope::diagnosis
