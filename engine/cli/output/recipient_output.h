#pragma once

#include <string>
#include <vector>

#include "engine/cli/output/json_line.h"
#include "engine/events/recipients.h"

namespace swimscope::cli {

/// Adds the keys "status" and "evidence".
void addRecipientEvidence(JsonLine& line, const events::RecipientResult& result);
std::string recipientsJson(const events::RecipientsUpdated& update, base::WallTime wall);
/// Returns the counts and a table of the nodes. The table starts with the failed and unconfirmed
/// nodes, because it is truncated in a large cluster.
std::vector<std::string> formatRecipientLines(const events::RecipientsUpdated& update);

}  // namespace swimscope::cli
