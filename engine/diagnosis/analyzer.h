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

/// The state of a member that is saved between program runs. It contains no encryption keys or
/// message payloads.
struct SavedMember {
    std::string name;
    base::Endpoint address;
    Verdict verdict = Verdict::Unknown;
    /// When the member entered the state in `verdict`, and when that state was last confirmed.
    std::chrono::system_clock::time_point since;
    std::chrono::system_clock::time_point confirmed;
    /// True if the state may have begun before `since`.
    bool isStartTimeEstimated = false;

    bool operator==(const SavedMember&) const = default;
};

/// Records that Swimscope's embedded node shut down while no peer could receive its leave message.
/// Peers report that node as failed, although it exited on purpose.
struct UnconfirmedLeave {
    /// The local node. Its `since` is the time at which it exited.
    SavedMember node;
    /// The local node's peers when it left, used to recognize the cluster later.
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
    /// Processes an event of the local node, which Swimscope runs when it joins the cluster. That
    /// node's member list is not among these events. The list arrives as a poller event, like the
    /// list of any other node.
    bool handle(base::Instant now, const swim::Event& event);
    /// Sets the name of the local node, or an empty string if not joined. No finding ever blames
    /// the local node.
    void setLocalName(std::string name);
    /// Removes the local node after it has shut down, so that another node with the same name does
    /// not inherit its history. `address` is the address that the local node used.
    void handleLocalLeave(std::string_view address);
    /// Records whether UDP packets from nodes reach this host. Call it only if that was tested and
    /// TCP works.
    void setInboundUdpReachable(bool reachable);
    /// Returns true if nodes respond over TCP but none acks this host's UDP pings.
    bool isUdpUnavailable() const;
    /// Registers IP addresses of this host, so that nodes running on this host can be recognized.
    /// Such nodes respond even when the network is down, so their responses are ignored during an
    /// outage.
    void addLocalAddresses(const std::vector<base::IpAddress>& addresses);
    /// Maps `instant` to the wall-clock `time`. Call it at startup and whenever the system clock
    /// changes.
    void syncWallClock(base::Instant instant, std::chrono::system_clock::time_point time);
    /// Marks all data as stale because this host was suspended until `now`.
    void handleSystemResume(base::Instant now);
    /// Sets or clears the user's acknowledgment that a node is dead. This does not change the
    /// verdict or the findings (see ClusterStatus::isAcknowledged()). The acknowledgment ends when
    /// the node returns or leaves. Setting it fails if the node is not dead, and clearing it fails
    /// if it was not set. Returns false on failure.
    bool acknowledge(std::string_view member, bool acknowledged);

    /// Returns the current cluster status. Reuses the previous object if it is recent and nothing
    /// has changed. Verdicts are updated incrementally, but any change reruns all rules.
    ClusterStatusRef evaluate(base::Instant now);
    /// Returns all symptoms from the last evaluation, including those that no finding explains. The
    /// simulator uses them to learn which symptoms each fault produces. The reference is valid
    /// until the next evaluation.
    const std::vector<Symptom>& symptoms() const;
    /// Returns the changes that evaluate() has detected since the last call, oldest first.
    std::vector<Change> takeChanges();
    /// Returns each node whose unresolved suspicions have changed since the last call, together
    /// with those suspicions. A node that is no longer suspected has an empty list.
    std::vector<SuspectedNode> takeSuspicionChanges();

    /// Returns the members to save for the next run. Omits the nodes that Swimscope itself runs.
    /// Also omits a dead node if the user has acknowledged its failure and no member list includes
    /// it any longer.
    std::vector<SavedMember> saveMembers() const;
    /// Restores the members saved by an earlier run. Call it after syncWallClock() and before the
    /// first event.
    void restoreMembers(base::Instant now, const std::vector<SavedMember>& members);
    /// Sets the list of nodes that earlier Swimscope runs joined to a cluster and shut down without
    /// a confirmed leave. The list may include nodes of other clusters. Call it after
    /// syncWallClock().
    void setUnconfirmedLeaves(std::vector<UnconfirmedLeave> nodes);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::diagnosis
