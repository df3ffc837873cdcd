#pragma once

#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/monitor/capture/packet.h"
#include "engine/monitor/events/feed.h"

/// Passes what a decoder has accepted to the CLI's printers and, in a build with the GUI, to the
/// text of the models. The text is discarded.
namespace swimscope::fuzz {

void displayEvents(const std::vector<events::FeedRecord>& records);
void displayPackets(const capture::PacketBatch& batch);
/// Displays the entries of a segment up to its first error. Returns the number of events.
std::size_t displaySegment(base::BytesView bytes);

/// The part of the functions above that needs Qt.
void showInModels(const std::vector<events::FeedRecord>& records);
void showInModels(const capture::PacketBatch& batch);

}  // namespace swimscope::fuzz
