#include "engine/simulator/sim/cluster/fault_applier.h"

#include <algorithm>
#include <utility>

namespace swimscope::sim {

base::Status FaultApplier::apply(const Fault& fault) {
    base::Status status = std::visit([this](const auto& item) { return (*this)(item); }, fault);
    if (status) {
        m_hosts.onFaultApplied(fault);
    }
    return status;
}

base::Status FaultApplier::requireKnownHost(HostId id) const {
    if (id == kNoHost || id > m_truth.size()) {
        return base::Error{base::phrase("node {0} does not exist", id)};
    }
    return {};
}

base::Status FaultApplier::requireRunningHost(HostId id) const {
    if (auto status = requireKnownHost(id); !status) {
        return status;
    }
    if (!m_truth.host(id).running) {
        return base::Error{base::phrase("{0} is not running", m_truth.host(id).name)};
    }
    return {};
}

base::Status FaultApplier::requireUnpausedHost(HostId id) const {
    if (auto status = requireRunningHost(id); !status) {
        return status;
    }
    if (m_truth.host(id).paused) {
        return base::Error{base::phrase("{0} is paused", m_truth.host(id).name)};
    }
    return {};
}

void FaultApplier::markAffected(HostId id) {
    m_truth.host(id).affected = true;
}

void FaultApplier::markAllAffected() {
    for (std::size_t i = 0; i < m_truth.size(); ++i) {
        markAffected(static_cast<HostId>(i + 1));
    }
}

base::Status FaultApplier::operator()(const Kill& fault) {
    if (auto status = requireRunningHost(fault.host); !status) {
        return status;
    }
    markAffected(fault.host);
    m_hosts.terminate(fault.host);
    return {};
}

base::Status FaultApplier::operator()(const Pause& fault) {
    if (auto status = requireRunningHost(fault.host); !status) {
        return status;
    }
    markAffected(fault.host);
    m_truth.degraded = true;
    m_hosts.setPaused(fault.host, true);
    return {};
}

base::Status FaultApplier::operator()(const Resume& fault) {
    if (auto status = requireRunningHost(fault.host); !status) {
        return status;
    }
    m_hosts.setPaused(fault.host, false);
    return {};
}

base::Status FaultApplier::operator()(const Restart& fault) {
    if (auto status = requireKnownHost(fault.host); !status) {
        return status;
    }
    markAffected(fault.host);
    if (m_truth.host(fault.host).running) {
        m_hosts.terminate(fault.host);
    }
    m_hosts.prepareRestart(fault);
    m_hosts.boot(fault.host);
    m_hosts.joinAnyPeer(fault.host);
    return {};
}

base::Status FaultApplier::operator()(const LeaveGracefully& fault) {
    if (auto status = requireUnpausedHost(fault.host); !status) {
        return status;
    }
    markAffected(fault.host);
    m_hosts.setLeaving(fault.host);
    m_hosts.sendCommand(fault.host, swim::Leave{},
                        fault.keepRunning ? kInternalCommandId : kInternalLeaveId);
    return {};
}

base::Status FaultApplier::operator()(const Slow& fault) {
    if (auto status = requireKnownHost(fault.host); !status) {
        return status;
    }
    markAffected(fault.host);
    m_truth.degraded = true;
    m_hosts.setInputDelay(fault.host, fault.delay);
    return {};
}

base::Status FaultApplier::operator()(const Stutter& fault) {
    return startCycle(fault.host, {.stopped = fault.blocked, .running = fault.open});
}

base::Status FaultApplier::operator()(const Stall& fault) {
    if (auto status = requireRunningHost(fault.host); !status) {
        return status;
    }
    return startCycle(fault.host,
                      {.pausesProcess = true, .stopped = fault.paused, .running = fault.running});
}

base::Status FaultApplier::startCycle(HostId host, Cycle cycle) {
    if (auto status = requireKnownHost(host); !status) {
        return status;
    }
    markAffected(host);
    m_truth.degraded = true;
    cycle.id = m_cycles[host].id + 1;
    const Cycle previous = std::exchange(m_cycles[host], cycle);
    m_hosts.setBlocked(host, false);
    if (previous.pausesProcess && m_truth.host(host).running) {
        m_hosts.setPaused(host, false);
    }
    if (cycle.stopped > base::Duration{}) {
        advanceCycle(host, cycle.id, /*isStopped=*/true);
    }
    return {};
}

/// Starts the next phase of a cycle. The cycle ends if a newer one has replaced it.
void FaultApplier::advanceCycle(HostId host, std::uint64_t id, bool isStopped) {
    const Cycle cycle = m_cycles[host];
    if (cycle.id != id) {
        return;
    }
    if (!cycle.pausesProcess) {
        m_hosts.setBlocked(host, isStopped);
    } else if (m_truth.host(host).running) {
        m_hosts.setPaused(host, isStopped);
    }
    const base::Duration wait = isStopped ? cycle.stopped : cycle.running;
    if (wait > base::Duration{}) {
        m_hosts.schedule(wait, [this, host, id, isStopped] { advanceCycle(host, id, !isStopped); });
    }
}

base::Status FaultApplier::operator()(const Cut& fault) {
    for (const HostId id : {fault.from, fault.to}) {
        if (auto status = requireKnownHost(id); !status) {
            return status;
        }
    }
    markAffected(fault.from);
    markAffected(fault.to);
    m_truth.degraded = true;
    m_network.cut(fault.from, fault.to);
    if (!fault.oneWay) {
        m_network.cut(fault.to, fault.from);
    }
    return {};
}

base::Status FaultApplier::operator()(const RestoreLink& fault) {
    m_network.restoreLink(fault.from, fault.to);
    m_network.restoreLink(fault.to, fault.from);
    return {};
}

base::Status FaultApplier::operator()(const Partition& fault) {
    for (const auto& group : fault.groups) {
        for (const HostId id : group) {
            if (auto status = requireKnownHost(id); !status) {
                return status;
            }
        }
    }
    markAllAffected();
    m_truth.degraded = true;
    m_network.partition(fault.groups);
    return {};
}

base::Status FaultApplier::selectLinks(const LinkSelector& links) {
    for (const HostId id : {links.from, links.to}) {
        if (id == kNoHost || isAttachedMachine(id)) {
            continue;
        }
        if (auto status = requireKnownHost(id); !status) {
            return status;
        }
        markAffected(id);
    }
    m_truth.degraded = true;
    return {};
}

base::Status FaultApplier::operator()(const Block& fault) {
    if (auto status = selectLinks(fault.links); !status) {
        return status;
    }
    if (fault.rejectLocally) {
        m_network.setSendRejected(fault.links.from, fault.enabled);
    } else {
        m_network.block(fault.transport, fault.links.from, fault.links.to, fault.enabled);
    }
    return {};
}

base::Status FaultApplier::operator()(const Disable& fault) {
    if (auto status = requireUnpausedHost(fault.host); !status) {
        return status;
    }
    markAffected(fault.host);
    m_truth.degraded = true;
    m_hosts.disable(fault.host, fault.subsystem);
    return {};
}

base::Status FaultApplier::operator()(const Heal&) {
    const Link& initial = m_hosts.options().link;
    m_network.healAll();
    m_network.resetLinks();
    m_network.setDefaultLink(initial);
    for (HostId id = 1; id <= m_truth.size(); ++id) {
        m_cycles[id] = {.id = m_cycles[id].id + 1};
        m_hosts.heal(id);
    }
    return {};
}

base::Status FaultApplier::changeLinks(const LinkSelector& where,
                                       const std::function<void(Link&)>& change) {
    if (auto status = selectLinks(where); !status) {
        return status;
    }
    if (where.from == kNoHost && where.to == kNoHost) {
        markAllAffected();
        Link link = m_network.defaultLink();
        change(link);
        m_network.setDefaultLink(link);
        return {};
    }
    if (where.to == kNoHost) {
        Link link = m_network.hostLink(where.from);
        change(link);
        m_network.setHostLink(where.from, link);
        return {};
    }
    for (const auto& [from, to] :
         {std::pair(where.from, where.to), std::pair(where.to, where.from)}) {
        Link link = m_network.link(from, to);
        change(link);
        m_network.setPairLink(from, to, link);
    }
    return {};
}

base::Status FaultApplier::operator()(const SetLoss& fault) {
    return changeLinks(fault.links, [&fault](Link& link) { link.loss = fault.probability; });
}

base::Status FaultApplier::operator()(const SetLatency& fault) {
    return changeLinks(fault.links, [&fault](Link& link) { link.latency = fault.latency; });
}

base::Status FaultApplier::operator()(const SetDuplicate& fault) {
    return changeLinks(fault.links, [&fault](Link& link) { link.duplicate = fault.probability; });
}

base::Status FaultApplier::operator()(const SetReorder& fault) {
    return changeLinks(fault.links, [&fault](Link& link) {
        link.reorder = fault.probability;
        link.reorderBy = fault.maxDelay;
    });
}

base::Status FaultApplier::operator()(const SetMtu& fault) {
    return changeLinks(fault.links, [&fault](Link& link) { link.mtu = fault.bytes; });
}

base::Status FaultApplier::operator()(const SetRateLimit& fault) {
    return changeLinks(fault.links,
                       [&fault](Link& link) { link.rateLimit = fault.bytesPerSecond; });
}

base::Status FaultApplier::operator()(const DropPacket& fault) {
    return m_hosts.dropMessage(fault.serial);
}

base::Status FaultApplier::operator()(const AddHost& fault) {
    if (!fault.name.empty() && m_truth.find(fault.name) != kNoHost) {
        return base::Error{base::phrase("a node named {0} already exists", fault.name)};
    }
    std::string nodeName;
    if (fault.duplicateNameOf != kNoHost) {
        if (auto status = requireKnownHost(fault.duplicateNameOf); !status) {
            return status;
        }
        nodeName = m_truth.host(fault.duplicateNameOf).name;
        markAffected(fault.duplicateNameOf);
    }
    const auto added = m_hosts.addHost(fault.name, nodeName);
    if (!added) {
        return added.error();
    }
    if (m_truth.degraded || !nodeName.empty()) {
        // Mark the new host as affected by a fault, so that suspicions of it are not reported as
        // protocol errors. Faults injected earlier may also apply to its links, and a duplicate
        // name is itself a fault.
        markAffected(*added);
    }
    m_hosts.boot(*added);
    m_hosts.joinAnyPeer(*added);
    return {};
}

base::Status FaultApplier::operator()(const JoinHosts& fault) {
    if (auto status = requireUnpausedHost(fault.host); !status) {
        return status;
    }
    swim::Join join;
    for (const HostId seed : fault.seeds) {
        if (auto status = requireKnownHost(seed); !status) {
            return status;
        }
        join.seeds.push_back(m_hosts.at(seed).address().toString());
    }
    for (std::size_t i = 0; fault.seeds.empty() && i < m_truth.size(); ++i) {
        const auto other = static_cast<HostId>(i + 1);
        if (other != fault.host && m_truth.host(other).isActive()) {
            join.seeds.push_back(m_hosts.at(other).address().toString());
        }
    }
    m_hosts.sendCommand(fault.host, std::move(join), kInternalCommandId);
    return {};
}

base::Status FaultApplier::operator()(const BroadcastText& fault) {
    if (auto status = requireUnpausedHost(fault.host); !status) {
        return status;
    }
    m_hosts.broadcast(fault);
    return {};
}

base::Status FaultApplier::operator()(const SendText& fault) {
    if (auto status = requireUnpausedHost(fault.host); !status) {
        return status;
    }
    if (auto status = requireKnownHost(fault.to); !status) {
        return status;
    }
    const std::string& to = m_truth.host(fault.to).name;
    if (fault.reliable) {
        m_hosts.sendCommand(fault.host, swim::SendReliable{to, fault.bytes}, kInternalCommandId);
    } else {
        m_hosts.sendCommand(fault.host, swim::SendBestEffort{to, fault.bytes}, kInternalCommandId);
    }
    return {};
}

base::Status FaultApplier::operator()(const SetMeta& fault) {
    if (auto status = requireUnpausedHost(fault.host); !status) {
        return status;
    }
    m_hosts.at(fault.host).application().meta = fault.meta;
    m_hosts.sendCommand(fault.host, swim::UpdateNode{}, kInternalCommandId);
    return {};
}

base::Status FaultApplier::operator()(const RotateKey& fault) {
    if (auto status = requireUnpausedHost(fault.host); !status) {
        return status;
    }
    switch (fault.step) {
        case RotateKey::Step::Add:
            m_hosts.sendCommand(fault.host, swim::KeyAdd{fault.key}, kInternalCommandId);
            break;
        case RotateKey::Step::Use:
            m_hosts.sendCommand(fault.host, swim::KeyUse{fault.key}, kInternalCommandId);
            break;
        case RotateKey::Step::Remove:
            m_hosts.sendCommand(fault.host, swim::KeyRemove{fault.key}, kInternalCommandId);
            break;
    }
    markAffectedIfKeysMismatch(fault.host);
    return {};
}

void FaultApplier::markAffectedIfKeysMismatch(HostId id) {
    const auto hasKey = [](const swim::Node& node, base::BytesView key) {
        const auto keys = node.security().keyring.keys();
        return std::ranges::any_of(
            keys, [key](const base::Bytes& item) { return std::ranges::equal(item, key); });
    };
    const swim::Node& changed = m_hosts.at(id).node();
    for (HostId peer = 1; peer <= m_hosts.size(); ++peer) {
        if (!m_hosts.at(peer).isRunning()) {
            continue;
        }
        const swim::Node& other = m_hosts.at(peer).node();
        if (!hasKey(other, changed.security().keyring.primary()) ||
            !hasKey(changed, other.security().keyring.primary())) {
            markAffected(id);
            m_truth.degraded = true;
            return;
        }
    }
}

}  // namespace swimscope::sim
