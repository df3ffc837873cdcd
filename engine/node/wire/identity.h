#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <string_view>
#include <utility>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"

namespace swimscope::wire {

/// Protocol and delegate version ranges, as announced in alive messages (protocol.md 1.2, 4.9).
struct Versions {
    std::uint8_t pMin = 0;
    std::uint8_t pMax = 0;
    std::uint8_t pCur = 0;
    std::uint8_t dMin = 0;
    std::uint8_t dMax = 0;
    std::uint8_t dCur = 0;

    /// Returns true for protocol version 1, in which a node replaces the port of every address in a
    /// message with its own bind port.
    bool ignoresPorts() const { return pCur == 1; }
    std::array<std::uint8_t, 6> bytes() const { return {pMin, pMax, pCur, dMin, dMax, dCur}; }
    bool operator==(const Versions&) const = default;
};

/// Non-owning view of a node's name, address, metadata and versions.
struct IdentityView {
    std::string_view name;
    base::Endpoint address{};
    base::BytesView meta{};
    Versions versions{};
};

class IdentityRef;

/// Immutable, reference-counted name, address, metadata and versions of a node. Member lists,
/// events, poll results and verdicts share one instance. The variable-length fields follow the
/// object in a single allocation. Returned views are valid for the lifetime of the object.
class Identity {
public:
    static IdentityRef create(const IdentityView& view);
    /// Creates an identity from raw version bytes of any length, keeping the first
    /// kMaxVersionBytes.
    static IdentityRef create(std::string_view name, const base::Endpoint& address,
                              base::BytesView meta, base::BytesView versions);
    static constexpr std::size_t kMaxVersionBytes = 255;

    std::string_view name() const { return {reinterpret_cast<const char*>(this + 1), m_nameSize}; }
    base::Endpoint address() const {
        const std::uint8_t* ip = trailingData();
        return {m_ipSize == 4 ? base::IpAddress::v4(ip[0], ip[1], ip[2], ip[3]) : nonV4Address(),
                m_port};
    }
    base::BytesView ipBytes() const { return {trailingData(), m_ipSize}; }
    std::uint16_t port() const { return m_port; }
    base::BytesView versionBytes() const { return {trailingData() + m_ipSize, m_versionsSize}; }
    /// Returns all zeros unless there are exactly six version bytes.
    Versions versions() const {
        const base::BytesView v = versionBytes();
        return v.size() == 6 ? Versions{v[0], v[1], v[2], v[3], v[4], v[5]} : Versions{};
    }
    base::BytesView meta() const {
        return {trailingData() + m_ipSize + m_versionsSize, m_metaSize};
    }

    bool matches(const IdentityView& other) const;
    bool operator==(const Identity& other) const;

private:
    friend class IdentityRef;
    Identity() = default;
    const std::uint8_t* trailingData() const {
        return reinterpret_cast<const std::uint8_t*>(this + 1) + m_nameSize;
    }
    /// Slow path of address() for an IP address that is not 4 bytes long. The scope ID of such an
    /// address is stored after the metadata.
    base::IpAddress nonV4Address() const;
    void release() const;

    /// Reference count, shared across threads.
    mutable std::atomic<std::uint32_t> m_refCount = 0;
    std::uint32_t m_nameSize = 0;
    std::uint32_t m_metaSize = 0;
    std::uint16_t m_port = 0;
    std::uint8_t m_ipSize = 0;
    std::uint8_t m_versionsSize = 0;
};

/// Nullable reference to an Identity. Like std::shared_ptr, but half the size.
class IdentityRef {
public:
    IdentityRef() = default;
    IdentityRef(const IdentityRef& other) : IdentityRef(other.m_identity) {}
    IdentityRef(IdentityRef&& other) noexcept
        : m_identity(std::exchange(other.m_identity, nullptr)) {}
    IdentityRef& operator=(IdentityRef other) noexcept {
        std::swap(m_identity, other.m_identity);
        return *this;
    }
    ~IdentityRef() {
        if (m_identity != nullptr) {
            m_identity->release();
        }
    }

    const Identity* get() const { return m_identity; }
    const Identity& operator*() const { return *m_identity; }
    const Identity* operator->() const { return m_identity; }
    explicit operator bool() const { return m_identity != nullptr; }
    /// Returns true if the reference is not null and another reference to the identity exists.
    bool isShared() const {
        return m_identity != nullptr && m_identity->m_refCount.load(std::memory_order_relaxed) > 1;
    }
    /// Compares pointers, not contents.
    bool operator==(const IdentityRef&) const = default;

private:
    friend class Identity;
    explicit IdentityRef(const Identity* identity) : m_identity(identity) {
        if (m_identity != nullptr) {
            m_identity->m_refCount.fetch_add(1, std::memory_order_relaxed);
        }
    }

    const Identity* m_identity = nullptr;
};

/// Returns true if both identities have equal contents. Neither may be null.
inline bool isSameIdentity(const IdentityRef& a, const IdentityRef& b) {
    return a == b || *a == *b;
}

}  // namespace swimscope::wire
