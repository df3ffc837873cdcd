#include <algorithm>

#include "engine/diagnosis/causes/causes.h"
#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/places.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// What happened within this belongs to one restart of the cluster.
constexpr base::Duration kRestartWindow = 10min;
/// A process that is away for so long is no restart, unless others took longer before; then it may
/// take so many times as long.
constexpr base::Duration kRestart = 15s;
constexpr int kSlower = 2;
constexpr std::int64_t kAbsencesOfALoop = 3;
/// A restart that is over is told for so long.
constexpr base::Duration kToldOn = 90s;

struct Restarts {
    /// Away now, and not for longer than those before.
    std::vector<std::string> away;
    std::vector<std::string> done;
    /// Of those, who has been back for so short a time that others may still doubt it.
    std::vector<std::string> justBack;
    base::Instant lastBack{};
    /// They were away one after the other, as far as can be told of so short a time.
    bool inTurn = true;
    /// Somebody is away for longer than a restart takes, though not for longer than those before.
    bool slow = false;
};

/// Two that were away together for longer than a restart takes went for one reason, and that says
/// nothing of how long a restart takes here.
bool wereInTurn(std::vector<Absence> absences) {
    std::sort(absences.begin(), absences.end(),
              [](const Absence& a, const Absence& b) { return a.from < b.from; });
    base::Instant until{};
    for (const Absence& absence : absences) {
        if (std::min(until, absence.until) > absence.from + kRestart) {
            return false;
        }
        until = std::max(until, absence.until);
    }
    return true;
}

/// Members that went and returned lately, or have just gone. Only where a port was closed meanwhile
/// did a process end.
Restarts restartsOf(const Situation& situation) {
    Restarts restarts;
    base::Duration longest{};
    std::vector<Absence> absences;
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        // Who is gone again has not come back.
        if (!status.past()->absences.empty() && !status.swimscope() && !status.past()->away &&
            status.verdict() != Verdict::Dead &&
            situation.now() < status.past()->absences.back().until + kRestartWindow &&
            status.past()->absences.back().refused) {
            const Absence& last = status.past()->absences.back();
            restarts.done.emplace_back(status.name());
            if (situation.now() < last.until + kToldOn) {
                restarts.justBack.emplace_back(status.name());
            }
            restarts.lastBack = std::max(restarts.lastBack, last.until);
            longest = std::max(longest, last.until - last.from);
            absences.push_back(last);
        }
    }
    restarts.inTurn = wereInTurn(std::move(absences));
    const base::Duration patience =
        restarts.inTurn ? std::max(kRestart, kSlower * longest) : kRestart;
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        // Whom the cluster has forgotten already was away for longer than we have looked.
        if (!status.past()->away || status.swimscope() || status.verdict() == Verdict::Left ||
            status.forgottenSince() || situation.now() >= status.past()->away->from + patience) {
            continue;
        }
        // A process that is there and hangs is no restart. Neither is a refusal by this host.
        const MemberContact* contact = situation.contacts().find(status.name());
        if (!contact || !contact->failing() ||
            (contact->how != watch::NoAnswer::Unresponsive && !contact->refusedByThisHost)) {
            restarts.away.emplace_back(status.name());
            restarts.slow =
                restarts.slow || situation.now() >= status.past()->away->from + kRestart;
        }
    }
    return restarts;
}

FindingBuilder aboutRestarts(const Restarts& restarts) {
    FindingBuilder finding(CauseCode::Restarting,
                           restarts.slow ? Severity::Warning : Severity::Info, "");
    if (restarts.away.empty()) {
        finding.advice(sentence("Nothing needs to be done."));
    } else if (restarts.done.empty() || !restarts.inTurn) {
        finding.advice(
            sentence("If nobody restarts it, look at its host and its log now: unless it is back "
                     "within seconds, it is reported as dead."));
    } else {
        finding.advice(
            sentence("Unless somebody restarts {0} now, look at its host and its log; whoever "
                     "stays away twice as long as those before is reported as dead.",
                     listed(restarts.away)));
    }
    for (const std::string& name : restarts.away) {
        finding.culprit(name);
    }
    finding.nodes(restarts.done);
    return finding;
}

/// Somebody has just begun to doubt it: while members are restarted in turn, it is probably next.
bool isNext(const Evidence& evidence, std::size_t member) {
    const Situation& situation = evidence.situation;
    const base::Instant young = situation.now() - Situation::kRefuting;
    const auto accusations = evidence.accusations.standing(situation.member(member));
    const Tally tally = situation.opinions().tally(member);
    if (tally.dead > 0) {
        return false;
    }
    if (tally.suspect == 0) {
        return !accusations.empty() && accusations.front().at > young;
    }
    Sides sides = situation.sides(member);
    sides.suspect.insert(sides.suspect.end(), sides.dead.begin(), sides.dead.end());
    return std::all_of(sides.suspect.begin(), sides.suspect.end(), [&](std::size_t witness) {
        return situation.since(member, witness) > young;
    });
}

void inTurn(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    const Restarts restarts = restartsOf(situation);
    std::vector<std::string> next;
    for (const std::size_t member : situation.notable()) {
        if (!restarts.done.empty() && !situation.status(member).swimscope() &&
            isNext(evidence, member)) {
            next.emplace_back(situation.member(member));
        }
    }
    // Several that go at once are no restart in turn, unless as many came back before.
    if (restarts.away.size() > std::max<std::size_t>(restarts.done.size(), 1)) {
        return;
    }
    const bool over = restarts.away.empty();
    if (!restarts.done.empty() && situation.now() <= restarts.lastBack + kToldOn) {
        FindingBuilder finding = aboutRestarts(restarts);
        finding
            .text(plural(restarts.done.size(), "{0} member was restarted: {1}",
                         "{0} members were restarted: {1}", restarts.done.size(),
                         listed(restarts.done)))
            .nodes(next);
        // Whoever went a moment ago shows nothing yet, and the others were restarted all the same.
        over ? out.prove(finding.build()) : out.note(finding.build());
    }
    if (over) {
        return;
    }
    FindingBuilder finding = aboutRestarts(restarts);
    finding.text(restarts.done.empty() || !restarts.inTurn
                     ? sentence("{0} went away a moment ago: it died, or is being restarted",
                                listed(restarts.away))
                     : sentence("members are restarted in turn; back so far: {0}, still away: {1}",
                                restarts.done.size(), listed(restarts.away)));
    std::vector<std::string> explained = restarts.away;
    explained.insert(explained.end(), restarts.justBack.begin(), restarts.justBack.end());
    explained.insert(explained.end(), next.begin(), next.end());
    out.propose(finding.build(), std::move(explained));
}

void loops(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        const auto lately =
            std::count_if(status.past()->absences.begin(), status.past()->absences.end(),
                          [&](const Absence& absence) {
                              return absence.refused && !absence.goodbye &&
                                     situation.now() < absence.until + kRestartWindow;
                          });
        // Two processes at one address seem to be one that begins anew.
        if (lately < kAbsencesOfALoop || status.swimscope() ||
            sharesPlace(situation, evidence.names, member)) {
            continue;
        }
        FindingBuilder finding(CauseCode::CrashLoop, Severity::Critical, status.name());
        finding.text(sentence("{0} ends and starts again and again", status.name()))
            .evidence(sentence("its port was closed and open again {0} times in ten minutes",
                               static_cast<std::uint64_t>(lately)))
            .advice(sentence("Read the log of {0} from before it ended.", status.name()))
            .culprit(status.name())
            .began(status.past()->absences.front().from);
        out.prove(finding.build());
    }
}

/// It goes on answering us, and others lose it and find it again. While they are apart it doubts
/// them as well, so that they refute too; who has to do so most often is the cause.
void flapping(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    if (situation.someLosePings()) {
        return;
    }
    std::vector<std::string> flapping;
    std::optional<std::size_t> worst;
    std::int64_t second = 0;
    for (const std::size_t member : situation.notable()) {
        if (!situation.flaps(member)) {
            continue;
        }
        flapping.emplace_back(situation.member(member));
        const std::int64_t returns = situation.returns(member);
        if (!worst || returns > situation.returns(*worst)) {
            second = worst ? situation.returns(*worst) : 0;
            worst = member;
        } else {
            second = std::max(second, returns);
        }
    }
    // Whom one member alone doubts, as it doubts others, is its victim.
    const bool victim = worst &&
                        evidence.accusations.doubters(situation.member(*worst)).size() == 1 &&
                        2 * second > situation.returns(*worst);
    if (!worst || victim) {
        return;
    }
    const MemberStatus& status = situation.status(*worst);
    FindingBuilder finding(CauseCode::Flapping, Severity::Critical, status.name());
    finding
        .text(sentence("{0} is dead and alive in turn for the others: it is doubted again and "
                       "again, and refutes each time",
                       status.name()))
        .advice(sentence("Measure the links of {0}: packets to it or from it are lost, or it is "
                         "too busy to answer in time.",
                         status.name()))
        .culprit(status.name());
    if (!status.accusers().empty()) {
        finding.evidence(sentence("the last doubts came from {0}", listed(status.accusers())));
    }
    out.propose(finding.build(), flapping);
}

}  // namespace

void proposeRestarts(const Evidence& evidence, Hypotheses& out) {
    if (!evidence.situation.once()) {
        inTurn(evidence, out);
    }
    loops(evidence, out);
    flapping(evidence, out);
}

}  // namespace swimscope::diagnosis
