#include "engine/diagnosis/address_findings.h"

#include <algorithm>
#include <set>

#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/places.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// How long an address that gossip gave is compared with the tables.
constexpr base::Duration kAliveCounts = 2min;
constexpr std::size_t kWrongPulses = 2;

bool undialable(const base::Endpoint& address) {
    return address.ip.empty() || address.ip.isUnspecified();
}

void tellTwoPlaces(std::string_view name, const std::vector<Place>& places,
                   std::vector<Finding>& out) {
    FindingBuilder finding(CauseCode::SameName, Severity::Warning, name);
    finding
        .text(sentence("{0} is at {1} for {2}, but at {3} for {4}", name,
                       places[0].address.toString(), places[0].givers(2),
                       places[1].address.toString(), places[1].givers(2)))
        .advice(
            sentence("Two members share the name, or one moved and some have not forgotten its old "
                     "place: give one of them another name if both run."))
        .node(name);
    for (const Place& place : places) {
        finding.evidence(sentence("{0}: {1}", place.address.toString(), place.givers(12)))
            .nodes(place.holders);
    }
    out.push_back(finding.build());
}

/// It answers where the others know it to be, and says that it is somewhere else.
void tellElsewhere(std::string_view name, const base::Endpoint& said, const base::Endpoint& answers,
                   std::vector<Finding>& out) {
    FindingBuilder finding(CauseCode::BehindNat, Severity::Warning, name);
    finding
        .text(sentence("{0} is at {1}, and says that it is at {2}", name, answers.toString(),
                       said.toString()))
        .advice(sentence("A translation of addresses is in the way, or the advertise address of "
                         "{0} is wrong: whoever meets it anew looks for it at {1}.",
                         name, said.toString()))
        .culprit(name);
    out.push_back(finding.build());
}

void tellUndialable(std::string_view name, const base::Endpoint& address, bool loopback,
                    std::vector<Finding>& out) {
    FindingBuilder finding(CauseCode::BadAddress, Severity::Warning, name);
    finding
        .text(loopback
                  ? sentence("{0} tells everybody that it is at {1}, which is loopback: on another "
                             "host that is somebody else",
                             name, address.toString())
                  : sentence("{0} tells everybody that it is at {1}, which is no address that "
                             "anybody can dial",
                             name, address.toString()))
        .evidence(sentence("the others are at ordinary addresses"))
        .advice(sentence("Set the advertise address of {0} to one that the others can dial.", name))
        .node(name);
    out.push_back(finding.build());
}

}  // namespace

void AddressFindings::heard(base::Instant now, const watch::Heard& heard) {
    if (heard.kind != watch::GossipKind::Alive ||
        (m_alive.size() >= kMaxTracked && m_alive.count(heard.node) == 0)) {
        return;
    }
    m_alive[heard.node] = Alive{heard.address, heard.teller, now};
}

void AddressFindings::pulse(const watch::PulseTaken& pulse) {
    if (m_claims.size() >= kMaxTracked && m_claims.count(pulse.node) == 0) {
        return;
    }
    Claims& claims = m_claims[pulse.node];
    const base::Endpoint source{pulse.source.ip.unmapped(), pulse.source.port};
    const bool wrong =
        pulse.claimedAddress.ip.unmapped() != source.ip || pulse.claimedName != pulse.node;
    const bool same = claims.claimed == pulse.claimedAddress && claims.source.ip == source.ip &&
                      claims.name == pulse.claimedName;
    claims.wrong = !wrong ? 0 : same ? claims.wrong + 1 : 1;
    claims.claimed = pulse.claimedAddress;
    claims.source = source;
    claims.name = pulse.claimedName;
}

void AddressFindings::findClaims(const Situation& situation, std::vector<Finding>& out) const {
    std::set<std::string> told;
    for (const Finding& finding : out) {
        if (finding.cause == CauseCode::CrossedAddresses ||
            finding.cause == CauseCode::BadAddress ||
            finding.cause == CauseCode::OneAddressTwoHosts ||
            finding.cause == CauseCode::BehindNat) {
            told.insert(finding.nodes.begin(), finding.nodes.end());
        }
    }
    for (const auto& entry : m_claims) {
        const std::string& node = entry.first;
        const Claims& claims = entry.second;
        const bool taken =
            std::any_of(situation.contacts().all().begin(), situation.contacts().all().end(),
                        [&](const auto& other) {
                            return other.first != node && other.second.home == claims.claimed;
                        });
        if (claims.wrong < kWrongPulses || told.contains(node) || taken) {
            continue;
        }
        if (claims.name != node && !claims.name.empty()) {
            // One process after the other, under names of their own, is told as that.
            const auto heir = situation.opinions().findMember(claims.name);
            const auto was = situation.opinions().findMember(node);
            if (heir && was &&
                situation.status(*heir).address() == situation.status(*was).address()) {
                continue;
            }
            FindingBuilder finding(CauseCode::AnotherName, Severity::Warning, node + "|name");
            finding.text(sentence("at the address of {0} answers {1}", node, claims.name))
                .evidence(sentence("a ping came from {0} in the name of {1}",
                                   claims.source.toString(), claims.name))
                .advice(sentence("The address was taken over, or is advertised by mistake: look at "
                                 "the advertise addresses of both."))
                .node(node)
                .node(claims.name);
            out.push_back(finding.build());
            continue;
        }
        FindingBuilder finding(CauseCode::BehindNat, Severity::Warning, node);
        finding
            .text(sentence("packets of {0} come from {1}, though it says that it is at {2}", node,
                           claims.source.toString(), claims.claimed.toString()))
            .evidence(sentence("{0} pings in a row said so", claims.wrong))
            .advice(sentence(
                "A translation of addresses is in the way, or its advertise address is wrong; "
                "the others answer to the address that it says."))
            .node(node);
        out.push_back(finding.build());
    }
}

void AddressFindings::findTwoPlaces(const Situation& situation, std::size_t member,
                                    std::vector<Finding>& out) const {
    const std::string_view name = situation.member(member);
    if (situation.opinions().addressDiffers(member)) {
        const std::vector<Place> held = placesOf(situation, member);
        const auto said = ownWord(situation, member);
        const MemberContact* contact = situation.contacts().find(name);
        // One process has one word about itself, wherever it is asked; two have two.
        if (held.size() > 1 && said && contact && contact->saidElsewhere) {
            return tellElsewhere(name, *said, *contact->saidElsewhere, out);
        }
        if (held.size() > 1) {
            return tellTwoPlaces(name, held, out);
        }
    }
    const base::Endpoint address = situation.status(member).address();
    const auto alive = m_alive.find(name);
    if (alive != m_alive.end() && situation.now() < alive->second.at + kAliveCounts &&
        situation.now() > alive->second.at + situation.settle() &&
        !alive->second.address.reaches(address)) {
        // What nobody can dial, and what is another one's, is told by the tables soon.
        const auto& all = situation.contacts().all();
        const bool taken = std::any_of(all.begin(), all.end(), [&](const auto& other) {
            return other.first != name && other.second.home == alive->second.address;
        });
        if (taken || alive->second.address.ip.isLoopback()) {
            return;
        }
        if (alive->second.teller == name) {
            return tellElsewhere(name, alive->second.address, address, out);
        }
        tellTwoPlaces(
            name,
            {{address, {}, sentence("the tables")},
             {alive->second.address, {}, sentence("gossip from {0}", alive->second.teller)}},
            out);
    }
}

/// Of anybody else nothing is known but one address, so that nothing can be compared.
std::set<std::size_t> AddressFindings::comparable(const Situation& situation) const {
    std::set<std::size_t> members;
    for (const std::size_t member : situation.opinions().differing()) {
        if (situation.opinions().addressDiffers(member)) {
            members.insert(member);
        }
    }
    const auto add = [&](const std::string& name) {
        if (const auto member = situation.opinions().findMember(name)) {
            members.insert(*member);
        }
    };
    std::ranges::for_each(situation.opinions().observers(), add);
    for (const auto& entry : m_alive) {
        add(entry.first);
    }
    return members;
}

void AddressFindings::find(const Situation& situation, std::vector<Finding>& out) const {
    const auto& observed = situation.opinions().members();
    const Census& census = situation.census();
    const std::set<std::size_t> compared = comparable(situation);
    const auto findOtherPlaces = [&](std::size_t member) {
        if (compared.contains(member) && situation.verdict(member) != Verdict::Dead &&
            !situation.status(member).swimscope() && !findTakenPlace(situation, member, out)) {
            findTwoPlaces(situation, member, out);
        }
    };
    std::set<std::size_t> unusual = compared;
    unusual.insert(census.unplaced.begin(), census.unplaced.end());
    std::set<std::size_t> loopback;
    std::size_t elsewhere = observed.size() - census.unplaced.size() - census.atLoopback;
    for (const std::size_t member : unusual) {
        const MemberTraits& traits = situation.traits(member);
        elsewhere -= traits.placed() && !traits.loopback ? 1 : 0;
        const std::string_view name = observed[member];
        const MemberStatus& status = situation.status(member);
        if (status.verdict() == Verdict::Left || !status.recorded()) {
            continue;
        }
        // What nobody can dial is why others hold it dead, so it counts of the dead too.
        const base::Endpoint held = status.address();
        const base::Endpoint said = ownWord(situation, member).value_or(held);
        if (undialable(said) || undialable(held)) {
            tellUndialable(name, undialable(said) ? said : held, /*loopback=*/false, out);
        } else if (said.ip.isLoopback() || held.ip.isLoopback()) {
            loopback.insert(member);
        } else {
            // Whoever came to look says nothing about where the members are.
            elsewhere += status.verdict() != Verdict::Dead && !status.swimscope() ? 1 : 0;
            findOtherPlaces(member);
        }
    }
    const bool mixed = elsewhere > 0 && census.atLoopback > 0;
    for (std::size_t member = 0; mixed && member < observed.size(); ++member) {
        if (situation.traits(member).loopback && !unusual.contains(member)) {
            loopback.insert(member);
        }
    }
    for (const std::size_t member : loopback) {
        const bool speaks = situation.opinions().ownColumn(member).has_value();
        const auto witness = speaks ? situation.find(observed[member]) : std::nullopt;
        const bool askedElsewhere =
            witness && !situation.view(*witness).asked.ip.isLoopback() && situation.witnesses() > 1;
        if (elsewhere > 0 || askedElsewhere) {
            const auto said = ownWord(situation, member);
            tellUndialable(
                observed[member],
                said && said->ip.isLoopback() ? *said : situation.status(member).address(),
                /*loopback=*/true, out);
        } else {
            findOtherPlaces(member);
        }
    }
    findClaims(situation, out);
}

}  // namespace swimscope::diagnosis
