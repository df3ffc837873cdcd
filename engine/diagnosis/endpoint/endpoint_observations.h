#pragma once

#include <bit>
#include <cstdint>
#include <initializer_list>

#include "engine/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// A single fact observed during an endpoint check.
enum class EndpointObservation : std::uint8_t {
    // Observations that indicate a fault. A healthy endpoint has none of these.
    NameUnknown,     ///< The host name does not resolve.
    Refused,         ///< The connection is refused.
    NoRoute,         ///< The connection times out or the host is unreachable.
    NoNetwork,       ///< This host has no route to the network.
    Forbidden,       ///< This host's firewall blocks the send.
    Unresponsive,    ///< Accepts TCP connections but sends no data.
    Closed,          ///< Closes TCP connections without sending data.
    Truncated,       ///< Sends an incomplete response.
    NoAck,           ///< Does not answer UDP pings.
    Encrypted,       ///< Responds encrypted, and no key is configured.
    WrongKey,        ///< Responds with an unknown key.
    KeyRequired,     ///< Responds in plaintext that encryption is required.
    KeyRefused,      ///< Cannot decrypt messages that use the primary local key.
    Plaintext,       ///< Responds in plaintext although a key is configured.
    KeyUnsupported,  ///< Responds in plaintext that it does not support encryption.
    Http,
    Tls,
    UnknownProtocol,       ///< Responds in an unknown protocol.
    UnexpectedName,        ///< The node is not the one expected or listed for this address.
    NameVaries,            ///< A different node responds each time.
    LocalVersionRejected,  ///< The cluster rejects the local node's protocol versions.
    VersionConflict,
    // Observations that are not faults in themselves. They only help to distinguish between
    // possible causes.
    MemberList,        ///< Returned its member list in some attempt.
    UdpAck,            ///< Answers UDP pings.
    TcpAck,            ///< Answers TCP pings.
    OtherKeyAccepted,  ///< Accepts one of the secondary local keys.
    LabelNotExpected,  ///< Responds when the label is omitted.
    LabelMismatch,     ///< Supports labels but expects a different one.
    LabelUnsupported,  ///< Does not support labels.
    /// Runs memberlist over the TCP-only transport of Grafana's dskit library, as Loki and Mimir
    /// do.
    Dskit,
    /// Two nodes have swapped addresses: each responds at the address that the member list has for
    /// the other.
    Swapped,
    SharedAddress,  ///< The member list has several live nodes at this address.
    OtherPort,      ///< The port is a known product port that is not used for gossip.
};

/// A set of EndpointObservation values.
class EndpointObservations {
public:
    constexpr EndpointObservations() = default;
    constexpr EndpointObservations(std::initializer_list<EndpointObservation> signs) {
        for (const EndpointObservation sign : signs) {
            add(sign);
        }
    }

    constexpr void add(EndpointObservation sign, bool present = true) {
        m_bits |= std::uint64_t{present} << static_cast<unsigned>(sign);
    }
    constexpr bool has(EndpointObservation sign) const {
        return !(*this & EndpointObservations{sign}).isEmpty();
    }
    constexpr bool hasAll(EndpointObservations required) const {
        return (*this & required) == required;
    }
    constexpr bool isEmpty() const { return m_bits == 0; }
    constexpr int count() const { return std::popcount(m_bits); }
    constexpr EndpointObservations operator&(EndpointObservations other) const {
        other.m_bits &= m_bits;
        return other;
    }
    constexpr bool operator==(const EndpointObservations&) const = default;

private:
    std::uint64_t m_bits = 0;
};

/// Returns the observations in `signs` that indicate a fault, which the diagnosis must explain.
EndpointObservations filterSymptoms(EndpointObservations signs);
EndpointObservations collectObservations(const poller::EndpointCheckResult& check);

}  // namespace swimscope::diagnosis
