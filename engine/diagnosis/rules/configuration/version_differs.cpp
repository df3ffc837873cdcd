#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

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

EndpointMessage describeVersionConflict(const poller::EndpointCheckResult& check) {
    if (!check.versionConflict) {
        return {
            phrase("Cannot join the cluster at {0}: the local node {1}.", check.address.toString(),
                   *check.localVersionConflict),
            phrase("Select the application that the cluster runs, or use \"auto\" to detect it."),
            &check.first()};
    }
    const poller::VersionConflict& clash = *check.versionConflict;
    if (clash.incompatibleNodes.empty()) {
        return {phrase("No protocol version is supported by all nodes: {0}.", clash.description),
                phrase("Compare the protocol versions in the member list. Joins and push/pull "
                       "syncs fail until the versions are compatible."),
                &check.first()};
    }
    return {base::plural(clash.incompatibleCount, "Incompatible protocol version: {0} {1}.",
                         "Incompatible protocol versions: each of {0} {1}.",
                         formatIncompatibleNodes(clash), clash.description),
            phrase("Upgrade or restart the incompatible node. Until then, all joins and push/pull "
                   "syncs fail."),
            &check.first()};
}

}  // namespace

Rule makeVersionDiffersRule() {
    using enum Fact;
    return {
        .code = "version-differs",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {Missing},
        .endpoint = {.requiresAny = {VersionConflict, LocalVersionRejected},
                     .report = describeVersionConflict},
    };
}

}  // namespace swimscope::diagnosis
