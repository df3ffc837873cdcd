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
#include "engine/sim/script/assertion.h"
#include "engine/sim/script/cue.h"

/// The simulation script format. Its grammar is documented in docs/simulator.md.
namespace swimscope::sim {

/// A text keyed by language: "" is English and "zh_CN" is Simplified Chinese.
using Translations = std::map<std::string, std::string>;

/// A caption shown during playback.
struct Caption {
    Translations text;
};
/// A multiple-choice question that asks the user to predict what happens next.
struct Prediction {
    struct Choice {
        Translations text;
        bool correct = false;
        /// Explains why the choice is correct or incorrect.
        Translations explanation = {};
        /// Assertion that holds at `answeredAt` if and only if this choice is correct.
        std::optional<ScriptAssertion> assertion = std::nullopt;
        /// One-based line number of `assertion`.
        std::size_t line = 0;
    };
    Translations text;
    std::vector<Choice> choices;
    /// Time at which the run reveals the answer.
    base::Instant answeredAt{};
};

/// A timed entry of a script.
struct ScriptEntry {
    base::Instant at{};
    /// One-based line number.
    std::size_t line = 0;
    std::variant<Fault, Caption, Prediction, ScriptAssertion, Cue> content;
    /// Optional event that a caption or cue waits for. If set, `at` is the time at which the wait
    /// starts.
    std::optional<CueTrigger> trigger = std::nullopt;
};

/// An exercise for the user after the scripted run has ended.
struct Task {
    Translations text;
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
};

/// Caller-supplied values that override those in the script.
struct ScriptOverrides {
    std::optional<std::size_t> nodes;
    std::optional<std::uint64_t> seed;
};

/// Parses a script. Error messages start with "line N: ".
base::Result<Script> readScript(std::string_view text, const ScriptOverrides& overrides = {});

}  // namespace swimscope::sim
