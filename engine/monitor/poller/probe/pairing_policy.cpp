#include "engine/monitor/poller/probe/pairing_policy.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/poller/activity.h"

namespace swimscope::poller {

namespace {

constexpr base::Duration kMinPairingPollInterval = std::chrono::seconds(2);
/// The requested polls use at most the rate limit divided by this number.
constexpr int kPairingRateDivisor = 4;

/// A peer can still list a node as alive for this long after its leave message. This is the default
/// BroadcastTimeout of Serf, which bounds the spread of a leave.
constexpr base::Duration kLeaveSpreadTime = std::chrono::seconds(5);

enum class Listing : std::uint8_t { Live, Undecided, Gone };

Listing findListing(const MemberView& view, const LinkNode& node, std::uint16_t defaultPort) {
    const ViewRow* row = view.find(node.name);
    if (row == nullptr) {
        return view.partial ? Listing::Undecided : Listing::Gone;
    }
    base::Endpoint address = row->identity->address();
    if (address.port == 0) {
        address.port = defaultPort;
    }
    if (row->state == wire::NodeState::Left || !address.isSameAddress(node.address)) {
        return Listing::Gone;
    }
    return wire::isLiveState(row->state) ? Listing::Live : Listing::Undecided;
}

}  // namespace

PairingPolicy::Decision PairingPolicy::check(base::Instant now, const LinkNode& a,
                                             const LinkNode& b) {
    const auto connectedAt = findConnectionTime(a, b);
    if (!connectedAt || isApart(a) || isApart(b)) {
        return Decision::Refused;
    }
    const bool isTooOld = now - *connectedAt >= kMaxListAge;
    const base::Instant currentAt = *connectedAt - kLeaveSpreadTime;
    if (isTooOld || hasLeftSince(a, currentAt) || hasLeftSince(b, currentAt)) {
        requestPollOfEither(now, a, b);
        return Decision::NeedsPoll;
    }
    return Decision::Allowed;
}

bool PairingPolicy::followsPoll(base::Instant now, const LinkNode& helper,
                                const LinkNode& target) const {
    const MemberViewRef own = m_context.knownMembers.findView(helper.name);
    if (!own || now - own->receivedAt > kMaxRoutineDelay) {
        return false;
    }
    return findListing(*own, target, m_context.options.defaultPort) == Listing::Live &&
           own->find(target.name)->state == wire::NodeState::Alive;
}

void PairingPolicy::requestPoll(base::Instant now, LinkNode node) {
    m_pollRequestedAt = now;
    m_lastPolledName = node.name;
    m_pollRequests.push_back(std::move(node));
}

std::optional<LinkNode> PairingPolicy::takePollRequest() {
    if (m_pollRequests.empty()) {
        return std::nullopt;
    }
    LinkNode node = std::move(m_pollRequests.front());
    m_pollRequests.pop_front();
    return node;
}

void PairingPolicy::handleLeave(base::Instant now, std::string_view name) {
    if (m_context.knownMembers.find(name) == nullptr) {
        return;
    }
    const bool isNew = m_leaves.insert_or_assign(std::string(name), now).second;
    if (isNew) {
        std::erase_if(m_leaves, [now](const auto& leave) {
            return now - leave.second > kMaxListAge + kLeaveSpreadTime;
        });
    }
}

std::optional<base::Instant> PairingPolicy::deadline() const {
    if (m_pollRequests.empty()) {
        return std::nullopt;
    }
    // The request can arise in Poller::expire(), after which no deadline may be due.
    return m_pollRequestedAt + std::chrono::milliseconds(1);
}

std::optional<base::Instant> PairingPolicy::findConnectionTime(const LinkNode& a,
                                                               const LinkNode& b) const {
    base::Instant decidedAt = base::Instant::min();
    bool isConnected = false;
    m_context.knownMembers.forEachView([&](const MemberView& view) {
        if (view.requestedAt < decidedAt || view.address == m_context.localNode.address) {
            return;
        }
        const Listing first = findListing(view, a, m_context.options.defaultPort);
        const Listing second = findListing(view, b, m_context.options.defaultPort);
        const bool hasLiveNode = first == Listing::Live || second == Listing::Live;
        const bool isUndecided = first == Listing::Undecided || second == Listing::Undecided;
        if (hasLiveNode && !isUndecided) {
            decidedAt = view.requestedAt;
            isConnected = first == second;
        }
    });
    return isConnected ? std::optional(decidedAt) : std::nullopt;
}

bool PairingPolicy::isApart(const LinkNode& node) const {
    if (m_context.boundary.isOutside(node.address)) {
        return true;
    }
    const MemberViewRef own = m_context.knownMembers.findView(node.name);
    return own && !own->partial && own->rows.size() < 2;
}

bool PairingPolicy::hasLeftSince(const LinkNode& node, base::Instant time) const {
    const auto leave = m_leaves.find(node.name);
    return leave != m_leaves.end() && leave->second >= time;
}

void PairingPolicy::requestPollOfEither(base::Instant now, const LinkNode& a, const LinkNode& b) {
    const base::Duration interval =
        std::max(kMinPairingPollInterval,
                 kPairingRateDivisor * m_context.budget.cost(m_context.bytesPerFetch));
    if (now < m_pollRequestedAt + interval) {
        return;
    }
    // A poll can fail or decide nothing, so consecutive requests go to different nodes.
    const bool isUseless = a.name == m_lastPolledName || a.address == m_context.localNode.address ||
                           hasLeftSince(a, now - kMaxListAge);
    requestPoll(now, isUseless ? b : a);
}

}  // namespace swimscope::poller
