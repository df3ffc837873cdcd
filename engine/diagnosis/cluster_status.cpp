#include "engine/diagnosis/cluster_status.h"

#include <algorithm>

namespace swimscope::diagnosis {

namespace {

/// In the order of MemberState.
constexpr std::array kCountFields{&VerdictCounts::alive,    &VerdictCounts::suspect,
                                  &VerdictCounts::dead,     &VerdictCounts::left,
                                  &VerdictCounts::disputed, &VerdictCounts::unknown};

}  // namespace

void VerdictCounts::add(const NodeVerdict& nodeVerdict) {
    ++(this->*kCountFields[static_cast<std::size_t>(nodeVerdict.state())]);
}

std::size_t VerdictCounts::of(MemberState state) const {
    return this->*kCountFields[static_cast<std::size_t>(state)];
}

const char* healthName(Health health) {
    switch (health) {
        case Health::Critical:
            return "critical";
        case Health::Warning:
            return "warning";
        case Health::Converging:
            return "converging";
        case Health::Incomplete:
            return "incomplete";
        case Health::Alone:
            return "alone";
        case Health::Healthy:
            break;
    }
    return "healthy";
}

Change makeJoinChange(const wire::Identity& newcomer, base::Instant at) {
    return {Change::Kind::Joined, at, std::string(newcomer.name()), Severity::Info,
            base::phrase("{0} joined ({1})", newcomer.name(), newcomer.address().toString())};
}

const char* changeName(Change::Kind kind) {
    switch (kind) {
        case Change::Kind::Joined:
            return "joined";
        case Change::Kind::Suspected:
            return "suspected";
        case Change::Kind::Died:
            return "died";
        case Change::Kind::Returned:
            return "recovered";
        case Change::Kind::Left:
            return "left";
        case Change::Kind::Disputed:
            return "disputed";
        case Change::Kind::Replaced:
            return "replaced";
        case Change::Kind::TagsChanged:
            return "tags-changed";
        case Change::Kind::Moved:
            return "moved";
        case Change::Kind::Restarted:
            return "restarted";
        case Change::Kind::ConnectionLost:
            return "connection-lost";
        case Change::Kind::ConnectionRestored:
            break;
    }
    return "connection-restored";
}

const MemberStatus* ClusterStatus::find(std::string_view name) const {
    std::size_t low = 0;
    for (std::size_t high = members.size(); low < high;) {
        const std::size_t middle = low + (high - low) / 2;
        if (members[middle].name() < name) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < members.size() && members[low].name() == name ? &members[low] : nullptr;
}

bool ClusterStatus::hasUndecidedCause() const {
    return std::ranges::any_of(findings,
                               [](const Finding& finding) { return !finding.candidates.empty(); });
}

std::vector<poller::MemberViewRef> ClusterStatus::applicationViews() const {
    std::vector<poller::MemberViewRef> views;
    for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
        const MemberStatus* member = find(matrix.observers()[i]);
        if (matrix.isResponding(i) && !(member && member->isSwimscopeNode())) {
            views.push_back(matrix.view(i));
        }
    }
    return views;
}

bool ClusterStatus::hasPendingCheck() const {
    return std::ranges::find(checks, Check::State::Pending, &Check::state) != checks.end();
}

ClusterStatusRef markOutdated(const ClusterStatus& status, base::Phrase reason) {
    auto outdated = std::make_shared<ClusterStatus>(status);
    outdated->isPaused = true;
    // Otherwise, the last known node states would be displayed as current.
    outdated->connectionLostSince = status.connectionLostSince.value_or(status.at);
    outdated->headline = {};
    outdated->headline.health = Health::Warning;
    outdated->headline.text = std::move(reason);
    outdated->headline.since = status.at;
    return outdated;
}

}  // namespace swimscope::diagnosis
