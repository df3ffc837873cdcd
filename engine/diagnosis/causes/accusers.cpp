#include <algorithm>
#include <functional>

#include "engine/diagnosis/causes/causes.h"
#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::size_t kVictims = 3;
/// Who fails to reach so many is the cause, and no link between two.
constexpr std::ptrdiff_t kPairs = 2;
/// So many are told although their doubts are over.
constexpr std::size_t kAgain = 2;

/// One of them flaps: it comes back to the others far more often than all the rest, and what it
/// doubts while it is away others repeat.
bool oneFlaps(const Situation& situation, const FalseAccuser& accuser) {
    std::vector<std::int64_t> returns;
    const auto add = [&](const std::string& name) {
        const auto member = situation.opinions().findMember(name);
        returns.push_back(member ? situation.returns(*member) : 0);
    };
    add(accuser.name);
    std::for_each(accuser.victims.begin(), accuser.victims.end(), add);
    std::sort(returns.begin(), returns.end(), std::greater<>());
    return returns[0] > 1 && returns[0] > returns[1];
}

/// A victim and one other do not reach each other: whoever passes on that doubt is right.
bool explainedByALink(const Evidence& evidence, const FalseAccuser& accuser) {
    const auto pairs = [&](const auto& wanted) {
        return std::count_if(evidence.badLinks.begin(), evidence.badLinks.end(),
                             [&](const Finding& link) {
                                 return link.nodes.size() == 2 &&
                                        std::any_of(link.nodes.begin(), link.nodes.end(), wanted);
                             });
    };
    return pairs([&](const std::string& end) { return accuser.victims.contains(end); }) > 0 &&
           pairs([&](const std::string& end) { return end == accuser.name; }) < kPairs;
}

}  // namespace

bool proposeMutualDoubts(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    const std::vector<std::string>& victims = evidence.accusations.doubtedByEachOther();
    // Links that were measured tell more, and whoever loses our pings too is the one.
    const auto& contacts = situation.contacts().all();
    if (victims.empty() || !evidence.badLinks.empty() || situation.someLosePings() ||
        std::any_of(contacts.begin(), contacts.end(),
                    [](const auto& entry) { return entry.second.takesStreamsOnly(); })) {
        return false;
    }
    FindingBuilder finding(CauseCode::LinkBroken, Severity::Critical, "cluster");
    finding
        .text(sentence("some members do not reach each other: they doubt one another in turn, and "
                       "all of them answer us"))
        .evidence(sentence("doubted of late: {0}", listed(victims, 12)))
        .advice(sentence("Measure the links: that shows who does not reach whom. Remove nobody."));
    // The trouble is between them, so that what is said of one alone is told by this.
    for (const std::string& victim : victims) {
        finding.culprit(victim);
    }
    // Whoever answers us and is doubted next is so for the same reason.
    std::vector<std::string> living;
    for (const std::size_t member : situation.notable()) {
        if (situation.answers(member)) {
            living.emplace_back(situation.member(member));
        }
    }
    out.prove(finding.build(), std::move(living));
    return true;
}

void proposeFalseAccusers(const Evidence& evidence, Hypotheses& out) {
    for (const FalseAccuser& accuser : evidence.accusations.falseAccusers(evidence.situation)) {
        const std::string& name = accuser.name;
        const auto who = evidence.situation.opinions().findMember(name);
        if (who && evidence.situation.status(*who).swimscope()) {
            continue;
        }
        // A doubt that has just begun may be right, or be refuted; and everybody is wrong once.
        const bool once = accuser.standing == 0 && accuser.proven.size() < kAgain;
        if (once || (accuser.proven.empty() && accuser.victims.size() < kVictims)) {
            continue;
        }
        const std::vector<std::string> victims(accuser.victims.begin(), accuser.victims.end());
        // Everybody is wrong once; who is wrong about many is the cause.
        const bool flaps = oneFlaps(evidence.situation, accuser);
        // Whose datagrams are lost doubts others because of that.
        const MemberContact* contact = evidence.situation.contacts().find(name);
        const bool loses = contact && contact->losesPings();
        const bool link = explainedByALink(evidence, accuser);
        const bool again = accuser.proven.size() >= kAgain && !flaps && !loses && !link;
        const bool many = accuser.proven.size() >= kVictims && !flaps && !loses &&
                          2 * accuser.doubts >= accuser.ofAll;
        const Severity severity = many                            ? Severity::Critical
                                  : again && accuser.standing > 1 ? Severity::Warning
                                                                  : Severity::Info;
        FindingBuilder finding(CauseCode::FalseAccuser, severity, name);
        finding
            .text(many ? sentence("{0} doubts members that live: {1} so far", name,
                                  counted(victims.size(), "{0} member", "{0} members"))
                       : sentence("{0} doubts {1}, and that is wrong: it answers us", name,
                                  listed(victims)))
            .evidence(sentence("{0} of {1} began with it", accuser.doubts,
                               counted(accuser.ofAll, "{0} wrong doubt", "{0} wrong doubts")))
            .evidence(sentence("it doubted {0}", listed(victims, 12)))
            .advice(sentence("Look at {0} itself: an overloaded processor, a full receive buffer "
                             "or its own network make the others seem dead.",
                             name))
            .culprit(name)
            .nodes(victims);
        again ? out.prove(finding.build()) : out.propose(finding.build(), link ? 1.0 : 0.0);
    }
}

}  // namespace swimscope::diagnosis
