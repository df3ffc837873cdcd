#include <algorithm>

#include "engine/diagnosis/causes/causes.h"
#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/wording.h"
#include "engine/dialect/member_role.h"

namespace swimscope::diagnosis {

namespace {

/// News of a leave needs no longer to be told.
constexpr base::Duration kLeaveTold = std::chrono::seconds(8);

/// This computer refuses to send to it: that it does not answer says nothing.
bool forbidden(const MemberContact* contact) {
    return contact && contact->failing() && contact->how == watch::NoAnswer::Forbidden;
}

bool refuses(const MemberContact* contact) {
    return contact && contact->refuses();
}

/// Its host goes on accepting connections for it: the process is there, and hangs.
bool accepts(const MemberContact* contact) {
    return contact && contact->failing() && contact->how == watch::NoAnswer::Unresponsive;
}

Sentence whatIsSeen(const MemberStatus& status, const MemberContact* contact, const Tally& tally) {
    if (refuses(contact)) {
        return sentence("{0} is dead: nothing listens at {1} any more", status.name(),
                        contact->address.toString());
    }
    if (contact && contact->failing()) {
        return sentence("{0} is dead, or cut off from the others and from here", status.name());
    }
    if (tally.listed() == 0) {
        return sentence(
            "{0} is dead for the others, which have forgotten its address: it could "
            "not be asked itself",
            status.name());
    }
    return sentence("{0} is dead for all who could tell", status.name());
}

/// Of whom only a name is left, and of a guest, the others tell what their agents are.
std::string productOf(const Situation& situation, const MemberStatus& status) {
    std::string product = status.swimscope() ? std::string() : status.role()->product;
    for (std::size_t member = 0; member < situation.members() && product.empty(); ++member) {
        const MemberStatus& other = situation.status(member);
        product = other.swimscope() ? std::string() : other.role()->product;
    }
    return product;
}

/// Only whoever is proven to be gone may be removed.
void advise(const Situation& situation, const MemberStatus& status, const MemberContact* contact,
            const Tally& tally, FindingBuilder& finding) {
    const bool gone = refuses(contact) && tally.holding() == 0;
    const std::string command =
        gone ? dialect::forceLeaveCommand(productOf(situation, status), status.name(),
                                          status.role()->datacenter)
             : std::string();
    if (!gone && refuses(contact)) {
        finding.advice(
            sentence("Start {0} again, unless it is coming back just now: some list it as a "
                     "member, so it is too early to remove it.",
                     status.name()));
    } else if (!gone) {
        finding.advice(
            sentence("Look whether the host of {0} runs and has its network; silence "
                     "alone does not prove that it is gone.",
                     status.name()));
    } else if (command.empty()) {
        finding.advice(
            sentence("Start {0} again; if it is gone for good, nothing needs to be "
                     "done: the cluster forgets it by itself.",
                     status.name()));
    } else {
        finding
            .advice(
                sentence("Start {0} again; if it is gone for good: {1}", status.name(), command))
            .removes();
    }
}

/// The others miss it, and nobody here does.
void noteRemains(const Situation& situation, const MemberStatus& status,
                 const OwnRemains::Remains& remains, Hypotheses& out) {
    const SavedMember& node = remains.unheard.node;
    const std::string command = dialect::forceLeaveCommand(productOf(situation, status), node.name);
    FindingBuilder finding(CauseCode::OwnRemains, Severity::Info, node.name);
    finding.culprit(node.name)
        .since(remains.ended)
        .text(sentence("{0} is this computer's own former Swimscope, which ended while nobody "
                       "could hear its goodbye",
                       node.name))
        .evidence(sentence("it was at {0}, and the others see it fail", node.address.toString()))
        .advice(command.empty()
                    ? sentence("Join once as {0}, and it says its goodbye; without that the "
                               "cluster forgets it by itself.",
                               node.name)
                    : sentence("Join once as {0}, and it says its goodbye; or remove it: {1}",
                               node.name, command));
    if (!command.empty()) {
        finding.removes();
    }
    out.note(finding.build());
}

}  // namespace

void proposeDead(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    if (!situation.once() && !situation.wholeRound()) {
        return;
    }
    const auto& contacts = situation.contacts().all();
    const bool blind = std::any_of(contacts.begin(), contacts.end(),
                                   [](const auto& entry) { return forbidden(&entry.second); });
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        const OwnRemains::Remains* ours = evidence.remains.find(status.name());
        if (ours && status.verdict() == Verdict::Dead) {
            noteRemains(situation, status, *ours, out);
            continue;
        }
        const MemberContact* contact = situation.contacts().find(status.name());
        const Tally tally = situation.opinions().tally(member);
        // Whom others hold alive may refuse us alone.
        const bool dead =
            status.verdict() == Verdict::Dead ||
            (status.verdict() != Verdict::Left && refuses(contact) && !blind &&
             tally.holding() == 0 &&
             (situation.once() || situation.now() > *contact->failedSince + kLeaveTold));
        // Its peers may reach their own hosts at that address too, and mark a running node as dead.
        const bool ambiguous = contact && contact->failing() && contact->refusedByThisHost;
        if (!dead || ambiguous || status.swimscope() || accepts(contact) ||
            mayLiveBeyond(evidence, member) ||
            (forbidden(contact) && tally.suspect + tally.dead == 0)) {
            continue;
        }
        FindingBuilder finding(CauseCode::Dead, Severity::Critical, status.name());
        finding.text(whatIsSeen(status, contact, tally)).culprit(status.name());
        if (status.verdict() == Verdict::Dead) {
            finding.since(status.since(), status.sinceBefore());
        }
        for (const Accusation& accusation : evidence.accusations.standing(status.name())) {
            finding.evidence(evidenceOf(accusation, evidence.self));
        }
        advise(situation, status, contact, tally, finding);
        out.propose(finding.build());
    }
}

}  // namespace swimscope::diagnosis
