#include "engine/diagnosis/rules/checks/version_findings.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

/// Describes one of the two versioned protocols: the memberlist protocol or the delegate protocol.
/// Includes the offset of that protocol's minimum, maximum and current version in the six version
/// bytes.
struct ProtocolDescription {
    const char* name;
    std::size_t offset;
    base::Template<0> none;
    base::Template<2> some;
};
constexpr ProtocolDescription kKinds[] = {
    {"protocol", 0, base::Template<0>("No protocol version is supported by all nodes"),
     base::Template<2>("Only protocol versions {0} to {1} are supported by all nodes")},
    {"delegate protocol", 3,
     base::Template<0>("No delegate protocol version is supported by all nodes"),
     base::Template<2>("Only delegate protocol versions {0} to {1} are supported by all nodes")}};

struct NodeVersions {
    std::string_view name;
    /// Min, max and current for each protocol. All zero if the node announces no versions.
    std::array<std::uint8_t, 6> versions{};
    bool complete = false;
    bool alive = false;
};

NodeVersions readVersions(const ClusterSnapshot& snapshot, std::size_t member) {
    const base::BytesView versions = snapshot.status(member).identity()->versionBytes();
    NodeVersions node{snapshot.memberName(member)};
    node.alive = snapshot.verdict(member) == Verdict::Alive;
    node.complete = versions.size() >= 6;
    if (node.complete) {
        std::copy_n(versions.begin(), 6, node.versions.begin());
    }
    return node;
}

struct Range {
    std::uint8_t lowest = 0;
    std::uint8_t highest = 255;
};

Range commonRange(const std::vector<NodeVersions>& all, const ProtocolDescription& kind) {
    Range range;
    for (const NodeVersions& node : all) {
        if (node.alive && node.complete) {
            range.lowest = std::max(range.lowest, node.versions[kind.offset]);
            range.highest = std::min(range.highest, node.versions[kind.offset + 1]);
        }
    }
    return range;
}

Phrase formatVersionRange(const NodeVersions& node, const ProtocolDescription& kind) {
    if (!node.complete) {
        return phrase("{0} advertises no versions, which counts as version 0", node.name);
    }
    return phrase("{0} uses version {1} and supports {2} to {3}", node.name,
                  node.versions[kind.offset + 2], node.versions[kind.offset],
                  node.versions[kind.offset + 1]);
}

bool contains(const Range& range, std::uint8_t version) {
    return range.lowest <= version && version <= range.highest;
}

/// Returns true if every node's current version is in the range that all nodes accept.
bool areCompatible(const std::vector<NodeVersions>& all, const ProtocolDescription& kind) {
    const Range range = commonRange(all, kind);
    return std::all_of(all.begin(), all.end(), [&](const NodeVersions& node) {
        return contains(range, node.versions[kind.offset + 2]);
    });
}

/// The nodes whose version is outside the common range, and the nodes that set the violated bounds.
struct Conflict {
    std::vector<const NodeVersions*> outside;
    std::vector<const NodeVersions*> narrowing;
};

/// Returns the nodes outside the most common range. Used if the ranges have no overlap.
std::vector<const NodeVersions*> findOutliers(const std::vector<NodeVersions>& all,
                                              const ProtocolDescription& kind) {
    const auto rangeOf = [&kind](const NodeVersions& node) {
        return Range{node.versions[kind.offset], node.versions[kind.offset + 1]};
    };
    std::map<std::pair<std::uint8_t, std::uint8_t>, std::size_t> counts;
    Range typical;
    std::size_t maxCount = 0;
    for (const NodeVersions& node : all) {
        const Range range = rangeOf(node);
        const std::size_t count = ++counts[{range.lowest, range.highest}];
        if (node.alive && node.complete && count > maxCount) {
            maxCount = count;
            typical = range;
        }
    }
    std::vector<const NodeVersions*> outliers;
    for (const NodeVersions& node : all) {
        if (!contains(typical, node.versions[kind.offset + 2])) {
            outliers.push_back(&node);
        }
    }
    return outliers;
}

Conflict findConflict(const std::vector<NodeVersions>& all, const ProtocolDescription& kind,
                      const Range& range) {
    Conflict conflict;
    if (range.lowest > range.highest) {
        conflict.outside = findOutliers(all, kind);
    }
    if (!conflict.outside.empty()) {
        return conflict;
    }
    bool below = false;
    bool above = false;
    for (const NodeVersions& node : all) {
        const std::uint8_t current = node.versions[kind.offset + 2];
        if (!contains(range, current)) {
            conflict.outside.push_back(&node);
            below = below || current < range.lowest;
            above = above || current > range.highest;
        }
    }
    for (const NodeVersions& node : all) {
        if (node.alive && node.complete &&
            ((below && node.versions[kind.offset] == range.lowest) ||
             (above && node.versions[kind.offset + 1] == range.highest))) {
            conflict.narrowing.push_back(&node);
        }
    }
    return conflict;
}

/// Returns the nodes that cause a version conflict. Also adds a finding for them, unless they are
/// the same nodes as in `alreadyReported`.
std::vector<std::string> reportConflict(const std::vector<NodeVersions>& all,
                                        const ProtocolDescription& kind,
                                        const std::vector<std::string>& alreadyReported,
                                        std::vector<Finding>& out) {
    const Range range = commonRange(all, kind);
    const auto [incompatible, narrowing] = findConflict(all, kind, range);
    if (incompatible.empty()) {
        return {};
    }
    // Blame the smaller group: the nodes outside the range, or the nodes that narrow it.
    const bool narrowed = !narrowing.empty() && narrowing.size() < incompatible.size();
    const auto& culprits = narrowed ? narrowing : incompatible;
    std::vector<std::string> names;
    for (const NodeVersions* node : culprits) {
        names.emplace_back(node->name);
    }
    if (names == alreadyReported) {
        return names;
    }
    Phrase bounds = range.lowest > range.highest ? phrase(kind.none)
                                                 : phrase(kind.some, range.lowest, range.highest);
    FindingBuilder finding(CauseCode::VersionDiffers, Severity::Critical, kind.name);
    finding
        .text(phrase("Push/pull rejected: incompatible protocol version on {0}", formatList(names)))
        .evidence(std::move(bounds));
    for (const NodeVersions* node : culprits) {
        Phrase line = formatVersionRange(*node, kind);
        finding.evidence(
            node->alive ? line
                        : phrase("{0} (not alive, but still included in the version check)", line));
    }
    for (const NodeVersions* node : narrowed ? incompatible : narrowing) {
        finding.evidence(formatVersionRange(*node, kind));
    }
    finding
        .advice(phrase("Upgrade or reconfigure {0}. An incompatible dead node blocks push/pull "
                       "until it is reaped.",
                       formatList(names)))
        .nodes(names);
    out.push_back(finding.build());
    return names;
}

}  // namespace

VersionGroups groupByVersions(const ClusterSnapshot& snapshot) {
    VersionGroups groups;
    std::map<std::string_view, std::size_t> indexes;
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        if (status.wasEverListed() && !status.isSwimscopeNode()) {
            const std::string_view versions = base::asText(status.identity()->versionBytes());
            const std::size_t group = indexes.try_emplace(versions, groups.size()).first->second;
            groups.resize(indexes.size());
            groups[group].push_back(member);
        }
    }
    return groups;
}

void detectVersionConflicts(const ClusterSnapshot& snapshot, std::vector<Finding>& out) {
    // Nodes with identical version bytes are interchangeable, so check just one node of each kind
    // first. That node is an alive one if possible, because only alive nodes restrict the accepted
    // version range.
    std::vector<NodeVersions> kinds;
    for (const std::size_t member : snapshot.memberIndex().versionSamples) {
        kinds.push_back(readVersions(snapshot, member));
    }
    if (std::all_of(
            std::begin(kKinds), std::end(kKinds),
            [&kinds](const ProtocolDescription& kind) { return areCompatible(kinds, kind); })) {
        return;
    }
    std::vector<std::size_t> members;
    for (const auto& group : groupByVersions(snapshot)) {
        members.insert(members.end(), group.begin(), group.end());
    }
    std::sort(members.begin(), members.end());
    std::vector<NodeVersions> all;
    for (const std::size_t member : members) {
        all.push_back(readVersions(snapshot, member));
    }
    std::vector<std::string> alreadyReported;
    for (const ProtocolDescription& kind : kKinds) {
        alreadyReported = reportConflict(all, kind, alreadyReported, out);
    }
}

}  // namespace swimscope::diagnosis
