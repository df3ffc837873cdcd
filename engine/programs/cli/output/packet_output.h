#pragma once

#include <string>
#include <string_view>

#include "engine/monitor/capture/packet.h"

namespace swimscope::cli {

/// Formats one line. JSON has the whole tree, in which `productId` selects the schema of user
/// messages.
std::string formatPacket(const capture::Packet& packet, bool isJson, std::string_view productId);
/// Formats one line per packet, and one for the dropped packets.
std::string formatPackets(const capture::PacketBatch& batch, bool isJson,
                          std::string_view productId, base::WallTime now);

}  // namespace swimscope::cli
