#include "engine/node/swim/membership/identity_pool.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "engine/common/base/check.h"

namespace swimscope::swim {

std::uint32_t IdentityPool::hashName(std::string_view name) {
    return static_cast<std::uint32_t>(std::hash<std::string_view>{}(name));
}

std::uint32_t IdentityPool::findNameByHash(std::uint32_t hash) const {
    if (m_index.empty()) {
        return kNone;
    }
    const std::size_t mask = m_index.size() - 1;
    std::size_t i = hash & mask;
    while (m_index[i].name != kNone && m_index[i].hash != hash) {
        i = (i + 1) & mask;
    }
    return m_index[i].name;
}

std::uint32_t IdentityPool::findName(std::string_view name, std::uint32_t hash) const {
    if (m_index.empty()) {
        return kNone;
    }
    const std::size_t mask = m_index.size() - 1;
    for (std::size_t i = hash & mask; m_index[i].name != kNone; i = (i + 1) & mask) {
        if (m_index[i].hash == hash && m_names[m_index[i].name].latest->name() == name) {
            return m_index[i].name;
        }
    }
    return kNone;
}

std::uint32_t IdentityPool::intern(const IdentityView& view) {
    std::uint32_t name = findName(view.name);
    if (name == kNone) {
        name = addName(hashName(view.name));
    } else if (m_names[name].latestId != kNone && m_names[name].latest->matches(view)) {
        return m_names[name].latestId;
    }
    return addIdentity(name, view);
}

std::uint32_t IdentityPool::addName(std::uint32_t hash) {
    std::uint32_t name = 0;
    if (m_freeNames.empty()) {
        name = static_cast<std::uint32_t>(m_names.size());
        m_names.emplace_back();
    } else {
        name = m_freeNames.back();
        m_freeNames.pop_back();
    }
    ++m_used;
    growIndex(m_used);
    insertIntoIndex({name, hash});
    return name;
}

std::uint32_t IdentityPool::addIdentity(std::uint32_t name, const IdentityView& view) {
    std::uint32_t id = 0;
    if (m_freeIdentities.empty()) {
        id = static_cast<std::uint32_t>(m_identities.size());
        m_identities.emplace_back();
    } else {
        id = m_freeIdentities.back();
        m_freeIdentities.pop_back();
    }
    m_identities[id] = Slot{Identity::create(view), name, 0};
    Name& entry = m_names[name];
    entry.latest = m_identities[id].ref;
    entry.latestId = id;
    ++entry.identities;
    return id;
}

void IdentityPool::release(std::uint32_t identity) {
    if (m_retention == Retention::Always) {
        return;
    }
    base::check(m_identities[identity].refCount > 0);
    --m_identities[identity].refCount;
    if (m_identities[identity].refCount > 0) {
        return;
    }
    const std::uint32_t name = m_identities[identity].name;
    m_identities[identity] = Slot{};
    m_freeIdentities.push_back(identity);
    Name& entry = m_names[name];
    if (entry.latestId == identity) {
        entry.latestId = kNone;
    }
    --entry.identities;
    if (entry.identities == 0) {
        removeName(name);
    }
}

void IdentityPool::removeName(std::uint32_t name) {
    const std::size_t mask = m_index.size() - 1;
    std::size_t hole = hashName(m_names[name].latest->name()) & mask;
    while (m_index[hole].name != name) {
        hole = (hole + 1) & mask;
    }
    // Backward-shift deletion: move the following entries of the probe sequence into the hole, so
    // that lookups do not stop at an empty slot.
    for (std::size_t i = (hole + 1) & mask; m_index[i].name != kNone; i = (i + 1) & mask) {
        const std::size_t home = m_index[i].hash & mask;
        if (((i - home) & mask) >= ((i - hole) & mask)) {
            m_index[hole] = m_index[i];
            hole = i;
        }
    }
    m_index[hole] = IndexEntry{};
    m_names[name] = Name{};
    m_freeNames.push_back(name);
    --m_used;
}

void IdentityPool::insertIntoIndex(IndexEntry indexEntry) {
    const std::size_t mask = m_index.size() - 1;
    std::size_t i = indexEntry.hash & mask;
    while (m_index[i].name != kNone) {
        i = (i + 1) & mask;
    }
    m_index[i] = indexEntry;
}

void IdentityPool::reserve(std::size_t names) {
    m_names.reserve(names);
    m_identities.reserve(names);
    growIndex(names);
}

void IdentityPool::growIndex(std::size_t names) {
    std::size_t size = std::max<std::size_t>(m_index.size(), 16);
    while (names * 2 > size) {
        size *= 2;
    }
    if (size == m_index.size()) {
        return;
    }
    const std::vector<IndexEntry> old = std::exchange(m_index, std::vector<IndexEntry>(size));
    for (const IndexEntry& indexEntry : old) {
        if (indexEntry.name != kNone) {
            insertIntoIndex(indexEntry);
        }
    }
}

}  // namespace swimscope::swim
