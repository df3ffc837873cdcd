#include "engine/programs/cli/output/poll_text.h"

#include <algorithm>
#include <iterator>
#include <vector>

#include "engine/common/base/natural_order.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/status_text.h"

namespace swimscope::cli {

namespace {

constexpr std::size_t kMaxMetadataChars = 60;

std::string pluralize(std::size_t count, const std::string& noun) {
    return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

std::string indentLines(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        const std::size_t end = text.find('\n');
        out += "    " + printable(text.substr(0, end)) + "\n";
        text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
    }
    return out;
}

Color stateColor(wire::NodeState state) {
    switch (state) {
        case wire::NodeState::Alive:
            return Color::Green;
        case wire::NodeState::Suspect:
            return Color::Yellow;
        case wire::NodeState::Dead:
            return Color::Red;
        default:
            return Color::Default;
    }
}

std::string observerName(const poller::MemberView& view) {
    return view.observer.empty() ? "Unidentified node" : printableName(view.observer);
}

app_protocols::Tags collectTags(const NodeMetadata& node, const payload::SchemaRef& schema) {
    app_protocols::Tags tags = app_protocols::readDisplayTags(node.meta, schema);
    // Go encodes every field of a struct, and the empty ones would push the others off the line.
    if (app_protocols::detectPayloadFormat(node.meta) != app_protocols::PayloadFormat::TagText &&
        !app_protocols::isTagMap(node.meta)) {
        std::erase_if(tags, [](const auto& field) { return field.second.empty(); });
    }
    tags.insert(node.productTags.begin(), node.productTags.end());
    return tags;
}

std::string tagsText(const app_protocols::Tags& tags, const app_protocols::Tags& shared) {
    std::string text;
    for (const bool isShared : {false, true}) {
        for (const auto& [key, value] : tags) {
            if (shared.contains(key) == isShared) {
                base::appendItem(text, " ", printable(key) + "=" + printable(value));
            }
        }
    }
    return text;
}

}  // namespace

app_protocols::MemberRole agentRole(const app_protocols::MemberRole& role) {
    return role.isAgent ? role : app_protocols::MemberRole();
}

std::vector<std::string> metadataTexts(const std::vector<NodeMetadata>& nodes,
                                       const TextStyle& style) {
    std::vector<app_protocols::Tags> tags;
    std::ranges::transform(nodes, std::back_inserter(tags), [&style](const NodeMetadata& node) {
        return collectTags(node, style.schema);
    });
    app_protocols::Tags shared =
        style.width > 0 && !tags.empty() ? tags.front() : app_protocols::Tags();
    for (const app_protocols::Tags& own : tags) {
        std::erase_if(shared, [&own](const auto& tag) {
            return !own.contains(tag.first) || own.at(tag.first) != tag.second;
        });
    }
    std::vector<std::string> texts;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        if (nodes[i].isAgent && !style.isVerbose) {
            texts.emplace_back();
        } else if (tags[i].empty()) {
            texts.push_back(
                app_protocols::previewMeta(nodes[i].meta, kMaxMetadataChars, style.schema)
                    .english());
        } else {
            texts.push_back(tagsText(tags[i], shared));
        }
    }
    return texts;
}

std::string namesText(const std::vector<std::string>& names, std::size_t limit) {
    std::string text;
    for (std::size_t i = 0; i < names.size() && i < limit; ++i) {
        if (i > 0) {
            text += ", ";
        }
        text += printableName(names[i]);
    }
    if (names.size() > limit) {
        text += " and " + std::to_string(names.size() - limit) + " more";
    }
    return text;
}

std::string viewText(const poller::MemberView& view, const TextStyle& style) {
    std::string text = observerName(view) + " at " + view.address.toString() + " lists " +
                       pluralize(view.rows.size(), "node") + " (" +
                       pluralize(view.wireBytes, "byte") + (view.encrypted ? ", encrypted" : "") +
                       (view.compressed ? ", compressed" : "") +
                       (view.tcpOnly ? ", over TCP only" : "") + ")\n";
    if (view.partial) {
        text += "Incomplete response: " + printable(view.reason) + "\n";
    }
    const diagnosis::Product& product = diagnosis::knownProducts().findProduct(view.state);
    std::vector<TableRow> rows{
        {"NODE", "ADDRESS", "STATE", "TYPE", "VERSION", "DC", "INCARNATION", "TAGS"}};
    std::vector<poller::ViewRow> sorted(view.rows.begin(), view.rows.end());
    std::ranges::sort(sorted, [](const poller::ViewRow& a, const poller::ViewRow& b) {
        return base::compareNatural(a.name(), b.name()) < 0;
    });
    std::vector<NodeMetadata> metadata;
    for (const poller::ViewRow& row : sorted) {
        const app_protocols::MemberRole role =
            agentRole(diagnosis::knownProducts().describeMember(row.identity->meta()));
        rows.push_back({printableName(row.name()), row.identity->address().toString(),
                        TableCell(wire::stateName(row.state), stateColor(row.state)),
                        printable(role.role), printable(role.version), printable(role.datacenter),
                        std::to_string(row.incarnation)});
        metadata.push_back(
            {row.identity->meta(), product.decodeTags(row.identity->meta()), role.isAgent});
    }
    const std::vector<std::string> tags = metadataTexts(metadata, style);
    for (std::size_t i = 0; i < tags.size(); ++i) {
        rows[i + 1].emplace_back(tags[i]);
    }
    return text + formatTable(rows, style, {"TAGS", "INCARNATION", "VERSION", "DC", "TYPE"});
}

std::string diagnosisText(const diagnosis::EndpointDiagnosis& finding, const TextStyle& style) {
    std::string text = printable(finding.text.english()) + "\n";
    for (const std::string& line : base::english(finding.evidence)) {
        text += indentLines(line);
    }
    if (!finding.bytes.empty() && style.isVerbose) {
        text += "    Received bytes: " + base::toHex(finding.bytes) + "\n";
    }
    text += candidatesText(finding.candidates, style);
    text += "    -> " + printable(finding.advice.english()) + "\n";
    return finding.joinAdvice.empty() ? text
                                      : text + "    Join: " + finding.joinAdvice.english() + "\n";
}

std::string trafficText(const events::PollerMetrics& cost) {
    return pluralize(cost.fetches, "poll") + ", " + pluralize(cost.pings, "ping") + ", " +
           pluralize(cost.indirectProbes, "indirect probe") + "; " +
           pluralize(cost.gossip, "gossip retransmission") + " consumed; " +
           pluralize(cost.bytesSent, "byte") + " sent, " + std::to_string(cost.bytesReceived) +
           " received";
}

}  // namespace swimscope::cli
