#pragma once

#include <string>
#include <string_view>

#include "engine/capture/packet.h"

namespace swimscope::cli {

/// Formats one line per packet, and one for the dropped packets. A JSON line has the whole tree, in
/// which `productId` selects the schema of user messages.
std::string formatPackets(const capture::PacketBatch& batch, bool isJson,
                          std::string_view productId, base::WallTime now);

}  // namespace swimscope::cli
