#include <algorithm>
#include <map>

#include "engine/diagnosis/causes/causes.h"
#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

/// It was read at the very place where nothing listens now.
bool hasEnded(const MemberContact& contact) {
    return contact.refuses() && contact.read && contact.readFrom == contact.address;
}

Sentence adviceForUnread(const Situation& situation, const std::vector<Symptom>& symptoms) {
    std::size_t keys = 0;
    std::size_t ended = 0;
    for (const Symptom& symptom : symptoms) {
        if (const MemberContact* contact = situation.contacts().find(symptom.about)) {
            keys += contact->how == watch::NoAnswer::KeyDiffers ? 1 : 0;
            ended += hasEnded(*contact) ? 1 : 0;
        }
    }
    if (keys == symptoms.size()) {
        return sentence("They answer with a key that we do not have: add the one that they use.");
    }
    if (2 * ended > symptoms.size()) {
        return sentence(
            "Where {0} of them answered before, the port refuses now: look whether their processes "
            "still run, or a firewall rejects us. The others need a while to notice a death.",
            ended);
    }
    return sentence(
        "What they say is not known, so nothing here speaks for them. If their addresses cannot be "
        "reached from here, ask from a host of the cluster or through a port-forward to each.");
}

/// One finding for all whose tables are missing: with a port-forward it is nearly everybody.
Finding tellUnread(const Situation& situation, const std::vector<Symptom>& symptoms) {
    std::vector<std::string> names;
    names.reserve(symptoms.size());
    for (const Symptom& symptom : symptoms) {
        names.push_back(symptom.about);
    }
    FindingBuilder finding(CauseCode::Unread, Severity::Warning, "");
    finding.text(sentence("{0} could not be read: {1}",
                          counted(names.size(), "{0} member", "{0} members"), listed(names)));
    for (const Symptom& symptom : symptoms) {
        finding.culprit(symptom.about).evidence(symptom.text).began(symptom.since);
    }
    finding.advice(adviceForUnread(situation, symptoms));
    return finding.build();
}

Sentence adviceFor(const Situation& situation, const Symptom& symptom) {
    // An answer from before the doubt says nothing about it.
    const MemberContact* contact = situation.contacts().find(symptom.about);
    const auto last = contact ? contact->lastAnswer() : std::nullopt;
    const bool lives = last && *last > symptom.since && !contact->failing();
    switch (symptom.kind) {
        case SymptomKind::HeldSuspect:
            return lives ? sentence(
                               "It runs and answers us: look at the network between it and "
                               "its accusers, UDP first.")
                         : sentence(
                               "Look whether {0} runs and is not overloaded; unless it "
                               "refutes, it is declared dead within seconds.",
                               symptom.about);
        case SymptomKind::Missing:
            return sentence(
                "Table exchanges with anybody who lists {0} repair this, unless they "
                "fail or an allow list refuses its address.",
                symptom.about);
        case SymptomKind::LosesPings:
        case SymptomKind::NoAck:
            return sentence("Look at the network between here and {0}, UDP first.", symptom.about);
        default:
            return sentence(
                "Read the tables again to see who believes it, and look whether {0} "
                "runs.",
                symptom.about);
    }
}

/// One that misses several who live is the one to look at.
void tellWhoMissesSeveral(std::vector<Symptom>& symptoms, std::vector<Finding>& out) {
    std::map<std::string, std::vector<Symptom>> missing;
    for (const Symptom& symptom : symptoms) {
        if (symptom.kind == SymptomKind::Missing && !symptom.other.empty()) {
            missing[symptom.other].push_back(symptom);
        }
    }
    for (const auto& [who, all] : missing) {
        if (all.size() < 2) {
            continue;
        }
        std::vector<std::string> names;
        FindingBuilder finding(CauseCode::Doubted, Severity::Warning, who);
        finding.culprit(who);
        for (const Symptom& symptom : all) {
            names.push_back(symptom.about);
            finding.node(symptom.about).evidence(symptom.text).began(symptom.since);
        }
        finding
            .text(sentence("{0} does not list {1}, whom the others hold alive", who, listed(names)))
            .advice(sentence("Let {0} join again, and look whether table exchanges with it fail.",
                             who));
        out.push_back(finding.build());
        std::erase_if(symptoms, [&who = who](const Symptom& symptom) {
            return symptom.kind == SymptomKind::Missing && symptom.other == who;
        });
    }
}

/// It has just begun, and one look later it is refuted or more than a doubt.
bool isYoungDoubt(const Situation& situation, const Symptom& symptom) {
    return symptom.kind == SymptomKind::HeldSuspect && !situation.once() &&
           situation.now() < symptom.since + Situation::kRefuting;
}

CauseCode codeOf(SymptomKind kind) {
    return kind == SymptomKind::LosesPings || kind == SymptomKind::NoAck ? CauseCode::Lossy
                                                                         : CauseCode::Doubted;
}

}  // namespace

std::vector<Finding> tellUnexplained(const Situation& situation, std::vector<Symptom> symptoms) {
    std::vector<Finding> findings;
    tellWhoMissesSeveral(symptoms, findings);
    const auto unread = std::stable_partition(
        symptoms.begin(), symptoms.end(),
        [](const Symptom& symptom) { return symptom.kind == SymptomKind::Unread; });
    if (unread != symptoms.begin()) {
        findings.push_back(tellUnread(situation, {symptoms.begin(), unread}));
    }
    std::map<std::pair<std::string, CauseCode>, std::vector<const Symptom*>> byMember;
    for (auto symptom = unread; symptom != symptoms.end(); ++symptom) {
        byMember[{symptom->about, codeOf(symptom->kind)}].push_back(&*symptom);
    }
    for (const auto& [key, all] : byMember) {
        const bool young = std::all_of(all.begin(), all.end(), [&](const Symptom* symptom) {
            return isYoungDoubt(situation, *symptom);
        });
        FindingBuilder finding(key.second, young ? Severity::Info : Severity::Warning, key.first);
        finding.text(all.front()->text).advice(adviceFor(situation, *all.front()));
        finding.culprit(key.first);
        for (const Symptom* symptom : all) {
            finding.evidence(symptom->text).began(symptom->since);
            if (!symptom->other.empty()) {
                finding.node(symptom->other);
            }
        }
        findings.push_back(finding.build());
    }
    return findings;
}

namespace {

/// No ping passes between the groups, whatever tables say: one that reaches all of them, as our own
/// node may, carries their gossip across.
bool proveMeasuredSplit(const Evidence& evidence, Hypotheses& out) {
    const auto split =
        std::find_if(evidence.badLinks.begin(), evidence.badLinks.end(),
                     [](const Finding& link) { return link.cause == CauseCode::Split; });
    if (split == evidence.badLinks.end()) {
        return false;
    }
    out.prove(*split);
    return true;
}

}  // namespace

void proposeAll(const Evidence& evidence, Hypotheses& out) {
    proposeOurselves(evidence, out);
    // In a split everybody doubts half of the others, and that explains it.
    const bool measured = proveMeasuredSplit(evidence, out);
    const bool split = measured || evidence.islands.split();
    const bool mutual = !split && proposeMutualDoubts(evidence, out);
    if (!mutual && !measured) {
        proposeSplits(evidence, out);
    }
    proposeDead(evidence, out);
    proposeUnresponsive(evidence, out);
    if (!split && !mutual) {
        proposeFalseAccusers(evidence, out);
    }
    if (!split) {
        proposeGhosts(evidence, out);
    }
    proposeRestarts(evidence, out);
    proposeIdentities(evidence, out);
    for (const Finding& link : evidence.badLinks) {
        out.propose(link);
    }
}

}  // namespace swimscope::diagnosis
