#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/node/swim/member.h"
#include "engine/node/wire/security.h"

namespace swimscope::session {

/// The messages of one UDP packet that DemoNarrator follows.
struct PacketContents {
    /// An alive, dead or leave message.
    struct Update {
        std::string node;
        swim::State state = swim::State::Alive;
        std::uint32_t incarnation = 0;
    };

    /// Skips the invalid parts.
    static PacketContents decode(base::BytesView packet, const wire::Security& security);

    /// True if the packet has a ping, a ping-req, an ack or a nack.
    bool hasProbe = false;
    /// Empty without a ping-req.
    std::string pingReqTarget{};
    std::vector<Update> updates{};
    std::vector<base::Bytes> userMessages{};
};

}  // namespace swimscope::session
