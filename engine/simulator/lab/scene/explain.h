#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/node/swim/event.h"
#include "engine/node/swim/options.h"

/// Explains node events using only the data in each event. An explanation gives the protocol rule
/// that applied, the inputs of the rule, and what happens next.
namespace swimscope::lab {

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
    /// The number of indirect probes that the node requested, if the event results from a failed
    /// probe.
    std::optional<std::uint32_t> indirectProbes = std::nullopt;
    /// Node name, if it differs from `name`.
    std::string nodeName = {};
};

/// Returns nullopt for events that no protocol rule explains: user messages, command results and
/// rejections.
std::optional<base::Phrase> explain(const swim::Event& event, const ExplainContext& context);

}  // namespace swimscope::lab
