#include "engine/sim/studies/incident_truth.h"

#include <algorithm>
#include <optional>
#include <span>
#include <string_view>

#include "engine/sim/studies/scenario.h"

namespace swimscope::sim {

namespace {

using diagnosis::CauseCode;

/// Those whom a finding holds to be the cause; all that it names when it does not say.
std::span<const std::string> culpritsOf(const diagnosis::Finding& finding) {
    const std::span<const std::string> nodes(finding.nodes);
    return finding.culprits == 0 ? nodes : nodes.first(std::min(finding.culprits, nodes.size()));
}

/// The member about whom a node changed its mind for the worse; nothing otherwise.
std::optional<std::string_view> accusedIn(const swim::Event& event) {
    if (const auto* suspected = std::get_if<swim::Suspected>(&event)) {
        return suspected->member.name();
    }
    if (const auto* died = std::get_if<swim::Died>(&event)) {
        return died->member.name();
    }
    return std::nullopt;
}

}  // namespace

void IncidentTruth::reported(const observe::Report& report) {
    const auto* event = std::get_if<swim::Event>(&report.event);
    const auto accused = event == nullptr ? std::nullopt : accusedIn(*event);
    const HostId host = accused ? m_stage.cluster().find(*accused) : kNoHost;
    if (host != kNoHost && host <= m_hosts.size()) {
        m_hosts[indexOf(host)].doubted = report.instant;
    }
}

IncidentTruth::Really IncidentTruth::stateOf(HostId id) const {
    const HostTruth& host = m_stage.cluster().truth().host(id);
    const std::string& called = m_stage.cluster().host(id).plan().nodeName;
    const bool renamed = !called.empty() && called != host.name;
    const bool ours = host.name == kOurNode;
    if (host.life == 0 || renamed || ours || (host.running && host.leaving)) {
        return Really::NotCounted;
    }
    if (m_stage.blind) {
        return Really::Unseen;
    }
    if (!host.running) {
        return host.leaving ? Really::Left : Really::Gone;
    }
    return host.paused ? Really::Unresponsive : Really::Alive;
}

bool IncidentTruth::doubted(HostId host) const {
    const BeliefTally& beliefs = m_stage.notes().beliefs();
    const auto& against = beliefs.against(host);
    return against[1] + against[2] + against[3] + beliefs.unlisted(host) > 0;
}

bool IncidentTruth::doubtsTheLiving(HostId host) const {
    const auto& held = m_stage.notes().beliefs().heldBy(host);
    return std::any_of(held.begin(), held.end(), [this](const auto& entry) {
        const HostTruth& subject = m_stage.cluster().truth().host(entry.first);
        return subject.running && !subject.paused && entry.second != swim::State::Left;
    });
}

bool IncidentTruth::isHeldAlive(HostId subject) const {
    const auto running = m_stage.running();
    return std::any_of(running.begin(), running.end(), [&](HostId host) {
        const auto member = m_stage.cluster().host(host).node().find(m_stage.name(subject));
        return member &&
               (member->state == swim::State::Alive || member->state == swim::State::Suspect);
    });
}

/// A running member does not list it.
bool IncidentTruth::isMissing(const Known& known) const {
    const std::string name = m_stage.name(idOf(known));
    const auto running = m_stage.running();
    const bool missing = std::any_of(running.begin(), running.end(), [&](HostId other) {
        return !m_stage.cluster().host(other).node().find(name);
    });
    known.missing = missing ? m_stage.cluster().now() : known.missing;
    return recent(known.missing);
}

HostId IncidentTruth::idOf(const Known& known) const {
    return static_cast<HostId>(&known - m_hosts.data() + 1);
}

/// None passed between it and several others, for a while.
bool IncidentTruth::losesDatagrams(const Known& known) const {
    const HostId host = idOf(known);
    const auto partners = std::count_if(m_cut.begin(), m_cut.end(), [&](const auto& cut) {
        return (cut.first.first == host || cut.first.second == host) && recent(cut.second);
    });
    return m_stage.touched(host) && partners > 1;
}

bool IncidentTruth::denied(HostId host) const {
    const BeliefTally& beliefs = m_stage.notes().beliefs();
    const auto& against = beliefs.against(host);
    return 2 * (against[1] + against[2] + beliefs.unlisted(host)) >= m_stage.running().size();
}

void IncidentTruth::lookAtLinks() {
    const Cluster& cluster = m_stage.cluster();
    const auto passes = [&](HostId from, HostId to) {
        return cluster.network().passes(from, to, Transport::Datagram);
    };
    for (HostId a = 1; a <= cluster.size(); ++a) {
        for (HostId b = a + 1; b <= cluster.size(); ++b) {
            if (!passes(a, b) || !passes(b, a)) {
                m_cut[{a, b}] = cluster.now();
            }
        }
    }
}

bool IncidentTruth::isCut(const diagnosis::Finding& finding) const {
    if (finding.nodes.size() < 2) {
        return false;
    }
    const HostId a = m_stage.cluster().find(finding.nodes[0]);
    const HostId b = m_stage.cluster().find(finding.nodes[1]);
    const auto cut = m_cut.find(std::minmax(a, b));
    return cut != m_cut.end() && recent(cut->second);
}

void IncidentTruth::look() {
    lookAtLinks();
    const Cluster& cluster = m_stage.cluster();
    const base::Instant now = cluster.now();
    m_hosts.resize(cluster.size());
    for (HostId id = 1; id <= cluster.size(); ++id) {
        Known& host = m_hosts[indexOf(id)];
        if (const Really really = stateOf(id); really != host.really) {
            host.really = really;
            host.since = now;
        }
        const std::uint32_t life = cluster.truth().host(id).life;
        if (life != host.life) {
            host.restarted = life > 1 ? now : host.restarted;
            host.life = life;
            host.since = now;
        }
        host.lives = cluster.truth().host(id).running && cluster.host(id).plan().nodeName.empty();
        host.unread = host.really == Really::Alive ? host.unread : now;
        host.gone = host.really == Really::Gone ? now : host.gone;
        host.doubted = doubted(id) ? now : host.doubted;
        host.doubts = doubtsTheLiving(id) ? now : host.doubts;
        const bool isDenied = m_stage.touched(id) && denied(id);
        if (isDenied && !host.isDenied) {
            ++host.losses;
        }
        host.isDenied = isDenied;
        host.denied = isDenied ? now : host.denied;
        const bool gone = host.really == Really::Gone || host.really == Really::Left;
        host.haunts = gone && isHeldAlive(id) ? now : host.haunts;
    }
}

bool IncidentTruth::recent(base::Instant moment) const {
    return moment != base::Instant{} && m_stage.cluster().now() - moment <= m_grace;
}

const IncidentTruth::Known* IncidentTruth::find(const std::string& name) const {
    const HostId host = m_stage.cluster().find(name);
    return host == kNoHost || host > m_hosts.size() ? nullptr : &m_hosts[indexOf(host)];
}

bool IncidentTruth::matches(const Condition& condition, const diagnosis::Finding& finding) const {
    const auto right = rightNames(condition.cause, m_contact);
    if (std::find(right.begin(), right.end(), finding.cause) == right.end() ||
        (condition.until && !recent(*condition.until))) {
        return false;
    }
    const auto named = culpritsOf(finding);
    return condition.culprits.empty() || named.empty() ||
           std::any_of(named.begin(), named.end(), [&condition](const std::string& name) {
               return std::find(condition.culprits.begin(), condition.culprits.end(), name) !=
                      condition.culprits.end();
           });
}

bool IncidentTruth::isSoAbout(CauseCode cause, const Known& known) const {
    switch (cause) {
        case CauseCode::Dead:
        case CauseCode::NothingListens:
            return recent(known.gone);
        case CauseCode::Unread:
            return recent(known.unread) || m_stage.touched(idOf(known));
        case CauseCode::Doubted:
            return recent(known.doubted) || isMissing(known);
        case CauseCode::FalseAccuser:
            return recent(known.doubts);
        // What follows from a cause is so as well, about whom it strikes.
        case CauseCode::Lossy:
            return losesDatagrams(known);
        case CauseCode::CutOff:
            return recent(known.denied) || losesDatagrams(known);
        case CauseCode::Flapping:
            return known.losses > 1;
        case CauseCode::BehindNat:
        case CauseCode::AnotherName:
            return m_stage.touched(idOf(known));
        case CauseCode::Ghost:
            return recent(known.haunts);
        case CauseCode::Restarting:
            return recent(known.restarted);
        default:
            return false;
    }
}

bool IncidentTruth::isSo(const diagnosis::Finding& finding) const {
    for (const Condition& condition : m_stage.conditions()) {
        if (matches(condition, finding)) {
            return true;
        }
    }
    if (finding.cause == CauseCode::LinkBroken && isCut(finding)) {
        return true;
    }
    const auto named = culpritsOf(finding);
    // That somebody is wrong about a member now and then is a remark and no accusation.
    const auto strikes = [this](const std::string& name) {
        const HostId host = m_stage.cluster().find(name);
        return host != kNoHost && m_stage.touched(host);
    };
    if (finding.cause == CauseCode::FalseAccuser && finding.severity != diagnosis::Severity::Info &&
        !std::all_of(named.begin(), named.end(), strikes)) {
        return false;
    }
    return !named.empty() && std::all_of(named.begin(), named.end(), [&](const std::string& name) {
        const Known* known = find(name);
        if (known == nullptr) {
            // Its process goes by another name now.
            return m_heardOf.contains(name) &&
                   (finding.cause == CauseCode::Dead || finding.cause == CauseCode::Unread ||
                    finding.cause == CauseCode::Doubted);
        }
        return known != nullptr && isSoAbout(finding.cause, *known);
    });
}

bool IncidentTruth::unseen() const {
    const std::vector<HostId>& side = m_stage.side;
    std::vector<HostId> touched;
    std::vector<HostId> others;
    for (HostId host = 1; host <= m_stage.cluster().size(); ++host) {
        if (m_stage.touched(host)) {
            touched.push_back(host);
        }
        // That we know ourselves tells nothing of the other side.
        if (std::find(side.begin(), side.end(), host) == side.end() &&
            m_stage.name(host) != kOurNode) {
            others.push_back(host);
        }
    }
    const auto unheardOf = [this](const std::vector<HostId>& hosts) {
        return !hosts.empty() && std::none_of(hosts.begin(), hosts.end(), [this](HostId host) {
            return m_heardOf.contains(m_stage.name(host));
        });
    };
    return unheardOf(touched) || unheardOf(side) || (!side.empty() && unheardOf(others));
}

bool IncidentTruth::lives(const std::string& name) const {
    const Known* known = find(name);
    return known != nullptr && known->lives;
}

IncidentTruth::Judgement IncidentTruth::judge(HostId host,
                                              const diagnosis::MemberStatus* said) const {
    const Known& known = m_hosts[indexOf(host)];
    if (known.really == Really::NotCounted || recent(known.since) ||
        !m_heardOf.contains(m_stage.name(host))) {
        return Judgement::NotCounted;
    }
    // Who left and is forgotten needs no row.
    const bool right =
        said == nullptr ? known.really == Really::Left : isRight(known, said->judgement());
    return right ? Judgement::Right : Judgement::Wrong;
}

bool IncidentTruth::isRight(const Known& known, const diagnosis::Judgement& said) const {
    const bool quarrel = recent(known.doubted);
    switch (known.really) {
        case Really::Alive:
            return said.disputed ? quarrel : said.verdict == diagnosis::Verdict::Alive;
        case Really::Unresponsive:
            return said.verdict != diagnosis::Verdict::Left &&
                   (said.verdict != diagnosis::Verdict::Alive || !quarrel);
        case Really::Gone:
            return said.verdict == diagnosis::Verdict::Dead;
        case Really::Left:
            return said.verdict == diagnosis::Verdict::Left;
        case Really::Unseen:
            return said.verdict == diagnosis::Verdict::Unknown;
        case Really::NotCounted:
            break;
    }
    return true;
}

const char* IncidentTruth::really(HostId host) const {
    static constexpr const char* kNames[] = {"something else", "alive", "unresponsive",
                                             "dead",           "left",  "out of our sight"};
    return kNames[static_cast<std::size_t>(m_hosts[indexOf(host)].really)];
}

}  // namespace swimscope::sim
