#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/allow_list.h"
#include "engine/common/base/result.h"
#include "engine/common/base/time.h"
#include "engine/node/swim/member.h"
#include "engine/node/wire/cipher.h"

namespace swimscope::io {
class ContactPolicy;
}

namespace swimscope::swim {

class PeerFilter;

enum class Timing { Lan, Wan, Local };

/// A node's state as reported by a peer, before it is accepted.
struct PeerInfo {
    IdentityRef identity;
    std::uint32_t incarnation = 0;
    State state = State::Alive;
};

/// Settings of a node, with memberlist's names and defaults (protocol.md 5.1). Call validate()
/// before use.
struct Options {
    std::string name;
    /// Address advertised to peers. IPv4 is always sent in its 4-byte form.
    base::Endpoint advertise;
    /// Default port for seeds and for peers that advertise port 0.
    std::uint16_t bindPort = 7946;

    base::Duration tcpTimeout = std::chrono::seconds(10);
    std::uint32_t indirectChecks = 3;
    std::uint32_t retransmitMult = 4;
    std::uint32_t suspicionMult = 4;
    std::uint32_t suspicionMaxTimeoutMult = 6;
    base::Duration pushPullInterval = std::chrono::seconds(30);
    base::Duration probeInterval = std::chrono::seconds(1);
    base::Duration probeTimeout = std::chrono::milliseconds(500);
    bool disableTcpPings = false;
    /// Returns true for nodes that must not get the TCP fallback ping. If empty, no node is
    /// excluded.
    std::function<bool(std::string_view node)> disableTcpPingsFor;
    std::uint32_t awarenessMaxMultiplier = 8;
    /// Attaches the suspect message to each ping of a suspect node, so that it can refute
    /// immediately. Always on in memberlist; disable only for experiments.
    bool buddySystem = true;
    base::Duration gossipInterval = std::chrono::milliseconds(200);
    std::uint32_t gossipNodes = 3;
    base::Duration gossipToTheDeadTime = std::chrono::seconds(30);
    /// Time after which a dead node's name may be reclaimed from another address. 0 means never.
    base::Duration deadNodeReclaimTime{};
    /// Addresses allowed in the member list. Must include the advertised address (protocol.md
    /// 4.10).
    base::AllowList allowed;
    /// Restricts the addresses that the node sends to. If null, the node contacts every address, as
    /// memberlist does.
    std::shared_ptr<io::ContactPolicy> contacts;
    /// Restricts the peers that the node accepts. If null, it accepts any peer, as memberlist does.
    std::shared_ptr<PeerFilter> peerFilter;
    /// Returns a reason to reject the member list of a join, or nullopt to merge it, like
    /// memberlist's MergeDelegate. May be empty. Must not throw or call back into the node.
    std::function<std::optional<std::string>(std::span<const PeerInfo> peers)> vetoMerge;
    /// Returns a reason to reject an alive message, or nullopt to accept it, like memberlist's
    /// AliveDelegate. May be empty. Must not throw or call back into the node.
    std::function<std::optional<std::string>(const PeerInfo& peer)> vetoAlive;
    /// The last incarnation of a node that this one replaces, or 0. The node starts above it, so
    /// that peers accept its first alive message. This is an extension to memberlist.
    std::uint32_t previousIncarnation = 0;
    /// If true, nothing is sent to an address without a node name (protocol.md 6.1).
    bool requireNodeNames = false;
    /// Reports joining peers as NodeJoinBatch instead of NodeJoined events. This is an extension to
    /// memberlist.
    bool bulkEvents = false;
    /// Time after a probe during which the ack of its timed-out direct ping is reported, as
    /// ProbeKind::Late. Such an ack does not affect failure detection. Zero disables this extension
    /// to memberlist.
    base::Duration lateAckTime{};
    bool enableCompression = true;
    std::size_t udpBufferSize = 1400;
    /// Announced versions. The default is protocol 2 in the range 1..5, and delegate version 0 in
    /// the range 0..255. Set dCur as the application requires.
    Versions versions{1, 5, 2, 0, 255, 0};
    wire::NonceSource nonceSource = wire::NonceSource::Secure;

    static Options preset(Timing timing);
    /// Checks all settings. The error names the first one that is out of range.
    base::Status validate() const;
};

// The formulas of protocol.md 5.4 and 5.5. `n` is the number of known nodes, including the local
// node.
std::uint32_t retransmitLimit(std::uint32_t mult, std::size_t n);
base::Duration suspicionTimeout(std::uint32_t mult, std::size_t n, base::Duration probeInterval);
base::Duration pushPullScale(base::Duration interval, std::size_t n);

}  // namespace swimscope::swim
