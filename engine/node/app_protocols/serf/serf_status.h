#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace swimscope::app_protocols {

/// The status of a node in Serf's member list. The values are those of Serf's MemberStatus.
enum class SerfStatus : std::uint8_t { Alive = 1, Leaving = 2, Left = 3, Failed = 4 };

/// Returns "alive", "leaving", "left" or "failed". Recordings and JSON output contain these names.
const char* serfStatusName(SerfStatus status);
/// The inverse of serfStatusName(). Returns nullopt for any other text.
std::optional<SerfStatus> parseSerfStatus(std::string_view name);

}  // namespace swimscope::app_protocols
