#include "engine/wire/identity.h"

#include <algorithm>
#include <cstring>
#include <memory>
#include <new>

namespace swimscope::wire {

IdentityRef Identity::of(const IdentityView& said) {
    return of(said.name, said.address, said.meta, said.versions.bytes());
}

IdentityRef Identity::of(std::string_view name, const base::Endpoint& address, base::BytesView meta,
                         base::BytesView versions) {
    versions = versions.first(std::min(versions.size(), kMaxVersionBytes));
    const base::BytesView ip = address.ip.bytes();
    const std::uint32_t link = address.ip.link();
    const bool wide = ip.size() != 4;
    const std::size_t behind =
        name.size() + ip.size() + versions.size() + meta.size() + (wide ? sizeof link : 0);
    auto* made = new (::operator new(sizeof(Identity) + behind)) Identity();
    made->m_nameSize = static_cast<std::uint32_t>(name.size());
    made->m_metaSize = static_cast<std::uint32_t>(meta.size());
    made->m_port = address.port;
    made->m_ipSize = static_cast<std::uint8_t>(ip.size());
    made->m_versionsSize = static_cast<std::uint8_t>(versions.size());
    auto* end = reinterpret_cast<std::uint8_t*>(made + 1);
    for (const base::BytesView part : {base::asBytes(name), ip, versions, meta}) {
        end = std::copy(part.begin(), part.end(), end);
    }
    if (wide) {
        std::memcpy(end, &link, sizeof link);
    }
    return IdentityRef(made);
}

base::IpAddress Identity::wideIp() const {
    std::uint32_t link = 0;
    std::memcpy(&link, meta().data() + m_metaSize, sizeof link);
    // Go sends IPv4 in 4 or 16 bytes, depending on how the address was configured. address()
    // returns one form so that it can be compared and used as a key. The protocol uses ipBytes().
    return base::IpAddress::fromBytes(ipBytes())->on(link).unmapped();
}

bool Identity::says(const IdentityView& other) const {
    return m_port == other.address.port && other.address.ip.consistsOf(ipBytes()) &&
           versions() == other.versions && base::equal(meta(), other.meta) && name() == other.name;
}

bool Identity::operator==(const Identity& other) const {
    return name() == other.name() && m_port == other.m_port &&
           base::equal(ipBytes(), other.ipBytes()) && base::equal(meta(), other.meta()) &&
           base::equal(versionBytes(), other.versionBytes());
}

void Identity::release() const {
    if (m_uses.fetch_sub(1, std::memory_order_acq_rel) == 1) {
        std::destroy_at(this);
        ::operator delete(const_cast<Identity*>(this));
    }
}

}  // namespace swimscope::wire
