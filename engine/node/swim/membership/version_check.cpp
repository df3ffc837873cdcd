#include "engine/node/swim/membership/version_check.h"

#include <algorithm>
#include <string>

namespace swimscope::swim {

namespace {

struct VersionRange {
    std::uint8_t low = 0;
    std::uint8_t high = 255;

    void narrow(std::uint8_t min, std::uint8_t max) {
        low = std::max(low, min);
        high = std::min(high, max);
    }
    bool contains(std::uint8_t value) const { return low <= value && value <= high; }
};

struct VersionRanges {
    VersionRange protocol;
    VersionRange delegate;
};

void narrow(VersionRanges& ranges, std::span<const wire::PushNodeState> nodes) {
    for (const auto& node : nodes) {
        if (node.state == static_cast<int>(wire::NodeState::Alive) && node.vsn.size() >= 5) {
            ranges.protocol.narrow(node.vsn[0], node.vsn[1]);
            ranges.delegate.narrow(node.vsn[3], node.vsn[4]);
        }
    }
}

void narrow(VersionRanges& ranges, const MemberTable& table) {
    for (const VersionCount& count : table.versionCounts()) {
        if (count.alive > 0) {
            ranges.protocol.narrow(count.versions.pMin, count.versions.pMax);
            ranges.delegate.narrow(count.versions.dMin, count.versions.dMax);
        }
    }
}

base::Status checkNode(std::string_view name, std::uint8_t protocol, std::uint8_t delegate,
                       const VersionRanges& ranges) {
    const bool protocolFits = ranges.protocol.contains(protocol);
    if (protocolFits && ranges.delegate.contains(delegate)) {
        return {};
    }
    if (protocolFits) {
        return base::Error{
            base::phrase("Node '{0}' delegate protocol version ({1}) is incompatible: [{2}, {3}]",
                         name, delegate, ranges.delegate.low, ranges.delegate.high),
            base::ErrorCode::DelegateVersion};
    }
    return base::Error{base::phrase("Node '{0}' protocol version ({1}) is incompatible: [{2}, {3}]",
                                    name, protocol, ranges.protocol.low, ranges.protocol.high),
                       base::ErrorCode::Rejected};
}

/// Returns the name of any member that announces these versions.
std::string_view findNodeWithVersions(const Versions& versions, const MemberTable& table) {
    for (const Slot row : table.probeOrder()) {
        if (table.identity(row).versions() == versions) {
            return table.name(row);
        }
    }
    return {};
}

base::Status checkAllNodes(const MemberTable& table, const VersionRanges& ranges) {
    for (const VersionCount& count : table.versionCounts()) {
        if (!checkNode({}, count.versions.pCur, count.versions.dCur, ranges)) {
            return checkNode(findNodeWithVersions(count.versions, table), count.versions.pCur,
                             count.versions.dCur, ranges);
        }
    }
    return {};
}

base::Status checkAllNodes(std::span<const wire::PushNodeState> nodes,
                           const VersionRanges& ranges) {
    for (const auto& node : nodes) {
        const bool complete = node.vsn.size() >= 6;
        auto status = checkNode(node.name, complete ? node.vsn[2] : std::uint8_t{0},
                                complete ? node.vsn[5] : std::uint8_t{0}, ranges);
        if (!status) {
            return status;
        }
    }
    return {};
}

template <typename Remote>
base::Status checkCompatibility(const Remote& remote, const MemberTable& local) {
    VersionRanges ranges;
    narrow(ranges, remote);
    narrow(ranges, local);
    auto status = checkAllNodes(remote, ranges);
    return status ? checkAllNodes(local, ranges) : status;
}

}  // namespace

base::Status checkVersions(std::span<const wire::PushNodeState> remote, const MemberTable& local) {
    return checkCompatibility(remote, local);
}

base::Status checkVersions(const MemberTable& remote, const MemberTable& local) {
    return checkCompatibility(remote, local);
}

}  // namespace swimscope::swim
