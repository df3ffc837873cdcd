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

/// A simulation as a text that people read, edit and compare; its grammar is in
/// engine/sim/README.md.
namespace swimscope::sim {

/// A text by language: "" is English, "zh_CN" simplified Chinese.
using Translations = std::map<std::string, std::string>;

/// Said to the audience while the run goes on.
struct Caption {
    Translations text;
};
/// Asked before what it asks about happens.
struct Prediction {
    struct Choice {
        Translations text;
        bool correct = false;
        /// Why it is right, or what is wrong with it.
        Translations explanation = {};
        /// What would be so if it were right, when the question is answered.
        std::optional<ScriptAssertion> assertion = std::nullopt;
        /// Where `means` stands, counted from 1.
        std::size_t line = 0;
    };
    Translations text;
    std::vector<Choice> choices;
    /// When what happens has answered it.
    base::Instant answeredAt{};
};

/// One line of a script that happens at a time.
struct ScriptEntry {
    base::Instant at{};
    /// Counted from 1.
    std::size_t line = 0;
    std::variant<Fault, Caption, Prediction, ScriptAssertion, Cue> content;
    /// Captions and cues may wait for what the run brings; then `at` is when the waiting begins.
    std::optional<CueTrigger> trigger = std::nullopt;
};

/// What the audience is asked to do by itself when the run has come to its end.
struct Task {
    Translations text;
    /// All hold when it is done. Claims about the past are about the time since it was set.
    std::vector<ScriptAssertion> conditions;
    /// One way to do it, with times counted from the end of the run.
    std::vector<ScriptEntry> solution;
};

struct Script {
    Translations title;
    /// Nodes, seed, options, links, start: everything that is decided before the run.
    ClusterOptions cluster;
    base::Duration duration = std::chrono::seconds(60);
    /// In order of time, and of the text where times are equal.
    std::vector<ScriptEntry> entries;
    /// Claims about the end of the run.
    std::vector<ScriptEntry> finalAssertions;
    std::optional<Task> task = std::nullopt;
};

/// What a caller says stronger than the script.
struct ScriptOverrides {
    std::optional<std::size_t> nodes;
    std::optional<std::uint64_t> seed;
};

/// Reads a script. An error is one sentence that begins with "line N: ".
base::Result<Script> readScript(std::string_view text, const ScriptOverrides& overrides = {});

}  // namespace swimscope::sim
