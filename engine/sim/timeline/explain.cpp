#include "engine/sim/timeline/explain.h"

#include <utility>

#include "engine/swim/suspicion.h"

namespace swimscope::sim {

namespace {

using base::inWords;
using base::sentence;
using base::Sentence;
using Explained = std::optional<Explanation>;

Explanation plainly(Rule rule, Sentence said) {
    return {rule, std::move(said), std::nullopt};
}

struct Explainer {
    const Witness& by;

    bool isSelf(std::string_view node) const { return node == by.name || node == by.nodeName; }

    /// Who is found there, as people see it.
    std::string whoIsAt(const base::Endpoint& address) const {
        std::string name = by.nameAt ? by.nameAt(address) : std::string();
        return name.empty() ? address.toString() : name;
    }

    /// When a suspicion that begins now ends in death, and how much sooner if others agree.
    Sentence outlook(base::Instant deadline) const {
        const swim::Options& options = by.options;
        const std::uint32_t others = swim::expectedConfirmations(options.suspicionMult, by.known);
        const base::Duration soonest =
            swim::suspicionTimeout(options.suspicionMult, by.known, options.probeInterval);
        if (others == 0 || soonest >= deadline - by.now) {
            return sentence("unless that is refuted, it will be declared dead in {0}",
                            inWords(deadline - by.now));
        }
        return base::plural(others,
                            "unless that is refuted, it will be declared dead in {0}, in {1} if "
                            "{2} other agrees",
                            "unless that is refuted, it will be declared dead in {0}, in {1} if "
                            "{2} others agree",
                            inWords(deadline - by.now), inWords(soonest), others);
    }

    /// Why a node suspects another by itself: its probe failed, or a table that it compared said
    /// so.
    Sentence ownReason(std::string_view node) const {
        if (!by.helpers) {
            return sentence("{0} suspects {1}, which is suspect or dead in a table that it got",
                            by.name, node);
        }
        const Sentence timeout = inWords(by.options.probeTimeout);
        Sentence silence =
            *by.helpers == 0
                ? sentence("{0} suspects {1}: no ack within {2}, and nobody else to ask", by.name,
                           node, timeout)
                : base::plural(*by.helpers,
                               "{0} suspects {1}: no ack within {2}, none by way of {3} helper",
                               "{0} suspects {1}: no ack within {2}, none by way of {3} helpers",
                               by.name, node, timeout, *by.helpers);
        return by.options.disableTcpPings ? silence : sentence("{0}, no answer by TCP", silence);
    }

    Explained operator()(const swim::Suspected& event) const {
        const std::string_view node = event.member.name();
        Sentence cause = isSelf(event.from) ? ownReason(node)
                                            : sentence("{0} suspects {1}, because {2} accuses it",
                                                       by.name, node, event.from);
        return Explanation{Rule::Suspicion, sentence("{0}; {1}", cause, outlook(event.deadline)),
                           event.deadline};
    }
    Explained operator()(const swim::SuspicionConfirmed& event) const {
        const std::string_view node = event.member.name();
        Sentence cause =
            isSelf(event.from)
                ? sentence("{0} now suspects {1} by itself too", by.name, node)
                : sentence("{0} hears that {1} suspects {2} too", by.name, event.from, node);
        return Explanation{Rule::Confirmation,
                           sentence("{0}; unless that is refuted, it will be declared dead in {1}",
                                    cause, inWords(event.deadline - by.now)),
                           event.deadline};
    }
    Explained operator()(const swim::Refuted& event) const {
        return plainly(Rule::Refutation,
                       sentence("{0} takes its suspicion back: {1} refuted it with incarnation {2}",
                                by.name, event.member.name(), event.member.incarnation));
    }
    Explained operator()(const swim::Died& event) const {
        if (isSelf(event.from)) {
            return plainly(Rule::Death,
                           sentence("{0} declares {1} dead: nobody refuted the suspicion in time",
                                    by.name, event.member.name()));
        }
        return plainly(Rule::Death, sentence("{0} holds {1} dead, because {2} declares it so",
                                             by.name, event.member.name(), event.from));
    }
    Explained operator()(const swim::Left& event) const {
        if (isSelf(event.member.name())) {
            return plainly(Rule::Leave, sentence("{0} says goodbye and leaves", by.name));
        }
        return plainly(Rule::Leave, sentence("{0} hears that {1} left on purpose", by.name,
                                             event.member.name()));
    }
    Explained operator()(const swim::Joined& event) const {
        if (isSelf(event.member.name())) {
            return plainly(Rule::Join, sentence("{0} starts", by.name));
        }
        // The first says nothing, and whoever begins to learn does not know the word yet.
        if (event.member.incarnation <= 1) {
            return plainly(Rule::Join, sentence("{0} takes {1} in", by.name, event.member.name()));
        }
        return plainly(Rule::Join, sentence("{0} takes {1} in, at incarnation {2}", by.name,
                                            event.member.name(), event.member.incarnation));
    }
    Explained operator()(const swim::Updated& event) const {
        if (isSelf(event.member.name())) {
            return plainly(Rule::Update,
                           sentence("{0} has new metadata, and tells them at incarnation {1}",
                                    by.name, event.member.incarnation));
        }
        return plainly(Rule::Update,
                       sentence("{0} takes in new metadata of {1}, at incarnation {2}", by.name,
                                event.member.name(), event.member.incarnation));
    }
    Explained operator()(const swim::Conflict& event) const {
        if (isSelf(event.existing.name())) {
            return plainly(Rule::Conflict,
                           sentence("{0} hears that {1} calls itself {2} too", by.name,
                                    whoIsAt(event.other), event.existing.name()));
        }
        return plainly(Rule::Conflict,
                       sentence("{0} hears {1} claim the name {2}, which {3} has, and keeps {3}",
                                by.name, whoIsAt(event.other), event.existing.name(),
                                whoIsAt(event.existing.identity->address())));
    }
    Explained operator()(const swim::NameTaken& event) const {
        const std::string& name = by.nodeName.empty() ? by.name : by.nodeName;
        if (event.holder == base::Endpoint{}) {
            return plainly(Rule::Conflict,
                           sentence("{0} is listed under the name {1} now", by.name, name));
        }
        return plainly(Rule::Conflict,
                       sentence("{0} learns that {1} has the name {2} already, and is not listed "
                                "until the others forget that one",
                                by.name, whoIsAt(event.holder), name));
    }
    Explained operator()(const swim::Reaped& event) const {
        return plainly(Rule::Reap,
                       sentence("{0} forgets {1}, which has been dead or gone for more than {2}",
                                by.name, event.name, inWords(by.options.gossipToTheDeadTime)));
    }
    Explained operator()(const swim::SelfRefuted& event) const {
        if (event.accuser.empty()) {
            return plainly(Rule::Refutation,
                           sentence("{0} meets an old record of itself, and says that it lives at "
                                    "incarnation {1}",
                                    by.name, event.incarnation));
        }
        return plainly(Rule::Refutation,
                       sentence("{0} is accused by {1}, and says that it lives at incarnation {2}",
                                by.name, event.accuser, event.incarnation));
    }
    Explained operator()(const swim::ProbeAnswered& event) const {
        switch (event.kind) {
            case swim::ProbeKind::Direct:
                return plainly(Rule::Probe,
                               sentence("{0} got an ack from {1} after {2}", by.name, event.node,
                                        inWords(event.rtt.value_or(base::Duration{}))));
            case swim::ProbeKind::Indirect:
                return plainly(Rule::IndirectProbe,
                               sentence("{0} got an ack from {1} after more than {2}, when helpers "
                                        "had been asked",
                                        by.name, event.node, inWords(by.options.probeTimeout)));
            case swim::ProbeKind::Stream:
                return plainly(Rule::StreamProbe,
                               sentence("{0} got an answer from {1} by TCP only, which will do",
                                        by.name, event.node));
            case swim::ProbeKind::Application:
                break;
        }
        return std::nullopt;
    }
    Explained operator()(const swim::ProbeFailed& event) const {
        if (event.nacksExpected == 0) {
            return plainly(Rule::Probe,
                           sentence("{0} got no answer from {1} until the end of the probe, and "
                                    "there was nobody else to ask",
                                    by.name, event.node));
        }
        return plainly(Rule::Probe,
                       base::plural(event.nacksExpected,
                                    "{0} got no answer from {1} until the end of the probe; {2} of "
                                    "{3} helper said in time that it got none either",
                                    "{0} got no answer from {1} until the end of the probe; {2} of "
                                    "{3} helpers said in time that they got none either",
                                    by.name, event.node, event.nacksReceived, event.nacksExpected));
    }
    Explained operator()(const swim::HealthChanged& event) const {
        return plainly(
            Rule::LocalHealth,
            sentence("{0} has the health score {1} now, and gives each probe {2}", by.name,
                     event.score, inWords(by.options.probeInterval * (event.score + 1))));
    }
    Explained operator()(const swim::PushPullDone& event) const {
        return plainly(Rule::PushPull,
                       base::plural(event.nodes, "{0} compared tables with {1}: {2} row",
                                    "{0} compared tables with {1}: {2} rows", by.name,
                                    whoIsAt(event.peer), event.nodes));
    }
    template <typename Other>
    Explained operator()(const Other&) const {
        return std::nullopt;
    }
};

}  // namespace

std::optional<Explanation> explain(const swim::Event& event, const Witness& witness) {
    return std::visit(Explainer{witness}, event);
}

}  // namespace swimscope::sim
