#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/base/result.h"
#include "engine/base/time.h"
#include "engine/sim/cluster/cluster.h"
#include "engine/sim/cluster/fault.h"
#include "engine/sim/lesson/lesson.h"
#include "engine/sim/script/assertion.h"

/// The simulation script format. Its grammar is documented in docs/simulator.md.
namespace swimscope::sim {

/// A timed entry of a script.
struct ScriptEntry {
    base::Instant at{};
    /// One-based line number.
    std::size_t line = 0;
    std::variant<Fault, ScriptAssertion> content;
};

/// An exercise for the user after the scripted run has ended.
struct Task {
    Translations text;
    Translations hint;
    /// The task is complete when all of these assertions hold. Assertions about past events ("was"
    /// and "never") consider only events since the task started.
    std::vector<ScriptAssertion> conditions;
    /// A sample solution, with times relative to the end of the run.
    std::vector<ScriptEntry> solution;
};

struct Script {
    Translations title;
    /// Initial cluster configuration: nodes, seed, options, links and start mode.
    ClusterOptions cluster;
    base::Duration duration = std::chrono::seconds(60);
    /// Sorted by time, then by line number.
    std::vector<ScriptEntry> entries;
    /// Assertions checked at the end of the run.
    std::vector<ScriptEntry> finalAssertions;
    std::optional<Task> task = std::nullopt;
    /// The steps of a lesson, and the part of the course that it belongs to.
    std::vector<LessonStep> steps = {};
    Translations part = {};
};

/// Caller-supplied values that override those in the script.
struct ScriptOverrides {
    std::optional<std::size_t> nodes;
    std::optional<std::uint64_t> seed;
};

/// Parses a script. Error messages start with "line N: ".
base::Result<Script> readScript(std::string_view text, const ScriptOverrides& overrides = {});

}  // namespace swimscope::sim
