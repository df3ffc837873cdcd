#include "engine/simulator/lab/scene/member_entries.h"

#include "engine/node/swim/membership/member_table.h"

namespace swimscope::lab {

std::optional<Entry> findEntry(const sim::Cluster& cluster, HostId observer, HostId subject) {
    if (observer > cluster.size() || subject > cluster.size() || !cluster.node(observer)) {
        return std::nullopt;
    }
    const sim::HostConfig& config = cluster.host(subject).config();
    const swim::MemberTable& table = cluster.node(observer)->table();
    const swim::Slot slot = table.find(config.nodeName.empty() ? config.name : config.nodeName);
    if (slot == swim::MemberTable::kNone ||
        cluster.findMember(table.name(slot), table.identity(slot).address()) != subject) {
        return std::nullopt;
    }
    Entry entry{subject, table.state(slot), table.incarnation(slot),
                std::string(base::asText(table.identity(slot).meta()))};
    if (const swim::Suspicion* suspicion = table.suspicion(slot)) {
        entry.suspectedAt = suspicion->start();
        entry.deadline = suspicion->deadline();
        entry.confirmations = suspicion->confirmations();
    }
    return entry;
}

}  // namespace swimscope::lab
