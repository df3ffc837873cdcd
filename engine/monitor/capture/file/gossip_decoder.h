#pragma once

#include <cstdint>
#include <string>
#include <unordered_map>

#include "engine/common/base/endpoint_hash.h"
#include "engine/monitor/capture/packet.h"
#include "engine/monitor/capture/pcap/pcap_reader.h"
#include "engine/node/wire/security.h"

namespace swimscope::capture {

/// Separates gossip from the other traffic in a capture, and dissects it.
///
/// memberlist has no magic number, and its decoders accept some random bytes. A payload therefore
/// proves to be gossip only by a layer that validates its contents (encryption, checksum or
/// compression), or by the field names of a message. Both ends are then gossip addresses. A bare
/// user message or a malformed packet counts only if it is sent to such an address.
class GossipDecoder {
public:
    enum class Verdict : std::uint8_t { Foreign, OtherLabel, Undecryptable, Rejected, Gossip };
    struct Result {
        Verdict verdict = Verdict::Foreign;
        /// Has no parts for Foreign and OtherLabel. A TCP message has all its bytes.
        Packet packet{};
        std::string label{};
        /// True for a packet in the TCP transport of dskit. It appears as a UDP packet from the
        /// sender's advertised address, which is how memberlist receives it.
        bool isDskit = false;
    };

    /// See CaptureReader for the use of `security`.
    void setSecurity(wire::Security security);
    bool hasKeys() const { return m_security.encryptionEnabled(); }
    Result decode(const TransportPayload& payload);
    /// Declares a gossip address, as a packet that proves to be gossip does.
    void addAddress(const base::Endpoint& address, const std::string& label);
    bool isGossipAddress(const base::Endpoint& address) const { return m_labels.contains(address); }

private:
    Result decodeMemberlist(const TransportPayload& payload);
    /// Returns true if an undecodable UDP packet is most likely encrypted gossip.
    bool checkEncryptedPacket(base::BytesView bytes, const base::Endpoint& to);
    std::vector<Part> dissect(const TransportPayload& payload) const;

    /// The label is that of the current payload.
    wire::Security m_security;
    std::string m_requiredLabel;
    /// The label of each gossip address. A TCP response has no label header.
    std::unordered_map<base::Endpoint, std::string, base::EndpointHash> m_labels;
    /// Number of consecutive packets to each address that look encrypted.
    std::unordered_map<base::Endpoint, std::size_t, base::EndpointHash> m_encryptedRuns;
};

/// Keeps at most kMaxPartBytes of the message in a packet from GossipDecoder::decode().
void truncateTcpMessage(Packet& packet);

}  // namespace swimscope::capture
