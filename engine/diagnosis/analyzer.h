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

/// What is kept of a member from one start of the program to the next: no keys, no payloads.
struct SavedMember {
    std::string name;
    base::Endpoint address;
    Verdict verdict = Verdict::Unknown;
    /// Since when it was so, and when it was last confirmed.
    std::chrono::system_clock::time_point since;
    std::chrono::system_clock::time_point confirmed;
    /// As MemberStatus::sinceIsUpperBound.
    bool sinceIsUpperBound = false;

    bool operator==(const SavedMember&) const = default;
};

/// A node of this computer's that ended while nobody could hear its goodbye. The others see it
/// fail, and it is nobody's death.
struct UnconfirmedLeave {
    /// It is gone `since` it ended.
    SavedMember node;
    /// Who was with it: by them its cluster is known again.
    std::vector<SavedMember> peers;

    bool operator==(const UnconfirmedLeave&) const = default;
};

/// Everything that is known of one cluster, in one place. It hears what a watcher and our own node
/// tell, remembers of each fact from whom and since when, and concludes: a verdict about every
/// member and what is wrong with the cluster. Nothing downstream works these out again.
///
/// Only the present votes: who answered in the current round of looking, or so lately that it
/// would have been asked again. What is older is kept and dated, and never votes.
///
/// Pure: no clock, no thread, no chance. The same events at the same instants give the same
/// conclusions. `now` never goes backwards.
class Analyzer {
public:
    Analyzer();
    ~Analyzer();
    Analyzer(const Analyzer&) = delete;
    Analyzer& operator=(const Analyzer&) = delete;

    /// False: nothing new follows from it, nor from what was heard before.
    bool handle(base::Instant now, const poller::PollerEvent& event);
    /// What our own node tells when we have joined. Its table comes as an Answered of its own name.
    bool handle(base::Instant now, const swim::Event& event);
    /// Our own node's name; "" when we have not joined. It is never a finding.
    void setLocalName(std::string name);
    /// Our node is gone; `address` is where it was read. Whoever else has its name is not blamed
    /// for anything that it did.
    void handleLocalLeave(std::string_view address);
    /// Whether members' datagrams reach this computer, where that was tried: their tables come.
    void setInboundUdpReachable(bool reachable);
    /// As ReachabilityTracker::addLocalAddresses(). What else runs on this computer is no witness
    /// while its network is down.
    void addLocalAddresses(const std::vector<base::IpAddress>& addresses);
    /// What the wall shows at an instant; once, and again after its clock was set.
    void syncWallClock(base::Instant instant, std::chrono::system_clock::time_point time);
    /// This computer has slept until now: all that was known is past until it is confirmed.
    void handleWakeUp(base::Instant now);
    /// Sets or clears the acknowledgment of a dead node. The verdict and the findings stay as they
    /// are; see ClusterStatus::isAcknowledged(). The acknowledgment ends when the node returns or
    /// leaves. Returns false if the node is not dead or, when clearing, not acknowledged.
    bool acknowledge(std::string_view member, bool acknowledged);

    /// The status of this moment; the same object as before while nothing has changed. Costs what
    /// changed, and an analysis of the whole when anything did.
    ClusterStatusRef evaluate(base::Instant now);
    /// What contradicted a healthy cluster at the last conclusion, explained or not: what a study
    /// counts. Valid until the next one.
    const std::vector<Symptom>& symptoms() const;
    /// What has happened since the last call, the oldest first; grows with conclude().
    std::vector<Change> takeChanges();
    /// What gossip's words against a member are now, of everybody about whom they changed since the
    /// last call; nothing when they do not stand any more.
    std::vector<SuspectedNode> takeSuspectedNodes();

    /// Omits Swimscope nodes, and acknowledged nodes that every member list has reaped.
    std::vector<SavedMember> save() const;
    /// Members known from an earlier start; before anything is heard, and after wall().
    void restore(base::Instant now, const std::vector<SavedMember>& members);
    /// Of whatever cluster they were; after wall().
    void setUnconfirmedLeaves(std::vector<UnconfirmedLeave> nodes);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::diagnosis
