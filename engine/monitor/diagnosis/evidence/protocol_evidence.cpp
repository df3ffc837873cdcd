#include "engine/monitor/diagnosis/evidence/endpoint_observations.h"
#include "engine/monitor/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

namespace {

/// The facts that identify what responds. The other facts of a check describe the path at that time
/// and would contradict newer measurements.
constexpr Facts kProtocolFacts{
    Fact::Http,      Fact::Tls,           Fact::UnknownProtocol, Fact::Encrypted,
    Fact::WrongKey,  Fact::KeyRequired,   Fact::LabelMismatch,   Fact::LabelNotExpected,
    Fact::Plaintext, Fact::KeyUnsupported};

/// Adds the results of protocol checks to the evidence, and requests the missing checks.
class ProtocolEvidenceCollector {
public:
    ProtocolEvidenceCollector(const Observations& observed, Evidence& evidence)
        : m_products(observed.products()),
          m_checks(observed.store.protocolChecks),
          m_evidence(evidence) {}

    /// Returns the facts about the node or seed `name`.
    Facts examine(const std::string& name, const Reachability& reach) {
        const ProtocolCheckTracker::Entry* entry = m_checks.find(reach.address());
        const bool isEncrypted = reach.failsWith(poller::FetchError::KeyMismatch);
        if (!entry || !reach.isFetchFailing()) {
            return {};
        }
        // An ack already proves the protocol, the label and the key.
        const bool hasAcked = reach.hasUdpAckSinceFailure() || reach.hasTcpAckSinceFailure();
        if (hasAcked && !isEncrypted) {
            return {};
        }
        // All responses that cannot be decrypted lead to the same result, so one check is enough.
        if (isEncrypted && m_keyEntry) {
            entry = m_keyEntry;
        } else if (entry->needsCheck) {
            m_evidence.probeRequests.push_back({Probe::ProtocolCheck, name, reach.address()});
        }
        if (isEncrypted) {
            m_keyEntry = entry;
        }

        const Facts observed =
            entry->result ? collectObservations(*entry->result, m_products) : Facts();
        Facts facts = observed & kProtocolFacts;
        if (!facts.isEmpty()) {
            m_evidence.mismatches.push_back({name, *entry->result, observed | m_evidence.cluster});
        }
        facts.add(Fact::RespondsOtherwise,
                  !facts.isEmpty() || isEncrypted ||
                      reach.failsWith(poller::FetchError::InvalidResponse));
        facts.add(Fact::ProtocolUntested, entry->needsCheck);
        return facts;
    }

private:
    const ProductList& m_products;
    const ProtocolCheckTracker& m_checks;
    Evidence& m_evidence;
    const ProtocolCheckTracker::Entry* m_keyEntry = nullptr;
};

}  // namespace

void collectProtocolEvidence(const Observations& observed, Evidence& evidence) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        evidence.cluster.add(Fact::PeersReadable,
                             snapshot.responderName(responder) != observed.store.self);
    }
    ProtocolEvidenceCollector collector(observed, evidence);
    for (auto& [member, node] : evidence.nodes) {
        const bool isPollFailing = node.reach && node.reach->isFetchFailing();
        if (!isPollFailing || node.status.verdict() == Verdict::Left || node.status.isVisitor()) {
            continue;
        }
        // The check of a silent node tries TLS, which Swimscope never uses and reports as an error.
        const bool isSilent = node.reach->failsWith(poller::FetchError::Unresponsive);
        if (!isSilent || !node.status.runsSwimscope()) {
            node.facts = node.facts | collector.examine(std::string(node.name()), *node.reach);
        }
    }
    for (const base::Endpoint& address : observed.store.unreachableAddresses(snapshot.now())) {
        const std::string name = address.toString();
        collector.examine(name, *snapshot.reachability().find(name));
    }
}

}  // namespace swimscope::diagnosis
