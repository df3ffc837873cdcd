#pragma once

#include <string_view>

#include "engine/common/base/bytes.h"

/// Recognizes the payloads with which Serf distributes gossip keys (protocol.md 8), so that no
/// decoder shows them. All functions accept untrusted input and are thread-safe.
namespace swimscope::payload {

inline constexpr std::string_view kInstallKeyQuery = "_serf_install-key";
inline constexpr std::string_view kUseKeyQuery = "_serf_use-key";
inline constexpr std::string_view kRemoveKeyQuery = "_serf_remove-key";
inline constexpr std::string_view kListKeysQuery = "_serf_list-keys";

/// Returns true for one of these names.
bool isKeyQuery(std::string_view name);
/// Returns true for a Serf message that contains gossip keys and must not be displayed. Applies in
/// every cluster. A message with a field that Serf's key messages lack belongs to another program.
bool containsKeys(base::BytesView bytes);

}  // namespace swimscope::payload
