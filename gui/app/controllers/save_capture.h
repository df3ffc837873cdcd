#pragma once

#include "engine/monitor/capture/pcap/frame_log.h"

class QWidget;

namespace swimscope::gui {

class StatusLine;

/// Says what the file will contain, asks for its name, and writes `saved` in the background.
/// `saved` must have frames. `droppedCount` is that of the capture.
void saveCapture(QWidget& window, StatusLine& status, capture::SavedFrames saved,
                 std::uint64_t droppedCount);

}  // namespace swimscope::gui
