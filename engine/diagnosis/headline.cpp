#include "engine/diagnosis/headline.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>

#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

Headline::Place placeOf(CauseCode cause) {
    switch (cause) {
        case CauseCode::Split:
        case CauseCode::CutOff:
        case CauseCode::FalseAccuser:
        case CauseCode::Ghost:
        case CauseCode::NeverLearnt:
            return Headline::Place::Beliefs;
        case CauseCode::LinkBroken:
        case CauseCode::LinkOneWay:
        case CauseCode::SlowLink:
            return Headline::Place::Links;
        case CauseCode::Dead:
        case CauseCode::Hung:
        case CauseCode::OutOfHandles:
        case CauseCode::StuckCallback:
        case CauseCode::TcpBlocked:
        case CauseCode::UdpBlocked:
        case CauseCode::Flapping:
        case CauseCode::Doubted:
            return Headline::Place::Nodes;
        default:
            return Headline::Place::Findings;
    }
}

namespace {

std::size_t grave(const std::vector<Finding>& findings) {
    std::size_t count = 0;
    for (const Finding& finding : findings) {
        count += finding.severity == Severity::Info ? 0 : 1;
    }
    return count;
}

Headline ofOne(const Finding& finding) {
    return {false,         finding.severity, finding.text,       placeOf(finding.cause),
            finding.nodes, finding.since,    finding.sinceBefore};
}

/// Several dead are one sentence.
Headline ofTheDead(const std::vector<Finding>& findings) {
    Headline headline{false, Severity::Critical, {}, Headline::Place::Nodes, {}, {}, false};
    for (const Finding& finding : findings) {
        if (finding.cause == CauseCode::Dead) {
            headline.nodes.push_back(finding.subject);
            if (!headline.since || finding.since < *headline.since) {
                headline.since = finding.since;
                headline.sinceBefore = finding.sinceBefore;
            }
        }
    }
    headline.text =
        sentence("{0} members are dead: {1}", headline.nodes.size(), listed(headline.nodes));
    return headline;
}

/// `total` also counts the warnings and critical findings that are not in `findings`.
Headline ofFindings(const std::vector<Finding>& findings, std::size_t total) {
    const Finding& gravest = findings.front();
    std::size_t dead = 0;
    for (const Finding& finding : findings) {
        dead += finding.cause == CauseCode::Dead ? 1 : 0;
    }
    Headline headline;
    std::size_t told = 1;
    // Of what is equally grave that comes first which concerns most members.
    if (dead > 1 && gravest.severity == Severity::Critical &&
        (gravest.cause == CauseCode::Dead || dead > gravest.nodes.size())) {
        headline = ofTheDead(findings);
        told = dead;
    } else {
        headline = ofOne(gravest);
    }
    const std::size_t more = total - told;
    if (more > 0) {
        headline.text = plural(more, "{0} (and {1} more finding)", "{0} (and {1} more findings)",
                               headline.text, more);
    }
    return headline;
}

/// The info that several clusters are asked, or that a member is away for a restart; nothing when
/// there is none.
const Finding* whyNotAll(const ClusterStatus& status) {
    std::set<std::string_view> away;
    for (const MemberStatus& member : status.members) {
        if (member.past()->away && member.verdict() != Verdict::Left) {
            away.insert(member.name());
        }
    }
    const auto why = std::find_if(
        status.findings.begin(), status.findings.end(), [&away](const Finding& finding) {
            const bool names =
                std::any_of(finding.nodes.begin(), finding.nodes.end(),
                            [&away](const std::string& name) { return away.contains(name); });
            return finding.cause == CauseCode::Split ||
                   (finding.cause == CauseCode::Restarting && names);
        });
    return why == status.findings.end() ? nullptr : &*why;
}

/// A node of ours that is gone is counted among the dead.
bool isMissed(const MemberStatus& member) {
    return member.verdict() != Verdict::Left &&
           !(member.swimscope() && member.verdict() == Verdict::Dead);
}

Headline ofTheQuiet(const ClusterStatus& status) {
    const auto [answering, here] = attendanceOf(status);
    std::size_t ours = 0;
    bool agree = true;
    std::vector<std::string> silent;
    std::vector<std::string> gone;
    for (const MemberStatus& member : status.members) {
        if (isMissed(member)) {
            // Whom only others call alive was not asked, or that is a finding.
            if (member.past()->away) {
                silent.emplace_back(member.name());
            }
            ours += member.swimscope() ? 1 : 0;
            agree = agree && member.agree() == member.of();
        } else if (member.verdict() != Verdict::Left) {
            gone.emplace_back(member.name());
        }
    }
    Headline headline;
    if (here == 0) {
        headline.text = sentence("No member is known yet.");
    } else if (const Finding* why = whyNotAll(status)) {
        headline = ofOne(*why);
        headline.healthy = answering == here;
    } else if (!silent.empty()) {
        headline.text = sentence("{0} of {1} answer, and {2} was asked in vain.", answering,
                                 counted(here, "{0} member", "{0} members"), listed(silent));
    } else if (answering == 0) {
        headline.text = sentence("{0} known, none asked: nothing is measured.",
                                 counted(here, "{0} member", "{0} members"));
    } else if (answering < here) {
        headline.text = sentence(
            "{0} of {1} were asked: they answer and agree; the others are "
            "not measured.",
            answering, counted(here, "{0} member", "{0} members"));
    } else if (!status.nobodyAt.empty()) {
        std::vector<std::string> places;
        for (const base::Endpoint& place : status.nobodyAt) {
            places.push_back(place.toString());
        }
        headline.text = ours == here
                            ? sentence("Nobody could be read at {0}.", listed(places))
                            : sentence("{0}, and nobody could be read at {1}.",
                                       counted(here, "{0} member answers", "{0} members answer"),
                                       listed(places));
    } else {
        headline.healthy = true;
        headline.text = here == 1 ? sentence("The only member answers.")
                        : agree   ? sentence("All {0} members answer and agree.", here)
                                  : sentence("All {0} members answer.", here);
        if (!gone.empty()) {
            headline.text = plural(gone.size(), "{0} {1}, a Swimscope, ended without leaving.",
                                   "{0} {1}, all of them Swimscopes, ended without leaving.",
                                   headline.text, listed(gone));
        }
    }
    return headline;
}

}  // namespace

Attendance attendanceOf(const ClusterStatus& status) {
    Attendance attendance;
    for (const MemberStatus& member : status.members) {
        const bool answers = member.verdict() == Verdict::Alive && !member.judgement().unread;
        attendance.here += isMissed(member) ? 1 : 0;
        attendance.answering += answers ? 1 : 0;
    }
    return attendance;
}

Headline headlineOf(const ClusterStatus& status) {
    std::vector<Finding> open;
    std::copy_if(status.findings.begin(), status.findings.end(), std::back_inserter(open),
                 [&status](const Finding& finding) { return !status.isAcknowledged(finding); });
    const std::size_t total = grave(status.findings);
    const bool allAcknowledged = grave(open) == 0;
    if (total > 0 && !(allAcknowledged && status.blindSince)) {
        Headline headline = ofFindings(allAcknowledged ? status.findings : open, total);
        if (allAcknowledged) {
            headline.severity = Severity::Info;
            headline.text = sentence("Acknowledged: {0}", headline.text);
        }
        const bool lost = std::any_of(headline.nodes.begin(), headline.nodes.end(),
                                      [&status](const std::string& name) {
                                          const MemberStatus* member = status.find(name);
                                          return member != nullptr && member->lost();
                                      });
        // Where they may be is asked beside the finding; no table shows anything of them.
        headline.place = lost ? Headline::Place::Findings : headline.place;
        return headline;
    }
    if (status.blindSince) {
        return {false,
                Severity::Critical,
                sentence("Nobody answers us: what is shown is old."),
                Headline::Place::Nodes,
                {},
                status.blindSince,
                false};
    }
    return ofTheQuiet(status);
}

}  // namespace swimscope::diagnosis
