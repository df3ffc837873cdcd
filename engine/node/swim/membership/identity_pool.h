#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/common/base/prefetch.h"
#include "engine/node/swim/member.h"

namespace swimscope::swim {

/// Interns node names and identities (name, address, metadata and versions) as small integer IDs,
/// so that each is stored once for all member tables. Not thread-safe.
class IdentityPool {
public:
    enum class Retention : std::uint8_t {
        /// An identity (a node's name, address, metadata and versions) is removed when no member
        /// table refers to it anymore.
        WhileUsed,
        /// Identities are never removed or reference-counted. For simulations, which end before the
        /// pool grows too large.
        Always,
    };
    static constexpr std::uint32_t kNone = 0xffffffff;

    explicit IdentityPool(Retention keep = Retention::WhileUsed) : m_retention(keep) {}

    /// Returns the ID of a name, or kNone. IDs are dense, and those of removed names are reused.
    std::uint32_t findName(std::string_view name) const { return findName(name, hashName(name)); }
    std::uint32_t findName(std::string_view name, std::uint32_t hash) const;
    static std::uint32_t hashName(std::string_view name);
    /// Returns the ID of the first name with this hash, without comparing the text. Returns kNone
    /// if there is none.
    std::uint32_t findNameByHash(std::uint32_t hash) const;
    /// prefetchHash() prefetches the memory that findNameByHash() will read. prefetchName() does
    /// the same for findName().
    void prefetchHash(std::uint32_t hash) const {
        if (!m_index.empty()) {
            base::prefetch(&m_index[hash & (m_index.size() - 1)]);
        }
    }
    void prefetchName(std::uint32_t name) const {
        if (name != kNone) {
            base::prefetch(m_names[name].latest.get());
        }
    }
    /// Returns the ID of an identity (a node's name, address, metadata and versions), adding the
    /// identity if necessary. Only the latest identity stored for the name is compared, so a node
    /// that reverts to earlier metadata gets a new ID.
    std::uint32_t intern(const IdentityView& view);

    /// Adds a reference. An ID stays valid from the first retain() until the last release().
    void retain(std::uint32_t identity) {
        m_identities[identity].refCount += m_retention == Retention::WhileUsed;
    }
    void release(std::uint32_t identity);

    const IdentityRef& identity(std::uint32_t identity) const { return m_identities[identity].ref; }
    std::uint32_t nameId(std::uint32_t identity) const { return m_identities[identity].name; }

    /// Reserves memory for `names` nodes, assuming one stored version of each node's address and
    /// metadata.
    void reserve(std::size_t names);
    std::size_t nameCount() const { return m_used; }
    /// Returns one more than the highest name ID ever assigned.
    std::size_t nameIdLimit() const { return m_names.size(); }

private:
    struct Name {
        /// The most recently stored record (address, metadata and versions) of the node with this
        /// name. The record also owns the name's text.
        IdentityRef latest;
        std::uint32_t latestId = kNone;
        std::uint32_t identities = 0;
    };
    struct Slot {
        IdentityRef ref;
        std::uint32_t name = kNone;
        std::uint32_t refCount = 0;
    };
    struct IndexEntry {
        std::uint32_t name = kNone;
        std::uint32_t hash = 0;
    };

    std::uint32_t addName(std::uint32_t hash);
    std::uint32_t addIdentity(std::uint32_t name, const IdentityView& view);
    void removeName(std::uint32_t name);
    void insertIntoIndex(IndexEntry indexEntry);
    /// Grows the index so that it is at most half full with `names` names.
    void growIndex(std::size_t names);

    Retention m_retention;
    std::vector<Name> m_names;
    std::vector<std::uint32_t> m_freeNames;
    std::vector<Slot> m_identities;
    std::vector<std::uint32_t> m_freeIdentities;
    /// Hash table with linear probing. Its size is a power of two, and it is at most half full.
    std::vector<IndexEntry> m_index;
    std::size_t m_used = 0;
};

}  // namespace swimscope::swim
