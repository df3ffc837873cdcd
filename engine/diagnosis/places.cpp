#include "engine/diagnosis/places.h"

#include <algorithm>

namespace swimscope::diagnosis {

namespace {

/// Where it answered us; nothing when its table was never read.
const base::Endpoint* whereItAnswers(const Situation& situation, std::string_view name) {
    const MemberContact* contact = situation.contacts().find(name);
    return contact && contact->home ? &*contact->home : nullptr;
}

}  // namespace

std::vector<Place> placesOf(const Situation& situation, std::size_t member) {
    std::vector<Place> all;
    for (std::size_t witness = 0; witness < situation.witnesses(); ++witness) {
        const watch::Row* row = situation.row(member, witness);
        // Whoever could not be named may be the member itself.
        if (!row || row->belief == watch::Belief::Dead || row->belief == watch::Belief::Left ||
            situation.view(witness).observer.empty()) {
            continue;
        }
        auto place = std::find_if(all.begin(), all.end(), [row](const Place& known) {
            return known.address.reaches(row->identity->address());
        });
        if (place == all.end()) {
            place = all.insert(all.end(), Place{row->identity->address(), {}, {}});
        }
        place->holders.push_back(situation.name(witness));
    }
    std::stable_sort(all.begin(), all.end(), [](const Place& a, const Place& b) {
        return a.holders.size() > b.holders.size();
    });
    return all;
}

std::optional<base::Endpoint> ownWord(const Situation& situation, std::size_t member) {
    const OpinionTable& opinions = situation.opinions();
    const auto column = opinions.ownColumn(member);
    const watch::Row* own = column ? opinions.row(member, *column) : nullptr;
    return own ? std::optional(own->identity->address()) : std::nullopt;
}

bool sharesPlace(const Situation& situation, const AnsweringNames& names, std::size_t member) {
    if (names.isShared(situation.status(member).address())) {
        return true;
    }
    const auto placeOf = [&situation](std::size_t one) {
        return ownWord(situation, one).value_or(situation.status(one).address());
    };
    const base::Endpoint place = placeOf(member);
    for (std::size_t other = 0; other < situation.members(); ++other) {
        const Verdict verdict = situation.verdict(other);
        if (other != member && verdict != Verdict::Dead && verdict != Verdict::Left &&
            placeOf(other).reaches(place)) {
            return true;
        }
    }
    return false;
}

bool findTakenPlace(const Situation& situation, std::size_t member, std::vector<Finding>& out) {
    const std::string_view name = situation.member(member);
    const std::optional<base::Endpoint> said = ownWord(situation, member);
    const base::Endpoint* place = said ? whereItAnswers(situation, name) : nullptr;
    if (!place || said->reaches(*place)) {
        return false;
    }
    for (const std::size_t other : situation.notable()) {
        const std::string_view there = situation.member(other);
        const base::Endpoint* its = whereItAnswers(situation, there);
        if (other == member || !its || !said->reaches(*its)) {
            continue;
        }
        const auto saidByOther = ownWord(situation, other);
        if (saidByOther && saidByOther->reaches(*place)) {
            const bool first = name < there;
            out.push_back(tellCrossed(first ? name : there, first ? there : name,
                                      first ? *said : *saidByOther, first ? *saidByOther : *said));
            return true;
        }
        // Perhaps it says another thing by now.
        const OpinionTable& opinions = situation.opinions();
        const auto column = opinions.findObserver(there);
        if (!situation.once() && column &&
            opinions.view(*column)->askedAt <
                opinions.since(member, *opinions.findObserver(name))) {
            return true;
        }
        out.push_back(tellSharedAddress(*said, {std::string(name), std::string(there)})
                          .evidence(sentence("{0} says that it is at {1}, and answers at {2}", name,
                                             said->toString(), place->toString()))
                          .build());
        return true;
    }
    return false;
}

Finding tellCrossed(std::string_view a, std::string_view b, const base::Endpoint& placeOfB,
                    const base::Endpoint& placeOfA) {
    FindingBuilder finding(CauseCode::CrossedAddresses, Severity::Critical,
                           std::string(a) + "|" + std::string(b));
    return finding.text(sentence("{0} and {1} advertise each other's address: swap them", a, b))
        .evidence(
            sentence("{0} answers at {1}, where {2} says that it is", b, placeOfB.toString(), a))
        .evidence(
            sentence("{0} answers at {1}, where {2} says that it is", a, placeOfA.toString(), b))
        .advice(sentence("Set the advertise address of each to its own."))
        .culprit(a)
        .culprit(b)
        .build();
}

FindingBuilder tellSharedAddress(const base::Endpoint& address,
                                 const std::vector<std::string>& names) {
    FindingBuilder finding(CauseCode::OneAddressTwoHosts, Severity::Critical, address.toString());
    finding
        .text(sentence("one address is given to {0} hosts: {1} are both at {2}", names.size(),
                       listed(names), address.toString()))
        .advice(sentence("Give each host an address of its own; both of them run, so remove "
                         "neither."));
    for (const std::string& name : names) {
        finding.culprit(name);
    }
    return finding;
}

}  // namespace swimscope::diagnosis
