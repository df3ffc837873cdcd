#include "engine/monitor/poller/doctor/version_ranges.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <utility>

namespace swimscope::poller {

namespace {

constexpr std::size_t kVersions = 6;
/// Offsets of a protocol's minimum, maximum and current version in the version bytes (protocol.md
/// 1.2).
struct VersionOffsets {
    std::size_t min;
    std::size_t max;
    std::size_t cur;
    /// Message template. The arguments are the node's current version, its supported range and the
    /// peers' range.
    base::Template<3> mismatchText;
};
constexpr VersionOffsets kVersionLayouts[] = {
    {0, 1, 2,
     base::Template<3>(
         "uses protocol version {0} and supports {1}, but the other nodes support {2}")},
    {3, 4, 5,
     base::Template<3>(
         "uses delegate protocol version {0} and supports {1}, but the other nodes support {2}")}};

using Vsn = std::array<std::uint8_t, kVersions>;

/// Nodes with identical version bytes. Only groups with an alive node constrain the supported
/// range.
struct VersionGroup {
    Vsn vsn{};
    bool setsRange = false;
    std::vector<const ViewRow*> rows;
};

struct Range {
    unsigned min = 0;
    unsigned max = 255;
    bool contains(unsigned version) const { return min <= version && version <= max; }
};

std::vector<VersionGroup> groupByVersion(std::span<const ViewRow> rows) {
    std::map<Vsn, VersionGroup> found;
    for (const ViewRow& row : rows) {
        const base::BytesView bytes = row.identity->versionBytes();
        Vsn vsn{};
        if (bytes.size() >= kVersions) {
            std::copy_n(bytes.begin(), kVersions, vsn.begin());
        }
        VersionGroup& group = found[vsn];
        group.vsn = vsn;
        if (row.state == wire::NodeState::Alive && bytes.size() + 1 >= kVersions) {
            group.setsRange = true;
        }
        group.rows.push_back(&row);
    }
    std::vector<VersionGroup> groups;
    groups.reserve(found.size());
    for (auto& [vsn, group] : found) {
        groups.push_back(std::move(group));
    }
    std::stable_sort(
        groups.begin(), groups.end(),
        [](const VersionGroup& a, const VersionGroup& b) { return a.rows.size() < b.rows.size(); });
    return groups;
}

Range commonRange(const std::vector<VersionGroup>& groups, const VersionOffsets& layout,
                  const VersionGroup* excluded) {
    Range range;
    for (const VersionGroup& group : groups) {
        if (group.setsRange && &group != excluded) {
            range.min = std::max<unsigned>(range.min, group.vsn[layout.min]);
            range.max = std::min<unsigned>(range.max, group.vsn[layout.max]);
        }
    }
    return range;
}

bool areCompatible(const std::vector<VersionGroup>& groups, const VersionGroup* excluded) {
    return std::all_of(
        std::begin(kVersionLayouts), std::end(kVersionLayouts), [&](const VersionOffsets& layout) {
            const Range range = commonRange(groups, layout, excluded);
            return std::all_of(groups.begin(), groups.end(), [&](const VersionGroup& group) {
                return &group == excluded || range.contains(group.vsn[layout.cur]);
            });
        });
}

base::Phrase formatRange(unsigned min, unsigned max) {
    return min == max ? base::phrase("{0}", min) : base::phrase("{0} to {1}", min, max);
}

base::Phrase describe(const std::vector<VersionGroup>& groups, const VersionGroup& outlier) {
    if (std::all_of(outlier.vsn.begin(), outlier.vsn.end(), [](auto byte) { return byte == 0; })) {
        return base::phrase("advertises no protocol version");
    }
    for (const VersionOffsets& layout : kVersionLayouts) {
        const Range peerRange = commonRange(groups, layout, &outlier);
        const Range nodeRange{outlier.vsn[layout.min], outlier.vsn[layout.max]};
        const unsigned current = outlier.vsn[layout.cur];
        const bool narrows =
            outlier.setsRange && (nodeRange.min > peerRange.min || nodeRange.max < peerRange.max);
        if (!peerRange.contains(current) || narrows) {
            return base::phrase(layout.mismatchText, current,
                                formatRange(nodeRange.min, nodeRange.max),
                                formatRange(peerRange.min, peerRange.max));
        }
    }
    return base::phrase("is incompatible with the other nodes");
}

}  // namespace

std::optional<VersionConflict> findVersionConflict(std::span<const ViewRow> rows) {
    const std::vector<VersionGroup> groups = groupByVersion(rows);
    if (areCompatible(groups, nullptr)) {
        return std::nullopt;
    }
    VersionConflict conflict;
    const auto outlier = std::find_if(groups.begin(), groups.end(), [&](const VersionGroup& group) {
        return areCompatible(groups, &group);
    });
    if (outlier == groups.end()) {
        conflict.description = base::phrase("several nodes have mutually incompatible versions");
        return conflict;
    }
    conflict.description = describe(groups, *outlier);
    conflict.incompatibleCount = outlier->rows.size();
    for (std::size_t i = 0; i < std::min(kMaxIncompatibleNodes, outlier->rows.size()); ++i) {
        conflict.incompatibleNodes.emplace_back(outlier->rows[i]->name());
    }
    return conflict;
}

std::optional<base::Phrase> findJoinVersionConflict(std::span<const ViewRow> rows,
                                                    const base::Bytes& versions) {
    if (!areCompatible(groupByVersion(rows), nullptr)) {
        return std::nullopt;
    }
    std::vector<ViewRow> all(rows.begin(), rows.end());
    all.push_back({wire::Identity::create({}, {}, {}, versions), 0, wire::NodeState::Alive});
    const std::vector<VersionGroup> groups = groupByVersion(all);
    if (areCompatible(groups, nullptr)) {
        return std::nullopt;
    }
    const auto newcomer =
        std::find_if(groups.begin(), groups.end(), [&all](const VersionGroup& group) {
            return std::find(group.rows.begin(), group.rows.end(), &all.back()) != group.rows.end();
        });
    return describe(groups, *newcomer);
}

bool supportsReverseProbes(std::span<const ViewRow> rows) {
    return std::ranges::any_of(rows, [](const ViewRow& row) {
        return wire::isLiveState(row.state) && !row.identity->versions().ignoresPorts();
    });
}

}  // namespace swimscope::poller
