#include <bit>

#include "engine/diagnosis/causes/causes.h"
#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/places.h"
#include "engine/diagnosis/wording.h"

namespace swimscope::diagnosis {

namespace {

/// Whoever was asked twice in vain.
constexpr base::Duration kTwice = std::chrono::seconds(5);

/// It accepts a stream and gives nothing, or the way to its port is closed for streams.
bool accepts(const MemberContact& contact) {
    return contact.how == watch::NoAnswer::Unresponsive || contact.how == watch::NoAnswer::Closed;
}

/// It answers pings by datagram, and its table cannot be read.
void datagramsOnly(std::string_view name, const MemberContact& contact, Hypotheses& out) {
    if (accepts(contact)) {
        FindingBuilder finding(CauseCode::OutOfHandles, Severity::Warning, name);
        finding
            .text(sentence("{0} lives and takes no streams: it has probably no file handles left",
                           name))
            .evidence(sentence("it answers pings, and says nothing to whoever connects"))
            .advice(sentence(
                "Check the open files of {0} and their limit (ls /proc/PID/fd, /proc/PID/limits). "
                "If the limit is reached, look for a leak or raise the limit.",
                name))
            .culprit(name);
        return out.propose(finding.build());
    }
    if (contact.how != watch::NoAnswer::TimedOut && contact.how != watch::NoAnswer::Unreachable &&
        contact.how != watch::NoAnswer::Refused) {
        return;
    }
    FindingBuilder finding(CauseCode::TcpBlocked, Severity::Warning, name);
    finding
        .text(sentence("{0} is pinged, but no table passes: TCP to {1} is blocked", name,
                       contact.address.toString()))
        .evidence(sentence("it answers pings by UDP"))
        .advice(sentence("Open TCP for the gossip port of {0}: without it nobody exchanges tables "
                         "with it, and what gossip misses is never repaired.",
                         name))
        .culprit(name);
    out.propose(finding.build());
}

/// Its streams pass, and a share of its datagrams does not.
void lossy(std::string_view name, const MemberContact& contact, Hypotheses& out) {
    FindingBuilder finding(CauseCode::Lossy, Severity::Warning, name);
    finding.text(sentence("datagrams to {0} or from it get lost, more than elsewhere", name))
        .evidence(counted(static_cast<std::size_t>(std::popcount(contact.lostBits)),
                          "{0} ping of ours was lost of late",
                          "{0} pings of ours were lost of late"))
        .advice(sentence("Look at the network card, the link and the load of {0}; others will "
                         "suspect it now and then.",
                         name))
        .culprit(name);
    out.prove(finding.build());
}

void hung(const MemberStatus& status, const MemberContact& contact, Hypotheses& out) {
    const std::string_view name = status.name();
    FindingBuilder finding(CauseCode::Hung, Severity::Critical, name);
    finding
        .text(sentence("{0} hangs: its host accepts connections, and nothing in it answers", name))
        .evidence(contact.lostInARow > 0 ? sentence("neither a stream nor a ping is answered")
                                         : sentence("its streams are accepted and stay silent"))
        .advice(sentence(
            "Check whether the process of {0} is stopped, swapped out or blocked, or whether a "
            "proxy accepts its connections. Do not remove the node: it may still be running.",
            name))
        .culprit(name);
    out.propose(finding.build());
}

void stuck(std::string_view name, Hypotheses& out) {
    FindingBuilder finding(CauseCode::StuckCallback, Severity::Critical, name);
    finding.text(sentence("{0} runs, but its gossip stands still: it never gives its table", name))
        .evidence(sentence("it answers a ping by stream, and nothing else on a stream"))
        .advice(sentence("Check the log and a thread dump of {0} for a blocked event handler or "
                         "delegate. A restart is needed only if the handler stays blocked.",
                         name))
        .culprit(name);
    out.propose(finding.build());
}

}  // namespace

void proposeUnresponsive(const Evidence& evidence, Hypotheses& out) {
    const Situation& situation = evidence.situation;
    const bool ownUdpClosed = isOwnUdpClosed(evidence);
    for (const std::size_t member : situation.notable()) {
        const MemberStatus& status = situation.status(member);
        const MemberContact* contact = situation.contacts().find(status.name());
        if (!contact || status.verdict() == Verdict::Left) {
            continue;
        }
        const bool loses = contact->losesPings();
        const bool misplaced =
            contact->misplaced() || ((loses || contact->takesStreamsOnly()) &&
                                     sharesPlace(situation, evidence.names, member));
        // One answer that does not come is none.
        const bool lasts =
            situation.once() || (contact->failures > (contact->losesSome() ? 3u : 1u) &&
                                 situation.now() > *contact->failedSince + kTwice);
        if (!misplaced && loses) {
            lossy(status.name(), *contact, out);
        } else if (lasts && contact->takesStreamPings() && accepts(*contact) &&
                   (situation.once() || contact->failsThoughStreamAcked > 0)) {
            stuck(status.name(), out);
        } else if (contact->acksThough() &&
                   (situation.once() ||
                    contact->failsThoughAcked > (contact->losesSome() ? 3u : 0u))) {
            datagramsOnly(status.name(), *contact, out);
        } else if (lasts && contact->failing() && contact->how == watch::NoAnswer::Unresponsive) {
            hung(status, *contact, out);
        } else if (!misplaced && contact->takesStreamsOnly() && !ownUdpClosed) {
            out.prove(udpBlocked(status.name()).build());
        }
    }
}

}  // namespace swimscope::diagnosis
