#include "engine/monitor/diagnosis/state/agent_tracker.h"

#include <algorithm>

#include "engine/monitor/diagnosis/status/formatting.h"

namespace swimscope::diagnosis {

namespace {

Check makeAgentCheck(Check::State state, Phrase text) {
    return {Check::Kind::Agent, state, std::move(text)};
}

/// Compares the agent's entry in its own member list with those of the other responding nodes.
Check checkAgentEntries(const ViewMatrix& matrix, std::size_t member, const poller::ViewRow& own) {
    const base::Endpoint& address = own.identity->address();
    const std::string name(own.identity->name());
    std::size_t others = 0;
    std::size_t listing = 0;
    std::optional<base::Endpoint> otherAddress;
    for (std::size_t observer = 0; observer < matrix.observers().size(); ++observer) {
        if (!matrix.isResponding(observer) || observer == matrix.selfColumn(member)) {
            continue;
        }
        ++others;
        const poller::ViewRow* row = matrix.row(member, observer);
        if (row && !row->identity->address().isSameAddress(address)) {
            otherAddress = row->identity->address();
        } else if (row && row->state == wire::NodeState::Alive) {
            ++listing;
        }
    }
    if (otherAddress && listing == 0) {
        return makeAgentCheck(Check::State::Failed,
                              phrase("Agent: {0} advertises {1}, but its peers list it at {2}",
                                     name, address.toString(), otherAddress->toString()));
    }
    if (others == 0) {
        return makeAgentCheck(
            Check::State::Checked,
            phrase("Agent: {0} at {1} is the only node that responds", name, address.toString()));
    }
    return makeAgentCheck(2 * listing > others ? Check::State::Checked : Check::State::Failed,
                          phrase("Agent: {0} at {1} is alive in {2} of {3} other member lists",
                                 name, address.toString(), listing, others));
}

}  // namespace

void AgentTracker::handleView(const poller::MemberView& view) {
    if (config.location != ConfiguredAgent::Location::Known) {
        return;
    }
    if (view.address.isSameAddress(config.address)) {
        node = ObserverKey(view);
    }
    // An agent that was first polled on loopback is then polled at its advertised address.
    if (node == ObserverKey(view)) {
        failure.reset();
    }
}

void AgentTracker::handleFetchFailure(const poller::FetchFailed& failed) {
    if (config.location == ConfiguredAgent::Location::Known &&
        failed.address.isSameAddress(config.address)) {
        failure = failed;
    }
}

bool AgentTracker::isAgentAddress(const base::Endpoint& address,
                                  const ReachabilityTracker& reach) const {
    if (config.location != ConfiguredAgent::Location::Known) {
        return false;
    }
    if (address.isSameAddress(config.address)) {
        return true;
    }
    const bool isOtherLocalAddress = !address.ip.isLoopback() && reach.isOnThisHost(address);
    return config.address.ip.isLoopback() && isOtherLocalAddress &&
           address.port == config.address.port;
}

bool AgentTracker::isJoinAddress(std::string_view seed) const {
    return std::ranges::any_of(config.joinAddresses, [seed](std::string_view address) {
        // The polls omit the "NAME/" of a seed.
        return address.substr(address.find('/') + 1) == seed;
    });
}

std::optional<Check> AgentTracker::check(const ViewMatrix& matrix) const {
    using State = Check::State;
    switch (config.location) {
        case ConfiguredAgent::Location::None:
            return std::nullopt;
        case ConfiguredAgent::Location::Unknown:
            return makeAgentCheck(State::NotChecked,
                                  phrase("Agent not checked: its gossip address is unknown"));
        case ConfiguredAgent::Location::NotGossiping:
            return makeAgentCheck(State::NotChecked,
                                  phrase("Agent not checked: it does not gossip"));
        case ConfiguredAgent::Location::Known:
            break;
    }
    const std::string address = config.address.toString();
    if (isRefused()) {
        return makeAgentCheck(State::Failed, phrase("Agent: nothing listens at {0}", address));
    }
    if (failure) {
        return makeAgentCheck(State::NotChecked,
                              phrase("Agent not checked: no member list from {0}", address));
    }
    if (node.text().empty()) {
        return makeAgentCheck(State::Pending, phrase("Agent: waiting for {0}", address));
    }
    const auto member = matrix.findMember(node.text());
    const auto column = member ? matrix.selfColumn(*member) : std::nullopt;
    const poller::ViewRow* own = column ? matrix.row(*member, *column) : nullptr;
    if (!own) {
        return makeAgentCheck(
            State::NotChecked,
            phrase("Agent not checked: the node at {0} is not in its own member list", address));
    }
    // Nomad appends its region to the name, and dskit a random suffix.
    if (!node.text().starts_with(config.name)) {
        return makeAgentCheck(State::NotChecked,
                              phrase("Agent not checked: {0} responds at {1} instead of {2}",
                                     node.text(), address, config.name));
    }
    return checkAgentEntries(matrix, *member, *own);
}

}  // namespace swimscope::diagnosis
