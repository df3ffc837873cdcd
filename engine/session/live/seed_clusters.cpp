#include "engine/session/live/seed_clusters.h"

#include <cstddef>

#include "engine/base/seed.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

std::set<base::Endpoint> placesOf(const std::vector<std::string>& seeds) {
    std::set<base::Endpoint> places;
    for (const std::string& seed : seeds) {
        if (const auto parsed = base::parseSeed(seed, kDefaultPort); parsed && parsed->ip) {
            places.insert({parsed->ip->unmapped(), parsed->port});
        }
    }
    return places;
}

base::Endpoint unmapped(const base::Endpoint& address) {
    return {address.ip.unmapped(), address.port};
}

}  // namespace

bool isAmong(const std::vector<std::string>& seeds, const base::Endpoint& address) {
    return placesOf(seeds).contains(unmapped(address));
}

bool isOfStrangers(const watch::View& view, const std::string& self,
                   const std::function<bool(const std::string&)>& known) {
    std::size_t living = 0;
    for (const watch::Row& row : view.rows) {
        if (row.name() == self) {
            continue;
        }
        if (known(std::string(row.name()))) {
            return false;
        }
        living += row.belief == watch::Belief::Alive ? 1 : 0;
    }
    return living > 1;
}

SeedClusters::SeedClusters(const std::vector<std::string>& seeds, base::Instant until)
    : m_compares(seeds.size() > 1),
      m_unread(m_compares ? placesOf(seeds) : std::set<base::Endpoint>()),
      m_until(until) {}

void SeedClusters::read(const watch::View& view, const std::string& self) {
    if (!m_compares) {
        return;
    }
    m_unread.erase(unmapped(view.asked));
    if (m_first.empty() || view.asked == m_firstAt) {
        m_firstAt = view.asked;
        m_first.clear();
        for (const watch::Row& row : view.rows) {
            if (row.name() != self) {
                m_first.emplace(row.name());
            }
        }
    } else if (m_first.size() > 1 && isOfStrangers(view, self, [this](const std::string& name) {
                   return m_first.contains(name);
               })) {
        m_strangers.insert(view.asked);
    } else {
        m_strangers.erase(view.asked);
    }
}

}  // namespace swimscope::session
