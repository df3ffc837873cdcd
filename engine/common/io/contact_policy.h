#pragma once

#include <cstdint>
#include <set>
#include <string_view>

#include "engine/common/base/address.h"
#include "engine/common/base/localized_text.h"

namespace swimscope::io {

enum class AddressScope : std::uint8_t {
    Invalid,
    Wildcard,
    Multicast,  ///< Includes the IPv4 broadcast address.
    Loopback,
    LinkLocal,
    Routable,
};
AddressScope findScope(const base::IpAddress& ip);

/// Returns true if `name` contains an ASCII control character.
bool hasControlCharacters(std::string_view name);

/// Decides which addresses a session may contact. Peers choose the addresses and names in member
/// lists, and could otherwise make Swimscope write to a service that trusts this host.
///
/// A *seed* is an address that the user has entered. A *responder* is an address from which a
/// memberlist ping or response has arrived. Every other address is *learned*.
///
/// 1. Seeds and routable addresses are allowed, including those of this host.
/// 2. Any other invalid, wildcard or multicast address is refused.
/// 3. A learned loopback or link-local address is allowed only if the cluster runs in that scope:
///    a seed is in the scope, and its node advertises an address in the scope with the seed's port.
///    The node behind a port forward advertises another scope or port.
/// 4. A responder is allowed, because it is not an unrelated service.
/// 5. A name with control characters is sent only to a responder, because a line-based service
///    would execute its lines.
///
/// The poller and the local node share one policy on the engine thread. They enforce it where their
/// traffic leaves: in poller::Sender, swim::Gossip and swim::ExchangeManager. They also skip
/// refused addresses when they select a target, so that a refusal is never measured as a timeout.
class ContactPolicy {
public:
    void addSeed(const base::Endpoint& address);
    /// Adds a seed in the form `[name/]ip[:port]`. Ignores other text. The addresses of a host name
    /// are added when it resolves, because no peer can supply a host name.
    void addSeed(std::string_view text, std::uint16_t defaultPort);
    /// Records that the node at `address` advertises `advertised`; see rule 3.
    void addAdvertisedAddress(const base::Endpoint& address, const base::Endpoint& advertised);
    void addResponder(const base::Endpoint& address);

    bool canContact(const base::Endpoint& address) const;
    bool isResponder(const base::Endpoint& address) const;
    bool canSendName(const base::Endpoint& address, std::string_view name) const {
        return !hasControlCharacters(name) || isResponder(address);
    }
    /// Returns the reason why canContact() is false for `address`.
    static base::Phrase describeRefusal(const base::Endpoint& address);

private:
    std::set<base::Endpoint> m_seeds;
    std::set<base::Endpoint> m_responders;
    std::set<AddressScope> m_clusterScopes;
};

}  // namespace swimscope::io
