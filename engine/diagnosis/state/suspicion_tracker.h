#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/diagnosis/suspicion_record.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// One that doubted members of late who lived.
struct FalseSuspecter {
    std::string name;
    std::set<std::string> targets;
    /// Of these, who has refuted, or was doubted for longer than that takes.
    std::set<std::string> proven;
    /// So many of them are doubted now.
    std::size_t openCount = 0;
    /// So many of so many wrong doubts began with it.
    std::size_t suspicionCount = 0;
    std::size_t totalCount = 0;
};

/// "a suspects it at incarnation 1, first hand: it told us itself". `self` is our own node, or "".
base::Phrase formatEvidence(const SuspicionRecord& suspicion, const std::string& self);

/// Who suspects whom, from gossip that the tap heard and from tables. An accusation stands until
/// its victim refutes it at a higher incarnation, most hold it alive again, or its accuser does at
/// the same incarnation: that one has begun anew.
class SuspicionTracker {
public:
    void handleGossip(base::Instant now, const poller::GossipReceived& gossip);
    /// Somebody says that the member is alive at this incarnation. True when that ends what stood
    /// against it.
    bool refute(std::string_view target, std::uint32_t incarnation);
    /// After the matrix took the view.
    void handleView(const ViewMatrix& matrix, const poller::MemberView& view);
    /// Our own node is gone, and what it held against others with it.
    void removeSuspecter(const ViewMatrix& matrix, std::string_view suspecter);

    /// Everybody whom somebody has ever doubted, by name. Valid until the next word that is heard.
    std::vector<std::string_view> trackedNodes() const;
    std::optional<FirstSuspicion> firstSuspicion(std::string_view node) const;
    /// At the newest incarnation, the first accuser first.
    std::vector<std::string> suspectedBy(std::string_view node) const;
    /// What stands against the member by gossip's words, since tables name no accuser: first hand
    /// first, then retold, then second hand, and each in the order heard.
    std::vector<SuspicionRecord> openSuspicions(std::string_view node) const;
    /// Members about whom standing() may have changed since the last call, each once.
    std::vector<std::string> takeChanged();

    /// Gossip accuses it, and the tables cannot know better yet.
    bool isStillGossiped(const ClusterSnapshot& snapshot, std::string_view target) const;
    /// Everybody against whom gossip's or a table's word stands.
    std::vector<std::string> suspectedNodes() const;
    /// With whom the doubts began that it refuted.
    std::set<std::string> refutedSuspecters(std::string_view target) const;
    /// Who doubted members that lived, by name. Whoever was held dead by most others at the time
    /// is cut off, and no accuser.
    std::vector<FalseSuspecter> findFalseSuspecters(const ClusterSnapshot& snapshot) const;
    /// To be called before each conclusion, for mutuallySuspected().
    void updateMutualSuspicions(const ClusterSnapshot& snapshot);
    /// Who was doubted of late though it lived, when no one member stands at one end of most of
    /// these doubts: then nobody of them is the cause. Empty when somebody does, or they are few.
    const std::vector<std::string>& mutuallySuspected() const { return m_mutual; }
    /// With whom the doubt about a member began that stands now: whoever was seen to be the first,
    /// or else the only one who has it. "" when that is not known.
    std::string firstSuspecter(const ClusterSnapshot& snapshot, std::size_t member) const;

private:
    struct Case {
        std::vector<SuspicionRecord> suspicions;
        std::uint32_t incarnation = 0;
        std::optional<FirstSuspicion> first;
        /// Who began the doubts that it refuted; the last ones, at most kMaxRefutations.
        std::vector<FirstSuspicion> refuted;
        /// It was suspect or dead before anybody saw it turn.
        bool onsetUnknown = false;
        bool open = false;
        /// A table listed the victim.
        bool listed = false;
        /// Somebody declared it dead at `incarnation`.
        bool dead = false;
        base::Instant lastGossipAt{};
    };

    Case* findOrAddCase(std::string_view target);
    void reopen(std::string_view target, Case& entry, std::uint32_t incarnation);
    void close(const std::string& target, Case& entry);
    /// It lived all the time.
    void closeAsRefuted(const std::string& target, Case& entry);
    /// What `accuser` has said before `until` does not stand any more.
    void withdraw(const ViewMatrix& matrix, const std::string& target, Case& entry,
                  std::string_view suspecter, base::Instant until);
    void closeIfAlive(const ViewMatrix& matrix, std::size_t member, const std::string& target,
                      Case& entry);

    std::map<std::string, Case, std::less<>> m_cases;
    std::vector<std::string> m_mutual;
    /// Whose standing accusations changed.
    std::set<std::string, std::less<>> m_changed;
};

}  // namespace swimscope::diagnosis
