#include "engine/sim/tracking/explain.h"

#include <utility>

#include "engine/swim/membership/suspicion.h"

namespace swimscope::sim {

namespace {

using base::formatDuration;
using base::phrase;
using base::Phrase;
using MaybeExplanation = std::optional<Explanation>;

Explanation makeExplanation(Rule rule, Phrase text) {
    return {rule, std::move(text), std::nullopt};
}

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
            return phrase("unless that is refuted, it will be declared dead in {0}",
                          formatDuration(deadline - context.now));
        }
        return base::plural(confirmations,
                            "unless that is refuted, it will be declared dead in {0}, in {1} if "
                            "{2} other agrees",
                            "unless that is refuted, it will be declared dead in {0}, in {1} if "
                            "{2} others agree",
                            formatDuration(deadline - context.now), formatDuration(soonest),
                            confirmations);
    }

    /// Describes why the node itself raised a suspicion: a failed probe, or an entry received in a
    /// push/pull.
    Phrase describeLocalCause(std::string_view node) const {
        if (!context.helpers) {
            return phrase("{0} suspects {1}, which is suspect or dead in a table that it got",
                          context.name, node);
        }
        const Phrase timeout = formatDuration(context.options.probeTimeout);
        Phrase silence =
            *context.helpers == 0
                ? phrase("{0} suspects {1}: no ack within {2}, and nobody else to ask",
                         context.name, node, timeout)
                : base::plural(*context.helpers,
                               "{0} suspects {1}: no ack within {2}, none by way of {3} helper",
                               "{0} suspects {1}: no ack within {2}, none by way of {3} helpers",
                               context.name, node, timeout, *context.helpers);
        return context.options.disableTcpPings ? silence : phrase("{0}, no answer by TCP", silence);
    }

    MaybeExplanation operator()(const swim::Suspected& event) const {
        const std::string_view node = event.member.name();
        Phrase cause = isSelf(event.from) ? describeLocalCause(node)
                                          : phrase("{0} suspects {1}, because {2} accuses it",
                                                   context.name, node, event.from);
        return Explanation{Rule::Suspicion,
                           phrase("{0}; {1}", cause, describeTimeout(event.deadline)),
                           event.deadline};
    }
    MaybeExplanation operator()(const swim::SuspicionConfirmed& event) const {
        const std::string_view node = event.member.name();
        Phrase cause =
            isSelf(event.from)
                ? phrase("{0} now suspects {1} by itself too", context.name, node)
                : phrase("{0} hears that {1} suspects {2} too", context.name, event.from, node);
        return Explanation{Rule::Confirmation,
                           phrase("{0}; unless that is refuted, it will be declared dead in {1}",
                                  cause, formatDuration(event.deadline - context.now)),
                           event.deadline};
    }
    MaybeExplanation operator()(const swim::Refuted& event) const {
        return makeExplanation(
            Rule::Refutation,
            phrase("{0} takes its suspicion back: {1} refuted it with incarnation {2}",
                   context.name, event.member.name(), event.member.incarnation));
    }
    MaybeExplanation operator()(const swim::Died& event) const {
        if (isSelf(event.from)) {
            return makeExplanation(
                Rule::Death, phrase("{0} declares {1} dead: nobody refuted the suspicion in time",
                                    context.name, event.member.name()));
        }
        return makeExplanation(Rule::Death, phrase("{0} holds {1} dead, because {2} declares it so",
                                                   context.name, event.member.name(), event.from));
    }
    MaybeExplanation operator()(const swim::Left& event) const {
        if (isSelf(event.member.name())) {
            return makeExplanation(Rule::Leave,
                                   phrase("{0} says goodbye and leaves", context.name));
        }
        return makeExplanation(Rule::Leave, phrase("{0} hears that {1} left on purpose",
                                                   context.name, event.member.name()));
    }
    MaybeExplanation operator()(const swim::Joined& event) const {
        if (isSelf(event.member.name())) {
            return makeExplanation(Rule::Join, phrase("{0} starts", context.name));
        }
        // Omit the initial incarnation. It adds no information, and beginners do not know the term
        // yet.
        if (event.member.incarnation <= 1) {
            return makeExplanation(Rule::Join,
                                   phrase("{0} takes {1} in", context.name, event.member.name()));
        }
        return makeExplanation(Rule::Join,
                               phrase("{0} takes {1} in, at incarnation {2}", context.name,
                                      event.member.name(), event.member.incarnation));
    }
    MaybeExplanation operator()(const swim::Updated& event) const {
        if (isSelf(event.member.name())) {
            return makeExplanation(Rule::Update,
                                   phrase("{0} has new metadata, and tells them at incarnation {1}",
                                          context.name, event.member.incarnation));
        }
        return makeExplanation(Rule::Update,
                               phrase("{0} takes in new metadata of {1}, at incarnation {2}",
                                      context.name, event.member.name(), event.member.incarnation));
    }
    MaybeExplanation operator()(const swim::Conflict& event) const {
        if (isSelf(event.existing.name())) {
            return makeExplanation(Rule::Conflict,
                                   phrase("{0} hears that {1} calls itself {2} too", context.name,
                                          displayName(event.other), event.existing.name()));
        }
        return makeExplanation(
            Rule::Conflict, phrase("{0} hears {1} claim the name {2}, which {3} has, and keeps {3}",
                                   context.name, displayName(event.other), event.existing.name(),
                                   displayName(event.existing.identity->address())));
    }
    MaybeExplanation operator()(const swim::NameTaken& event) const {
        const std::string& name = context.nodeName.empty() ? context.name : context.nodeName;
        if (event.holder == base::Endpoint{}) {
            return makeExplanation(
                Rule::Conflict, phrase("{0} is listed under the name {1} now", context.name, name));
        }
        return makeExplanation(
            Rule::Conflict,
            phrase("{0} learns that {1} has the name {2} already, and is not listed "
                   "until the others forget that one",
                   context.name, displayName(event.holder), name));
    }
    MaybeExplanation operator()(const swim::Reaped& event) const {
        return makeExplanation(
            Rule::Reap,
            phrase("{0} forgets {1}, which has been dead or gone for more than {2}", context.name,
                   event.name, formatDuration(context.options.gossipToTheDeadTime)));
    }
    MaybeExplanation operator()(const swim::SelfRefuted& event) const {
        if (event.suspectedBy.empty()) {
            return makeExplanation(
                Rule::Refutation,
                phrase("{0} meets an old record of itself, and says that it lives at "
                       "incarnation {1}",
                       context.name, event.incarnation));
        }
        return makeExplanation(
            Rule::Refutation,
            phrase("{0} is accused by {1}, and says that it lives at incarnation {2}", context.name,
                   event.suspectedBy, event.incarnation));
    }
    MaybeExplanation operator()(const swim::ProbeAnswered& event) const {
        switch (event.kind) {
            case swim::ProbeKind::Direct:
                return makeExplanation(
                    Rule::Probe,
                    phrase("{0} got an ack from {1} after {2}", context.name, event.node,
                           formatDuration(event.rtt.value_or(base::Duration{}))));
            case swim::ProbeKind::Indirect:
                return makeExplanation(
                    Rule::IndirectProbe,
                    phrase("{0} got an ack from {1} after more than {2}, when helpers "
                           "had been asked",
                           context.name, event.node, formatDuration(context.options.probeTimeout)));
            case swim::ProbeKind::Stream:
                return makeExplanation(
                    Rule::StreamProbe,
                    phrase("{0} got an answer from {1} by TCP only, which will do", context.name,
                           event.node));
            case swim::ProbeKind::Application:
                break;
        }
        return std::nullopt;
    }
    MaybeExplanation operator()(const swim::ProbeFailed& event) const {
        if (event.nacksExpected == 0) {
            return makeExplanation(
                Rule::Probe, phrase("{0} got no answer from {1} until the end of the probe, and "
                                    "there was nobody else to ask",
                                    context.name, event.node));
        }
        return makeExplanation(
            Rule::Probe,
            base::plural(event.nacksExpected,
                         "{0} got no answer from {1} until the end of the probe; {2} of "
                         "{3} helper said in time that it got none either",
                         "{0} got no answer from {1} until the end of the probe; {2} of "
                         "{3} helpers said in time that they got none either",
                         context.name, event.node, event.nacksReceived, event.nacksExpected));
    }
    MaybeExplanation operator()(const swim::HealthChanged& event) const {
        return makeExplanation(
            Rule::LocalHealth,
            phrase("{0} has the health score {1} now, and gives each probe {2}", context.name,
                   event.score, formatDuration(context.options.probeInterval * (event.score + 1))));
    }
    MaybeExplanation operator()(const swim::PushPullDone& event) const {
        return makeExplanation(Rule::PushPull,
                               base::plural(event.nodes, "{0} compared tables with {1}: {2} row",
                                            "{0} compared tables with {1}: {2} rows", context.name,
                                            displayName(event.peer), event.nodes));
    }
    template <typename Other>
    MaybeExplanation operator()(const Other&) const {
        return std::nullopt;
    }
};

}  // namespace

std::optional<Explanation> explain(const swim::Event& event, const ExplainContext& context) {
    return std::visit(Explainer{context}, event);
}

}  // namespace swimscope::sim
