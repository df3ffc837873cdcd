#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/time.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/rules/symptom.h"
#include "engine/diagnosis/suspicion_record.h"
#include "engine/poller/event.h"
#include "engine/swim/event.h"

namespace swimscope::diagnosis {

/// The state of a member that is saved between runs. It contains no keys or payloads.
struct SavedMember {
    std::string name;
    base::Endpoint address;
    Verdict verdict = Verdict::Unknown;
    /// When the verdict began, and when it was last confirmed.
    std::chrono::system_clock::time_point since;
    std::chrono::system_clock::time_point confirmed;
    /// See MemberStatus::sinceIsUpperBound().
    bool isStartTimeEstimated = false;

    bool operator==(const SavedMember&) const = default;
};

/// A local node that exited while no peer could receive its leave message. Peers report the node as
/// failed, although it exited on purpose.
struct UnconfirmedLeave {
    /// The local node. Its `since` is the time at which it exited.
    SavedMember node;
    /// The node's peers at the time, used to recognize the cluster later.
    std::vector<SavedMember> peers;

    bool operator==(const UnconfirmedLeave&) const = default;
};

/// Analyzes one cluster. It consumes events from the poller and the local node, and records the
/// source and time of each fact. From these facts it derives the findings and a verdict for every
/// member. Higher layers use these results and never recompute them.
/// An observer is a node whose member list has been fetched. Only responding observers count toward
/// a verdict. An observer is responding if it responded in the current poll round, or so recently
/// that its next poll is not overdue. Older data is kept with its timestamp but does not count.
/// The class is deterministic and uses no clock, thread or randomness. `now` must never decrease.
class Analyzer {
public:
    Analyzer();
    ~Analyzer();
    Analyzer(const Analyzer&) = delete;
    Analyzer& operator=(const Analyzer&) = delete;

    /// Processes a poller event. Returns true if this or an earlier event requires a new
    /// evaluation.
    bool handle(base::Instant now, const poller::PollerEvent& event);
    /// Processes an event of the local node in Join mode. The local member list arrives separately,
    /// as a poller event under the local node's name.
    bool handle(base::Instant now, const swim::Event& event);
    /// Sets the name of the local node, or an empty string if not joined. The local node is never
    /// reported as faulty.
    void setLocalName(std::string name);
    /// Removes the local node after it has shut down, so that another node with the same name does
    /// not inherit its history. `address` is the address that the local node used.
    void handleLocalLeave(std::string_view address);
    /// Records whether UDP packets from nodes reach this host. Call it only if that was tested and
    /// TCP works.
    void setInboundUdpReachable(bool reachable);
    /// Returns true if nodes respond over TCP but none acks this host's UDP pings.
    bool isUdpUnavailable() const;
    /// Adds addresses of this host. See ReachabilityTracker::addLocalAddresses(). Nodes on this
    /// host do not count as responding while its network is down.
    void addLocalAddresses(const std::vector<base::IpAddress>& addresses);
    /// Maps `instant` to the wall-clock `time`. Call it at startup and whenever the system clock
    /// changes.
    void syncWallClock(base::Instant instant, std::chrono::system_clock::time_point time);
    /// Marks all data as stale because this host was suspended until `now`.
    void handleSystemResume(base::Instant now);
    /// Sets or clears the user's acknowledgment that a node is dead. The verdict and the findings
    /// stay as they are; see ClusterStatus::isAcknowledged(). The acknowledgment ends when the node
    /// returns or leaves. Returns false if the node is not dead. When clearing, returns false if
    /// the node is not acknowledged.
    bool acknowledge(std::string_view member, bool acknowledged);

    /// Returns the current cluster status. Reuses the previous object if it is recent and nothing
    /// has changed. Verdicts are updated incrementally, but any change reruns all rules.
    ClusterStatusRef evaluate(base::Instant now);
    /// Returns all symptoms of the last evaluation, explained or not, for simulation studies. Valid
    /// until the next evaluation.
    const std::vector<Symptom>& symptoms() const;
    /// Returns the changes that evaluate() has detected since the last call, oldest first.
    std::vector<Change> takeChanges();
    /// Returns each node whose unresolved suspicions have changed since the last call, together
    /// with those suspicions. A node that is no longer suspected has an empty list.
    std::vector<SuspectedNode> takeSuspectedNodes();

    /// Returns the members to save for the next run. Swimscope nodes are omitted. A dead node is
    /// also omitted if the user has acknowledged it and all observers have reaped it.
    std::vector<SavedMember> saveMembers() const;
    /// Restores the members saved by an earlier run. Call it after syncWallClock() and before the
    /// first event.
    void restoreMembers(base::Instant now, const std::vector<SavedMember>& members);
    /// Sets the local nodes of earlier runs that exited without a confirmed leave. They may belong
    /// to any cluster. Call it after syncWallClock().
    void setUnconfirmedLeaves(std::vector<UnconfirmedLeave> nodes);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::diagnosis
