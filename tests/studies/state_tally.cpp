#include "tests/studies/state_tally.h"

namespace swimscope::sim {

StateTally::StateTally(Cluster& cluster) : m_cluster(cluster) {
    cluster.addListener(this);
}

StateTally::~StateTally() {
    m_cluster.removeListener(this);
}

bool StateTally::isAliveEverywhere(HostId host) const {
    const auto found = m_dissenters.find(host);
    return found == m_dissenters.end() || found->second.empty();
}

void StateTally::onEvent(const HostEvent& record) {
    if (!m_cluster.truth().host(record.observer).leaving) {
        handleEvent(record.observer, record.event);
    }
    if (m_handler) {
        m_handler(record);
    }
}

void StateTally::handleEvent(HostId observer, const swim::Event& event) {
    if (const auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        handleEntry(observer, joined->member, /*isAlive=*/true);
    } else if (const auto* refuted = std::get_if<swim::NodeRefuted>(&event)) {
        handleEntry(observer, refuted->member, /*isAlive=*/true);
    } else if (const auto* suspected = std::get_if<swim::NodeSuspected>(&event)) {
        handleEntry(observer, suspected->member, /*isAlive=*/false);
    } else if (const auto* died = std::get_if<swim::NodeDied>(&event)) {
        handleEntry(observer, died->member, /*isAlive=*/false);
    } else if (const auto* left = std::get_if<swim::NodeLeft>(&event)) {
        handleEntry(observer, left->member, /*isAlive=*/false);
    } else if (const auto* reaped = std::get_if<swim::NodeReaped>(&event)) {
        m_dissenters[m_cluster.findMember(reaped->name, reaped->address)].insert(observer);
    }
}

void StateTally::handleEntry(HostId observer, const swim::Member& member, bool isAlive) {
    const HostId subject = m_cluster.findMember(member.name(), member.identity->address());
    std::set<HostId>& dissenters = m_dissenters[subject];
    if (subject != observer) {
        if (isAlive) {
            dissenters.erase(observer);
        } else {
            dissenters.insert(observer);
        }
        return;
    }
    const bool isNewcomer =
        isAlive && subject > m_cluster.options().nodes && m_cluster.host(subject).generation() == 1;
    for (HostId other = 1; isNewcomer && other <= m_cluster.size(); ++other) {
        if (other != subject && m_cluster.node(other)) {
            dissenters.insert(other);
        }
    }
}

void StateTally::onFaultApplied(base::Instant, const Fault& fault) {
    HostId ended = kNoHost;
    if (const auto* kill = std::get_if<Kill>(&fault)) {
        ended = kill->host;
    } else if (const auto* leave = std::get_if<LeaveGracefully>(&fault)) {
        ended = leave->host;
    } else if (const auto* restart = std::get_if<Restart>(&fault)) {
        ended = restart->host;
    }
    for (auto& [subject, dissenters] : m_dissenters) {
        dissenters.erase(ended);
    }
}

}  // namespace swimscope::sim
