#include "engine/monitor/diagnosis/rules/application/agent_join.h"

#include <algorithm>

#include "engine/common/base/seed.h"

namespace swimscope::diagnosis {

namespace {

/// What the polls have found at a join address. If it has several IP addresses, the highest counts.
enum class JoinResult : std::uint8_t { NoPeer, Unknown, Peer };

JoinResult findJoinResult(const RuleContext& context, const base::Endpoint& address) {
    const std::string_view name = context.store.names.lastResponderName(address);
    const bool isAgent = name == context.store.agent.node.text();
    const auto hasFailed = [&address](const ReachabilityTracker::Entry& entry) {
        return entry.second.isFetchFailing() && entry.second.address() == address;
    };
    if (isAgent || std::ranges::any_of(context.snapshot.reachability().all(), hasFailed)) {
        return JoinResult::NoPeer;
    }
    return context.snapshot.findResponder(name) ? JoinResult::Peer : JoinResult::Unknown;
}

JoinResult findJoinResult(const RuleContext& context, const std::string& text) {
    if (const auto seed = base::parseSeed(text, /*defaultPort=*/0); seed && seed->ip) {
        return findJoinResult(context, base::Endpoint{*seed->ip, seed->port});
    }
    const SeedTracker::Seeds& seeds = context.store.seeds.all();
    const auto found = seeds.find(text.substr(text.find('/') + 1));
    if (found == seeds.end()) {
        return JoinResult::Unknown;
    }
    JoinResult result = JoinResult::NoPeer;
    if (!found->second.failure) {
        for (const base::Endpoint& address : found->second.addresses) {
            result = std::max(result, findJoinResult(context, address));
        }
    }
    return result;
}

}  // namespace

void describeAgentJoin(const RuleContext& context, const base::Endpoint& peer,
                       FindingBuilder& finding) {
    const ConfiguredAgent& config = context.store.agent.config;
    const std::string& agent = context.store.agent.node.text();
    std::vector<std::string> responding;
    bool isUndecided = config.hasUnknownJoinAddresses;
    for (const std::string& address : config.joinAddresses) {
        const JoinResult result = findJoinResult(context, address);
        if (result == JoinResult::Peer) {
            responding.push_back(address);
        } else if (result == JoinResult::Unknown) {
            isUndecided = true;
        }
    }
    if (!responding.empty()) {
        finding.advice(
            phrase("Check the log of {0} for the reason why its join fails. Of its join "
                   "addresses, Swimscope reaches a peer at {1}.",
                   agent, formatList(responding)));
    } else if (isUndecided) {
        finding.advice(
            phrase("Check the join addresses of {0}, and its log for the reason why its "
                   "join fails.",
                   agent));
    } else if (config.joinAddresses.empty()) {
        finding.advice(
            phrase("Check the command line of {0}, because its configuration has no "
                   "join address. If neither has one, add {1}.",
                   agent, peer.toString()));
    } else {
        finding.advice(
            phrase("Check the join addresses of {0}, because Swimscope reaches no peer "
                   "at {1}. A node responds at {2}.",
                   agent, formatList(config.joinAddresses), peer.toString()));
    }
}

}  // namespace swimscope::diagnosis
