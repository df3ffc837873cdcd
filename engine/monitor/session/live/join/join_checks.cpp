#include "engine/monitor/session/live/join/join_checks.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::session {

namespace {

constexpr int kNameLookupCount = 2;
constexpr base::Duration kNameLookupTimeout = std::chrono::seconds(1);

/// Runs a continuous probe of the poller for the lifetime of the object.
class ScopedProbe {
public:
    ScopedProbe(ClusterMonitor& monitor, poller::SampleGossip start)
        : m_monitor(monitor), m_stop(poller::SampleGossip{-1}) {
        m_monitor.submitInternal(start);
    }
    ScopedProbe(ClusterMonitor& monitor, poller::RunReverseProbes start)
        : m_monitor(monitor), m_stop(poller::RunReverseProbes{base::Duration(-1)}) {
        m_monitor.submitInternal(start);
    }
    ScopedProbe(const ScopedProbe&) = delete;
    ~ScopedProbe() { m_monitor.submitInternal(m_stop); }

private:
    ClusterMonitor& m_monitor;
    const poller::PollerCommand m_stop;
};

/// Sets a flag until the end of the scope, which includes the cancellation of a task.
class ScopedFlag {
public:
    ScopedFlag(bool& flag, bool value) : m_flag(flag) { m_flag = value; }
    ScopedFlag(const ScopedFlag&) = delete;
    ~ScopedFlag() { m_flag = false; }

private:
    bool& m_flag;
};

bool isSwimscopeRow(const poller::ViewRow* row) {
    return row != nullptr && app_protocols::isSwimscope(*row->identity);
}

bool isFromSwimscope(const poller::PingCompleted& ping, const diagnosis::ClusterStatus& status) {
    const diagnosis::MemberStatus* sender = status.find(ping.node);
    return sender != nullptr && sender->runsSwimscope();
}

/// Returns the address of the sender of `view` or of another live node, whichever can answer a
/// lookup. Swimscope nodes answer none.
std::optional<base::Endpoint> findLookupAgent(const poller::MemberView& view) {
    if (!isSwimscopeRow(view.find(view.observer))) {
        return view.address;
    }
    for (const poller::ViewRow& row : view.rows) {
        if (row.state == wire::NodeState::Alive && !isSwimscopeRow(&row)) {
            return row.identity->address();
        }
    }
    return std::nullopt;
}

base::Phrase describeAgentName(const std::string& name, const base::Endpoint& agent) {
    return base::phrase(
        "The name {0} belongs to the agent last seen at {1}. If that agent restarts, it will "
        "lose the name conflict and stop gossiping.",
        name, agent.toString());
}

}  // namespace

void JoinChecks::fetch(const std::vector<std::string>& targets) {
    for (const std::string& target : targets) {
        // Strip the optional "NAME/" prefix.
        const std::string address = target.substr(target.find('/') + 1);
        const auto isSameTarget = [&address](const auto& entry) { return entry.second == address; };
        if (std::ranges::none_of(m_pendingFetches, isSameTarget)) {
            m_pendingFetches[m_monitor.poller().submitInternal(poller::FetchMembers{address})] =
                address;
        }
    }
}

io::Task<> JoinChecks::receiveList(SeedSelector& selector, base::Instant since,
                                   base::Instant deadline) {
    const std::optional<JoinInput> input = co_await m_inbox.receiveAny(deadline);
    const auto* view = input ? std::get_if<poller::MemberViewRef>(&*input) : nullptr;
    if (view && (*view)->requestedAt >= since) {
        const bool isSeed = m_monitor.poller().isAddressOf(selector.seeds(), (*view)->address);
        selector.handleView(*view, isSeed, m_monitor.status());
    }
}

io::Task<> JoinChecks::findSeed(SeedSelector& selector, std::vector<std::string> peers) {
    const base::Instant since = m_inbox.now();
    for (base::Duration timeout = kPreJoinPollTimeout;; timeout = kSeedBackoffMax) {
        // In this order, the round shares the fetches of the seeds.
        fetch(selector.seeds());
        m_monitor.pollNow(m_inbox.now());
        const base::Instant deadline =
            m_inbox.now() + (m_diagnoser.refusal() ? kRefusedSeedBackoff : timeout);
        while (!selector.best() && m_inbox.now() < deadline) {
            co_await receiveList(selector, since, deadline);
        }
        if (selector.best()) {
            break;
        }
        if (selector.isClusterReplaced()) {
            co_return;
        }
        fetch(peers);
        m_diagnoser.diagnose(selector.seeds(),
                             base::phrase("No seed has returned a member list of the cluster"));
    }

    if (!selector.isConfident()) {
        // The network may have returned only after the other nodes were polled.
        fetch(selector.seeds());
        fetch(peers);
    }
    const base::Instant deadline = m_inbox.now() + kBetterSeedTimeout;
    while (!selector.isConfident() && !m_pendingFetches.empty() && m_inbox.now() < deadline) {
        co_await receiveList(selector, since, deadline);
    }
    while (selector.seedClusters().isAwaitingSeeds(m_inbox.now())) {
        co_await receiveList(selector, since, selector.seedClusters().deadline());
    }
}

io::Task<poller::MemberViewRef> JoinChecks::poll(base::Endpoint address) {
    const base::Instant since = m_inbox.now();
    fetch({address.toString()});
    // The rate limit can delay the poll, so there is no fixed timeout.
    while (!m_pendingFetches.empty() || m_inbox.hasInputs()) {
        const std::optional<JoinInput> input = co_await m_inbox.receiveAny(base::Instant::max());
        const auto* view = std::get_if<poller::MemberViewRef>(&*input);
        if (view && (*view)->address == address && (*view)->receivedAt >= since) {
            co_return *view;
        }
        const auto* failure = std::get_if<poller::FetchFailed>(&*input);
        if (failure && failure->address == address) {
            break;
        }
    }
    co_return nullptr;
}

io::Task<bool> JoinChecks::confirmSeed(const SeedSelector& selector, const events::JoinPlan& plan) {
    poller::MemberViewRef seed = selector.best();
    if (seed && m_inbox.now() > seed->receivedAt + kSeedPollValidity) {
        seed = co_await poll(seed->address);
    }
    if (!seed || !selector.confirms(*seed)) {
        co_return false;
    }
    if (plan.hasProgramRisk()) {
        // The minimum interval between two polls must not delay the first check for a crash.
        const base::Instant nextPoll = seed->receivedAt + poller::PollerOptions().minInterval;
        co_await m_inbox.wait(nextPoll - kFirstCrashPollDelay - m_inbox.now());
    }
    co_return true;
}

io::Task<base::Result<std::vector<poller::MemberViewRef>>> JoinChecks::pollSeeds(
    std::vector<std::string> seeds) {
    // Only the results of these fetches count.
    m_pendingFetches.clear();
    fetch(seeds);
    auto pending = m_pendingFetches;
    std::vector<poller::MemberViewRef> views;
    // The list of a fetch directly precedes its result.
    poller::MemberViewRef previous;
    base::Phrase failure;
    base::Instant deadline = m_inbox.now() + kJoinCommandTimeout;
    while (!pending.empty()) {
        const std::optional<JoinInput> input = co_await m_inbox.receiveAny(deadline);
        if (!input) {
            break;
        }
        const auto* view = std::get_if<poller::MemberViewRef>(&*input);
        const auto* failed = std::get_if<poller::FetchFailed>(&*input);
        const auto* result = std::get_if<poller::PollerResult>(&*input);
        if (failed && containsAddress(seeds, failed->address)) {
            failure = base::phrase("{0}: {1}", failed->address.toString(), failed->reason);
        } else if (result && pending.contains(result->id)) {
            pending.erase(result->id);
            if (result->ok && previous) {
                views.push_back(previous);
                deadline = std::min(deadline, m_inbox.now() + kSeedPollValidity);
            } else if (!result->ok && failure.empty()) {
                failure = result->text.phrase();
            }
        }
        previous = view ? *view : nullptr;
    }
    if (failure.empty()) {
        failure = base::phrase("no other node has returned a member list");
    }
    if (views.empty()) {
        co_return base::Error{base::phrase("Cannot join any seed: {0}", failure)};
    }
    co_return views;
}

io::Task<> JoinChecks::awaitAnySeed(std::vector<std::string> seeds) {
    for (;;) {
        const auto polled = co_await pollSeeds(seeds);
        if (polled) {
            co_return;
        }
        m_diagnoser.diagnose(seeds, polled.error().phrase());
        co_await m_inbox.wait(kSeedBackoffMax);
    }
}

io::Task<bool> JoinChecks::isRunningAt(std::string name, base::Endpoint address) {
    fetch({address.toString()});
    const base::Instant deadline = m_inbox.now() + kPreJoinPollTimeout;
    for (;;) {
        const auto view = co_await m_inbox.receive<poller::MemberViewRef>(deadline);
        if (!view) {
            co_return false;
        }
        if (isViewOf(**view, name, address)) {
            co_return true;
        }
    }
}

io::Task<std::optional<base::Phrase>> JoinChecks::checkSerfName(std::string name,
                                                                poller::MemberViewRef view) {
    const poller::DecodedStateRef state = diagnosis::knownProducts().detectState(*view);
    const diagnosis::Product& product = diagnosis::knownProducts().findProduct(state);
    const poller::ViewRow* row = view->find(name);
    if (!product.traits().usesSerfProtocol() || isSwimscopeRow(row)) {
        co_return std::nullopt;
    }
    if (row != nullptr) {
        co_return describeAgentName(name, row->identity->address());
    }

    // Serf lists failed and left members for a day or more, but its state has only their names. A
    // query returns the tags, which show whether the member was an earlier Swimscope node.
    const std::optional<std::uint64_t> clock = product.findLookupClock(*state, name);
    const std::optional<base::Endpoint> agent = findLookupAgent(*view);
    if (!clock || !agent) {
        co_return std::nullopt;
    }
    for (int lookup = 0; lookup < kNameLookupCount; ++lookup) {
        const auto queryId = static_cast<std::uint32_t>(m_environment.drawSeed());
        m_monitor.submitInternal(poller::SendAppQuery{
            *agent,
            app_protocols::encodeAddressQuery(name, *clock, queryId, m_monitor.poller().address()),
            static_cast<std::uint8_t>(app_protocols::SerfType::QueryResponse)});
        const base::Instant deadline = m_inbox.now() + kNameLookupTimeout;
        while (m_inbox.now() < deadline) {
            const auto member =
                co_await m_inbox.receive<app_protocols::SerfMemberAddress>(deadline);
            if (!member || member->name != name) {
                continue;
            }
            if (member->isSwimscope) {
                co_return std::nullopt;
            }
            co_return describeAgentName(name, member->address);
        }
    }
    co_return base::phrase(
        "The cluster lists the name {0} as failed or left, and the UDP query for its owner "
        "timed out.",
        name);
}

io::Task<> JoinChecks::checkUdp(JoinFacts& facts, bool samplesAck, bool checksInbound) {
    const ScopedFlag progress(m_isCheckingInbound, checksInbound);
    std::optional<ScopedProbe> pings;
    std::optional<ScopedProbe> reverseProbes;
    if (samplesAck) {
        pings.emplace(m_monitor, poller::SampleGossip{.requiresUdp = true});
    }
    if (checksInbound) {
        reverseProbes.emplace(m_monitor, poller::RunReverseProbes{.interval = kReverseProbeInterval,
                                                                  .measuresTimeout = false});
    }
    const base::Instant deadline = m_inbox.now() + kInboundCheckTimeout;
    while (pings || reverseProbes) {
        const std::optional<JoinInput> input = co_await m_inbox.receiveAny(deadline);
        if (!input) {
            break;
        }
        const auto* ping = std::get_if<poller::PingCompleted>(&*input);
        if (ping && pings && !isFromSwimscope(*ping, m_monitor.status())) {
            facts.ackFormat = app_protocols::detectPayloadFormat(ping->payload);
            pings.reset();
        } else if (std::holds_alternative<poller::ReverseProbeReceived>(*input)) {
            reverseProbes.reset();
        }
    }
    facts.isUdpBlocked = reverseProbes.has_value();
}

io::Task<> JoinChecks::awaitRiskChange(const events::JoinPlan& plan) {
    using Risk = events::JoinRisk::Kind;
    const events::JoinRiskKinds risks = plan.openRisks();
    if (risks.contains(Risk::InboundUdp)) {
        // This interval asks one member per second.
        const base::Duration interval =
            std::ssize(m_monitor.status().members) * kReverseProbeInterval;
        std::optional<ScopedProbe> probes;
        // A confirmed join must recover from an outage. If UDP has never worked, further probes
        // would only take broadcasts.
        const bool mayRecover =
            !risks.contains(Risk::UnknownProgram) && m_monitor.probes().hasReceivedAck();
        if (mayRecover || !m_monitor.probes().isUdpWithheld()) {
            probes.emplace(m_monitor, poller::RunReverseProbes{.interval = interval,
                                                               .measuresTimeout = false});
        }
        co_await m_inbox.receive<poller::ReverseProbeReceived>(base::Instant::max());
        co_return;
    }
    // Clusters can merge, a lookup of the name can succeed, and the former members can return.
    const bool canEnd = risks.contains(Risk::Merge) || risks.contains(Risk::NameReuse) ||
                        risks.contains(Risk::OtherCluster);
    do {
        co_await m_inbox.wait(kRiskRecheckInterval);
    } while (!canEnd || m_monitor.polls().isPaused());
}

}  // namespace swimscope::session
