#pragma once

#include <cstdint>

#include "engine/common/base/phrase.h"

namespace swimscope::events {

/// What the source of a feed provides. Known before the first record, and constant. See
/// session::findCapabilities() for a session.
struct Capabilities {
    enum class Packets : std::uint8_t {
        None,
        /// Captured only on request, because the packets load a connection.
        OnRequest,
        /// Captured from the start.
        Background,
        /// The source consists of packets, so the capture can neither start nor pause.
        Inherent,
    };

    /// True if the source has RTTs, links and traffic statistics.
    bool hasMeasurements = true;
    /// True if a status has member views, application state, checks, findings and a headline.
    /// Otherwise only `at`, `members`, `counts` and `productId` are meaningful.
    bool hasDiagnosis = true;
    /// True if the source has a Timeline and can seek.
    bool hasHistory = true;
    /// True if the user's settings determine where the history is stored.
    bool canConfigureRecording = true;
    /// True if the time advances with this host's clock, and not only with the records.
    bool isRealTime = true;
    /// True if a finding deserves a notification.
    bool canAlert = true;
    Packets packets = Packets::Background;
    /// Why the source rejects all commands. Empty if it accepts commands.
    base::Phrase commandBlockReason{};

    bool acceptsCommands() const { return commandBlockReason.empty(); }
    bool operator==(const Capabilities&) const = default;
};

Capabilities makeCaptureCapabilities();
Capabilities makeRecordingCapabilities();

}  // namespace swimscope::events
