#include "engine/simulator/lab/scene/explain.h"

#include <utility>

#include "engine/common/base/format.h"
#include "engine/node/swim/membership/suspicion.h"

namespace swimscope::lab {

namespace {

using base::formatDuration;
using base::phrase;
using base::Phrase;
using MaybeExplanation = std::optional<Phrase>;

struct Explainer {
    const ExplainContext& context;

    bool isSelf(std::string_view node) const {
        return node == context.name || node == context.nodeName;
    }

    /// Returns the name of the node at an address, or the address itself if it is unknown.
    std::string displayName(const base::Endpoint& address) const {
        std::string name = context.nameAt ? context.nameAt(address) : std::string();
        return name.empty() ? address.toString() : name;
    }

    /// Describes when a new suspicion expires, and how much sooner it would expire with
    /// confirmations.
    Phrase describeTimeout(base::Instant deadline) const {
        const swim::Options& options = context.options;
        const std::uint32_t confirmations =
            swim::expectedConfirmations(options.suspicionMult, context.memberCount);
        const base::Duration soonest = swim::suspicionTimeout(
            options.suspicionMult, context.memberCount, options.probeInterval);
        if (confirmations == 0 || soonest >= deadline - context.now) {
            return phrase("Without a refutation, the suspect will be declared dead in {0}.",
                          formatDuration(deadline - context.now));
        }
        return base::plural(confirmations,
                            "Without a refutation, the suspect will be declared dead in {0}, or in "
                            "{1} if the suspicion gets {2} confirmation.",
                            "Without a refutation, the suspect will be declared dead in {0}, or in "
                            "{1} if the suspicion gets {2} confirmations.",
                            formatDuration(deadline - context.now), formatDuration(soonest),
                            confirmations);
    }

    /// Describes why the node itself raised a suspicion: a failed probe, or an entry received in a
    /// push/pull.
    Phrase describeLocalSuspicionCause(std::string_view node) const {
        if (!context.indirectProbes) {
            return phrase("{0} suspects {1}, which a peer listed as suspect or dead in a push/pull",
                          context.name, node);
        }
        const Phrase timeout = formatDuration(context.options.probeTimeout);
        Phrase silence;
        if (*context.indirectProbes == 0) {
            silence = phrase("{0} suspects {1}: no ack within {2}, and no helpers were available",
                             context.name, node, timeout);
        } else {
            silence = base::plural(*context.indirectProbes,
                                   "{0} suspects {1}: no direct ack within {2} and no indirect ack "
                                   "through {3} helper",
                                   "{0} suspects {1}: no direct ack within {2} and no indirect ack "
                                   "through {3} helpers",
                                   context.name, node, timeout, *context.indirectProbes);
        }
        return context.options.disableTcpPings ? silence
                                               : phrase("{0}. The TCP ping also failed", silence);
    }

    MaybeExplanation operator()(const swim::NodeSuspected& event) const {
        const std::string_view node = event.member.name();
        Phrase cause;
        if (isSelf(event.from)) {
            cause = describeLocalSuspicionCause(node);
        } else {
            cause = phrase("{0} suspects {1} based on a suspect message from {2}", context.name,
                           node, event.from);
        }
        return phrase("{0}. {1}", cause, describeTimeout(event.deadline));
    }
    MaybeExplanation operator()(const swim::SuspicionConfirmed& event) const {
        // Without Lifeguard's dynamic timeout, a confirmation does not change the timer.
        if (context.options.suspicionMaxTimeoutMult <= 1) {
            return std::nullopt;
        }
        const std::string_view node = event.member.name();
        Phrase cause;
        if (isSelf(event.from)) {
            cause = phrase("{0} independently confirmed the suspicion of {1}", context.name, node);
        } else {
            cause = phrase("{0} received a confirmation that {1} also suspects {2}", context.name,
                           event.from, node);
        }
        return phrase(
            "{0}. Without a refutation, the suspect will be declared dead in at most {1}.", cause,
            formatDuration(event.deadline - context.now));
    }
    MaybeExplanation operator()(const swim::NodeRefuted& event) const {
        return phrase("{0} cleared its suspicion: {1} refuted it with incarnation {2}.",
                      context.name, event.member.name(), event.member.incarnation);
    }
    MaybeExplanation operator()(const swim::NodeDied& event) const {
        if (isSelf(event.from)) {
            return phrase("{0} declared {1} dead: the suspicion timed out without a refutation.",
                          context.name, event.member.name());
        }
        return phrase("{0} marked {1} dead based on a dead message from {2}.", context.name,
                      event.member.name(), event.from);
    }
    MaybeExplanation operator()(const swim::NodeLeft& event) const {
        if (isSelf(event.member.name())) {
            return phrase("{0} is leaving the cluster gracefully.", context.name);
        }
        return phrase("{0} marked {1} as left after a graceful leave.", context.name,
                      event.member.name());
    }
    MaybeExplanation operator()(const swim::NodeJoined& event) const {
        if (isSelf(event.member.name())) {
            return phrase("{0} started.", context.name);
        }
        // Omit the incarnation from the explanation while it has its initial value. It adds no
        // information, and beginners do not know the term yet.
        if (event.member.incarnation <= 1) {
            return phrase("{0} added {1} to its member list.", context.name, event.member.name());
        }
        return phrase("{0} added {1} to its member list at incarnation {2}.", context.name,
                      event.member.name(), event.member.incarnation);
    }
    MaybeExplanation operator()(const swim::NodeUpdated& event) const {
        if (isSelf(event.member.name())) {
            return phrase("{0} announced new metadata at incarnation {1}.", context.name,
                          event.member.incarnation);
        }
        return phrase("{0} received new metadata for {1} at incarnation {2}.", context.name,
                      event.member.name(), event.member.incarnation);
    }
    MaybeExplanation operator()(const swim::NodeNameConflict& event) const {
        if (isSelf(event.existing.name())) {
            return phrase("{0} detected a name conflict: {1} also uses the name {2}.", context.name,
                          displayName(event.other), event.existing.name());
        }
        return phrase(
            "{0} detected a name conflict: {1} and {3} both use the name "
            "{2}. It kept the entry for {3}.",
            context.name, displayName(event.other), event.existing.name(),
            displayName(event.existing.identity->address()));
    }
    MaybeExplanation operator()(const swim::NameTaken& event) const {
        const std::string& name = context.nodeName.empty() ? context.name : context.nodeName;
        if (event.holder == base::Endpoint{}) {
            return phrase("{0} is now listed under the name {1}.", context.name, name);
        }
        return phrase(
            "{0} will not be listed until its peers reap {1}, which already uses the name {2}.",
            context.name, displayName(event.holder), name);
    }
    MaybeExplanation operator()(const swim::NodeReaped& event) const {
        return phrase("{0} reaped {1}, which had been marked dead or left for more than {2}.",
                      context.name, event.name,
                      formatDuration(context.options.gossipToTheDeadTime));
    }
    MaybeExplanation operator()(const swim::SelfRefuted& event) const {
        if (event.suspectedBy.empty()) {
            return phrase("{0} refuted a stale entry for itself by raising its incarnation to {1}.",
                          context.name, event.incarnation);
        }
        return phrase("{0} refuted a suspicion from {1} by raising its incarnation to {2}.",
                      context.name, event.suspectedBy, event.incarnation);
    }
    MaybeExplanation operator()(const swim::ProbeAnswered& event) const {
        switch (event.kind) {
            case swim::ProbeKind::Direct:
                return phrase("{0} received an ack from {1} after {2}.", context.name, event.node,
                              formatDuration(event.rtt.value_or(base::Duration{})));
            case swim::ProbeKind::Indirect:
                return phrase(
                    "{0} received an ack from {1} during indirect probing, after the direct "
                    "ping timed out ({2}).",
                    context.name, event.node, formatDuration(context.options.probeTimeout));
            case swim::ProbeKind::Stream:
                return phrase(
                    "{0} received an ack from {1} only over TCP, which "
                    "counts as a successful probe.",
                    context.name, event.node);
            case swim::ProbeKind::Application:
            case swim::ProbeKind::Late:
                break;
        }
        return std::nullopt;
    }
    MaybeExplanation operator()(const swim::ProbeFailed& event) const {
        // Only Lifeguard has nacks.
        if (event.nacksExpected == 0 && context.indirectProbes > 0u) {
            return phrase(
                "{0} received no ack from {1}, directly or through a helper, before the probe "
                "ended.",
                context.name, event.node);
        }
        if (event.nacksExpected == 0) {
            return phrase(
                "{0} received no ack from {1} before the "
                "probe ended. No helpers were available.",
                context.name, event.node);
        }
        // The prober and then the helper each wait for the timeout (state.go, probeNode).
        if (event.nacksReceived == 0 &&
            2 * context.options.probeTimeout >= context.options.probeInterval) {
            return phrase(
                "{0} received no ack from {1} before the probe ended. With this timing, the "
                "nacks of the helpers usually arrive too late to count.",
                context.name, event.node);
        }
        return base::plural(
            event.nacksExpected,
            "{0} received no ack from {1} before the probe ended. {2} of {3} helper "
            "returned a nack in time.",
            "{0} received no ack from {1} before the probe ended. {2} of {3} helpers "
            "returned a nack in time.",
            context.name, event.node, event.nacksReceived, event.nacksExpected);
    }
    MaybeExplanation operator()(const swim::HealthChanged& event) const {
        return phrase("The health score of {0} changed to {1}. Its probe interval is now {2}.",
                      context.name, event.score,
                      formatDuration(context.options.probeInterval * (event.score + 1)));
    }
    MaybeExplanation operator()(const swim::PushPullDone& event) const {
        return base::plural(event.nodes,
                            "{0} completed a push/pull with {1} and received {2} entry.",
                            "{0} completed a push/pull with {1} and received {2} entries.",
                            context.name, displayName(event.peer), event.nodes);
    }
    template <typename Other>
    MaybeExplanation operator()(const Other&) const {
        return std::nullopt;
    }
};

}  // namespace

std::optional<Phrase> explain(const swim::Event& event, const ExplainContext& context) {
    return std::visit(Explainer{context}, event);
}

}  // namespace swimscope::lab
