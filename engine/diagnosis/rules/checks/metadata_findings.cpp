#include "engine/diagnosis/rules/checks/metadata_findings.h"

#include <algorithm>

#include "engine/apps/app_protocol.h"
#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

Phrase formatMetadata(base::BytesView meta) {
    std::string text;
    for (const auto& [key, value] : apps::readTags(meta)) {
        text += (text.empty() ? "" : " ") + key + "=" + value;
    }
    if (text.empty()) {
        text = base::isPrintableUtf8(meta) ? std::string(base::asText(meta)) : base::toHex(meta);
    }
    return text.empty() ? phrase("no metadata") : base::verbatim(base::truncateText(text, 120));
}

}  // namespace

void detectMetadataConflict(const ClusterSnapshot& snapshot, std::size_t member,
                            std::vector<Finding>& out) {
    if (!snapshot.matrix().hasMetadataConflict(member)) {
        return;
    }
    const std::string_view name = snapshot.matrix().members()[member];
    std::uint32_t newest = 0;
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        const poller::ViewRow* row = snapshot.row(member, responder);
        newest = row ? std::max(newest, row->incarnation) : newest;
    }
    struct MetadataVariant {
        const poller::ViewRow* row;
        std::vector<std::string> reporters;
    };
    std::vector<MetadataVariant> variants;
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        const poller::ViewRow* row = snapshot.row(member, responder);
        if (!row || row->incarnation != newest || row->state != wire::NodeState::Alive) {
            continue;
        }
        auto variant =
            std::find_if(variants.begin(), variants.end(), [row](const MetadataVariant& known) {
                return isSameMetadata(known.row->identity->meta(), row->identity->meta());
            });
        if (variant == variants.end()) {
            variant = variants.insert(variants.end(), MetadataVariant{row, {}});
        }
        variant->reporters.push_back(snapshot.responderName(responder));
    }
    if (variants.size() < 2) {
        return;
    }
    std::stable_sort(variants.begin(), variants.end(),
                     [](const MetadataVariant& a, const MetadataVariant& b) {
                         return a.reporters.size() < b.reporters.size();
                     });
    FindingBuilder finding(CauseCode::MetadataDiffers, Severity::Warning, name);
    finding.text(
        phrase("Metadata mismatch: nodes disagree about {0} at incarnation {1}", name, newest));
    for (const MetadataVariant& variant : variants) {
        finding
            .evidence(phrase("{0}: {1}", formatList(variant.reporters),
                             formatMetadata(variant.row->identity->meta())))
            .nodes(variant.reporters);
    }
    finding.advice(phrase(
        "Change a tag on {0} or restart it. The new incarnation replaces the conflicting metadata.",
        name));
    out.push_back(finding.node(name).build());
}

}  // namespace swimscope::diagnosis
