#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/phrase.h"
#include "engine/base/time.h"
#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/member_status.h"
#include "engine/diagnosis/state/verdict.h"
#include "engine/diagnosis/state/view_matrix.h"

/// What is known of a cluster at a moment, as everybody shows it.
namespace swimscope::diagnosis {

/// Members by what is shown of them; the sum is the number of rows.
struct VerdictCounts {
    std::size_t alive = 0;
    std::size_t suspect = 0;
    std::size_t dead = 0;
    std::size_t left = 0;
    /// Whatever their verdict: witnesses go on seeing them differently.
    std::size_t disputed = 0;
    std::size_t unknown = 0;

    void add(const NodeVerdict& nodeVerdict);
    std::size_t all() const { return alive + suspect + dead + left + disputed + unknown; }
    bool operator==(const VerdictCounts&) const = default;
};

/// The whole cluster in one sentence, and where it is best seen.
struct Headline {
    enum class Page : std::uint8_t { Nodes, MemberViews, Connectivity, Findings };
    /// Nothing is wrong, and everything that was asked for was measured.
    bool healthy = false;
    Severity severity = Severity::Info;
    base::Phrase text;
    Page page = Page::Nodes;
    /// Members to show there.
    std::vector<std::string> nodes;
    /// Since when it is so; `sinceIsUpperBound` as in Assessment.
    std::optional<base::Instant> since;
    bool sinceIsUpperBound = false;

    bool operator==(const Headline&) const = default;
};

/// Something that happened in the cluster, at the time at which it did.
struct Change {
    enum class Kind : std::uint8_t {
        Joined,
        Suspected,
        Died,
        Returned,  ///< it was suspect or dead, and is alive
        Left,
        Disputed,
        Replaced,     ///< gone, and another name took its part
        TagsChanged,  ///< the text says what from what to what
        Moved,        ///< another address
        Restarted,
        FindingBegan,
        FindingEnded,
        ConnectionLost,  ///< nobody answers us any more
        ConnectionRestored,
    };
    Kind kind = Kind::Joined;
    base::Instant at{};
    /// Nothing for findings and for ourselves.
    std::string node;
    Severity severity = Severity::Info;
    base::Phrase text;
    /// Of a finding; at most kMaxFindingNodes.
    std::vector<std::string> culprits{};
    /// Many who came at once are one change without `node` and `text`; see makeJoinChange.
    std::vector<wire::IdentityRef> newcomers{};

    bool operator==(const Change&) const = default;
};
/// That one member came.
Change makeJoinChange(const wire::Identity& newcomer, base::Instant at);
/// "came", "died", "finding-began", ...: stable, for scripts.
const char* changeName(Change::Kind kind);

/// Immutable, and shared by threads. Its parts are shared with the moments before and after, so
/// that a copy costs a few words per observer, and less per member.
struct ClusterStatus {
    base::Instant at{};
    /// Since when nobody answers us: what is shown is as of then, and never healthy.
    std::optional<base::Instant> connectionLostSince;
    /// By name, bytewise: the rows of `opinions`, one for one.
    MemberStatuses members;
    VerdictCounts counts;
    ViewMatrix matrix;
    /// Present observers in groups that hold each other alive and not the others, the largest
    /// first; empty while the cluster is whole.
    std::vector<std::vector<std::string>> partitions;
    /// The gravest first, then the oldest.
    std::vector<Finding> findings;
    /// Those that are over, the last one first; at most kMaxResolvedFindings.
    std::vector<Finding> resolvedFindings;
    Headline headline;
    /// Addresses that were asked, where nobody answers and no member is known.
    std::vector<base::Endpoint> unreachableAddresses;
    /// Observers differ in something that may still be on its way; asking them all again after this
    /// moment decides it.
    std::optional<base::Instant> undecidedUntil;

    const MemberStatus* find(std::string_view name) const;
    /// Returns true for an active finding whose culprits and dead nodes are all acknowledged. Such
    /// a finding raises no alert and yields the headline to other findings. It still rules out
    /// `healthy`.
    bool isAcknowledged(const Finding& finding) const;
};
using ClusterStatusRef = std::shared_ptr<const ClusterStatus>;

}  // namespace swimscope::diagnosis
