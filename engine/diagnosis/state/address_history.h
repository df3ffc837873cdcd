#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/time.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Records which node names have responded at each address. A change of name indicates a restart
/// under a new name, two hosts with one address, a load balancer or swapped addresses.
class AddressHistory {
public:
    /// A period in which one name responded at an address, until another name did.
    struct Period {
        std::string name;
        base::Instant from{};
        base::Instant last{};
        /// True if the node advertises this address.
        bool isAdvertised = false;
    };
    struct Entry {
        base::Endpoint address;
        /// Oldest first, at most kMaxAddressPeriods.
        std::vector<Period> periods;

        std::set<std::string> names() const;
        /// Returns true if a node responded at this address again after a different node had
        /// responded there. Both nodes must then be running.
        bool hasAlternatingNames() const;
    };

    void handleView(const poller::MemberView& view);
    /// Returns the addresses at which more than one name has responded since `from`.
    std::vector<const Entry*> sharedAddresses(base::Instant from) const;
    /// Returns the names that responded at several addresses almost simultaneously and advertised
    /// each of them. A single process advertises only one address.
    std::map<std::string, std::vector<base::Endpoint>> duplicateNames(base::Instant from) const;
    /// Returns true if several nodes keep responding alternately at `address`.
    bool isShared(const base::Endpoint& address) const;
    /// Returns the name that last responded at `address`, or an empty string if none was
    /// identified.
    const std::string& lastResponderName(const base::Endpoint& address) const;

private:
    void recordName(const poller::MemberView& view, const std::string& name);

    std::map<base::Endpoint, Entry> m_entries;
};

}  // namespace swimscope::diagnosis
