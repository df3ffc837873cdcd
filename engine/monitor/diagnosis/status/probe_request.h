#pragma once

#include <cstdint>
#include <string>

#include "engine/common/base/address.h"

namespace swimscope::diagnosis {

/// A test that separates possible causes of a symptom.
enum class Probe : std::uint8_t {
    Poll,            ///< Fetches the node's member list ahead of its turn.
    AddressPoll,     ///< Polls a ring instance that is in no member list.
    PingSeries,      ///< Separates loss from delay and stalls, and the node from this host's link.
    PaddedPings,     ///< Finds the largest packet that reaches the node.
    IndirectProbes,  ///< Probes the links between the node and its peers.
    AddressLookup,   ///< Queries Serf agents for the address of a failed node.
    StatusLookup,    ///< Queries a Serf agent for the node's Serf status and tags.
    ProtocolCheck,   ///< Identifies the service at the node's address, as `doctor` does.
};

/// A probe whose result the analyzer needs. The request stays in the ClusterStatus for as long as a
/// symptom or finding calls for it. The session decides when to send and repeat the probe.
struct ProbeRequest {
    Probe probe = Probe::Poll;
    std::string node;
    /// The node's advertised address. Empty if it is unknown.
    base::Endpoint address;

    bool operator==(const ProbeRequest&) const = default;
};

}  // namespace swimscope::diagnosis
