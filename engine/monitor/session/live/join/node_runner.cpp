#include "engine/monitor/session/live/join/node_runner.h"

#include <utility>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

NodeRunner::NodeRunner(CurrentSettings& settings, Environment& environment, ClusterMonitor& monitor,
                       EventOutbox& outbox, JoinInbox& inbox, LocalNode::Listener& listener)
    : m_settings(settings),
      m_environment(environment),
      m_monitor(monitor),
      m_outbox(outbox),
      m_inbox(inbox),
      m_listener(listener) {}

base::Result<std::unique_ptr<LocalNode>> NodeRunner::makeNode(
    const NodeSetup& setup, NodeAddress& address, std::shared_ptr<ClusterFilter> filter) {
    auto transport = address.bind(setup);
    if (!transport) {
        return transport.error();
    }
    auto created = std::make_unique<LocalNode>(m_settings, m_environment, m_monitor, m_outbox,
                                               m_listener, setup, std::move(filter));
    const base::Status status =
        created->create(*std::move(transport), address.advertised(), m_previousIncarnation);
    if (!status) {
        return status.error();
    }
    return created;
}

void NodeRunner::adopt(std::unique_ptr<LocalNode> node) {
    m_current = std::make_unique<Current>();
    m_current->node = std::move(node);
    m_current->silence.emplace(now(), *m_current->node, m_monitor);
}

void NodeRunner::stop() {
    if (!m_current) {
        return;
    }
    m_previousIncarnation = incarnation();
    // A node that has had no peer has not continued the previous clocks.
    node()->protocol().advanceLamportTimes(m_previousLamportTimes);
    m_previousLamportTimes = node()->protocol().lamportTimes();
    node()->stop(now());
    m_current.reset();
}

void NodeRunner::resume() {
    node()->resume(now());
    m_current->silence.emplace(now(), *node(), m_monitor);
}

void NodeRunner::handleView(const poller::MemberView& view) {
    if (m_current->trial && m_current->trial->isPassedBy(view)) {
        cancelTrial();
        m_triedValues = node()->exposedValues();
    }
}

void NodeRunner::handlePushPull(const swim::PushPullDone& exchange) {
    if (exchange.initiated && exchange.join && m_current->trial) {
        m_current->trial->handleJoin(now());
    }
    if (hasPeers()) {
        // A list has matched. Another Serf cluster would adopt these clocks from the first
        // request, and then drop its own events as too old.
        node()->protocol().advanceLamportTimes(m_previousLamportTimes);
    }
}

io::Task<swim::CommandResult> NodeRunner::dial(std::vector<std::string> seeds, bool allowsMerge,
                                               bool isProgramKnown) {
    if (!hasPeers() && !isProgramKnown && m_triedValues != node()->exposedValues()) {
        m_current->trial.emplace(now(), *node());
        const std::vector first(1, seeds.front());
        const std::uint32_t initialIncarnation = incarnation();
        swim::CommandResult result = co_await pushPull(first, allowsMerge);
        if (result.ok && incarnation() != initialIncarnation) {
            // The node has refuted the entry of an earlier session, but cannot gossip that yet.
            result = co_await pushPull(first, allowsMerge);
        }
        if (!hasPeers()) {
            cancelTrial();
            co_return result;
        }
        const base::Instant deadline = now() + kJoinCrashWindow;
        while (seeds.size() > 1 && isOnTrial() && now() < deadline) {
            co_await m_inbox.receive<poller::MemberViewRef>(deadline);
        }
        if (seeds.size() == 1 || isOnTrial()) {
            co_return result;
        }
    }
    const swim::CommandResult result = co_await pushPull(seeds, allowsMerge);
    co_return result;
}

io::Task<swim::CommandResult> NodeRunner::pushPull(std::vector<std::string> seeds,
                                                   bool allowsMerge) {
    const swim::CommandId id = ++m_lastDialId;
    node()->submit(now(), id, swim::Join{std::move(seeds), allowsMerge});
    for (;;) {
        auto result = co_await m_inbox.receive<swim::CommandResult>(base::Instant::max());
        if (result->id == id) {
            co_return *result;
        }
    }
}

}  // namespace swimscope::session
