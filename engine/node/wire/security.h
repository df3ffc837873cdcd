#pragma once

#include <string>

#include "engine/node/wire/keyring.h"

namespace swimscope::wire {

/// Encryption and label settings shared by the packet and stream codecs.
struct Security {
    Keyring keyring;
    std::string label;
    bool skipInboundLabelCheck = false;
    bool verifyIncoming = true;
    bool verifyOutgoing = true;
    /// memberlist protocol version in use. Version 1 uses encryption format 0, and versions 2 to 5
    /// use format 1.
    std::uint8_t protocolVersion = 2;

    bool encryptionEnabled() const { return !keyring.empty(); }
    std::uint8_t encryptionVersion() const { return protocolVersion == 1 ? 0 : 1; }
    std::size_t encryptionOverhead() const;
    /// Returns the size of the label header in bytes, or 0 without a label.
    std::size_t labelOverhead() const { return label.empty() ? 0 : 2 + label.size(); }
};

}  // namespace swimscope::wire
