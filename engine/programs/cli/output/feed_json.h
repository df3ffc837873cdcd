#pragma once

#include "engine/monitor/events/feed.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/programs/cli/output/json_line.h"

namespace swimscope::cli {

/// Adds the address, the metadata and its tags. `productTags` take precedence.
void addIdentityFields(JsonLine& json, const wire::Identity& identity,
                       app_protocols::Tags productTags = {});

JsonLine entryJson(const events::JournalEntry& entry);
JsonLine resultJson(const events::CommandResult& result, base::WallTime time);
/// Returns the line for the SessionUpdate in `record`. Empty for a change of the polling.
std::string sessionJson(const events::FeedRecord& record);

}  // namespace swimscope::cli
