#include "engine/sim/frame/lab_links.h"

#include <algorithm>

namespace swimscope::sim {

const Link* LabLinks::findHostLink(HostId host) const {
    const auto found = std::find_if(hostLinks.begin(), hostLinks.end(),
                                    [host](const auto& entry) { return entry.first == host; });
    return found == hostLinks.end() ? nullptr : &found->second;
}

LabLinks collectLinkChanges(const Network& network, const Link& initialLink, std::size_t hosts) {
    LabLinks links;
    const auto& cuts = network.cuts();
    for (const auto& [from, to] : cuts) {
        const bool both = cuts.contains({to, from});
        if (both && from > to) {
            continue;
        }
        ++links.cutCount;
        if (links.cuts.size() < LabLinks::kMaxCuts) {
            links.cuts.push_back({from, to, !both});
        }
    }
    if (!network.groups().empty()) {
        links.groups = network.groups();
        links.groups.resize(hosts, 0);
    }
    if (!(network.defaultLink() == initialLink)) {
        links.defaultLink = network.defaultLink();
    }
    const Link& defaultLink = network.defaultLink();
    for (const auto& entry : network.hostLinks()) {
        if (!(entry.second == defaultLink)) {
            links.hostLinks.emplace_back(entry);
        }
    }
    for (const auto& entry : network.pairLinks()) {
        if (!(entry.second == defaultLink)) {
            links.pairLinks.emplace_back(entry);
        }
    }
    return links;
}

}  // namespace swimscope::sim
