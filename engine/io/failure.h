#pragma once

#include <cstdint>

#include "engine/base/localized_text.h"

/// Why the network did not take or bring something, as far as this computer's system tells.
namespace swimscope::io {

enum class Failure : std::uint8_t {
    Refused,             ///< the host is there, and nothing listens on the port
    Unreachable,         ///< no way to that host, or the host does not exist
    NoNetwork,           ///< this computer has no way to any such address
    Forbidden,           ///< this computer's own rules do not let it out
    TimedOut,            ///< nobody said anything
    Reset,               ///< a connection that stood was broken off
    AddressUnavailable,  ///< our own address is no longer one of this computer
    Other,
};

struct NetworkError {
    Failure kind = Failure::Other;
    base::LocalizedText reason;
};

}  // namespace swimscope::io
