#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/node/wire/security.h"

namespace swimscope::poller {

/// Returns a copy of `security` with `primary`, one of its keys, as the primary key.
wire::Security withPrimaryKey(const wire::Security& security, base::BytesView primary);

/// Records which of the configured keys each node accepts, or that the node requires plaintext.
/// Nodes differ during a key rotation and while encryption is being enabled. An address that has
/// not responded yet gets the setting that most nodes accept.
///
/// Any host can respond in plaintext. Such responses are therefore trusted only until an encrypted
/// member list proves that the cluster has a configured key. Afterward plaintext is *restricted*:
///
/// 1. An address that has not responded yet always gets an encrypted request.
/// 2. A plaintext list or ack counts only while an encrypted list has its sender alive at that
///    address, as during a migration to encryption; see PollerContext::canTrustPlaintext().
/// 3. Such a list contributes only states. It adds no node or address, changes no metadata and
/// raises no incarnation. Its application state and piggybacked gossip could do so too, so both are
/// dropped.
class PeerSecurity {
public:
    /// `configured` must outlive this object.
    explicit PeerSecurity(const wire::Security& configured);

    /// Discards the recorded settings. Call it after the configured keys have changed.
    void reset();
    /// Returns the settings for messages to `peer`. The reference is valid until reset().
    const wire::Security& forRequests(const base::Endpoint& peer) const;
    /// Returns settings that decode plaintext and every configured key. The reference stays valid.
    const wire::Security& forResponses() const { return m_lenient; }
    /// Returns true if the last TCP response from `peer` was plaintext although a key is
    /// configured.
    bool respondsInPlaintext(const base::Endpoint& peer) const;
    /// Records a TCP response. `keyIndex` is the key that decrypted it, or nullopt for plaintext.
    /// Returns true if the response is an error and the next request will use other settings.
    bool handleResponse(const base::Endpoint& peer, std::optional<std::size_t> keyIndex,
                        bool isError);
    /// Restricts plaintext. Does nothing without a key.
    void recordEncryptedList() { m_isPlaintextRestricted = m_variants.size() > 1; }
    bool isPlaintextRestricted() const { return m_isPlaintextRestricted; }

private:
    struct Peer {
        /// Index into m_variants.
        std::size_t variant = 0;
        bool respondsInPlaintext = false;
    };
    std::size_t selectVariant(const base::Endpoint& peer) const;

    const wire::Security& m_configured;
    wire::Security m_lenient;
    /// One entry for each configured key, followed by one for plaintext.
    std::vector<wire::Security> m_variants;
    /// Number of peers that use each variant.
    std::vector<std::size_t> m_peerCounts;
    /// At most kMaxHosts entries.
    std::map<base::Endpoint, Peer> m_peers;
    /// Survives a change of the keys, unless no key remains.
    bool m_isPlaintextRestricted = false;
};

}  // namespace swimscope::poller
