#pragma once

#include <bit>
#include <cstdint>
#include <initializer_list>

#include "engine/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// What an examined contact showed, one fact each.
enum class EndpointSign : std::uint8_t {
    // Symptoms: a contact that is as it should be has none of them.
    NameUnknown,     ///< the host name has no address
    Refused,         ///< its host refuses the port
    NoRoute,         ///< nothing comes back, or a router says that there is no such host
    NoNetwork,       ///< this computer has no way to any such address
    Forbidden,       ///< this computer refuses to send
    Unresponsive,    ///< takes streams and says nothing
    Closed,          ///< closes streams without a byte
    Truncated,       ///< begins an answer and does not end it
    NoAck,           ///< datagrams are not answered
    Encrypted,       ///< answers encrypted, and we have no key
    WrongKey,        ///< answers with a key that we do not have
    KeyRequired,     ///< answers in the clear that it wants encryption
    KeyRefused,      ///< does not read what our first key sealed
    Plaintext,       ///< answers in the clear, and we encrypt
    KeyUnsupported,  ///< answers in the clear that it can not read what is encrypted
    Http,
    Tls,
    UnknownProtocol,  ///< answers with bytes that are nobody's
    UnexpectedName,   ///< not the one lives there whom we expect, or whom the table places there
    NameVaries,       ///< another one answers each time
    LocalVersionRejected,  ///< members of our versions are not taken in
    VersionConflict,
    // What tells causes apart.
    MemberList,        ///< gave its table, whatever it took
    UdpAck,            ///< answers datagrams
    TcpAck,            ///< answers a ping on a stream
    OtherKeyAccepted,  ///< reads another one of our keys
    LabelNotExpected,  ///< understands us without our label
    LabelMismatch,     ///< reads labels, and ours is not its own
    LabelUnsupported,  ///< does not know what a label is
    Dskit,             ///< speaks memberlist over dskit's transport
    Swapped,           ///< whom the table places there answers at the address of who lives there
    SharedAddress,     ///< the table places several living members there
    OtherPort,         ///< the port is a product's, for something else than gossip
};

/// A set of signs.
class EndpointSigns {
public:
    constexpr EndpointSigns() = default;
    constexpr EndpointSigns(std::initializer_list<EndpointSign> signs) {
        for (const EndpointSign sign : signs) {
            add(sign);
        }
    }

    constexpr void add(EndpointSign sign, bool present = true) {
        m_bits |= std::uint64_t{present} << static_cast<unsigned>(sign);
    }
    constexpr bool has(EndpointSign sign) const { return !(*this & EndpointSigns{sign}).none(); }
    constexpr bool hasAll(EndpointSigns required) const { return (*this & required) == required; }
    constexpr bool none() const { return m_bits == 0; }
    constexpr int count() const { return std::popcount(m_bits); }
    constexpr EndpointSigns operator&(EndpointSigns other) const {
        other.m_bits &= m_bits;
        return other;
    }
    constexpr bool operator==(const EndpointSigns&) const = default;

private:
    std::uint64_t m_bits = 0;
};

/// Those that need a cause.
EndpointSigns filterSymptoms(EndpointSigns signs);
EndpointSigns collectSigns(const poller::EndpointCheckResult& check);

}  // namespace swimscope::diagnosis
