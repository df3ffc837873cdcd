#pragma once

#include <cstdint>

#include "engine/common/base/localized_text.h"

/// Cause of a network error, as reported by the operating system.
namespace swimscope::io {

enum class Failure : std::uint8_t {
    Refused,             ///< The host is up, but the port is closed.
    Unreachable,         ///< There is no route to the host, or it does not exist.
    NoNetwork,           ///< This host has no route to that network.
    Forbidden,           ///< A local firewall rule blocks the traffic.
    TimedOut,            ///< No response arrived in time.
    Reset,               ///< An established connection was reset.
    AddressUnavailable,  ///< The bound address no longer belongs to this host.
    Other,
};

struct NetworkError {
    Failure kind = Failure::Other;
    base::LocalizedText reason;
};

}  // namespace swimscope::io
