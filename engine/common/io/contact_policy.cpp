#include "engine/common/io/contact_policy.h"

#include <algorithm>

#include "engine/common/base/seed.h"

namespace swimscope::io {

namespace {

/// Maximum number of seeds, and separately of responders. A full set starts over.
constexpr std::size_t kMaxContacts = 65536;

base::Endpoint unmapEndpoint(const base::Endpoint& address) {
    return {address.ip.unmapped(), address.port};
}

void insertContact(std::set<base::Endpoint>& contacts, const base::Endpoint& address) {
    if (contacts.size() >= kMaxContacts) {
        contacts.clear();
    }
    contacts.insert(unmapEndpoint(address));
}

}  // namespace

AddressScope findScope(const base::IpAddress& ip) {
    if (!ip.isV4() && !ip.isV6()) {
        return AddressScope::Invalid;
    }
    if (ip.isUnspecified()) {
        return AddressScope::Wildcard;
    }
    if (ip.isLoopback()) {
        return AddressScope::Loopback;
    }
    if (ip.isLinkLocal()) {
        return AddressScope::LinkLocal;
    }
    const base::IpAddress plain = ip.unmapped();
    const std::uint8_t first = plain.bytes().front();
    const bool isMulticast = ip.isV4() ? first >> 4 == 0xe : first == 0xff;
    return isMulticast || plain == base::IpAddress::v4(255, 255, 255, 255) ? AddressScope::Multicast
                                                                           : AddressScope::Routable;
}

bool hasControlCharacters(std::string_view name) {
    return std::ranges::any_of(name,
                               [](unsigned char byte) { return byte < 0x20 || byte == 0x7f; });
}

void ContactPolicy::addSeed(const base::Endpoint& address) {
    if (findScope(address.ip) != AddressScope::Routable) {
        insertContact(m_seeds, address);
    }
}

void ContactPolicy::addSeed(std::string_view text, std::uint16_t defaultPort) {
    if (const auto seed = base::parseSeed(text, defaultPort); seed && seed->ip) {
        addSeed({*seed->ip, seed->port});
    }
}

void ContactPolicy::addAdvertisedAddress(const base::Endpoint& address,
                                         const base::Endpoint& advertised) {
    // A connection to the wildcard address reaches the loopback interface.
    const AddressScope scope =
        address.ip.isUnspecified() ? AddressScope::Loopback : findScope(address.ip);
    if (m_seeds.contains(unmapEndpoint(address)) && findScope(advertised.ip) == scope &&
        advertised.port == address.port) {
        m_clusterScopes.insert(scope);
    }
}

void ContactPolicy::addResponder(const base::Endpoint& address) {
    insertContact(m_responders, address);
}

bool ContactPolicy::canContact(const base::Endpoint& address) const {
    const AddressScope scope = findScope(address.ip);
    if (scope == AddressScope::Routable || m_seeds.contains(unmapEndpoint(address))) {
        return true;
    }
    const bool isLocalScope = scope == AddressScope::Loopback || scope == AddressScope::LinkLocal;
    return isLocalScope && (m_clusterScopes.contains(scope) || isResponder(address));
}

bool ContactPolicy::isResponder(const base::Endpoint& address) const {
    return m_responders.contains(unmapEndpoint(address));
}

base::Phrase ContactPolicy::describeRefusal(const base::Endpoint& address) {
    switch (findScope(address.ip)) {
        case AddressScope::Invalid:
            return base::phrase("the node advertises no address");
        case AddressScope::Wildcard:
            return base::phrase(
                "the node advertises a wildcard address, which peers cannot connect to");
        case AddressScope::Multicast:
            return base::phrase(
                "the node advertises a multicast address, which peers cannot connect to");
        case AddressScope::Loopback:
            return base::phrase(
                "the node advertises a loopback address, which other hosts cannot reach");
        case AddressScope::LinkLocal:
            return base::phrase(
                "the node advertises a link-local address, which is contacted only as a seed");
        case AddressScope::Routable:
            break;
    }
    return base::phrase(
        "a node name contains control characters, and the address has not responded yet");
}

}  // namespace swimscope::io
