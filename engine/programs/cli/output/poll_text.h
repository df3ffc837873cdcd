#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/events/feed.h"
#include "engine/monitor/events/measurement.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/programs/cli/output/text_table.h"

/// Functions that format poller output as human-readable text. All text from peers is escaped.
namespace swimscope::cli {

/// Formats the responding node and its member list sorted by name.
std::string viewText(const poller::MemberView& view, const TextStyle& style = {});
std::string diagnosisText(const diagnosis::EndpointDiagnosis& finding, const TextStyle& style = {});
std::string trafficText(const events::PollerMetrics& cost);

/// Returns the role if it has values for the TYPE, VERSION and DC columns, which only Consul and
/// Nomad agents have. Otherwise returns an empty role.
app_protocols::MemberRole agentRole(const app_protocols::MemberRole& role);
struct NodeMetadata {
    base::BytesView meta;
    /// Such as the dskit hash rings that the node belongs to.
    app_protocols::Tags productTags;
    /// True if the tags are internal to Consul or Nomad.
    bool isAgent = false;
};
/// Formats the tags of each node, or its raw metadata if it has none. If the width is limited, the
/// tags that all nodes share come last, so that they are cut off first.
std::vector<std::string> metadataTexts(const std::vector<NodeMetadata>& nodes,
                                       const TextStyle& style);
/// Joins names into text such as "a, b and 3 more".
std::string namesText(const std::vector<std::string>& names, std::size_t limit = 10);

}  // namespace swimscope::cli
