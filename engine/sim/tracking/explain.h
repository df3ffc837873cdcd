#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "engine/base/phrase.h"
#include "engine/base/time.h"
#include "engine/swim/event.h"
#include "engine/swim/options.h"

/// Explains node events using only the data in each event. An explanation gives the protocol rule
/// that applied, the inputs of the rule, and what happens next.
namespace swimscope::sim {

/// The SWIM, Lifeguard and memberlist rules that lessons refer to.
enum class ProtocolRule : std::uint8_t {
    Join,
    Probe,
    IndirectProbe,
    TcpProbe,
    Suspicion,
    Confirmation,
    Refutation,
    Death,
    Leave,
    Update,
    Conflict,
    LocalHealth,
    PushPull,
    Reap,
};

struct Explanation {
    ProtocolRule rule = ProtocolRule::Probe;
    base::Phrase text;
    /// Time of the predicted consequence, unless something prevents it.
    std::optional<base::Instant> deadline;
};

/// The node that emitted an event, and the settings needed to explain it.
struct ExplainContext {
    std::string name;
    const swim::Options& options;
    /// Size of the node's member list.
    std::size_t memberCount = 1;
    base::Instant now{};
    /// Returns the node name at an address, or an empty string if it is unknown. If unset,
    /// addresses are shown.
    std::function<std::string(const base::Endpoint&)> nameAt{};
    /// For a suspicion caused by the node's own probe, the number of indirect probes it requested.
    std::optional<std::uint32_t> indirectProbes = std::nullopt;
    /// Node name, if it differs from `name`.
    std::string nodeName = {};
};

/// Returns nullopt for events that no protocol rule explains: user messages, command results and
/// rejections.
std::optional<Explanation> explain(const swim::Event& event, const ExplainContext& context);

}  // namespace swimscope::sim
