#include "engine/diagnosis/metadata_findings.h"

#include <algorithm>

#include "engine/diagnosis/finding_ledger.h"
#include "engine/diagnosis/wording.h"
#include "engine/dialect/dialect.h"

namespace swimscope::diagnosis {

namespace {

Sentence shown(base::BytesView meta) {
    std::string text;
    for (const auto& [key, value] : dialect::readTags(meta)) {
        text += (text.empty() ? "" : " ") + key + "=" + value;
    }
    if (text.empty()) {
        text = base::isPrintableUtf8(meta) ? std::string(base::asText(meta)) : base::toHex(meta);
    }
    return text.empty() ? sentence("no metadata") : base::verbatim(base::clipped(text, 120));
}

}  // namespace

void findMetadataDifference(const Situation& situation, std::size_t observed,
                            std::vector<Finding>& out) {
    if (!situation.opinions().metadataDiffers(observed)) {
        return;
    }
    const std::string_view name = situation.opinions().members()[observed];
    std::uint32_t newest = 0;
    for (std::size_t witness = 0; witness < situation.witnesses(); ++witness) {
        const watch::Row* row = situation.row(observed, witness);
        newest = row ? std::max(newest, row->incarnation) : newest;
    }
    struct Camp {
        const watch::Row* row;
        std::vector<std::string> holders;
    };
    std::vector<Camp> camps;
    for (std::size_t witness = 0; witness < situation.witnesses(); ++witness) {
        const watch::Row* row = situation.row(observed, witness);
        if (!row || row->incarnation != newest || row->belief != watch::Belief::Alive) {
            continue;
        }
        auto camp = std::find_if(camps.begin(), camps.end(), [row](const Camp& known) {
            return sameMetadata(known.row->identity->meta(), row->identity->meta());
        });
        if (camp == camps.end()) {
            camp = camps.insert(camps.end(), Camp{row, {}});
        }
        camp->holders.push_back(situation.name(witness));
    }
    if (camps.size() < 2) {
        return;
    }
    std::stable_sort(camps.begin(), camps.end(), [](const Camp& a, const Camp& b) {
        return a.holders.size() < b.holders.size();
    });
    FindingBuilder finding(CauseCode::MetadataDiffers, Severity::Warning, name);
    finding.text(plural(camps[0].holders.size(),
                        "{0} holds other metadata of {1} than {2}, both at incarnation {3}",
                        "{0} hold other metadata of {1} than {2}, both at incarnation {3}",
                        listed(camps[0].holders), name, listed(camps.back().holders, 2), newest));
    for (const Camp& camp : camps) {
        finding
            .evidence(sentence("{0}: {1}", listed(camp.holders), shown(camp.row->identity->meta())))
            .nodes(camp.holders);
    }
    finding.advice(
        sentence("Change a tag of {0} or restart it: its next incarnation replaces both.", name));
    out.push_back(finding.node(name).build());
}

}  // namespace swimscope::diagnosis
