#include <algorithm>
#include <initializer_list>

#include "engine/diagnosis/causes/causes.h"
#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/places.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

/// Members whose contact fails now for such a reason.
std::vector<std::string> failingBy(const Situation& situation,
                                   std::initializer_list<watch::NoAnswer> reasons) {
    std::vector<std::string> names;
    for (const auto& [name, contact] : situation.contacts().all()) {
        const bool matches =
            std::find(reasons.begin(), reasons.end(), contact.how) != reasons.end();
        if (contact.failing() && matches && !contact.acksThough()) {
            names.push_back(name);
        }
    }
    return names;
}

void ownFirewall(const Situation& situation, Hypotheses& out) {
    const std::vector<std::string> names = failingBy(situation, {watch::NoAnswer::Forbidden});
    if (names.empty()) {
        return;
    }
    FindingBuilder finding(CauseCode::OwnFirewall, Severity::Critical, "");
    finding.text(sentence("this computer's own firewall does not let us reach {0}", listed(names)))
        .evidence(sentence("the system refused to send: {0}",
                           situation.contacts().find(names.front())->why))
        .advice(sentence("Allow outgoing TCP and UDP to the gossip port in this computer's "
                         "firewall; the cluster is not to blame."))
        .nodes(names);
    out.prove(finding.build());
}

/// Whoever answers does so with a key that we do not have, and did not before.
void keyChanged(const Situation& situation, Hypotheses& out) {
    const std::vector<std::string> names = failingBy(situation, {watch::NoAnswer::KeyDiffers});
    const auto& all = situation.contacts().all();
    const bool reads = std::any_of(all.begin(), all.end(),
                                   [](const auto& entry) { return !entry.second.failing(); });
    if (names.empty() || reads) {
        return;
    }
    FindingBuilder finding(CauseCode::WrongKey, Severity::Critical, "");
    finding.text(sentence("members answer, and none of our keys opens what they say"))
        .evidence(counted(names.size(), "{0} member answers with another key",
                          "{0} members answer with another key"))
        .advice(sentence("The cluster's key has changed: enter the one in use. What is shown is as "
                         "old as the last answer that we could read."))
        .nodes(names);
    out.prove(finding.build());
}

/// Nobody answers: neither those that did, nor those whose addresses we know.
void cutOff(const Situation& situation, Hypotheses& out) {
    std::vector<std::string> silent;
    base::Instant last{};
    for (const MemberContacts::Named* witness : situation.contacts().witnesses()) {
        const auto& [name, contact] = *witness;
        if (!contact.failing() || contact.acksThough() || contact.reachesHost()) {
            return;
        }
        silent.push_back(name);
        last = std::max(last, contact.lastAnswer().value_or(base::Instant{}));
    }
    if (!failingBy(situation, {watch::NoAnswer::Forbidden}).empty()) {
        return;
    }
    const bool noNetwork =
        !failingBy(situation, {watch::NoAnswer::NoNetwork, watch::NoAnswer::AddressGone}).empty();
    if (silent.empty() || (silent.size() < 2 && !noNetwork)) {
        return;
    }
    FindingBuilder finding(CauseCode::WeAreCutOff, Severity::Critical, "");
    finding
        .text(noNetwork ? sentence("this computer has no network: nobody can be asked")
                        : sentence("nobody answers us any more: this computer is probably cut off"))
        .evidence(counted(silent.size(), "{0} member was asked, and none answered",
                          "{0} members were asked, and none answered"))
        .advice(sentence("Look at this computer's own network, VPN and firewall first; what is "
                         "shown is as old as the last answer."))
        .nodes(silent);
    if (last != base::Instant{}) {
        finding.since(last);
    }
    out.prove(finding.build());
}

/// Members that are read, and from whom no ping comes back.
std::vector<std::string> takeStreamsOnly(const Evidence& evidence) {
    const Situation& situation = evidence.situation;
    std::vector<std::string> names;
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        const MemberContact* contact = situation.contacts().find(status.name());
        if (contact && status.verdict() != Verdict::Left && contact->takesStreamsOnly() &&
            !contact->misplaced() && !sharesPlace(situation, evidence.names, member)) {
            names.emplace_back(status.name());
        }
    }
    return names;
}

void ownUdp(const Evidence& evidence, Hypotheses& out) {
    if (!isOwnUdpClosed(evidence)) {
        return;
    }
    const std::vector<std::string> names = takeStreamsOnly(evidence);
    FindingBuilder finding(CauseCode::UdpBlocked, Severity::Warning, "");
    finding
        .text(sentence("members answer over TCP, and no ping passes between them and this "
                       "computer: UDP is closed between us and the cluster"))
        .advice(sentence("Open UDP for the gossip port between here and the members, both ways."))
        .nodes(names);
    if (!names.empty()) {
        finding.evidence(sentence("no ping of ours is answered by {0}", listed(names)));
    }
    names.empty() ? out.note(finding.build()) : out.prove(finding.build());
}

}  // namespace

bool isOwnUdpClosed(const Evidence& evidence) {
    const Situation& situation = evidence.situation;
    std::size_t acking = 0;
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        const MemberContact* contact = situation.contacts().find(status.name());
        acking += contact && status.verdict() != Verdict::Left && contact->answersPings() ? 1 : 0;
    }
    return evidence.unreached || isClosedAtOurEnd(acking, takeStreamsOnly(evidence).size());
}

void proposeOurselves(const Evidence& evidence, Hypotheses& out) {
    ownFirewall(evidence.situation, out);
    ownUdp(evidence, out);
    keyChanged(evidence.situation, out);
    cutOff(evidence.situation, out);
}

}  // namespace swimscope::diagnosis
