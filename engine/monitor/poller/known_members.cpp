#include "engine/monitor/poller/known_members.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

/// Member lists are keyed by the name of the node that sent them. If that name is unknown, the key
/// is this prefix plus the polled address. Real node names do not start with a NUL byte, so the
/// keys cannot collide.
const std::string kUnknownObserverPrefix("\0", 1);

bool isNameLess(const KnownMember& member, std::string_view name) {
    return member.name() < name;
}

/// Like std::lower_bound, but optimized for a match in the first two elements.
template <typename Iterator>
Iterator lowerBoundByName(Iterator from, Iterator end, const ViewRow& row) {
    for (Iterator near = from; near != end && near - from < 2; ++near) {
        if (near->identity == row.identity) {
            return near;
        }
    }
    return std::lower_bound(from, end, row.name(), isNameLess);
}

constexpr std::uint8_t kNetworkBits = 24;
/// An IPv6 /120 contains as many addresses as an IPv4 /24. The usual /64 is so large that it would
/// not limit which hosts are polled.
constexpr std::uint8_t kNetworkBitsV6 = 120;
constexpr std::size_t kMaxNetworks = 256;

bool isInAnyNetwork(const std::vector<base::Cidr>& networks, const base::IpAddress& ip) {
    return std::any_of(networks.begin(), networks.end(),
                       [&ip](const base::Cidr& network) { return network.contains(ip); });
}

bool hasSameContent(const MemberView& a, const MemberView& b) {
    return a.encrypted == b.encrypted && a.tcpOnly == b.tcpOnly && a.rows == b.rows;
}

/// An encrypted row outranks a plaintext row with any incarnation.
bool supersedes(const ViewRow& row, bool isEncrypted, const KnownMember& member) {
    if (isEncrypted != member.isAuthenticated) {
        return isEncrypted;
    }
    return row.incarnation >= member.incarnation || member.incarnationCount == 0;
}

template <typename Count>
void adjustCount(Count& count, bool added) {
    if (added) {
        ++count;
    } else {
        --count;
    }
}

}  // namespace

void KnownMembers::addView(const MemberViewRef& view) {
    const std::string nameless = kUnknownObserverPrefix + view->address.toString();
    if (view->observer.empty()) {
        replaceView(nameless, view);
    } else {
        replaceView(view->observer, view);
        eraseView(nameless);
    }
    removeUnlisted();
}

void KnownMembers::removeView(std::string_view observer) {
    eraseView(observer);
    removeUnlisted();
}

void KnownMembers::removeViewsBefore(base::Instant time) {
    std::erase_if(m_views, [&](const auto& entry) {
        const MemberView& view = *entry.second.view;
        if (view.receivedAt < time) {
            updateCounts(view, /*added=*/false);
        }
        return view.receivedAt < time;
    });
    removeUnlisted();
}

void KnownMembers::replaceView(const std::string& key, const MemberViewRef& view) {
    const auto known = m_views.find(key);
    if (known == m_views.end() && m_views.size() >= kMaxHosts) {
        return;
    }
    const StoredView previous = known == m_views.end() ? StoredView{} : known->second;
    const bool canAddMore = !previous.complete && m_all.size() < kMaxHosts;
    // The list with a member's highest incarnation is gone, so an unchanged list can replace it.
    const bool hasUnconfirmed = std::ranges::count(m_all, 0u, &KnownMember::incarnationCount) > 0;
    // Fast path: in a stable cluster, most views are unchanged since the previous round.
    const bool isUnchanged = previous.view && hasSameContent(*previous.view, *view);
    if (isUnchanged && !canAddMore && !hasUnconfirmed) {
        known->second.view = view;
        return;
    }
    // The previous list never counted toward a node that it omitted at the kMaxHosts limit, or
    // toward an incarnation that the merge restores. Subtracting it afterward would make those
    // counts too low.
    const bool subtractsFirst = !previous.complete || (isUnchanged && hasUnconfirmed);
    if (subtractsFirst) {
        updateCounts(*previous.view, /*added=*/false);
    }
    const bool complete = mergeMembers(*view);
    updateCounts(*view, /*added=*/true);
    if (previous.view && !subtractsFirst) {
        updateCounts(*previous.view, /*added=*/false);
    }
    m_views.insert_or_assign(key, StoredView{view, complete});
}

void KnownMembers::eraseView(std::string_view key) {
    const auto known = m_views.find(key);
    if (known != m_views.end()) {
        updateCounts(*known->second.view, /*added=*/false);
        m_views.erase(known);
    }
}

void KnownMembers::removeUnlisted() {
    if (m_hasUnlisted) {
        m_hasUnlisted = false;
        std::erase_if(m_all, [this](const KnownMember& member) {
            if (member.listedCount == 0 && m_reaped.size() < kMaxFormerMembers) {
                m_reaped.push_back(member);
            }
            return member.listedCount == 0;
        });
        ++m_version;
    }
    countOutsideHosts();
}

void KnownMembers::addSeedSubnet(const base::IpAddress& seed) {
    const base::IpAddress ip = seed.unmapped();
    if (!isInAnyNetwork(m_networks, ip) && m_networks.size() < kMaxNetworks) {
        m_networks.push_back({ip, ip.isV4() ? kNetworkBits : kNetworkBitsV6});
        for (KnownMember& member : m_all) {
            member.outsideSubnets = isOutsideSubnets(member.address());
        }
        m_outsideCountVersion.reset();
        countOutsideHosts();
    }
}

void KnownMembers::countOutsideHosts() {
    if (m_outsideCountVersion == m_version) {
        return;
    }
    m_outsideCountVersion = m_version;
    m_outsideCount = 0;
    m_liveOutsideCount = 0;
    for (const KnownMember& member : m_all) {
        if (!member.outsideSubnets) {
            continue;
        }
        ++m_outsideCount;
        if (member.isLive()) {
            ++m_liveOutsideCount;
        }
    }
}

bool KnownMembers::isOutsideSubnets(const base::Endpoint& address) const {
    return !isInAnyNetwork(m_networks, address.ip);
}

bool KnownMembers::canPoll(const base::Endpoint& address) const {
    return m_outsideCount <= m_maxOutsideHosts || !isOutsideSubnets(address);
}

void KnownMembers::setTcpOnly(const base::Endpoint& address, bool only) {
    if (!only) {
        m_tcpOnly.erase(address);
        return;
    }
    // The addresses of former members must leave room for those of new members.
    if (m_tcpOnly.size() >= 2 * kMaxHosts) {
        std::set<base::Endpoint> current;
        for (const KnownMember& member : m_all) {
            current.insert(m_tcpOnly.extract(member.address()));
        }
        m_tcpOnly = std::move(current);
    }
    m_tcpOnly.insert(address);
}

/// Adds new members and updates changed addresses in one pass over both sorted lists. Returns false
/// if some members were omitted because of the kMaxHosts limit.
bool KnownMembers::mergeMembers(const MemberView& view) {
    bool complete = true;
    std::vector<KnownMember> newMembers;
    auto next = m_all.begin();
    for (const ViewRow& row : view.rows) {
        if (row.name().empty()) {
            continue;
        }
        next = lowerBoundByName(next, m_all.end(), row);
        if (next == m_all.end() && m_all.size() + newMembers.size() >= kMaxHosts) {
            complete = false;
            break;
        }
        base::Endpoint address = row.identity->address();
        if (address.port == 0) {
            address.port = m_defaultPort;
        }
        if (view.tcpOnly) {
            setTcpOnly(address, /*only=*/true);
        }
        if (next == m_all.end() || next->name() != row.name()) {
            if (m_all.size() + newMembers.size() < kMaxHosts) {
                newMembers.push_back(KnownMember{row.identity, row.incarnation, 0, 0, false,
                                                 isOutsideSubnets(address), address.port,
                                                 view.encrypted});
            } else {
                complete = false;
            }
        } else if (supersedes(row, view.encrypted, *next)) {
            if (next->incarnation != row.incarnation) {
                next->incarnationCount = 0;
            }
            next->isAuthenticated = view.encrypted;
            if (next->identity != row.identity && next->address() != address) {
                ++m_version;
                next->outsideSubnets = isOutsideSubnets(address);
            }
            next->identity = row.identity;
            next->port = address.port;
            next->incarnation = row.incarnation;
        }
    }
    if (newMembers.empty()) {
        return complete;
    }
    ++m_version;
    const auto middle = static_cast<std::ptrdiff_t>(m_all.size());
    m_all.insert(m_all.end(), std::make_move_iterator(newMembers.begin()),
                 std::make_move_iterator(newMembers.end()));
    std::inplace_merge(
        m_all.begin(), m_all.begin() + middle, m_all.end(),
        [](const KnownMember& a, const KnownMember& b) { return a.name() < b.name(); });
    return complete;
}

/// For each member in `view`, increments or decrements the number of member lists that contain it
/// and the number that report it as live. Counts are clamped at zero, because members that were
/// omitted at the kMaxHosts limit were never counted.
void KnownMembers::updateCounts(const MemberView& view, bool added) {
    auto next = m_all.begin();
    for (const ViewRow& row : view.rows) {
        next = lowerBoundByName(next, m_all.end(), row);
        if (next == m_all.end()) {
            break;
        }
        if (next->identity != row.identity && next->name() != row.name()) {
            continue;
        }
        next->wasLive = isLiveState(row.state);
        const bool changesLiveCount = isLiveState(row.state) && (added || next->isLive());
        if (!added && next->listedCount == 0) {
            continue;
        }
        if (row.incarnation == next->incarnation && (added || next->incarnationCount > 0)) {
            adjustCount(next->incarnationCount, added);
        }
        adjustCount(next->listedCount, added);
        if (next->listedCount == 0) {
            m_hasUnlisted = true;
        }
        if (!changesLiveCount) {
            continue;
        }
        const bool hadLiveEntry = next->isLive();
        adjustCount(next->liveCount, added);
        if (hadLiveEntry != next->isLive()) {
            adjustCount(m_liveCount, added);
            ++m_version;
        }
    }
}

const KnownMember* KnownMembers::find(std::string_view name) const {
    const auto found = std::lower_bound(m_all.begin(), m_all.end(), name, isNameLess);
    return found != m_all.end() && found->name() == name ? &*found : nullptr;
}

const KnownMember* KnownMembers::findByAddress(const base::Endpoint& address) const {
    const KnownMember* found = nullptr;
    for (const KnownMember& member : m_all) {
        if (!member.address().isSameAddress(address)) {
            continue;
        }
        if (member.isLive()) {
            return &member;
        }
        if (found == nullptr) {
            found = &member;
        }
    }
    return found;
}

const KnownMember* KnownMembers::nextPingable(std::string_view name) const {
    if (m_liveCount == 0) {
        return nullptr;
    }
    const auto start = std::upper_bound(
        m_all.begin(), m_all.end(), name,
        [](std::string_view target, const KnownMember& member) { return target < member.name(); });
    const auto target = [this](const KnownMember& member) { return canPing(member); };
    const auto behind = std::find_if(start, m_all.end(), target);
    if (behind != m_all.end()) {
        return &*behind;
    }
    const auto found = std::find_if(m_all.begin(), start, target);
    return found == start ? nullptr : &*found;
}

void KnownMembers::forEachView(const std::function<void(const MemberView&)>& visit) const {
    for (const auto& [observer, stored] : m_views) {
        visit(*stored.view);
    }
}

bool KnownMembers::isAliveInEncryptedView(std::string_view name,
                                          const base::Endpoint& address) const {
    return std::ranges::any_of(m_views, [&](const auto& entry) {
        const MemberView& view = *entry.second.view;
        const bool isFromOtherNode = view.observer != name && view.address != address;
        if (!view.encrypted || !isFromOtherNode) {
            return false;
        }
        const ViewRow* row = view.find(name);
        return row && row->state == wire::NodeState::Alive &&
               row->identity->address().isSameAddress(address);
    });
}

MemberViewRef KnownMembers::findView(std::string_view observer) const {
    const auto found = m_views.find(observer);
    return found == m_views.end() ? nullptr : found->second.view;
}

}  // namespace swimscope::poller
