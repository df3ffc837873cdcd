#pragma once

#include <cstddef>

#include "engine/io/action.h"

namespace swimscope::io {

/// Stands in for input that the driver leaves in the kernel to limit memory. The driver passes it
/// to StateMachine::streamPayload(), possibly more than once. The pause always ends with data, the
/// end of the stream or a failure, without any action by the peer.
struct ReadPaused final : Payload {
    std::size_t size() const override { return 0; }
};

}  // namespace swimscope::io
