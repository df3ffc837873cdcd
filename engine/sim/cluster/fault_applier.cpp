#include "engine/sim/cluster/fault_applier.h"

#include <algorithm>
#include <utility>

namespace swimscope::sim {

base::Status FaultApplier::apply(const Fault& fault) {
    if (auto status = m_hosts.allows(fault); !status) {
        return status;
    }
    base::Status status = std::visit([this](const auto& one) { return (*this)(one); }, fault);
    if (status) {
        m_hosts.applied(fault);
    }
    return status;
}

base::Status FaultApplier::intervene(const Intervention& intervention) {
    if (const auto* fault = std::get_if<Fault>(&intervention)) {
        return apply(*fault);
    }
    if (const auto* drop = std::get_if<DropMessage>(&intervention)) {
        return m_hosts.dropMessage(drop->serial);
    }
    const auto& delay = std::get<DelayMessage>(intervention);
    if (delay.by <= base::Duration{}) {
        return base::Error{base::sentence("a message can only be delayed by more than nothing")};
    }
    return m_hosts.delayMessage(delay.serial, delay.by);
}

base::Status FaultApplier::checkKnown(HostId id) const {
    if (id == kNoHost || id > m_truth.size()) {
        return base::Error{base::sentence("there is no node {0}", id)};
    }
    return {};
}

base::Status FaultApplier::checkOurs(HostId id) const {
    if (auto status = checkKnown(id); !status) {
        return status;
    }
    if (m_truth.host(id).outside) {
        return base::Error{
            base::sentence("{0} is a program from outside: only whoever started it can stop it or "
                           "tell it what to do; its traffic with the lab's nodes can be cut",
                           m_truth.host(id).name)};
    }
    return {};
}

base::Status FaultApplier::checkRunning(HostId id) const {
    if (auto status = checkOurs(id); !status) {
        return status;
    }
    if (!m_truth.host(id).running) {
        return base::Error{base::sentence("{0} does not run", m_truth.host(id).name)};
    }
    return {};
}

base::Status FaultApplier::checkAwake(HostId id) const {
    if (auto status = checkRunning(id); !status) {
        return status;
    }
    if (m_truth.host(id).paused) {
        return base::Error{base::sentence("{0} is stopped", m_truth.host(id).name)};
    }
    return {};
}

void FaultApplier::touch(HostId id) {
    m_truth.host(id).touched = true;
}

void FaultApplier::touchAll() {
    for (std::size_t i = 0; i < m_truth.size(); ++i) {
        touch(static_cast<HostId>(i + 1));
    }
}

base::Status FaultApplier::operator()(const Kill& fault) {
    if (auto status = checkRunning(fault.host); !status) {
        return status;
    }
    touch(fault.host);
    m_hosts.end(fault.host);
    return {};
}

base::Status FaultApplier::operator()(const Pause& fault) {
    if (auto status = checkRunning(fault.host); !status) {
        return status;
    }
    touch(fault.host);
    m_truth.distorted = true;
    m_hosts.setPaused(fault.host, true);
    return {};
}

base::Status FaultApplier::operator()(const Resume& fault) {
    if (auto status = checkRunning(fault.host); !status) {
        return status;
    }
    m_hosts.setPaused(fault.host, false);
    return {};
}

base::Status FaultApplier::operator()(const Restart& fault) {
    if (auto status = checkOurs(fault.host); !status) {
        return status;
    }
    touch(fault.host);
    if (m_truth.host(fault.host).running) {
        m_hosts.end(fault.host);
    }
    if (auto status = m_hosts.renew(fault); !status) {
        return status;
    }
    m_hosts.boot(fault.host);
    m_hosts.joinSomebody(fault.host);
    return {};
}

base::Status FaultApplier::operator()(const Leave& fault) {
    if (auto status = checkAwake(fault.host); !status) {
        return status;
    }
    touch(fault.host);
    m_hosts.setLeaving(fault.host);
    m_hosts.command(fault.host, swim::Leave{}, fault.stays ? kOwnIds : kOwnLeave);
    return {};
}

base::Status FaultApplier::operator()(const Slow& fault) {
    if (auto status = checkOurs(fault.host); !status) {
        return status;
    }
    touch(fault.host);
    m_truth.distorted = true;
    m_hosts.setLate(fault.host, fault.by);
    return {};
}

base::Status FaultApplier::operator()(const Stutter& fault) {
    if (auto status = checkOurs(fault.host); !status) {
        return status;
    }
    touch(fault.host);
    m_truth.distorted = true;
    const std::uint64_t run = ++m_stutters[fault.host];
    m_hosts.setBlocked(fault.host, false);
    if (fault.blocked > base::Duration{}) {
        stutter(fault, run, /*blocked=*/true);
    }
    return {};
}

/// Goes on as long as it could be begun.
void FaultApplier::stutter(const Stutter& how, std::uint64_t run, bool blocked) {
    if (m_stutters[how.host] != run || !m_hosts.allows(how)) {
        return;
    }
    m_hosts.setBlocked(how.host, blocked);
    const base::Duration wait = blocked ? how.blocked : how.open;
    if (wait > base::Duration{}) {
        m_hosts.later(wait, [this, how, run, blocked] { stutter(how, run, !blocked); });
    }
}

base::Status FaultApplier::operator()(const Cut& fault) {
    for (const HostId id : {fault.from, fault.to}) {
        if (auto status = checkKnown(id); !status) {
            return status;
        }
    }
    if (m_truth.host(fault.from).outside && m_truth.host(fault.to).outside) {
        return base::Error{
            base::sentence("what {0} and {1} say to each other does not pass through this program",
                           m_truth.host(fault.from).name, m_truth.host(fault.to).name)};
    }
    touch(fault.from);
    touch(fault.to);
    m_truth.distorted = true;
    m_network.cut(fault.from, fault.to);
    if (!fault.oneWay) {
        m_network.cut(fault.to, fault.from);
    }
    return {};
}

base::Status FaultApplier::operator()(const Mend& fault) {
    m_network.heal(fault.from, fault.to);
    m_network.heal(fault.to, fault.from);
    return {};
}

base::Status FaultApplier::operator()(const Partition& fault) {
    for (const auto& group : fault.groups) {
        for (const HostId id : group) {
            if (auto status = checkKnown(id); !status) {
                return status;
            }
        }
    }
    touchAll();
    m_truth.distorted = true;
    m_network.partition(fault.groups);
    return {};
}

base::Status FaultApplier::operator()(const Block& fault) {
    for (const HostId id : {fault.where.from, fault.where.to}) {
        if (id == kNoHost || isOutside(id)) {
            continue;
        }
        if (auto status = checkKnown(id); !status) {
            return status;
        }
        touch(id);
    }
    m_truth.distorted = true;
    if (fault.own) {
        m_network.forbid(fault.where.from, fault.on);
    } else {
        m_network.block(fault.what, fault.where.from, fault.where.to, fault.on);
    }
    return {};
}

base::Status FaultApplier::operator()(const Disable& fault) {
    if (auto status = checkAwake(fault.host); !status) {
        return status;
    }
    touch(fault.host);
    m_truth.distorted = true;
    m_hosts.disable(fault.host, fault.part);
    return {};
}

base::Status FaultApplier::operator()(const Heal&) {
    const Link& usual = m_world.options().link;
    m_network.healAll();
    m_network.forgetLinks();
    m_network.setEverywhere(usual);
    m_truth.lossy = usual.loss > 0;
    for (std::size_t i = 0; i < m_truth.size(); ++i) {
        const auto id = static_cast<HostId>(i + 1);
        if (!m_truth.host(id).outside) {
            ++m_stutters[id];
            m_hosts.heal(id);
        }
    }
    return {};
}

base::Status FaultApplier::changeLinks(const Between& where,
                                       const std::function<void(Link&)>& change) {
    m_truth.distorted = true;
    if (where.from == kNoHost && where.to == kNoHost) {
        touchAll();
        Link link = m_network.everywhere();
        change(link);
        m_network.setEverywhere(link);
        m_truth.lossy = link.loss > 0;
        return {};
    }
    if (auto status = checkKnown(where.from); !status) {
        return status;
    }
    touch(where.from);
    if (where.to == kNoHost) {
        Link link = m_network.ownLink(where.from);
        change(link);
        m_network.setOf(where.from, link);
        return {};
    }
    if (auto status = checkKnown(where.to); !status) {
        return status;
    }
    touch(where.to);
    for (const auto& [from, to] :
         {std::pair(where.from, where.to), std::pair(where.to, where.from)}) {
        Link link = m_network.link(from, to);
        change(link);
        m_network.setBetween(from, to, link);
    }
    return {};
}

base::Status FaultApplier::operator()(const SetLoss& fault) {
    return changeLinks(fault.where, [&fault](Link& link) { link.loss = fault.share; });
}

base::Status FaultApplier::operator()(const SetLatency& fault) {
    return changeLinks(fault.where, [&fault](Link& link) { link.latency = fault.latency; });
}

base::Status FaultApplier::operator()(const SetDuplicate& fault) {
    return changeLinks(fault.where, [&fault](Link& link) { link.duplicate = fault.share; });
}

base::Status FaultApplier::operator()(const SetReorder& fault) {
    return changeLinks(fault.where, [&fault](Link& link) {
        link.reorder = fault.share;
        link.reorderBy = fault.by;
    });
}

base::Status FaultApplier::operator()(const AddHost& fault) {
    if (!fault.name.empty() && m_truth.find(fault.name) != kNoHost) {
        return base::Error{base::sentence("there is a node named {0} already", fault.name)};
    }
    std::string nodeName;
    if (fault.namesake != kNoHost) {
        if (auto status = checkKnown(fault.namesake); !status) {
            return status;
        }
        nodeName = m_truth.host(fault.namesake).name;
        touch(fault.namesake);
    }
    const auto added = m_hosts.addHost(fault.name, nodeName);
    if (!added) {
        return base::Error{added.error()};
    }
    if (m_truth.distorted || !nodeName.empty()) {
        // Its links may be as bad as those of the others.
        touch(*added);
    }
    m_hosts.boot(*added);
    m_hosts.joinSomebody(*added);
    return {};
}

base::Status FaultApplier::operator()(const JoinHosts& fault) {
    if (auto status = checkAwake(fault.host); !status) {
        return status;
    }
    swim::Join join;
    for (const HostId through : fault.through) {
        if (auto status = checkKnown(through); !status) {
            return status;
        }
        join.seeds.push_back(m_world.addressOf(through).toString());
    }
    for (std::size_t i = 0; fault.through.empty() && i < m_truth.size(); ++i) {
        const auto other = static_cast<HostId>(i + 1);
        const HostTruth& truth = m_truth.host(other);
        if (other != fault.host && truth.running && !truth.leaving) {
            join.seeds.push_back(m_world.addressOf(other).toString());
        }
    }
    m_hosts.command(fault.host, std::move(join), kOwnIds);
    return {};
}

base::Status FaultApplier::operator()(const BroadcastText& fault) {
    if (auto status = checkAwake(fault.host); !status) {
        return status;
    }
    auto broadcast = m_hosts.encodeBroadcast(fault);
    if (!broadcast) {
        return base::Error{broadcast.error()};
    }
    m_hosts.command(fault.host, *std::move(broadcast), kOwnIds);
    return {};
}

base::Status FaultApplier::operator()(const SendText& fault) {
    if (auto status = checkAwake(fault.host); !status) {
        return status;
    }
    if (auto status = checkKnown(fault.to); !status) {
        return status;
    }
    auto bytes = m_hosts.encodeMessage(fault);
    if (!bytes) {
        return base::Error{bytes.error()};
    }
    const std::string& to = m_truth.host(fault.to).name;
    if (fault.reliable) {
        m_hosts.command(fault.host, swim::SendReliable{to, *std::move(bytes)}, kOwnIds);
    } else {
        m_hosts.command(fault.host, swim::SendBestEffort{to, *std::move(bytes)}, kOwnIds);
    }
    return {};
}

base::Status FaultApplier::operator()(const SetMeta& fault) {
    if (auto status = checkAwake(fault.host); !status) {
        return status;
    }
    if (auto status = m_hosts.setMeta(fault.host, fault.meta); !status) {
        return status;
    }
    m_hosts.command(fault.host, swim::UpdateNode{}, kOwnIds);
    return {};
}

base::Status FaultApplier::operator()(const RotateKey& fault) {
    if (auto status = checkAwake(fault.host); !status) {
        return status;
    }
    switch (fault.step) {
        case RotateKey::Step::Add:
            m_hosts.command(fault.host, swim::KeyAdd{fault.key}, kOwnIds);
            break;
        case RotateKey::Step::Use:
            m_hosts.command(fault.host, swim::KeyUse{fault.key}, kOwnIds);
            break;
        case RotateKey::Step::Remove:
            m_hosts.command(fault.host, swim::KeyRemove{fault.key}, kOwnIds);
            break;
    }
    noteSilence(fault.host);
    return {};
}

void FaultApplier::noteSilence(HostId id) {
    const auto reads = [](const swim::Node& node, base::BytesView key) {
        const auto keys = node.security().keyring.keys();
        return std::any_of(keys.begin(), keys.end(), [key](const base::Bytes& one) {
            return std::equal(one.begin(), one.end(), key.begin(), key.end());
        });
    };
    const swim::Node& changed = *m_world.node(id);
    for (std::size_t i = 0; i < m_truth.size(); ++i) {
        const swim::Node* other = m_world.node(static_cast<HostId>(i + 1));
        if (other != nullptr && (!reads(*other, changed.security().keyring.primary()) ||
                                 !reads(changed, other->security().keyring.primary()))) {
            touch(id);
            m_truth.distorted = true;
            return;
        }
    }
}

}  // namespace swimscope::sim
