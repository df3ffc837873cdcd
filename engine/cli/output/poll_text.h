#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/event.h"
#include "engine/events/event_record.h"
#include "engine/poller/event.h"

/// What a watcher learns as text for people. Everything that a peer said is made printable.
namespace swimscope::cli {

/// Who answered and its table, by name; then its application's state as far as `dialect` reads it.
std::string viewText(const poller::MemberView& view, std::string_view app);
std::string diagnosisText(const diagnosis::EndpointDiagnosis& finding);
std::string trafficText(const events::PollerMetrics& cost);
/// A line for what the tap hears and measures; nothing for everything else.
std::string gossipText(const poller::PollerEvent& event);

/// A member's tags and its places in rings, or what else its metadata is.
std::string metadataText(base::BytesView meta, const apps::Tags& ring = {});
/// "a, b and 3 more"
std::string namesText(const std::vector<std::string>& names);
/// Each line of it under something else.
std::string indentLines(std::string_view text);

}  // namespace swimscope::cli
