#include "engine/diagnosis/state/address_history.h"

#include <algorithm>

#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

/// Minimum time that a process needs to exit and restart at another address. If one name responds
/// at two addresses within this time, two processes are using that name.
constexpr base::Duration kMinRestartTime = std::chrono::seconds(1);

}  // namespace

std::set<std::string> AddressHistory::Entry::names() const {
    std::set<std::string> all;
    for (const Period& period : periods) {
        all.insert(period.name);
    }
    return all;
}

bool AddressHistory::Entry::hasAlternatingNames() const {
    return names().size() < periods.size();
}

void AddressHistory::handleView(const poller::MemberView& view) {
    if (!view.observer.empty()) {
        return recordName(view, view.observer);
    }
    // A push/pull response does not name its sender, so the poller identifies the sender by pinging
    // the address before and after the fetch. That was inconclusive here, so record each name that
    // acked one of those pings.
    for (const std::string& name : {view.nameBefore, view.nameAfter}) {
        if (!name.empty()) {
            recordName(view, name);
        }
    }
}

void AddressHistory::recordName(const poller::MemberView& view, const std::string& name) {
    if (m_entries.size() >= kMaxTracked && m_entries.count(view.address) == 0) {
        return;
    }
    Entry& record = m_entries[view.address];
    record.address = view.address;
    if (record.periods.empty() || record.periods.back().name != name) {
        if (record.periods.size() >= kMaxAddressPeriods) {
            record.periods.erase(record.periods.begin());
        }
        record.periods.push_back({name, view.receivedAt, view.receivedAt});
    }
    record.periods.back().last = view.receivedAt;
    const poller::ViewRow* selfRow = view.find(name);
    record.periods.back().isAdvertised =
        selfRow && selfRow->identity->address().isSameAddress(view.address);
}

std::vector<const AddressHistory::Entry*> AddressHistory::sharedAddresses(
    base::Instant from) const {
    std::vector<const Entry*> found;
    for (const auto& entry : m_entries) {
        const auto& periods = entry.second.periods;
        if (periods.size() > 1 && periods[periods.size() - 2].last >= from) {
            found.push_back(&entry.second);
        }
    }
    return found;
}

std::map<std::string, std::vector<base::Endpoint>> AddressHistory::duplicateNames(
    base::Instant from) const {
    std::map<std::string, std::vector<const Entry*>> byName;
    for (const auto& entry : m_entries) {
        const Entry& record = entry.second;
        if (!record.periods.empty() && record.periods.back().isAdvertised &&
            record.periods.back().last >= from) {
            byName[record.periods.back().name].push_back(&record);
        }
    }
    std::map<std::string, std::vector<base::Endpoint>> found;
    for (const auto& [name, entries] : byName) {
        const auto [first, last] =
            std::minmax_element(entries.begin(), entries.end(), [](const Entry* a, const Entry* b) {
                return a->periods.back().last < b->periods.back().last;
            });
        if (entries.size() > 1 &&
            (*last)->periods.back().last < (*first)->periods.back().last + kMinRestartTime) {
            for (const Entry* record : entries) {
                found[name].push_back(record->address);
            }
        }
    }
    return found;
}

bool AddressHistory::isShared(const base::Endpoint& address) const {
    const auto known = m_entries.find(address);
    return known != m_entries.end() && known->second.hasAlternatingNames();
}

const std::string& AddressHistory::lastResponderName(const base::Endpoint& address) const {
    static const std::string kNoName;
    const auto known = m_entries.find(address);
    return known == m_entries.end() || known->second.periods.empty()
               ? kNoName
               : known->second.periods.back().name;
}

}  // namespace swimscope::diagnosis
