#pragma once

#include "engine/base/phrase.h"

namespace swimscope::events {

/// Returns the text of the SessionNotice that follows the first broadcast that Observe mode has
/// taken from an unknown program. The GUI recognizes the notice by this phrase.
inline base::Phrase makeSamplingWarning() {
    return base::phrase(
        "Observing takes broadcasts from this program, because its acks carry them to Swimscope. "
        "Unless the program relays broadcasts, a node can miss one permanently. TCP only mode "
        "avoids this (CLI: --tcp-only).");
}

}  // namespace swimscope::events
