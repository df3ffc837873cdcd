#include "engine/node/wire/identity.h"

#include <algorithm>
#include <cstring>
#include <memory>
#include <new>

namespace swimscope::wire {

IdentityRef Identity::create(const IdentityView& view) {
    return create(view.name, view.address, view.meta, view.versions.bytes());
}

IdentityRef Identity::create(std::string_view name, const base::Endpoint& address,
                             base::BytesView meta, base::BytesView versions) {
    versions = versions.first(std::min(versions.size(), kMaxVersionBytes));
    const base::BytesView ip = address.ip.bytes();
    const std::uint32_t scope = address.ip.scopeId();
    const bool wide = ip.size() != 4;
    const std::size_t trailingSize =
        name.size() + ip.size() + versions.size() + meta.size() + (wide ? sizeof scope : 0);
    auto* identity = new (::operator new(sizeof(Identity) + trailingSize)) Identity();
    identity->m_nameSize = static_cast<std::uint32_t>(name.size());
    identity->m_metaSize = static_cast<std::uint32_t>(meta.size());
    identity->m_port = address.port;
    identity->m_ipSize = static_cast<std::uint8_t>(ip.size());
    identity->m_versionsSize = static_cast<std::uint8_t>(versions.size());
    auto* end = reinterpret_cast<std::uint8_t*>(identity + 1);
    for (const base::BytesView part : {base::asBytes(name), ip, versions, meta}) {
        end = std::copy(part.begin(), part.end(), end);
    }
    if (wide) {
        std::memcpy(end, &scope, sizeof scope);
    }
    return IdentityRef(identity);
}

base::IpAddress Identity::nonV4Address() const {
    std::uint32_t scope = 0;
    std::memcpy(&scope, meta().data() + m_metaSize, sizeof scope);
    // Go sends an IPv4 address as 4 or 16 bytes, depending on how the address was configured.
    // address() always returns the 4-byte form, so that addresses can be compared and used as keys.
    // Protocol code uses ipBytes(), which keeps the original form.
    return base::IpAddress::fromBytes(ipBytes())->withScopeId(scope).unmapped();
}

bool Identity::matches(const IdentityView& other) const {
    const bool hasSameAddress =
        m_port == other.address.port && other.address.ip.equalsBytes(ipBytes());
    if (!hasSameAddress) {
        return false;
    }
    return versions() == other.versions && base::equal(meta(), other.meta) && name() == other.name;
}

bool Identity::operator==(const Identity& other) const {
    const bool isSameNode =
        name() == other.name() && m_port == other.m_port && base::equal(ipBytes(), other.ipBytes());
    return isSameNode && base::equal(meta(), other.meta()) &&
           base::equal(versionBytes(), other.versionBytes());
}

void Identity::release() const {
    if (m_refCount.fetch_sub(1, std::memory_order_acq_rel) == 1) {
        std::destroy_at(this);
        ::operator delete(const_cast<Identity*>(this));
    }
}

}  // namespace swimscope::wire
