#include "engine/sim/cluster/hosts.h"

#include <algorithm>
#include <utility>

#include "engine/sim/limits.h"
#include "engine/swim/member_table.h"

namespace swimscope::sim {

namespace {

/// How the seeds of processes follow from the cluster's, far apart from each other.
std::uint64_t processSeed(std::uint64_t seed, HostId host, std::uint32_t life) {
    base::Random random(seed ^ (std::uint64_t{host} << 32) ^ (std::uint64_t{life} * 0x9e3779b9u));
    return random.next();
}

}  // namespace

Hosts::Hosts(const ClusterOptions& options, VirtualClock& clock, Wires& wires, Witnesses& witnesses,
             Truth& truth, base::Random& random)
    : m_options(options),
      m_clock(clock),
      m_wires(wires),
      m_witnesses(witnesses),
      m_truth(truth),
      m_random(random),
      m_pools(std::make_shared<swim::SharedPools>(swim::IdentityPool::Keep::Always)),
      m_runner(clock, wires, witnesses, random, *m_pools, *this) {
    m_pools->exchangesTables = options.exchangesTables;
}

void Hosts::start() {
    for (std::size_t i = 0; i < std::min(m_options.nodes, kMaxHosts); ++i) {
        static_cast<void>(addHost({}, {}));
    }
    if (m_options.converged) {
        startConverged();
    } else {
        startCold();
    }
}

Host& Hosts::prepare(HostId id) {
    Host& host = at(id);
    m_wires.network().attach(id, host.address());
    host.boot(processSeed(m_options.seed, id, host.life() + 1), m_pools);
    m_truth.host(id).begin();
    m_truth.host(id).nodeName = host.plan().nodeName;
    m_truth.renamed = m_truth.renamed || !host.plan().nodeName.empty();
    return host;
}

void Hosts::startCold() {
    const auto count = static_cast<std::int64_t>(m_hosts.size());
    for (std::int64_t i = 0; i < count; ++i) {
        const auto id = static_cast<HostId>(i + 1);
        m_clock.at(m_clock.now() + m_options.joinSpread * i / count, [this, id] {
            boot(id);
            if (id > 1) {
                command(id, swim::Join{{m_hosts.front()->address().toString()}}, kOwnJoin);
            }
        });
    }
}

void Hosts::startConverged() {
    swim::MemberTable everybody(m_pools);
    for (const auto& one : m_hosts) {
        const Host& host = *one;
        const swim::IdentityView identity{host.name(), host.address(), host.plan().meta,
                                          host.plan().options.versions};
        everybody.insert(identity, /*incarnation=*/1, swim::State::Alive, m_clock.now(), m_random);
    }
    for (const auto& one : m_hosts) {
        Host& host = *one;
        prepare(host.id());
        m_witnesses.agreement().enterInformed(host.id(), host.name());
        for (std::size_t i = 0; m_options.agents && i < m_hosts.size(); ++i) {
            host.application().agent->meet(m_hosts[i]->name());
        }
        host.node().start(m_clock.now(), everybody);
        m_runner.drain(host);
    }
    m_witnesses.agreement().settle(m_clock.now());
}

void Hosts::applied(const Fault& fault) {
    m_witnesses.applied(m_clock.now(), fault);
}

base::Result<HostId> Hosts::addHost(const std::string& name, const std::string& nodeName) {
    if (m_hosts.size() >= kMaxHosts) {
        return base::Error{base::sentence("a cluster has at most {0} hosts", kMaxHosts)};
    }
    const auto id = static_cast<HostId>(m_hosts.size() + 1);
    HostPlan plan;
    plan.name = name.empty() ? usualHostName(id) : name;
    plan.nodeName = nodeName;
    plan.options = m_options.of(id);
    plan.secrets = m_options.secrets;
    plan.agent = m_options.agents;
    if (m_options.meta) {
        plan.meta = m_options.meta(id);
    }
    m_truth.add(plan.name);
    m_witnesses.agreement().addHost();
    m_hosts.push_back(std::make_unique<Host>(id, std::move(plan), addressNumber(++m_addresses)));
    return id;
}

base::Status Hosts::renew(const Restart& how) {
    Host& host = at(how.host);
    if (how.newAddress) {
        m_wires.network().detach(host.address());
        host.moveTo(addressNumber(++m_addresses));
    }
    if (how.meta) {
        host.application().meta = *how.meta;
    }
    host.announce(how.nodeName, how.advertises);
    return {};
}

void Hosts::boot(HostId id) {
    Host& host = prepare(id);
    m_witnesses.agreement().enter(id, host.name(), m_clock.now());
    m_witnesses.booted(m_clock.now(), id);
    host.node().start(m_clock.now());
    m_runner.drain(host);
}

void Hosts::end(HostId id) {
    Host& host = at(id);
    // While it still counts as running, so that its streams can say goodbye.
    m_wires.streams().processEnded(m_clock.now(), id);
    host.halt();
    m_truth.host(id).end(m_clock.now());
    m_witnesses.agreement().leave(id, m_clock.now());
}

void Hosts::joinSomebody(HostId id) {
    std::vector<HostId> others;
    for (const auto& one : m_hosts) {
        const Host& other = *one;
        if (other.id() != id && other.running() && !other.leaving()) {
            others.push_back(other.id());
        }
    }
    if (!others.empty()) {
        const HostId through = others[m_random.below(others.size())];
        command(id, swim::Join{{at(through).address().toString()}}, kOwnJoin);
    }
}

void Hosts::command(HostId id, swim::Command command, swim::CommandId commandId) {
    Host& asked = at(id);
    if (asked.running()) {
        asked.node().command(m_clock.now(), commandId, std::move(command));
        m_runner.drain(asked);
    }
}

void Hosts::setPaused(HostId id, bool paused) {
    Host& host = at(id);
    if (host.paused() == paused) {
        return;
    }
    host.setPaused(paused);
    m_truth.host(id).paused = paused;
    if (!paused) {
        m_runner.serveInbox(host);
        m_runner.expire(host);
    }
}

void Hosts::setLate(HostId id, const Latency& late) {
    at(id).setLate(late);
    m_runner.serveInbox(at(id));
}

void Hosts::setBlocked(HostId id, bool blocked) {
    Host& host = at(id);
    if (host.blocked() == blocked) {
        return;
    }
    host.setBlocked(blocked);
    if (!blocked) {
        std::vector<machine::Action> actions;
        actions.swap(host.outbox());
        for (machine::Action& action : actions) {
            m_wires.perform(id, action);
        }
        m_runner.serveInbox(host);
    }
}

void Hosts::setLeaving(HostId id) {
    at(id).setLeaving();
    m_truth.host(id).leaving = true;
    m_witnesses.agreement().leave(id, m_clock.now());
}

void Hosts::disable(HostId id, Disable::Part part) {
    Host& host = at(id);
    const bool stood = standsStill(host);
    host.disabled = part;
    if (stood && !standsStill(host)) {
        m_runner.expire(host);
    }
}

void Hosts::heal(HostId id) {
    Host& host = at(id);
    host.setLate({});
    setBlocked(id, false);
    if (host.running()) {
        setPaused(id, false);
        disable(id, Disable::Part::Nothing);
        m_runner.serveInbox(host);
    }
}

base::Status Hosts::setMeta(HostId id, const base::Bytes& meta) {
    at(id).application().meta = meta;
    return {};
}

base::Result<swim::Broadcast> Hosts::encodeBroadcast(const BroadcastText& broadcast) {
    m_news[broadcast.bytes] = {broadcast.host};
    return swim::Broadcast{broadcast.bytes};
}

base::Status Hosts::dropMessage(std::uint64_t serial) {
    return m_wires.dropMessage(serial);
}

base::Status Hosts::delayMessage(std::uint64_t serial, base::Duration by) {
    return m_wires.delayMessage(serial, by);
}

void Hosts::later(base::Duration delay, std::function<void()> what) {
    m_clock.at(m_clock.now() + delay, std::move(what));
}

void Hosts::told(Host& host, swim::Event& event) {
    if (auto& agent = host.application().agent) {
        agent->hear(event);
        // Serf tells that it leaves before memberlist does, so that a suspicion on the way out is
        // no failure to whoever could hear it.
        if (const auto* died = std::get_if<swim::Died>(&event)) {
            const HostId gone = m_truth.find(died->member.name());
            if (gone != kNoHost && m_truth.host(gone).leaving &&
                m_wires.network().passes(gone, host.id())) {
                agent->hearGoodbye(std::string(died->member.name()));
            }
        }
    }
    m_witnesses.said(m_clock.now(), host.id(), event);
    if (const auto* message = std::get_if<swim::MessageReceived>(&event);
        message != nullptr && !m_news.empty()) {
        tellOn(host.id(), *message);
    }
    if (const auto* outcome = std::get_if<swim::Outcome>(&event);
        outcome != nullptr && outcome->id >= kOwnIds) {
        return ownOutcome(host.id(), *outcome);
    }
    m_witnesses.report(m_clock.now(), host.id(), std::move(event));
}

void Hosts::tellOn(HostId id, const swim::MessageReceived& message) {
    const auto found = m_news.find(message.bytes);
    if (found == m_news.end() || !found->second.insert(id).second) {
        return;
    }
    const std::uint32_t life = at(id).life();
    m_clock.at(m_clock.now(), [this, id, life, bytes = message.bytes] {
        if (lifeOf(id) == life) {
            command(id, swim::Broadcast{bytes}, kOwnIds);
        }
    });
}

void Hosts::ownOutcome(HostId id, const swim::Outcome& outcome) {
    const std::uint32_t life = at(id).life();
    if (outcome.id == kOwnLeave && outcome.final) {
        m_clock.at(m_clock.now(), [this, id, life] {
            if (lifeOf(id) == life) {
                end(id);
            }
        });
    }
    if (outcome.id != kOwnJoin || !outcome.final || outcome.ok) {
        return;
    }
    m_clock.at(m_clock.now() + kJoinRetry, [this, id, life] {
        const Host& asking = at(id);
        if (asking.running() && asking.life() == life && !asking.leaving()) {
            joinSomebody(id);
        }
    });
}

}  // namespace swimscope::sim
