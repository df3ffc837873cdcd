#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/monitor/diagnosis/product/state_table.h"
#include "engine/monitor/diagnosis/status/state_version.h"

/// Describes and compares the application state of the polled nodes, for the Application state page
/// and the `members` command. All functions are callable from any thread.
namespace swimscope::events {

struct StateSources {
    std::vector<poller::MemberViewRef> views;
    /// See diagnosis::ClusterStatus::mergedState.
    poller::DecodedStateRef merged = {};
    /// The source of the times of the last change. May be empty.
    diagnosis::StateVersions versions = {};
    /// The present on both clocks.
    base::Instant now = {};
    base::WallTime wallTime = {};
};

diagnosis::StateReport describeState(const StateSources& sources);

}  // namespace swimscope::events
