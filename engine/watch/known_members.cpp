#include "engine/watch/known_members.h"

#include <algorithm>
#include <utility>

#include "engine/base/memory.h"
#include "engine/watch/limits.h"

namespace swimscope::watch {

namespace {

/// Begins the key of a view whose observer is not known; no name that a person gives begins so.
const std::string kNameless("\0", 1);

bool before(const KnownMember& contact, std::string_view name) {
    return contact.name() < name;
}

/// As std::lower_bound, for a row that mostly is one of the next two.
template <typename Iterator>
Iterator seek(Iterator from, Iterator end, const Row& row) {
    for (Iterator near = from; near != end && near - from < 2; ++near) {
        if (near->identity == row.identity) {
            return near;
        }
    }
    return std::lower_bound(from, end, row.name(), before);
}

constexpr std::uint8_t kNetworkBits = 24;
/// As many hosts as for IPv4: a /64 holds more than anybody could ask.
constexpr std::uint8_t kNetworkBitsV6 = 120;
constexpr std::size_t kMaxNetworks = 256;

bool inNetworks(const std::vector<base::Cidr>& networks, const base::IpAddress& ip) {
    return std::any_of(networks.begin(), networks.end(),
                       [&ip](const base::Cidr& network) { return network.contains(ip); });
}

}  // namespace

void KnownMembers::learn(const ViewRef& view) {
    const std::string nameless = kNameless + view->asked.toString();
    if (view->observer.empty()) {
        replace(nameless, view);
    } else {
        replace(view->observer, view);
        drop(nameless);
    }
    forgetTheUnnamed();
}

void KnownMembers::forget(std::string_view observer) {
    drop(observer);
    forgetTheUnnamed();
}

void KnownMembers::replace(const std::string& key, const ViewRef& view) {
    const auto known = m_views.find(key);
    if (known == m_views.end() && m_views.size() >= kMaxHosts) {
        return;
    }
    const Current before = known == m_views.end() ? Current{} : known->second;
    const bool maySayMore = !before.whole && m_all.size() < kMaxHosts;
    // Most answers of a quiet cluster are those of the round before.
    if (before.view && !maySayMore && before.view->rows == view->rows) {
        known->second.view = view;
        return;
    }
    // Whom there was no room for was not counted: it may come in once that view is gone.
    if (!before.whole) {
        count(*before.view, /*added=*/false);
    }
    const bool whole = meet(*view);
    count(*view, /*added=*/true);
    if (before.view && before.whole) {
        count(*before.view, /*added=*/false);
    }
    m_views.insert_or_assign(key, Current{view, whole});
}

void KnownMembers::drop(std::string_view key) {
    const auto known = m_views.find(key);
    if (known != m_views.end()) {
        count(*known->second.view, /*added=*/false);
        m_views.erase(known);
    }
}

void KnownMembers::forgetTheUnnamed() {
    if (m_someUnnamed) {
        m_someUnnamed = false;
        std::erase_if(m_all, [this](const KnownMember& contact) {
            if (contact.namedIn == 0 && m_forgotten.size() < kMaxFormer) {
                m_forgotten.push_back(contact);
            }
            return contact.namedIn == 0;
        });
        ++m_version;
    }
    countStrangers();
}

void KnownMembers::allowNetworkOf(const base::IpAddress& seed) {
    const base::IpAddress ip = seed.unmapped();
    if (!inNetworks(m_networks, ip) && m_networks.size() < kMaxNetworks) {
        m_networks.push_back({ip, ip.isV4() ? kNetworkBits : kNetworkBitsV6});
        for (KnownMember& contact : m_all) {
            contact.stranger = isStranger(contact.address());
        }
        m_strangersAt.reset();
        countStrangers();
    }
}

void KnownMembers::countStrangers() {
    if (std::exchange(m_strangersAt, m_version) == m_version) {
        return;
    }
    m_strangers = 0;
    m_livingStrangers = 0;
    for (const KnownMember& contact : m_all) {
        m_strangers += contact.stranger ? 1 : 0;
        m_livingStrangers += contact.stranger && contact.living() ? 1 : 0;
    }
}

bool KnownMembers::isStranger(const base::Endpoint& place) const {
    return !inNetworks(m_networks, place.ip);
}

bool KnownMembers::mayBeAsked(const base::Endpoint& place) const {
    return m_strangers <= m_mostStrangers || !isStranger(place);
}

void KnownMembers::setTcpOnly(const base::Endpoint& place, bool only) {
    if (!only) {
        m_tcpOnly.erase(place);
    } else if (m_tcpOnly.size() < kMaxHosts) {
        m_tcpOnly.insert(place);
    }
}

/// Takes in the names that are new and the addresses that changed. Both lists are in order of name,
/// so one walk over the two does it. False when there was no room for some.
bool KnownMembers::meet(const View& view) {
    bool whole = true;
    std::vector<KnownMember> strangers;
    if (view.rows.size() > 2 * m_all.size() && m_all.size() < kMaxHosts) {
        base::reserveToFill(strangers, std::min(view.rows.size() + m_all.size(), kMaxHosts));
    }
    auto next = m_all.begin();
    for (const Row& row : view.rows) {
        view.fetchAhead(row);
        if (row.name().empty()) {
            continue;
        }
        next = seek(next, m_all.end(), row);
        if (next == m_all.end() && m_all.size() + strangers.size() >= kMaxHosts) {
            whole = false;
            break;
        }
        base::Endpoint address = row.identity->address();
        address.port = address.port == 0 ? m_defaultPort : address.port;
        if (view.tcpOnly) {
            setTcpOnly(address, /*only=*/true);
        }
        if (next == m_all.end() || next->name() != row.name()) {
            if (m_all.size() + strangers.size() < kMaxHosts) {
                strangers.push_back(KnownMember{row.identity, row.incarnation, 0, 0, false,
                                                isStranger(address), address.port});
            } else {
                whole = false;
            }
        } else if (row.incarnation >= next->incarnation) {
            if (next->identity != row.identity && next->address() != address) {
                ++m_version;
                next->stranger = isStranger(address);
            }
            next->identity = row.identity;
            next->port = address.port;
            next->incarnation = row.incarnation;
        }
    }
    if (strangers.empty()) {
        return whole;
    }
    ++m_version;
    if (strangers.capacity() >= m_all.size() + strangers.size()) {
        // Thousands at once stay where they are.
        m_all.swap(strangers);
    }
    const auto middle = static_cast<std::ptrdiff_t>(m_all.size());
    m_all.insert(m_all.end(), std::make_move_iterator(strangers.begin()),
                 std::make_move_iterator(strangers.end()));
    std::inplace_merge(
        m_all.begin(), m_all.begin() + middle, m_all.end(),
        [](const KnownMember& a, const KnownMember& b) { return a.name() < b.name(); });
    return whole;
}

/// A name that was one too many when its view came was not counted then, so counts stop at zero.
void KnownMembers::count(const View& view, bool added) {
    auto next = m_all.begin();
    for (const Row& row : view.rows) {
        next = seek(next, m_all.end(), row);
        if (next == m_all.end()) {
            break;
        }
        if (next->identity != row.identity && next->name() != row.name()) {
            continue;
        }
        next->livedLast = livingBelief(row.belief);
        const bool lives = next->livedLast && (added || next->living());
        if (!added && next->namedIn == 0) {
            continue;
        }
        next->namedIn += added ? 1 : static_cast<std::uint32_t>(-1);
        m_someUnnamed = m_someUnnamed || next->namedIn == 0;
        if (!lives) {
            continue;
        }
        const bool lived = next->living();
        next->livingIn += added ? 1 : static_cast<std::uint32_t>(-1);
        if (lived != next->living()) {
            m_living += added ? 1 : static_cast<std::size_t>(-1);
            ++m_version;
        }
    }
}

const KnownMember* KnownMembers::find(std::string_view name) const {
    const auto found = std::lower_bound(m_all.begin(), m_all.end(), name, before);
    return found != m_all.end() && found->name() == name ? &*found : nullptr;
}

const KnownMember* KnownMembers::at(const base::Endpoint& address) const {
    const KnownMember* found = nullptr;
    for (const KnownMember& contact : m_all) {
        if (!contact.address().reaches(address)) {
            continue;
        }
        if (contact.living()) {
            return &contact;
        }
        found = found == nullptr ? &contact : found;
    }
    return found;
}

const KnownMember* KnownMembers::pingableAfter(std::string_view name) const {
    if (m_living == 0) {
        return nullptr;
    }
    const auto start = std::upper_bound(m_all.begin(), m_all.end(), name,
                                        [](std::string_view wanted, const KnownMember& contact) {
                                            return wanted < contact.name();
                                        });
    const auto wanted = [this](const KnownMember& contact) { return mayBePinged(contact); };
    const auto behind = std::find_if(start, m_all.end(), wanted);
    if (behind != m_all.end()) {
        return &*behind;
    }
    const auto found = std::find_if(m_all.begin(), start, wanted);
    return found == start ? nullptr : &*found;
}

ViewRef KnownMembers::viewOf(std::string_view observer) const {
    const auto found = m_views.find(observer);
    return found == m_views.end() ? nullptr : found->second.view;
}

}  // namespace swimscope::watch
