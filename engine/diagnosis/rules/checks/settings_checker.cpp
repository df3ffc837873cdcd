#include "engine/diagnosis/rules/checks/settings_checker.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/checks/version_findings.h"
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/state/flapping.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// A majority requires at least three nodes.
constexpr std::size_t kMinGroupSize = 3;
/// A node counts as slow once its probe rate falls below kSlowRateEnter times the median rate. It
/// stays slow until the rate rises above kSlowRateExit times the median.
constexpr double kSlowRateEnter = 0.6;
constexpr double kSlowRateExit = 0.75;
/// Minimum and maximum number of samples used to estimate a node's probe rate. Each sample is the
/// sequence number of a ping that Swimscope asked the node to send. Too few samples are unreliable,
/// because the node may not probe at all between two samples, and it also sends pings on behalf of
/// peers (protocol.md 5.3).
constexpr std::size_t kMinRateSamples = 5;
constexpr std::size_t kMaxRateSamples = 24;
/// A node is reported as probing slowly only if it was observed for long enough that a typical node
/// would have sent this many probes.
constexpr double kMinExpectedProbes = 12;

/// Highest plausible probe rate per second: that of memberlist's fastest default configuration,
/// plus a margin. A higher measured rate includes indirect pings for peers, so it does not reflect
/// the node's settings.
constexpr double kMaxProbeRate = 1.15;

/// The nodes' probe rates are compared only if at most one in this many nodes is unhealthy. Failed
/// probes slow down probing and cause indirect pings, which distorts the rates.
constexpr std::size_t kUnhealthyRatio = 8;

/// The value of a setting that at least two thirds of the nodes share.
struct Majority {
    std::string value;
    std::size_t size = 0;
    /// The remaining nodes, grouped by their value.
    std::map<std::string, std::vector<std::string>> outliers;
};

/// Returns true if `alike` is at least two thirds of `all` and the group is large enough.
bool isMajority(std::size_t alike, std::size_t all) {
    return all >= kMinGroupSize && 3 * alike >= 2 * all;
}

std::optional<Majority> findMajority(
    const std::map<std::string, std::vector<std::string>>& groups) {
    if (groups.size() < 2) {
        return std::nullopt;
    }
    std::size_t all = 0;
    const auto* largest = &*groups.begin();
    for (const auto& group : groups) {
        all += group.second.size();
        largest = group.second.size() > largest->second.size() ? &group : largest;
    }
    if (!isMajority(largest->second.size(), all)) {
        return std::nullopt;
    }
    Majority majority{largest->first, largest->second.size(), groups};
    majority.outliers.erase(majority.value);
    return majority;
}

Phrase formatVersions(base::BytesView vsn) {
    if (vsn.size() < 6) {
        return phrase("No protocol versions advertised");
    }
    return phrase("Protocol {0} (supports {1} to {2}), delegate protocol {3} (supports {4} to {5})",
                  vsn[2], vsn[0], vsn[1], vsn[5], vsn[3], vsn[4]);
}

Phrase formatPeerCount(std::size_t count) {
    return counted(count, "{0} other node", "{0} other nodes");
}

/// Returns true if `other` uses the same versions as `typical` and accepts at least the same
/// ranges.
bool isVersionRangeSuperset(base::BytesView other, base::BytesView typical) {
    return other.size() >= 6 && typical.size() >= 6 && other[2] == typical[2] &&
           other[5] == typical[5] && other[0] <= typical[0] && other[1] >= typical[1] &&
           other[3] <= typical[3] && other[4] >= typical[4];
}

/// Returns true if the observer reports at most half of its members alive.
bool hasLostMostPeers(const ClusterSnapshot& snapshot, std::size_t responder) {
    const auto& rows = snapshot.view(responder).rows;
    const auto alive = std::count_if(rows.begin(), rows.end(), [](const poller::ViewRow& row) {
        return row.state == wire::NodeState::Alive;
    });
    return 2 * static_cast<std::size_t>(alive) <= rows.size();
}

/// Returns true if the node has trouble reaching peers or being reached. Failed probes slow a
/// node's probing (protocol.md 5.2) and cause indirect pings, which distorts the rates.
bool isUnhealthy(const ClusterSnapshot& snapshot, std::size_t member) {
    const MemberStatus& status = snapshot.status(member);
    const Reachability* reach = snapshot.reachability().find(status.name());
    return !status.isSwimscopeNode() && status.verdict() != Verdict::Left &&
           (status.verdict() == Verdict::Suspect || status.history()->disputedSince ||
            status.history()->currentAbsence ||
            countRecoveries(snapshot.status(member), snapshot.now()) > 0 ||
            (reach && (reach->unadvertisedAddress || reach->hasPacketLoss() ||
                       reach->isUnresponsive() || reach->isTcpOnly())));
}

}  // namespace

TimingProfile classifyProfile(base::Duration probeTimeout) {
    // memberlist's local, LAN and WAN defaults have probe timeouts of 200 ms, 500 ms and 3 s. The
    // thresholds lie between these values, with a margin because the timeout is measured from a
    // nack and includes its transit time.
    if (probeTimeout < 400ms) {
        return TimingProfile::Local;
    }
    return probeTimeout < 1800ms ? TimingProfile::Lan : TimingProfile::Wan;
}

const char* profileName(TimingProfile profile) {
    switch (profile) {
        case TimingProfile::Local:
            return "local";
        case TimingProfile::Lan:
            return "LAN";
        case TimingProfile::Wan:
            break;
    }
    return "WAN";
}

void SettingsChecker::handleLinkProbe(const poller::LinkProbed& probe) {
    const std::pair pair(probe.from, probe.to);
    if (probe.verdict == poller::LinkProbed::Verdict::Reachable) {
        m_linkFailures.erase(pair);
    } else if (m_linkFailures.size() < kMaxLinks) {
        ++m_linkFailures[pair];
    }
    if (!probe.probeTimeout ||
        (m_timings.size() >= kMaxTracked && m_timings.count(probe.from) == 0)) {
        return;
    }
    ProbeStats& timing = m_timings[probe.from];
    timing.probeTimeout = std::min(timing.probeTimeout, *probe.probeTimeout);
    ++timing.nacks;
}

void SettingsChecker::handleReverseProbe(const poller::ReverseProbeReceived& probe) {
    if (probe.restarted) {
        m_timings.erase(probe.node);
    }
    if ((!probe.probeCount && !probe.probeTimeout) ||
        (m_timings.size() >= kMaxTracked && m_timings.count(probe.node) == 0)) {
        return;
    }
    ProbeStats& timing = m_timings[probe.node];
    if (probe.probeTimeout) {
        timing.probeTimeout = std::min(timing.probeTimeout, *probe.probeTimeout);
        ++timing.nacks;
    }
    if (!probe.probeCount) {
        return;
    }
    timing.probeCounts.push_back(*probe.probeCount);
    if (timing.probeCounts.size() > kMaxRateSamples) {
        timing.probeCounts.pop_front();
    }
}

std::optional<poller::ProbeCount> SettingsChecker::ProbeStats::total() const {
    if (probeCounts.size() < kMinRateSamples) {
        return std::nullopt;
    }
    poller::ProbeCount all;
    for (const poller::ProbeCount& entry : probeCounts) {
        all.probes += entry.probes;
        all.period += entry.period;
    }
    return all;
}

std::optional<base::Duration> SettingsChecker::probeTimeout(std::string_view node) const {
    const auto known = m_timings.find(node);
    if (known == m_timings.end() || known->second.nacks < 2) {
        return std::nullopt;
    }
    return known->second.probeTimeout;
}

void SettingsChecker::collectFindings(const ClusterSnapshot& snapshot, std::vector<Finding>& out) {
    checkTiming(snapshot, out);
    checkProbeRate(snapshot, out);
    checkEncryption(snapshot, out);
    checkKeys(snapshot, out);
    checkVersions(snapshot, out);
}

void SettingsChecker::checkTiming(const ClusterSnapshot& snapshot,
                                  std::vector<Finding>& out) const {
    std::map<std::string, std::vector<std::string>> groups;
    for (const auto& [name, timing] : m_timings) {
        if (const auto timeout = probeTimeout(name); timeout && !isSwimscopeNode(snapshot, name)) {
            groups[profileName(classifyProfile(*timeout))].push_back(name);
        }
    }
    const std::optional<Majority> majority = findMajority(groups);
    if (!majority) {
        return;
    }
    for (const auto& [profile, names] : majority->outliers) {
        for (const std::string& name : names) {
            FindingBuilder finding(CauseCode::SettingDiffers, Severity::Warning, "timing|" + name);
            finding
                .text(phrase("Timing mismatch: {0} uses {1} timing, {2} use {3}", name, profile,
                             formatPeerCount(majority->size), majority->value))
                .evidence(
                    phrase("Probe timeout of {0}: {1}", name, formatDuration(*probeTimeout(name))))
                .evidence(counted(m_timings.find(name)->second.nacks,
                                  "Estimated from {0} indirect probe nack",
                                  "Estimated from {0} indirect probe nacks"))
                .advice(phrase(
                    "Set the same timing preset on all nodes. Mixed timing causes flapping."))
                .node(name);
            out.push_back(finding.build());
        }
    }
}

void SettingsChecker::checkProbeRate(const ClusterSnapshot& snapshot, std::vector<Finding>& out) {
    std::vector<double> rates;
    for (const auto& [name, timing] : m_timings) {
        if (const auto all = timing.total()) {
            rates.push_back(all->perSecond());
        }
    }
    const bool linksFail = std::any_of(m_linkFailures.begin(), m_linkFailures.end(),
                                       [](const auto& link) { return link.second > 1; });
    if (rates.size() < kMinGroupSize) {
        return;
    }
    std::set<std::string_view> unhealthy;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        if (isUnhealthy(snapshot, member)) {
            unhealthy.insert(snapshot.memberName(member));
        }
    }
    const auto middle = rates.begin() + static_cast<std::ptrdiff_t>(rates.size() / 2);
    std::nth_element(rates.begin(), middle, rates.end());
    // With many unhealthy nodes, all nodes probe more slowly (Lifeguard) and send indirect pings
    // for each other. The measured probe rates then do not reflect the configured probe intervals.
    const bool ratesAreReliable = !linksFail &&
                                  kUnhealthyRatio * unhealthy.size() <= snapshot.memberCount() &&
                                  *middle <= kMaxProbeRate;
    for (auto& [name, timing] : m_timings) {
        const std::optional<poller::ProbeCount> all = timing.total();
        const double limit = (timing.probesSlowly ? kSlowRateExit : kSlowRateEnter) * *middle;
        const bool slow = all && all->perSecond() < limit &&
                          *middle * base::toSeconds(all->period) >= kMinExpectedProbes;
        // Failures in the cluster distort the measured probe rates. While they do, a node that is
        // already marked as slow stays marked, but no further node is marked.
        timing.probesSlowly =
            slow && (timing.probesSlowly || (ratesAreReliable && !unhealthy.contains(name)));
        if (!timing.probesSlowly || isSwimscopeNode(snapshot, name)) {
            continue;
        }
        FindingBuilder finding(CauseCode::SettingDiffers, Severity::Warning, "rate|" + name);
        finding
            .text(phrase("Low probe rate: {0} probes every {1} (cluster median {2})", name,
                         formatDuration(base::Duration(
                             static_cast<std::int64_t>(1e9 / std::max(all->perSecond(), 0.001)))),
                         formatDuration(base::Duration(static_cast<std::int64_t>(1e9 / *middle)))))
            .evidence(phrase("Estimated from the sequence numbers of the node's pings"))
            .advice(phrase("Check the node's load and timing settings. Either its probe interval "
                           "differs, or a poor health score is slowing its probes."))
            .node(name);
        out.push_back(finding.build());
    }
}

void SettingsChecker::checkEncryption(const ClusterSnapshot& snapshot,
                                      std::vector<Finding>& out) const {
    std::vector<std::string> names;
    std::vector<std::string> encrypting;
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        if (!isSwimscopeNode(snapshot, snapshot.responderName(responder))) {
            (snapshot.view(responder).encrypted ? encrypting : names)
                .push_back(snapshot.responderName(responder));
        }
    }
    if (names.empty() || encrypting.empty()) {
        return;
    }
    FindingBuilder finding(CauseCode::PartlyEncrypted, Severity::Warning, "encryption");
    finding
        .text(plural(names.size(), "Encryption partly enabled: {0} responds in plaintext",
                     "Encryption partly enabled: {0} respond in plaintext", formatList(names)))
        .evidence(formatLabeledNames(phrase("Plaintext"), names))
        .evidence(formatLabeledNames(phrase("Encrypted"), encrypting))
        .advice(phrase("Install the gossip key on all nodes, then enable gossip verification."))
        .nodes(names);
    out.push_back(finding.build());
}

void SettingsChecker::checkKeys(const ClusterSnapshot& snapshot, std::vector<Finding>& out) const {
    std::map<std::size_t, std::vector<std::size_t>> byKey;
    std::vector<std::string> withFirst;
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        const poller::MemberView& view = snapshot.view(responder);
        if (view.encrypted && !isSwimscopeNode(snapshot, snapshot.responderName(responder))) {
            byKey[view.keyIndex].push_back(responder);
        } else if (view.encrypted && view.keyIndex == 0) {
            withFirst.push_back(snapshot.responderName(responder));
        }
    }
    if (byKey.size() == 1 && byKey.begin()->first > 0 && !withFirst.empty()) {
        const auto& [key, responders] = *byKey.begin();
        out.push_back(
            FindingBuilder(CauseCode::KeyOrder, Severity::Info, "key")
                .text(phrase("Key order mismatch: key #1 is used by {0}, key #{2} by {1}",
                             formatList(withFirst), formatPeerCount(responders.size()), key + 1))
                .advice(phrase("Move the cluster's primary key to the top of Swimscope's key list "
                               "before the other nodes remove the key that is now first."))
                .nodes(withFirst)
                .build());
    }
    if (byKey.size() < 2) {
        return;
    }
    const std::size_t typical =
        std::max_element(byKey.begin(), byKey.end(), [](const auto& entry, const auto& other) {
            return entry.second.size() < other.second.size();
        })->first;
    std::vector<std::string> behind;
    std::vector<std::string> isolated;
    for (const auto& [key, responders] : byKey) {
        for (const std::size_t responder : responders) {
            const auto member = snapshot.matrix().findMember(snapshot.responderName(responder));
            if (key == typical) {
                continue;
            }
            behind.push_back(snapshot.responderName(responder));
            if (hasLostMostPeers(snapshot, responder) ||
                (member && snapshot.status(*member).history()->disputedSince)) {
                isolated.push_back(snapshot.responderName(responder));
            }
        }
    }
    FindingBuilder finding(CauseCode::KeyMismatch,
                           isolated.empty() ? Severity::Info : Severity::Critical, "key");
    if (isolated.empty()) {
        // A keyring lists the newest key first. If most nodes use the first key, a key rotation is
        // probably in progress.
        const Phrase majorityText = formatPeerCount(byKey[typical].size());
        finding
            .text(typical == 0 && byKey[typical].size() > behind.size()
                      ? phrase("Key rotation incomplete: old key on {0}, new key on {1}",
                               formatList(behind), majorityText)
                      : plural(behind.size(),
                               "Key mismatch: {0} uses a different primary key than {1}",
                               "Key mismatch: {0} use a different primary key than {1}",
                               formatList(behind), majorityText))
            .advice(phrase("Complete the key rotation if one is in progress."));
    } else {
        finding
            .text(plural(
                isolated.size(), "Key mismatch: {0} cannot decrypt messages from its peers",
                "Key mismatch: {0} cannot decrypt messages from their peers", formatList(isolated)))
            .advice(phrase("Install the cluster's primary key on {0}. Do not remove the node, "
                           "because it is still running.",
                           formatList(isolated)));
    }
    for (const auto& [key, responders] : byKey) {
        finding.evidence(phrase("Configured key #{0} decrypts responses from {1}", key + 1,
                                formatList(snapshot.responderNames(responders), 12)));
    }
    for (const std::string& name : isolated.empty() ? behind : isolated) {
        finding.culprit(name);
    }
    out.push_back(finding.build());
}

void SettingsChecker::checkVersions(const ClusterSnapshot& snapshot,
                                    std::vector<Finding>& out) const {
    if (snapshot.memberIndex().versionSamples.size() < 2) {
        return;
    }
    VersionGroups groups = groupByVersions(snapshot);
    std::size_t all = 0;
    for (auto& group : groups) {
        std::erase_if(
            group, [&](std::size_t member) { return snapshot.verdict(member) != Verdict::Alive; });
        all += group.size();
    }
    const auto typical =
        std::max_element(groups.begin(), groups.end(),
                         [](const auto& a, const auto& b) { return a.size() < b.size(); });
    if (typical == groups.end() || typical->size() == all || !isMajority(typical->size(), all)) {
        return;
    }
    const base::BytesView ordinary = snapshot.status(typical->front()).identity()->versionBytes();
    for (const auto& group : groups) {
        if (&group == &*typical || group.empty()) {
            continue;
        }
        const base::BytesView versions = snapshot.status(group.front()).identity()->versionBytes();
        if (isVersionRangeSuperset(versions, ordinary)) {
            continue;
        }
        std::vector<std::string> names;
        for (const std::size_t member : group) {
            names.emplace_back(snapshot.memberName(member));
        }
        const Phrase message = formatVersions(versions);
        FindingBuilder finding(CauseCode::VersionDiffers, Severity::Info,
                               "versions|" + message.english());
        finding
            .text(plural(names.size(), "Protocol version mismatch: {0} differs from {1}",
                         "Protocol version mismatch: {0} differ from {1}", formatList(names),
                         formatPeerCount(typical->size())))
            .evidence(formatLabeledNames(message, names))
            .evidence(
                phrase("{0}: {1}", formatVersions(ordinary), formatPeerCount(typical->size())))
            .advice(phrase("Complete the upgrade if one is in progress."))
            .nodes(names);
        out.push_back(finding.build());
    }
}

}  // namespace swimscope::diagnosis
