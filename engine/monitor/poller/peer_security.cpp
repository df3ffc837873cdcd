#include "engine/monitor/poller/peer_security.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

wire::Security withPrimaryKey(const wire::Security& security, base::BytesView primary) {
    wire::Security copy;
    // Cannot fail, because the keys come from a valid keyring.
    if (auto ring = wire::Keyring::create(security.keyring.keys(), primary)) {
        copy.keyring = std::move(*ring);
    }
    copy.label = security.label;
    copy.skipInboundLabelCheck = security.skipInboundLabelCheck;
    copy.verifyIncoming = security.verifyIncoming;
    copy.verifyOutgoing = security.verifyOutgoing;
    copy.protocolVersion = security.protocolVersion;
    return copy;
}

PeerSecurity::PeerSecurity(const wire::Security& configured) : m_configured(configured) {
    reset();
}

void PeerSecurity::reset() {
    m_lenient = withPrimaryKey(m_configured, m_configured.keyring.primary());
    m_lenient.verifyIncoming = false;
    m_variants.clear();
    for (const base::Bytes& key : m_configured.keyring.keys()) {
        m_variants.push_back(withPrimaryKey(m_configured, key));
        m_variants.back().verifyOutgoing = true;
    }
    m_variants.emplace_back().label = m_configured.label;
    m_peerCounts.assign(m_variants.size(), 0);
    m_peers.clear();
    if (m_variants.size() <= 1) {
        m_isPlaintextRestricted = false;
    }
}

std::size_t PeerSecurity::selectVariant(const base::Endpoint& peer) const {
    if (const auto known = m_peers.find(peer); known != m_peers.end()) {
        return known->second.variant;
    }
    if (m_peers.empty() && !m_configured.verifyOutgoing && !m_isPlaintextRestricted) {
        return m_variants.size() - 1;
    }
    const auto end = m_peerCounts.end() - (m_isPlaintextRestricted ? 1 : 0);
    return static_cast<std::size_t>(std::max_element(m_peerCounts.begin(), end) -
                                    m_peerCounts.begin());
}

const wire::Security& PeerSecurity::forRequests(const base::Endpoint& peer) const {
    return m_variants[selectVariant(peer)];
}

bool PeerSecurity::respondsInPlaintext(const base::Endpoint& peer) const {
    const auto known = m_peers.find(peer);
    return known != m_peers.end() && known->second.respondsInPlaintext;
}

bool PeerSecurity::handleResponse(const base::Endpoint& peer, std::optional<std::size_t> keyIndex,
                                  bool isError) {
    const std::size_t plaintext = m_variants.size() - 1;
    if (plaintext == 0 || (m_peers.size() >= kMaxHosts && !m_peers.contains(peer))) {
        return false;
    }
    const std::size_t used = selectVariant(peer);
    std::size_t next = used;
    if (keyIndex && (isError || used == plaintext)) {
        // A node encrypts every response with its primary key, even an error (protocol.md 2.4).
        next = std::min(*keyIndex, plaintext - 1);
    } else if (isError) {
        next = used == plaintext ? 0 : plaintext;
    }
    if (m_peers.contains(peer)) {
        --m_peerCounts[used];
    }
    ++m_peerCounts[next];
    m_peers[peer] = {next, !keyIndex};
    return isError && next != used;
}

}  // namespace swimscope::poller
