#include "engine/monitor/events/capabilities.h"

namespace swimscope::events {

Capabilities makeCaptureCapabilities() {
    return {.hasMeasurements = false,
            .hasDiagnosis = false,
            .hasHistory = false,
            .canConfigureRecording = false,
            .isRealTime = false,
            .packets = Capabilities::Packets::Inherent,
            .commandBlockReason = base::phrase("Not available for a capture")};
}

Capabilities makeRecordingCapabilities() {
    return {.canConfigureRecording = false,
            .isRealTime = false,
            .packets = Capabilities::Packets::None,
            .commandBlockReason = base::phrase("Not available for a recording")};
}

}  // namespace swimscope::events
