#pragma once

#include <cstddef>
#include <cstdint>
#include <map>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/observer_key.h"

namespace swimscope::diagnosis {

/// Identifies the content of one node's state, for an application that Swimscope cannot decode.
struct StateVersion {
    std::size_t size = 0;
    /// See payload::digestByValue().
    std::uint32_t digest = 0;
    /// When a poll first returned this content.
    base::Instant since{};
    /// False if the node's first poll already returned this content.
    bool hasChanged = false;

    bool operator==(const StateVersion&) const = default;
};
/// A node whose state has always been empty has no entry.
using StateVersions = std::map<ObserverKey, StateVersion>;

}  // namespace swimscope::diagnosis
