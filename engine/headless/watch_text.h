#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/dialect/event.h"
#include "engine/observe/report.h"
#include "engine/watch/event.h"

/// What a watcher learns as text for people. Everything that a peer said is made printable.
namespace swimscope::headless {

/// Who answered and its table, by name; then its application's state as far as `dialect` reads it.
std::string viewText(const watch::MemberView& view, std::string_view app);
std::string diagnosisText(const diagnosis::EndpointDiagnosis& finding);
std::string trafficText(const observe::PollerMetrics& cost);
/// A line for what the tap hears and measures; nothing for everything else.
std::string gossipText(const watch::PollerEvent& event);

/// A member's tags and its places in rings, or what else its metadata is.
std::string metadataText(base::BytesView meta, const dialect::Tags& ring = {});
/// "a, b and 3 more"
std::string namesText(const std::vector<std::string>& names);
/// Each line of it under something else.
std::string indentLines(std::string_view text);

}  // namespace swimscope::headless
