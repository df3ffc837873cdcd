#include "engine/monitor/diagnosis/rules/registry.h"

#include <algorithm>
#include <array>
#include <unordered_map>
#include <utility>

#include "engine/monitor/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

/// Failed and overloaded processes are far more common than faults of the network or of limits.
void sortByLikelihood(std::vector<Candidate>& candidates) {
    using enum CauseCode::Builtin;
    static constexpr CauseCode kCommonCauses[] = {
        Dead, Hung, CrashLoop, Stalls, UdpBlocked, PacketLoss, Partition, Isolated, SlowNode};
    std::ranges::stable_sort(candidates, {}, [](const Candidate& candidate) {
        return std::ranges::find(kCommonCauses, candidate.cause);
    });
}

/// Returns the leading `nodes` of `finding` whose probes keep its evidence current.
std::span<const std::string> selectProbedNodes(const Finding& finding,
                                               std::span<const std::string> nodes) {
    const std::size_t limit = isSymptom(finding.cause) ? kMaxFindingNodes : kMaxProbedCulprits;
    return nodes.first(std::min(nodes.size(), limit));
}

/// Returns the culprits, or a running node for the retest of a fault that all nodes share.
std::vector<std::string> listRetestedNodes(const ClusterSnapshot& snapshot,
                                           const Finding& finding) {
    if (finding.nodes.empty() && findRule(finding.cause).retest) {
        for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
            if (isRunningPeer(snapshot, snapshot.responderName(responder))) {
                return {snapshot.responderName(responder)};
            }
        }
    }
    const std::span<const std::string> probed = selectProbedNodes(finding, finding.nodes);
    return {probed.begin(), probed.end()};
}

/// One pass over the registry. Tracks which symptoms are explained.
class RuleRunner {
public:
    RuleRunner(const Observations& observed, const Evidence& evidence,
               const std::set<CauseCode>& disabled)
        : m_context{observed, evidence},
          m_symptoms(evidence.symptoms),
          m_disabled(disabled),
          m_isExplained(m_symptoms.size()) {
        for (const auto& [member, node] : evidence.nodes) {
            m_factsOfAnyNode = m_factsOfAnyNode | node.facts;
        }
        m_results.rechecks = evidence.rechecks;
        for (const ProbeRequest& request : evidence.probeRequests) {
            if (m_requested.emplace(request.probe, request.node).second) {
                m_results.probeRequests.push_back(request);
            }
        }
        for (std::size_t i = 0; i < m_symptoms.size(); ++i) {
            const Symptom& symptom = m_symptoms[i];
            m_byNode[symptom.node].push_back(i);
            if (!symptom.other.empty()) {
                SymptomIndex& index = symptom.kind == Fact::LinkDown ? m_byNode : m_bySuspecter;
                index[symptom.other].push_back(i);
            }
        }
    }

    void run(CauseCode code) {
        const Rule& rule = findRule(code);
        if (rule.kind == RuleKind::Symptom) {
            m_context.unexplained = listUnexplained();
        }
        Reporter reporter(code, rule.severity);
        if (rule.cluster.matches(m_context.evidence.cluster)) {
            rule.cluster.report(m_context, reporter);
        }
        if (rule.node.hasRequiredFacts(m_factsOfAnyNode)) {
            for (const auto& [member, node] : m_context.evidence.nodes) {
                if (rule.node.matches(node.facts)) {
                    rule.node.report(m_context, node,
                                     reporter.add(node.name()).culprit(node.name()));
                }
            }
        }
        if (rule.mismatchTitle) {
            reportMismatches(code, reporter);
        }
        for (const auto& [probe, node] : reporter.requests()) {
            requestProbe(probe, node);
        }
        m_results.rechecks.merge(reporter.rechecks());
        for (FindingBuilder& finding : reporter.findings()) {
            addMatch(rule, finding.build());
        }
    }

    std::vector<const Symptom*> listUnexplained() const {
        std::vector<const Symptom*> unexplained;
        for (std::size_t i = 0; i < m_symptoms.size(); ++i) {
            if (!m_isExplained[i] && !isExpected(m_symptoms[i])) {
                unexplained.push_back(&m_symptoms[i]);
            }
        }
        return unexplained;
    }

    RuleResults takeResults() { return std::move(m_results); }

private:
    using SymptomIndex = std::unordered_map<std::string_view, std::vector<std::size_t>>;

    /// Returns true if the symptom belongs to a completed restart or a replacement. Those are
    /// events, which need no finding.
    bool isExpected(const Symptom& symptom) const {
        using enum Fact;
        const Facts facts = m_context.factsOf(symptom.node);
        if (facts.has(Restarted)) {
            return false;
        }
        if (facts.has(HasSuccessor)) {
            return (kNoContactSymptoms | Facts{Renamed, PingLoss}).has(symptom.kind);
        }
        return kNoContactSymptoms.has(symptom.kind) && facts.has(Rejoining) &&
               !facts.hasAny({AddressContested, AddressMismatch});
    }

    /// Applies the rule's endpoint clause to the results of the protocol checks.
    void reportMismatches(CauseCode code, Reporter& out) const {
        const Rule& rule = findRule(code);
        FindingBuilder* finding = nullptr;
        std::vector<std::string> names;
        for (const ProtocolMismatch& mismatch : m_context.evidence.mismatches) {
            if (findEndpointCause(mismatch.facts) != code) {
                continue;
            }
            if (!finding) {
                const EndpointMessage message = rule.endpoint.report(
                    {mismatch.check, m_context.products(), m_context.store.agent.config});
                finding = &out.add("protocol").evidence(message.text).advice(message.advice);
            }
            if (!m_context.evidence.cluster.has(Fact::PeersReadable)) {
                finding->severity(Severity::Critical);
            }
            finding->culprit(names.emplace_back(m_context.store.pods.nameAddress(mismatch.name)));
        }
        if (finding) {
            finding->text(phrase(*rule.mismatchTitle, formatList(names, /*maxShown=*/2)));
        }
    }

    /// Returns the indexes of the symptoms that the finding can explain.
    std::set<std::size_t> findSymptoms(const Rule& rule, const Match& match) const {
        std::set<std::size_t> found;
        const auto add = [&](const SymptomIndex& index, const std::string& node) {
            if (const auto entry = index.find(node); entry != index.end()) {
                std::copy_if(entry->second.begin(), entry->second.end(),
                             std::inserter(found, found.end()),
                             [&](std::size_t i) { return rule.explains.has(m_symptoms[i].kind); });
            }
        };
        // The last rule has one finding per node, and each lists the suspecting nodes too.
        const bool explainsPeers = match.finding.cause != CauseCode::Suspected;
        for (const std::string& node : explainsPeers ? match.involved : match.finding.nodes) {
            add(m_byNode, node);
        }
        // A faulty node suspects healthy peers.
        if (explainsPeers) {
            for (const std::string& node : match.finding.nodes) {
                add(m_bySuspecter, node);
            }
        }
        // Past failures of a node do not explain what happens to its peers later.
        if (match.countsEvents && rule.explains.has(Fact::FetchFailed)) {
            std::erase_if(found, [&](std::size_t i) {
                return m_symptoms[i].since > *match.lastSampleAt + kGroupingWindow &&
                       std::ranges::count(match.involved, m_symptoms[i].node) == 0;
            });
        }
        return found;
    }

    void addMatch(const Rule& rule, Match match) {
        Finding& reported = match.finding;
        std::set<std::size_t> symptoms = findSymptoms(rule, match);
        const auto isAccountedFor = [this](std::size_t i) {
            return m_isExplained[i] || isExpected(m_symptoms[i]);
        };
        const bool dependsOnSymptoms =
            rule.kind == RuleKind::Cause || rule.kind == RuleKind::Symptom;
        if (dependsOnSymptoms && !symptoms.empty() &&
            std::ranges::all_of(symptoms, isAccountedFor)) {
            return;
        }
        // Without a culprit, any node represents a fault that all of them share.
        const bool hasCulprit = !reported.nodes.empty();
        for (const std::string& node :
             selectProbedNodes(reported, hasCulprit ? reported.nodes : match.involved)) {
            requestProbes(rule, node);
            if (rule.kind == RuleKind::Symptom) {
                addCandidates(node, reported.candidates);
            }
        }
        sortByLikelihood(reported.candidates);
        for (const std::size_t i : symptoms) {
            match.symptoms.add(m_symptoms[i].kind);
        }
        const bool isDatedBySymptoms = rule.kind == RuleKind::Symptom && !match.countsEvents;
        FindingBuilder finding(std::move(match));
        for (const std::size_t i : symptoms) {
            if (m_isExplained[i]) {
                continue;
            }
            const Symptom& symptom = m_symptoms[i];
            m_isExplained[i] = true;
            finding.evidence(symptom.text).affected(symptom.node);
            if (isDatedBySymptoms) {
                finding.sampledAt(symptom.lastSampleAt.value_or(m_context.snapshot.now()));
            }
            // The other name may have responded at the address long before this node claimed it,
            // and earlier refutations are not due to a fault that shows at once.
            const bool mayPredateFault =
                symptom.kind == Fact::Renamed ||
                (symptom.kind == Fact::RepeatedRefutes && rule.detection == Detection::Prompt);
            if (rule.kind != RuleKind::Access && !mayPredateFault) {
                finding.setStartTimeIfEarlier(symptom.since);
            }
        }
        m_results.matches.push_back(finding.build());
    }

    /// Adds the causes that the facts about `node` neither confirm nor exclude.
    void addCandidates(const std::string& node, std::vector<Candidate>& candidates) {
        for (Candidate& candidate : listCandidates(m_context.factsOf(node))) {
            if (m_disabled.contains(candidate.cause)) {
                continue;
            }
            if (m_context.product().traits().isTcpOnly && needsUdpToDecide({&candidate, 1})) {
                candidate.check = phrase("The logs and metrics of the node and its peers");
            }
            requestProbes(findRule(candidate.cause), node);
            if (std::ranges::count(candidates, candidate.cause, &Candidate::cause) == 0) {
                candidates.push_back(std::move(candidate));
            }
        }
    }

    void requestProbes(const Rule& rule, const std::string& node) {
        for (const Probe probe : rule.probes) {
            requestProbe(probe, node);
        }
    }

    void requestProbe(Probe probe, const std::string& node) {
        const MemberStatus* status = findStatus(m_context.snapshot, node);
        if (!status) {
            return;
        }
        const bool isNew = m_requested.emplace(probe, node).second;
        if (isNew) {
            m_results.probeRequests.push_back({probe, node, status->address()});
        }
    }

    RuleContext m_context;
    const std::vector<Symptom>& m_symptoms;
    const std::set<CauseCode>& m_disabled;
    /// The union of the nodes' facts. A healthy cluster lacks the facts that most rules require, so
    /// those rules skip the nodes (EvaluateHealthyConsul in tests/bench/diagnosis_bench.cpp).
    Facts m_factsOfAnyNode;
    std::vector<bool> m_isExplained;
    SymptomIndex m_byNode;
    SymptomIndex m_bySuspecter;
    std::set<std::pair<Probe, std::string>> m_requested;
    RuleResults m_results;
};

}  // namespace

std::span<const Rule> builtinRules() {
    static const std::array<Rule, kBuiltinCauseCount> kRules{
#define SWIMSCOPE_RULE(name) make##name##Rule(),
#include "engine/monitor/diagnosis/rule_list.inc"
#undef SWIMSCOPE_RULE
    };
    return kRules;
}

const Rule& findRule(CauseCode code) {
    if (code.productRule()) {
        return *code.productRule();
    }
    if (code == CauseCode::Unknown) {
        static const Rule kUnknownRule{
            .code = "unknown", .candidate = {.name = base::phrase("a cause from another version")}};
        return kUnknownRule;
    }
    return builtinRules()[code.builtin()];
}

void reportProductFindings(const RuleContext& context, Reporter& out) {
    for (const ProductTracker* tracker : context.store.appStates.trackers()) {
        tracker->report(out.code(), context, out);
    }
}

std::optional<CauseCode> findEndpointCause(const Facts& facts) {
    for (std::size_t i = 0; i < kBuiltinCauseCount; ++i) {
        if (builtinRules()[i].endpoint.matches(facts)) {
            return static_cast<CauseCode::Builtin>(i);
        }
    }
    return std::nullopt;
}

std::vector<Candidate> listCandidates(const Facts& facts) {
    std::vector<Candidate> candidates;
    for (std::size_t i = 0; i < kBuiltinCauseCount; ++i) {
        const Rule& rule = builtinRules()[i];
        if (facts.hasAny(rule.candidate.requiresAny) &&
            !facts.hasAny(rule.candidate.excludedBy | rule.node.excludedBy)) {
            candidates.push_back({static_cast<CauseCode::Builtin>(i), rule.candidate.check});
        }
    }
    sortByLikelihood(candidates);
    return candidates;
}

bool needsUdpToDecide(std::span<const Candidate> candidates) {
    const auto usesUdp = [](Probe probe) {
        return probe == Probe::PingSeries || probe == Probe::PaddedPings ||
               probe == Probe::IndirectProbes;
    };
    return std::ranges::any_of(candidates, [&usesUdp](const Candidate& candidate) {
        return std::ranges::any_of(findRule(candidate.cause).probes, usesUdp);
    });
}

RuleResults applyRules(const Observations& observed, const Evidence& evidence,
                       const std::set<CauseCode>& disabled) {
    RuleRunner runner(observed, evidence, disabled);
    for (const CauseCode code : observed.products().causes()) {
        const Product* owner = observed.products().findOwner(code);
        if (!disabled.contains(code) && (!owner || observed.store.appStates.hasDetected(*owner))) {
            runner.run(code);
        }
    }
    return runner.takeResults();
}

void addProbeRequests(const ClusterSnapshot& snapshot, const std::vector<Finding>& findings,
                      std::vector<ProbeRequest>& requests) {
    if (findings.empty()) {
        return;
    }
    std::set<std::pair<Probe, std::string>> known;
    for (const ProbeRequest& request : requests) {
        known.emplace(request.probe, request.node);
    }
    for (const Finding& finding : findings) {
        std::vector<Probe> probes = findRule(finding.cause).probes;
        for (const Candidate& candidate : finding.candidates) {
            std::ranges::copy(findRule(candidate.cause).probes, std::back_inserter(probes));
        }
        for (const std::string& node : listRetestedNodes(snapshot, finding)) {
            const MemberStatus* status = findStatus(snapshot, node);
            if (!status) {
                continue;
            }
            // The poller lacks the address of a server that was removed in an earlier run.
            const bool isUnpolled =
                status->verdict() == Verdict::Left && !snapshot.reachability().find(node);
            const bool isFailure =
                finding.cause == CauseCode::Dead || finding.cause == CauseCode::Hung;
            if (isUnpolled && isFailure && known.emplace(Probe::AddressPoll, node).second) {
                requests.push_back({Probe::AddressPoll, node, status->address()});
            }
            const auto request = [&](Probe probe) {
                const bool isNew = known.emplace(probe, node).second;
                if (isNew) {
                    requests.push_back({probe, node, status->address()});
                }
            };
            std::ranges::for_each(probes, request);
            // In a large cluster, the rotation reaches a restored culprit too late for its retest.
            const Reachability* reach = snapshot.reachability().find(node);
            if (isRunningPeer(snapshot, node) && !(reach && reach->fetchedAt())) {
                request(Probe::Poll);
            }
        }
    }
}

}  // namespace swimscope::diagnosis
