#include "engine/monitor/poller/fetch/name_search.h"

#include <algorithm>
#include <vector>

#include "engine/monitor/poller/fetch/tcp_request.h"
#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

/// Returns the names that the sender of `view` may have, most likely first:
///
/// 1. `first`, the node that responded previously.
/// 2. The alive and left nodes at the polled address. A node never lists itself as suspect.
/// 3. The other alive nodes or, if there is no other candidate, the other left nodes. Names up to
///    `after` are omitted, because earlier rounds have tried them.
std::vector<std::string> candidateNames(const MemberView& view, const std::string& first,
                                        const std::string& after) {
    std::vector<std::string> atAddress;
    std::vector<std::string> remaining;
    for (const wire::NodeState state : {wire::NodeState::Alive, wire::NodeState::Left}) {
        const bool hasCandidates = !atAddress.empty() || !remaining.empty() || !first.empty();
        const bool includesOtherAddresses = state == wire::NodeState::Alive || !hasCandidates;
        for (const ViewRow& row : view.rows) {
            if (row.state != state || row.name() == first || row.name().empty()) {
                continue;
            }
            if (row.identity->address().isSameAddress(view.address)) {
                atAddress.emplace_back(row.name());
            } else if (includesOtherAddresses && remaining.size() < kMaxNameGuesses &&
                       row.name() > after) {
                remaining.emplace_back(row.name());
            }
        }
    }
    if (!first.empty()) {
        atAddress.insert(atAddress.begin(), first);
    }
    atAddress.insert(atAddress.end(), remaining.begin(), remaining.end());
    atAddress.resize(std::min(atAddress.size(), kMaxNameGuesses));
    atAddress.shrink_to_fit();
    return atAddress;
}

/// Returns the only live node that `view` lists at the polled address, or an empty string if there
/// are none or several.
std::string_view soleNameAtAddress(const MemberView& view) {
    const ViewRow* sole = nullptr;
    for (const ViewRow& row : view.rows) {
        if (!isLiveState(row.state) || !row.identity->address().isSameAddress(view.address)) {
            continue;
        }
        if (sole != nullptr) {
            return {};
        }
        sole = &row;
    }
    return sole == nullptr ? std::string_view() : sole->name();
}

/// Sends the pings of one search.
struct NamePinger {
    /// A node with another name closes the connection, so a timeout suggests packet loss instead.
    /// The first such ping of a search is retried.
    io::Task<TcpPingResult> ping(const std::string& name) {
        lastName = name;
        while (true) {
            TcpRequest request(context, address, name, context.options.pingTimeout);
            const TcpPingResult result = co_await request.ping();
            if (result.ignoresNames) {
                ignoresNames = true;
            }
            const bool isLost =
                result.hasTimedOut ||
                (result.dialError && result.dialError->kind == io::Failure::TimedOut);
            if (!isLost || hasRetried || context.now() >= deadline) {
                co_return result;
            }
            hasRetried = true;
        }
    }

    PollerContext& context;
    base::Endpoint address;
    base::Instant deadline;
    std::string lastName = {};
    bool hasRetried = false;
    bool ignoresNames = false;
};

}  // namespace

io::Task<std::optional<base::Duration>> identifySender(PollerContext& context, MemberView& view,
                                                       ResponderHistory& responder,
                                                       const std::string& nameBeforeFetch) {
    std::string before = responder.isStable() ? responder.name : nameBeforeFetch;
    std::vector<std::string> candidates;
    if (responder.triedRowCount == view.rows.size()) {
        candidates = candidateNames(view, before, responder.triedUpTo);
    }
    if (candidates.empty()) {
        // Start from the first name. If earlier rounds tried every name, the node may have changed.
        candidates = candidateNames(view, before, {});
    }

    NamePinger pinger{context, view.address, context.now() + context.options.streamTimeout};
    std::string after;
    std::optional<base::Duration> rtt;
    for (const std::string& name : candidates) {
        const TcpPingResult result = co_await pinger.ping(name);
        if (result.rtt) {
            after = name;
            rtt = result.rtt;
            break;
        }
        if (result.dialError || context.now() >= pinger.deadline) {
            break;
        }
    }
    // A name from an earlier round counts only if it is acked again.
    if (responder.isStable() && before != after) {
        before.clear();
    }

    const bool isWeakMatch =
        before == after && !responder.isStable() && soleNameAtAddress(view) != after;
    if (!after.empty() && (before.empty() || isWeakMatch)) {
        before = after;
        const TcpPingResult repeated = co_await pinger.ping(after);
        if (!repeated.rtt) {
            after.clear();
        }
    }

    view.nameBefore = before;
    view.nameAfter = after;
    if (pinger.ignoresNames) {
        view.observer = soleNameAtAddress(view);
    } else if (before == after) {
        view.observer = after;
    }
    responder.update(view, pinger.lastName);
    // Behind a load balancer the pings reach other nodes, but a node without peers lists only
    // itself.
    if (view.observer.empty() && !view.partial && view.rows.size() == 1) {
        view.observer = view.rows[0].name();
    }
    co_return rtt;
}

}  // namespace swimscope::poller
