#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/common/base/time.h"
#include "engine/simulator/sim/cluster/cluster_options.h"
#include "engine/simulator/sim/cluster/fault.h"
#include "engine/simulator/sim/script/assertion.h"
#include "engine/simulator/sim/script/script_line.h"

/// The simulation script format. Its grammar is documented in scripts.md.
namespace swimscope::sim {

/// A timed entry of a script.
struct ScriptEntry {
    base::Instant at{};
    /// One-based line number.
    std::size_t line = 0;
    std::variant<Fault, ScriptAssertion> content;
};

struct Script {
    /// Initial cluster configuration: nodes, seed, options, links and start mode.
    ClusterOptions cluster;
    base::Duration duration = std::chrono::seconds(60);
    /// Sorted by time, then by line number.
    std::vector<ScriptEntry> entries;
    /// Assertions checked at the end of the run.
    std::vector<ScriptEntry> finalAssertions;
};

/// Caller-supplied values that override those in the script.
struct ScriptOverrides {
    std::optional<std::size_t> nodes;
    std::optional<std::uint64_t> seed;
};

/// Parses the rest of a statement that extends the script format. Returns false if `keyword` is
/// unknown, and reports other errors through `reader`. `line` is one-based.
using StatementReader =
    std::function<bool(std::string_view keyword, std::size_t line, TokenReader& reader)>;

/// Parses a script, and passes unknown statements to `extension`. Error messages start with "line
/// N: ".
base::Result<Script> readScript(std::string_view text, const ScriptOverrides& overrides = {},
                                const StatementReader& extension = {});

}  // namespace swimscope::sim
