#include <algorithm>
#include <array>
#include <set>

#include "engine/diagnosis/causes/causes.h"
#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// Members that die within this time may have one cause.
constexpr base::Duration kTogether = 60s;
/// Whoever is cut off has soon lost so many.
constexpr std::size_t kLost = 2;

class Crossing {
public:
    void count(std::optional<watch::Belief> held) {
        ++m_held[held ? 1 + static_cast<std::size_t>(*held) : 0];
    }
    Sentence text() const {
        std::vector<Sentence> parts;
        const auto part = [&parts](std::size_t count, const Sentence& what) {
            if (count > 0) {
                parts.push_back(sentence("{0} ({1})", what, count));
            }
        };
        part(times(watch::Belief::Dead) + times(watch::Belief::Unknown), sentence("dead"));
        part(times(watch::Belief::Suspect), sentence("suspect"));
        part(times(watch::Belief::Left), sentence("left"));
        part(m_held[0], sentence("not listed"));
        part(times(watch::Belief::Alive), sentence("still alive"));
        return listed(std::move(parts));
    }

private:
    std::size_t times(watch::Belief belief) const {
        return m_held[1 + static_cast<std::size_t>(belief)];
    }

    /// Not listed, and then by belief.
    std::array<std::size_t, 2 + static_cast<std::size_t>(watch::Belief::Unknown)> m_held{};
};

/// What one group says of all the others.
Sentence evidenceOf(const Evidence& evidence, std::size_t group) {
    const Situation& situation = evidence.situation;
    const Islands& islands = evidence.islands;
    std::vector<std::optional<std::size_t>> others;
    for (std::size_t other = 0; other < situation.witnesses(); ++other) {
        if (islands.groupOf(other) != group) {
            others.push_back(situation.opinions().findMember(situation.name(other)));
        }
    }
    Crossing crossing;
    for (const std::size_t witness : islands.groups()[group]) {
        const OpinionTable::Voice voice = situation.voice(witness);
        for (const auto& other : others) {
            crossing.count(other ? voice.held(*other) : std::nullopt);
        }
    }
    const auto& members = islands.groups()[group];
    return plural(members.size(), "{0} says of the others: {1}", "{0} say of the others: {1}",
                  listed(situation.names(members), 8), crossing.text());
}

FindingBuilder aboutSplit(CauseCode cause, const std::string& subject) {
    FindingBuilder finding(cause, Severity::Critical, subject);
    finding.advice(
        sentence("Check the network between the groups. If they belong in one cluster and stay "
                 "apart after the repair, join one node of each group to another group. Do not "
                 "join separate clusters or Consul's LAN and WAN pools."));
    return finding;
}

using Groups = std::vector<std::vector<std::size_t>>;

/// The islands, the largest first. Of our own nodes nothing is told: who is there with one of them
/// alone is there with nobody.
Groups groupsOfTheirs(const Evidence& evidence) {
    const Situation& situation = evidence.situation;
    const auto isTheirs = [&](std::size_t witness) {
        const auto known = situation.opinions().findMember(situation.name(witness));
        return !(known && situation.status(*known).swimscope());
    };
    Groups groups;
    for (const auto& group : evidence.islands.groups()) {
        if (std::any_of(group.begin(), group.end(), isTheirs)) {
            groups.push_back(group);
        }
    }
    return groups;
}

/// A doubt that is refuted at once cuts nobody off, and whoever was restarted has to be heard of.
bool isDeniedForLong(const Situation& situation, std::size_t member) {
    const auto& since = situation.status(member).past()->deniedSince;
    return since && (situation.once() || situation.now() > *since + Situation::kRefuting);
}

/// It cannot read the others' key, or somebody else answers where it says that it is: that is told
/// as such, and the others doubt it for that.
bool isDeniedForItself(const Evidence& evidence, std::size_t member) {
    const MemberStatus& status = evidence.situation.status(member);
    const std::string_view there =
        status.recorded() ? evidence.names.lastAt(status.address()) : status.name();
    return evidence.situation.writesWithOtherKey(status.name()) ||
           (!there.empty() && there != status.name());
}

/// Nobody knows anybody of the others: whoever asks both asks two clusters.
void severalClusters(const Situation& situation, const Groups& groups, Hypotheses& out) {
    FindingBuilder finding(CauseCode::Split, Severity::Info, "cluster");
    finding.text(sentence("these are {0} clusters that know nothing of each other", groups.size()))
        .advice(sentence("Look at each of them by itself."));
    for (const auto& group : groups) {
        finding.evidence(listed(situation.names(group), 12)).nodes(situation.names(group));
    }
    out.prove(finding.build());
}

/// Members of several groups answer us, so their tables prove it. False when what is apart is no
/// split of theirs.
bool provenSplit(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    const Groups groups = groupsOfTheirs(evidence);
    if (groups.size() < 2) {
        return false;
    }
    if (evidence.islands.strangers()) {
        severalClusters(situation, groups, out);
        return true;
    }
    const bool alone = groups.size() == 2 && groups[1].size() == 1 && groups[0].size() > 1;
    const std::string loner = alone ? situation.name(groups[1][0]) : std::string();
    const auto member = situation.opinions().findMember(loner);
    if (alone && (!member || situation.flaps(*member) || !isDeniedForLong(situation, *member))) {
        return false;
    }
    if (std::all_of(groups[1].begin(), groups[1].end(), [&](std::size_t witness) {
            const auto one = situation.opinions().findMember(situation.name(witness));
            return one && isDeniedForItself(evidence, *one);
        })) {
        return false;
    }
    FindingBuilder finding =
        alone ? aboutSplit(CauseCode::CutOff, loner) : aboutSplit(CauseCode::Split, "cluster");
    std::vector<std::vector<std::string>> named;
    for (const auto& group : groups) {
        named.push_back(situation.names(group));
    }
    finding.text(
        alone ? sentence("{0} is cut off: it and the {1} do not hold each other alive, "
                         "though all of them answer us",
                         loner,
                         counted(groups[0].size(), "{0} other observer", "{0} other observers"))
              : splitInWords(named));
    for (auto group = named.rbegin(); group != named.rend(); ++group) {
        finding.nodes(*group);
    }
    for (const std::size_t one : situation.notable()) {
        if (mayLiveBeyond(evidence, one)) {
            finding.node(situation.member(one));
        }
    }
    for (const auto& group : groups) {
        finding.evidence(evidenceOf(evidence, evidence.islands.groupOf(group.front())));
    }
    out.prove(finding.build());
    return true;
}

/// Whoever is cut off alone doubts the others itself, and tells nobody: that others are doubted
/// elsewhere has another cause.
bool isAloneBeyond(const Evidence& evidence, const std::string& lone) {
    const Situation& situation = evidence.situation;
    const auto own = situation.find(lone);
    const auto isOther = [&](std::size_t witness) { return witness != own; };
    std::size_t doubted = 0;
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        if (status.name() == lone || status.swimscope() || !situation.answers(member)) {
            continue;
        }
        const Sides sides = situation.sides(member);
        doubted += own && situation.held(member, *own) != watch::Belief::Alive ? 1 : 0;
        if (evidence.accusations.beganWith(situation, member) != lone &&
            (std::any_of(sides.suspect.begin(), sides.suspect.end(), isOther) ||
             std::any_of(sides.dead.begin(), sides.dead.end(), isOther))) {
            return false;
        }
    }
    return !own || doubted >= std::min(kLost, situation.witnesses() - 1);
}

/// Members that answer us, and that most others hold suspect or dead. One is cut off; several are
/// the beginning of a split that the tables do not show to its end yet.
void cutOffMembers(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    std::vector<std::string> names;
    Tally of;
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        const Tally tally = situation.opinions().tally(member);
        if (isDeniedForLong(situation, member) && !status.swimscope() && tally.all() > 1 &&
            !situation.flaps(member) && !isDeniedForItself(evidence, member)) {
            names.emplace_back(status.name());
            of = tally;
        }
    }
    if (names.size() == 1 && !isAloneBeyond(evidence, names.front())) {
        return;
    }
    if (names.size() == 1) {
        const std::string& name = names.front();
        FindingBuilder finding(CauseCode::CutOff, Severity::Critical, name);
        finding
            .text(sentence("{0} is cut off from the others: it runs and answers us, and {1} of {2} "
                           "do not hold it alive",
                           name, of.all() - of.alive, of.all()))
            .advice(sentence("Look at the network between {0} and the others, UDP first; it runs, "
                             "so do not remove it.",
                             name))
            .culprit(name);
        out.propose(finding.build());
    } else if (!names.empty()) {
        FindingBuilder finding = aboutSplit(CauseCode::Split, "cluster");
        finding
            .text(sentence("the cluster is falling apart: {0} answer us, and most others doubt "
                           "them",
                           listed(names, 6)))
            .nodes(names);
        out.propose(finding.build());
    }
}

/// Its host refuses the connection, or accepts it for a process that says nothing: nothing cuts it
/// off from here.
bool hostIsThere(const MemberContact* contact) {
    return contact && contact->failing() &&
           (contact->how == watch::NoAnswer::Refused ||
            contact->how == watch::NoAnswer::Unresponsive);
}

/// Seen from one side only: several died together, and none of their hosts can be reached.
void oneSidedSplit(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    std::vector<std::string> gone;
    std::set<base::Endpoint> places;
    std::size_t unplaced = 0;
    bool asked = true;
    base::Instant first = base::Instant::max();
    base::Instant last = base::Instant::min();
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        if (status.verdict() != Verdict::Dead || status.swimscope()) {
            continue;
        }
        // Of whom memberlist had forgotten when we came nobody knows that they went together.
        const bool longGone =
            status.sinceBefore() && situation.opinions().tally(member).listed() == 0;
        if (longGone || hostIsThere(situation.contacts().find(status.name()))) {
            continue;
        }
        gone.emplace_back(status.name());
        const MemberContact* contact = situation.contacts().find(status.name());
        asked = asked && contact && contact->failing();
        // Whom only Serf's list names has no address.
        const bool placed = status.address().ip.isV4() || status.address().ip.isV6();
        placed ? void(places.insert(status.address())) : void(++unplaced);
        first = std::min(first, status.since());
        last = std::max(last, status.since());
    }
    // Several names at one place were one process after the other.
    if (places.size() + unplaced < 2 || last - first > kTogether || situation.witnesses() == 0) {
        return;
    }
    FindingBuilder finding = aboutSplit(CauseCode::Split, "cluster");
    finding
        .text(asked ? sentence("{0} are gone together: they are cut off from the others and from "
                               "here, or dead",
                               listed(gone, 6))
                    : sentence("{0} are gone together: they are cut off from the others, or dead",
                               listed(gone, 6)))
        .evidence(asked ? sentence("none of their hosts says that its port is closed")
                  : unplaced == 0
                      ? sentence("they were not asked themselves: a sweep does that")
                      : sentence("where they are is not known to us, so they were not asked: "
                                 "agents may remember it"))
        .advice(sentence("Look whether they run: if not, start them again; if they do, find what "
                         "cuts the network between them and the others."))
        .nodes(gone);
    out.propose(finding.build());
}

}  // namespace

bool mayLiveBeyond(const Evidence& evidence, std::size_t member) {
    const Situation& situation = evidence.situation;
    const MemberStatus& status = situation.status(member);
    const bool placed = status.address().ip.isV4() || status.address().ip.isV6();
    return evidence.islands.split() && status.verdict() == Verdict::Dead && !status.swimscope() &&
           placed && !situation.contacts().find(status.name());
}

void proposeSplits(const Evidence& evidence, Hypotheses& out) {
    if (!evidence.situation.once() && !evidence.situation.wholeRound()) {
        return;
    }
    if (evidence.islands.split() && provenSplit(evidence, out)) {
        return;
    }
    cutOffMembers(evidence, out);
    oneSidedSplit(evidence, out);
}

}  // namespace swimscope::diagnosis
