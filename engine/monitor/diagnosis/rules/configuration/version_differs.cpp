#include "engine/monitor/diagnosis/rules/configuration/node_groups.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Returns the members as rows for memberlist's version check, which includes dead members.
std::vector<poller::ViewRow> makeVersionRows(const ClusterSnapshot& snapshot) {
    std::vector<poller::ViewRow> rows;
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        // A member that is known only from the history has no versions.
        const bool hasVersions = !status.identity()->versionBytes().empty() ||
                                 snapshot.matrix().newestEntry(member) != nullptr;
        if (hasVersions && !status.isVisitor()) {
            rows.push_back({status.identity(), 0,
                            status.verdict() == Verdict::Alive ? wire::NodeState::Alive
                                                               : wire::NodeState::Dead});
        }
    }
    return rows;
}

/// Positions in memberlist's Vsn array.
enum VsnIndex : std::uint8_t {
    ProtocolMin,
    ProtocolMax,
    ProtocolCurrent,
    DelegateMin,
    DelegateMax,
    DelegateCurrent,
    VsnSize
};

Phrase formatVersions(base::BytesView vsn) {
    return phrase("Protocol {0} (supports {1} to {2}), delegate protocol {3} (supports {4} to {5})",
                  vsn[ProtocolCurrent], vsn[ProtocolMin], vsn[ProtocolMax], vsn[DelegateCurrent],
                  vsn[DelegateMin], vsn[DelegateMax]);
}

/// Returns true if `other` uses the same versions as `typical` and accepts at least the same
/// ranges.
bool isVersionRangeSuperset(base::BytesView other, base::BytesView typical) {
    const bool usesSameVersions = other[ProtocolCurrent] == typical[ProtocolCurrent] &&
                                  other[DelegateCurrent] == typical[DelegateCurrent];
    const bool coversProtocolRange =
        other[ProtocolMin] <= typical[ProtocolMin] && other[ProtocolMax] >= typical[ProtocolMax];
    const bool coversDelegateRange =
        other[DelegateMin] <= typical[DelegateMin] && other[DelegateMax] >= typical[DelegateMax];
    return usesSameVersions && coversProtocolRange && coversDelegateRange;
}

void reportCompatibleVersions(const std::vector<poller::ViewRow>& rows, Reporter& out) {
    std::map<base::Bytes, std::vector<std::string>> groups;
    for (const poller::ViewRow& row : rows) {
        // Swimscope's range is no sign of an upgrade.
        if (app_protocols::isSwimscope(*row.identity)) {
            continue;
        }
        if (row.state == wire::NodeState::Alive && row.identity->versionBytes().size() >= VsnSize) {
            groups[base::toBytes(row.identity->versionBytes())].emplace_back(row.name());
        }
    }
    const auto* majority = findMajorityGroup(groups);
    for (const auto& [versions, names] : groups) {
        if (majority && !isVersionRangeSuperset(versions, majority->first)) {
            out.add("versions|" + base::toHex(versions))
                .severity(Severity::Info)
                .text(phrase("Different protocol version on {0}", formatList(names)))
                .evidence(formatLabeledNames(formatVersions(versions), names))
                .evidence(formatLabeledNames(formatVersions(majority->first), majority->second))
                .advice(phrase("Check whether an upgrade is in progress on {0}, and complete it.",
                               formatList(names)))
                .culprits(names);
        }
    }
}

Phrase formatIncompatibleNodes(const poller::VersionConflict& clash) {
    std::vector<Phrase> names;
    for (const std::string& name : clash.incompatibleNodes) {
        names.push_back(base::verbatim(quoteUntrusted(name)));
    }
    if (clash.incompatibleCount > clash.incompatibleNodes.size()) {
        names.push_back(
            phrase("{0} more", clash.incompatibleCount - clash.incompatibleNodes.size()));
    }
    return base::formatList(std::move(names));
}

EndpointMessage describeClash(const poller::VersionConflict& clash) {
    if (clash.incompatibleNodes.empty()) {
        return {phrase("No protocol version is supported by all nodes: {0}.", clash.description),
                phrase("Compare the protocol versions in the member list. Joins and push/pull "
                       "syncs fail until the versions are compatible.")};
    }
    return {plural(clash.incompatibleCount, "Incompatible protocol version: {0} {1}.",
                   "Incompatible protocol versions: each of {0} {1}.",
                   formatIncompatibleNodes(clash), clash.description),
            phrase("Upgrade or reconfigure {0}. All joins and push/pull syncs fail until each "
                   "incompatible node is corrected or reaped.",
                   formatIncompatibleNodes(clash))};
}

void reportVersions(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    if (snapshot.memberIndex().versionSamples.size() < 2) {
        return;
    }
    const auto rows = makeVersionRows(snapshot);
    const auto clash = poller::findVersionConflict(rows);
    if (!clash) {
        reportCompatibleVersions(rows, out);
        return;
    }
    const std::vector<std::string>& names = clash->incompatibleNodes;
    const EndpointMessage message = describeClash(*clash);
    out.add("protocol")
        .severity(Severity::Critical)
        .text(names.empty() ? phrase("Push/pull rejected: incompatible protocol versions")
                            : phrase("Push/pull rejected: incompatible protocol version on {0}",
                                     formatList(names)))
        .evidence(message.text)
        .advice(message.advice)
        .culprits(names);
}

EndpointMessage describeVersionConflict(const CheckedEndpoint& check) {
    if (check.versionConflict) {
        return describeClash(*check.versionConflict);
    }
    return {phrase("Cannot join the cluster at {0}: the local node {1}.", check.address.toString(),
                   *check.localVersionConflict),
            phrase("Select the application that the cluster runs, or use \"auto\" to detect it.")};
}

}  // namespace

Rule makeVersionDiffersRule() {
    using enum Fact;
    return {
        .code = "version-differs",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {Missing},
        .cluster = {.report = reportVersions},
        .endpoint = {.requiresAny = {VersionConflict, LocalVersionRejected},
                     .report = describeVersionConflict},
    };
}

}  // namespace swimscope::diagnosis
