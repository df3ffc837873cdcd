#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/time.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Who has answered where. An address is only a way: a restart under a new name, two hosts at one
/// address, a load balancer and crossed addresses all show as another name than before.
class AddressHistory {
public:
    /// One name that answered at an address, until another one did.
    struct Period {
        std::string name;
        base::Instant from{};
        base::Instant last{};
        /// By its own word it is at this address.
        bool isAdvertised = false;
    };
    struct Entry {
        base::Endpoint address;
        /// The oldest first; at most kMaxAddressPeriods.
        std::vector<Period> periods;

        std::set<std::string> names() const;
        /// Somebody answered again after another had: both go on answering.
        bool isAlternating() const;
    };

    void handleView(const poller::MemberView& view);
    /// Places where more than one name has answered since `from`.
    std::vector<const Entry*> sharedAddresses(base::Instant from) const;
    /// Names that answered at several addresses within a moment, and called each their own: a
    /// process has one.
    std::map<std::string, std::vector<base::Endpoint>> duplicateNames(base::Instant from) const;
    /// Several go on answering at an address in turn.
    bool isShared(const base::Endpoint& address) const;
    /// Who answered last at an address; "" when nobody could be named.
    const std::string& lastNameAt(const base::Endpoint& address) const;

private:
    void recordName(const poller::MemberView& view, const std::string& name);

    std::map<base::Endpoint, Entry> m_entries;
};

}  // namespace swimscope::diagnosis
