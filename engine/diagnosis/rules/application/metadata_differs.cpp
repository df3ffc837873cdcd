#include <algorithm>

#include "engine/app_protocols/app_protocol.h"
#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/payload.h"
#include "engine/base/text_list.h"
#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

Phrase formatMetadata(base::BytesView meta) {
    std::string text;
    for (const auto& [key, value] : app_protocols::readTags(meta)) {
        base::appendItem(text, " ", key + "=" + value);
    }
    if (text.empty()) {
        text = app_protocols::previewPayload(meta, app_protocols::kMaxMetaBytes).english();
    }
    return text.empty() ? phrase("no metadata") : base::verbatim(base::truncateText(text, 120));
}

/// Gossip never resolves different metadata at the same incarnation. Only views of one pool are
/// compared, because a name in another pool belongs to another node.
void reportMetadataConflict(const ClusterSnapshot& snapshot, const Pool& pool, std::size_t member,
                            Reporter& out) {
    std::uint32_t incarnation = 0;
    std::vector<std::pair<std::vector<std::string>, base::BytesView>> variants;
    for (const std::size_t responder : pool.responders) {
        const poller::ViewRow* row = snapshot.row(member, responder);
        if (row && row->incarnation > incarnation) {
            incarnation = row->incarnation;
            variants.clear();
        }
        if (row && row->incarnation == incarnation && row->state == wire::NodeState::Alive) {
            const base::BytesView meta = row->identity->meta();
            const auto known = std::find_if(
                variants.begin(), variants.end(),
                [&](const auto& variant) { return isSameMetadata(variant.second, meta); });
            (known == variants.end() ? variants.emplace_back(std::vector<std::string>(), meta)
                                     : *known)
                .first.push_back(snapshot.responderName(responder));
        }
    }
    if (variants.size() < 2) {
        return;
    }
    std::stable_sort(variants.begin(), variants.end(),
                     [](const auto& a, const auto& b) { return a.first.size() < b.first.size(); });
    const std::string_view name = snapshot.memberName(member);
    FindingBuilder& finding = out.add(name);
    for (const auto& [reporters, meta] : variants) {
        finding.affected(reporters).evidence(
            phrase("{0}: {1}", formatList(reporters), formatMetadata(meta)));
    }
    finding.culprit(name)
        .text(phrase("Metadata mismatch: nodes disagree about {0} at incarnation {1}", name,
                     incarnation))
        .advice(phrase("Change a tag on {0} or restart it. The new incarnation replaces the "
                       "conflicting metadata.",
                       name));
}

void reportMetadataConflicts(const RuleContext& context, Reporter& out) {
    for (const std::size_t member : context.snapshot.matrix().conflictingMembers()) {
        // Two processes with one name are expected to differ.
        if (std::ranges::count(context.evidence.duplicateProcesses,
                               context.snapshot.memberName(member),
                               &DuplicateProcesses::name) > 0) {
            continue;
        }
        for (const Pool& pool : context.evidence.pools) {
            reportMetadataConflict(context.snapshot, pool, member, out);
        }
    }
}

}  // namespace

Rule makeMetadataDiffersRule() {
    return {
        .code = "metadata-differs",
        .severity = Severity::Warning,
        .cluster = {.report = reportMetadataConflicts},
        .probes = {Probe::Poll},
    };
}

}  // namespace swimscope::diagnosis
