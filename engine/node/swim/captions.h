#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/format.h"
#include "engine/common/base/phrase.h"
#include "engine/node/swim/member.h"

/// The sentences that explain a fault or a step of the protocol, for the narrators of the lab and
/// of the demo cluster. `subject` is the node that the user has acted on.
namespace swimscope::swim::captions {

using base::Phrase;
using Name = std::string_view;

inline Phrase describeKill(Name subject) {
    return base::phrase(
        "{0} crashes without notifying any node. Only a probe can detect the crash.", subject);
}

inline Phrase describeFreeze(Name subject) {
    return base::phrase("{0} is frozen. It reads no packets, so it sends no acks.", subject);
}

inline Phrase describeResume(Name subject) {
    return base::phrase("{0} resumes and reads any waiting packets.", subject);
}

inline Phrase describeStart(Name subject) {
    return base::phrase("{0} starts, and lists only itself until it has joined.", subject);
}

inline Phrase describeLeave(Name subject) {
    return base::phrase("{0} leaves gracefully. It announces the leave before it stops.", subject);
}

inline Phrase describePartition(Name subject) {
    return base::phrase(
        "The network is partitioned. No packet passes between {0} and the other side.", subject);
}

inline Phrase describeHeal() {
    return base::phrase("All links work, and no node is slow or frozen.");
}

inline Phrase describeLoss(Name subject, double probability) {
    return base::phrase("The affected links of {0} now lose {1}% of their packets.", subject,
                        base::formatFixed(100 * probability, 0));
}

inline Phrase describeBroadcast(Name sender, std::string_view text, bool isRelayed) {
    if (!isRelayed) {
        return base::phrase("{0} queues the broadcast “{1}”. No node relays it.", sender, text);
    }
    return base::phrase(
        "{0} queues the broadcast “{1}”. The application on each receiver will queue it again.",
        sender, text);
}

inline Phrase describeMessage(Name sender, std::string_view text,
                              const std::vector<std::string>& recipients) {
    return base::phrase("{0} has the message “{1}” for {2} only. No node relays it.", sender, text,
                        base::formatList(recipients));
}

inline Phrase describeDelivery(Name recipient, std::string_view text) {
    return base::phrase("{0} receives “{1}” and passes it to the application.", recipient, text);
}

inline Phrase describeMissingDelivery(Name recipient, std::string_view text) {
    return base::phrase("{0} has not received “{1}”.", recipient, text);
}

inline Phrase describeJoin(Name subject, Name seed) {
    return base::phrase("{0} joins by exchanging member lists with {1} in a push/pull.", subject,
                        seed);
}

inline Phrase describePing(Name prober, Name subject) {
    return base::phrase("{0} probes one node per protocol period, and now pings {1}.", prober,
                        subject);
}

inline Phrase describeMissedAck(Name prober, Name subject, base::Duration timeout) {
    return base::phrase(
        "{0} has received no ack from {1} within {2}. The cause could be the node or only the "
        "link.",
        prober, subject, base::formatDuration(timeout));
}

inline Phrase describePingReqs(Name prober, const std::vector<std::string>& helpers, Name subject) {
    return base::phrase(
        "{0} sends a ping-req to {1}. A ping-req asks a helper to ping {2} and relay the ack.",
        prober, base::formatList(helpers), subject);
}

inline Phrase describeTcpAck(Name prober, Name subject) {
    return base::phrase(
        "{0} has received an ack from {1} only for its TCP ping. The probe still succeeds.", prober,
        subject);
}

inline Phrase describeLateAck(Name prober, Name subject) {
    return base::phrase(
        "{0} receives the ack of {1} late, but within the protocol period. The probe still "
        "succeeds.",
        prober, subject);
}

/// Without a failed probe, the cause is a push/pull.
inline Phrase describeSuspicion(Name origin, Name subject, base::Duration timeout,
                                bool hasFailedProbe) {
    const Phrase time = base::formatDuration(timeout, base::DurationStyle::Seconds);
    if (hasFailedProbe) {
        return base::phrase(
            "{0} has no ack at the end of its protocol period. {0} suspects {1}, which has {2} to "
            "refute.",
            origin, subject, time);
    }
    return base::phrase(
        "A push/pull lists {1} as suspect or dead. {0} suspects {1}, which has {2} to refute.",
        origin, subject, time);
}

/// `remaining` is the time on the suspicion timer of `receiver`.
inline Phrase describeConfirmation(Name origin, Name subject, base::Duration remaining,
                                   Name receiver) {
    return base::phrase(
        "{0} also suspects {1}. Each such confirmation shortens Lifeguard's timer: at most {2} "
        "remain on {3}.",
        origin, subject, base::formatDuration(remaining, base::DurationStyle::Seconds), receiver);
}

inline Phrase describeDeath(Name origin, Name subject, bool isRunning) {
    if (isRunning) {
        return base::phrase(
            "No refutation has reached {0} in time. {0} declares {1} dead, although {1} is "
            "running.",
            origin, subject);
    }
    return base::phrase(
        "The suspicion timer of {0} expires without a refutation. {0} declares {1} dead.", origin,
        subject);
}

inline Phrase describeRefutation(Name subject, std::uint32_t incarnation, bool isStaleEntry) {
    if (isStaleEntry) {
        return base::phrase(
            "{0} refutes a stale entry for itself: it announces “alive” with the higher "
            "incarnation {1}.",
            subject, incarnation);
    }
    return base::phrase(
        "{0} refutes a report of its failure: it announces “alive” with the higher incarnation "
        "{1}.",
        subject, incarnation);
}

/// Returns a label such as "n3: dead".
inline Phrase nameUpdate(Name subject, State state) {
    if (state == State::Alive) {
        return base::phrase("{0}: alive", subject);
    }
    if (state == State::Suspect) {
        return base::phrase("{0}: suspect", subject);
    }
    if (state == State::Dead) {
        return base::phrase("{0}: dead", subject);
    }
    return base::phrase("{0}: left", subject);
}

inline Phrase describeTransmission(Name from, const Phrase& update, Name to, bool isPiggybacked) {
    if (isPiggybacked) {
        return base::phrase(
            "{0} piggybacks “{1}” on a probe packet to {2}. The update needs no packet of its own.",
            from, update, to);
    }
    return base::phrase("{0} sends “{1}” to {2} in a gossip packet, without waiting for a probe.",
                        from, update, to);
}

/// Describes an update that every reachable node has received.
inline Phrase describeSpread(const Phrase& update, std::size_t count, std::size_t total,
                             base::Duration elapsed) {
    const Phrase time = base::formatDuration(elapsed, base::DurationStyle::Seconds, 2);
    if (count < total) {
        return base::phrase(
            "“{0}” has reached {1} of {2} nodes in {3}. The rest are unreachable or frozen.",
            update, count, total, time);
    }
    return base::phrase("“{0}” has reached {1} of {2} nodes in {3}. The spread is complete.",
                        update, count, total, time);
}

inline Phrase describeLimitedSpread(std::string_view text, std::size_t count, std::size_t total) {
    return base::phrase(
        "“{0}” has reached only {1} of {2} nodes. RetransmitMult limits how often each node sends "
        "it.",
        text, count, total);
}

/// Describes a subject that no node suspects, and that `alive` of `total` peers list as alive.
inline Phrase describeResult(Name subject, bool isRunning, std::size_t alive, std::size_t total) {
    if (alive < total && isRunning) {
        return base::phrase(
            "{0} is running, but is listed as alive by {1} of {2} peers. The rest do not probe "
            "{0}. A join can repair their lists.",
            subject, alive, total);
    }
    return base::phrase("No node suspects {0} now. It is listed as alive by {1} of {2} peers.",
                        subject, alive, total);
}

}  // namespace swimscope::swim::captions
