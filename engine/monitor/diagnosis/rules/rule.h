#pragma once

#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/monitor/diagnosis/evidence/endpoint_observations.h"
#include "engine/monitor/diagnosis/evidence/evidence.h"
#include "engine/monitor/diagnosis/rules/endpoint_format.h"
#include "engine/monitor/diagnosis/rules/finding_builder.h"
#include "engine/monitor/diagnosis/rules/retest.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/status/probe_request.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/monitor/poller/doctor/endpoint_check_result.h"

namespace swimscope::diagnosis {

/// The input of a rule. The references are valid for one evaluation.
struct RuleContext : Observations {
    const Evidence& evidence;
    /// The symptoms that no earlier finding explains. Set only for rules of kind Symptom.
    std::vector<const Symptom*> unexplained = {};

    Facts factsOf(std::string_view node) const { return evidence.factsOf(snapshot, node); }
};

/// Collects the output of one rule: findings, probe requests and recheck requests.
class Reporter {
public:
    Reporter(CauseCode code, Severity severity) : m_code(code), m_severity(severity) {}

    /// Starts a finding with the rule's code and severity. The reference stays valid.
    FindingBuilder& add(std::string_view subject) {
        return m_findings.emplace_back(m_code, m_severity, subject);
    }
    CauseCode code() const { return m_code; }
    std::deque<FindingBuilder>& findings() { return m_findings; }

    /// Requests a probe that the rule needs before it can report a finding.
    void request(Probe probe, std::string_view node) { m_requests.emplace_back(probe, node); }
    /// Returns true if `node`, last polled at `polledAt`, has been polled since `due`. Otherwise
    /// requests that poll.
    bool awaitPoll(const ClusterSnapshot& snapshot, std::string_view node, base::Instant polledAt,
                   base::Instant due) {
        if (polledAt < due) {
            m_rechecks.add(due);
            if (snapshot.now() >= due) {
                request(Probe::Poll, node);
            }
        }
        return polledAt >= due;
    }
    const std::vector<std::pair<Probe, std::string>>& requests() const { return m_requests; }
    /// The later polls that the rule needs before it can decide.
    RecheckRequests& rechecks() { return m_rechecks; }

private:
    CauseCode m_code;
    Severity m_severity;
    std::deque<FindingBuilder> m_findings;
    std::vector<std::pair<Probe, std::string>> m_requests;
    RecheckRequests m_rechecks;
};

/// Lets the detected products add findings to the running rule; see ProductTracker::report().
void reportProductFindings(const RuleContext& context, Reporter& out);

/// The text and advice for an endpoint, and the response that determined them.
struct EndpointMessage {
    base::Phrase text;
    base::Phrase advice;
    const poller::CheckResponse* decisiveResponse = nullptr;
};

/// The evidence that a rule needs, and the function that writes its finding.
template <typename Report>
struct Clause {
    /// Facts that must all be present.
    Facts requiresAll = {};
    /// Facts of which at least one must be present. Ignored if empty.
    Facts requiresAny = {};
    /// Facts that rule out the cause.
    Facts excludedBy = {};
    /// Null if the rule has no such clause.
    Report* report = nullptr;

    /// Returns true if the clause exists and `facts` include the facts that it requires.
    bool hasRequiredFacts(const Facts& facts) const {
        if (!report) {
            return false;
        }
        return facts.hasAll(requiresAll) && (requiresAny.isEmpty() || facts.hasAny(requiresAny));
    }
    bool matches(const Facts& facts) const {
        return hasRequiredFacts(facts) && !facts.hasAny(excludedBy);
    }
};

/// States when a cause that is not confirmed is listed as a candidate for a node's symptom. The
/// facts in the `excludedBy` of the rule's node clause also remove the candidate.
struct CandidateClause {
    /// The cause in words, in lowercase.
    base::Phrase name = {};
    /// Facts of which at least one must be present. If empty, the cause is never a candidate.
    Facts requiresAny = {};
    /// Further facts that rule out the cause, typically the negative result of its probe.
    Facts excludedBy = {};
    /// The check that confirms or excludes the cause, as a noun phrase.
    base::Phrase check = {};
};

enum class RuleKind : std::uint8_t {
    /// A finding is omitted if earlier findings already explain all of its symptoms.
    Cause,
    /// A cause with direct evidence. Its findings are always reported.
    IndependentCause,
    /// Like IndependentCause, for a fault of this host's access to the cluster. It hides the faults
    /// of the nodes and does not explain them.
    Access,
    /// Like IndependentCause, for a service that cannot work, such as one without a quorum. It is
    /// an incident of its own, because it begins and ends at other times than the failures behind
    /// it.
    Outage,
    /// Reports symptoms that no cause explains. The findings list the candidate causes.
    Symptom,
};

/// How soon a fault produces the evidence for its rule.
enum class Detection : std::uint8_t {
    /// By chance or in a rotation. A fault that is found soon after monitoring began or resumed may
    /// be older, and its absence at that time proves nothing.
    Sampled,
    /// Within a poll round.
    Prompt,
};

/// Whether overload or an unreliable network can produce a match. The matches of many nodes then
/// form one finding about the whole cluster.
enum class OverloadSign : std::uint8_t { No, WithOtherCauses, ByItself };

/// Declares one finding code. A rule reads evidence and never the result of another rule, so
/// disabling a rule cannot make another rule match. diagnosis.md explains how to add one.
struct Rule {
    /// The stable name, for example "dead".
    const char* code = "";
    Severity severity = Severity::Warning;
    RuleKind kind = RuleKind::Cause;
    /// For the rule of a product: the built-in rule before which it runs. Such a rule has only a
    /// node or a cluster clause.
    CauseCode::Builtin precedes = CauseCode::StateDiverged;
    /// The symptoms that the cause produces. A match explains these symptoms of the nodes that it
    /// involves, and the suspicions that its culprits started.
    Facts explains = {};
    /// Matched against each node. The builder has the node as its subject and culprit.
    Clause<void(const RuleContext&, const NodeEvidence&, FindingBuilder&)> node = {};
    /// Matched once against the facts about the cluster. Use it for rules that compare nodes.
    Clause<void(const RuleContext&, Reporter&)> cluster = {};
    /// Matched against the result of an endpoint check.
    Clause<EndpointMessage(const CheckedEndpoint&)> endpoint = {};
    /// If set, the endpoint clause also applies to the protocol checks of nodes and seeds. All
    /// matches form one finding. This is its title, and the argument is the list of names.
    std::optional<base::Template<1>> mismatchTitle = {};
    /// The title if several nodes have the condition. The arguments are their number and names.
    std::optional<base::Template<2>> groupTitle = {};
    /// Required with `groupTitle`, and safe for every finding. The argument describes the group.
    std::optional<base::Template<1>> groupAdvice = {};
    CandidateClause candidate = {};
    /// Requested for each node for which the cause is a candidate, and for the culprits of its
    /// findings, so that the evidence stays current.
    std::vector<Probe> probes = {};
    /// Called before a finding without a match resolves. Null if polls provide all the evidence.
    Retest (*retest)(const RuleContext&, const Finding&) = nullptr;

    Detection detection = Detection::Sampled;
    /// Time for which the rule must match before its finding is active, like `for` in Prometheus.
    /// It must outlast the after-effects of other faults.
    base::Duration fireTime = {};
    /// Time without a match after which the cause is gone. It must span the renewal of the
    /// evidence: kPollRoundTime for probes, and kSporadicSampleTime for random samples such as lost
    /// packets.
    base::Duration clearTime = {};
    /// A match with an older Match::lastSampleAt neither starts nor revises a finding. The default
    /// allows for a ping series and its late acks.
    base::Duration maxSampleAge = std::chrono::seconds(15);
    OverloadSign overloadSign = OverloadSign::No;

    /// The GUI page that shows the details.
    Headline::Page page = Headline::Page::Findings;
};

#define SWIMSCOPE_RULE(name) Rule make##name##Rule();
#include "engine/monitor/diagnosis/rule_list.inc"
#undef SWIMSCOPE_RULE

}  // namespace swimscope::diagnosis
