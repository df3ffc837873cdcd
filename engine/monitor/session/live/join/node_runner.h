#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/session/live/join/graceful_leave.h"
#include "engine/monitor/session/live/join/join_inbox.h"
#include "engine/monitor/session/live/join/join_trial.h"
#include "engine/monitor/session/live/join/local_node.h"
#include "engine/monitor/session/live/join/node_address.h"
#include "engine/monitor/session/live/join/silence_detector.h"

namespace swimscope::session {

/// Creates, dials with and destroys the successive local nodes of a JoinSupervisor. Each node
/// continues the incarnation and the Lamport clocks of the previous one, because peers ignore a
/// message that is not newer. The time is that of the inbox.
class NodeRunner {
public:
    /// The references must outlive the runner.
    NodeRunner(CurrentSettings& settings, Environment& environment, ClusterMonitor& monitor,
               EventOutbox& outbox, JoinInbox& inbox, LocalNode::Listener& listener);

    /// Returns a node that listens at `address`, but neither sends nor receives until it starts.
    base::Result<std::unique_ptr<LocalNode>> makeNode(const NodeSetup& setup, NodeAddress& address,
                                                      std::shared_ptr<ClusterFilter> filter);
    /// Makes `node` the current one. The caller starts it.
    void adopt(std::unique_ptr<LocalNode> node);
    /// Destroys the current node, if any, without a leave.
    void stop();

    /// Returns null if there is no current node.
    LocalNode* node() const { return m_current ? m_current->node.get() : nullptr; }
    bool hasPeers() const { return m_current && m_current->node->hasPeers(); }
    bool isOnTrial() const { return m_current && m_current->trial; }

    // The following functions require a node.

    SilenceDetector& silence() const { return *m_current->silence; }
    /// Resumes a frozen node.
    void resume();
    void cancelTrial() { m_current->trial.reset(); }
    /// Takes a member list of the node's cluster, which can pass the trial.
    void handleView(const poller::MemberView& view);
    void handlePushPull(const swim::PushPullDone& exchange);
    /// Returns the result of the node's push/pulls with `seeds`, which must not be empty. The first
    /// join of an unknown program starts a JoinTrial with the first seed.
    io::Task<swim::CommandResult> dial(std::vector<std::string> seeds, bool allowsMerge,
                                       bool isProgramKnown);

private:
    /// A node with the helpers that must not outlive it.
    struct Current {
        std::unique_ptr<LocalNode> node;
        /// Always set. Replaced when the node resumes.
        std::optional<SilenceDetector> silence;
        std::optional<JoinTrial> trial;
    };

    io::Task<swim::CommandResult> pushPull(std::vector<std::string> seeds, bool allowsMerge);
    std::uint32_t incarnation() const { return node()->node().timerSnapshot().incarnation; }
    base::Instant now() const { return m_inbox.now(); }

    CurrentSettings& m_settings;
    Environment& m_environment;
    ClusterMonitor& m_monitor;
    EventOutbox& m_outbox;
    JoinInbox& m_inbox;
    LocalNode::Listener& m_listener;

    std::uint32_t m_previousIncarnation = 0;
    app_protocols::LamportTimes m_previousLamportTimes;
    /// The values of the last node that has passed a JoinTrial.
    std::optional<ExposedValues> m_triedValues;
    swim::CommandId m_lastDialId = kLeaveId;
    std::unique_ptr<Current> m_current;
};

}  // namespace swimscope::session
