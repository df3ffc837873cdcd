#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/node/wire/identity.h"

namespace swimscope::diagnosis {

/// A timestamped change in the cluster.
struct Change {
    enum class Kind : std::uint8_t {
        Joined,
        Suspected,
        Died,
        Returned,  ///< The node is alive after being suspect or dead.
        Left,
        Disputed,
        Replaced,     ///< The node is gone and a node with another name replaced it.
        TagsChanged,  ///< The text lists the old and new values.
        Moved,        ///< The node's address changed.
        Restarted,
        ConnectionLost,  ///< No node responds any longer.
        ConnectionRestored,
        LeaderChanged,  ///< The node has become the Raft leader of its datacenter or region.
    };
    Kind kind = Kind::Joined;
    base::Instant at{};
    /// The affected node. Empty for changes of the connection.
    std::string node;
    Severity severity = Severity::Info;
    /// Starts with the node, if there is one; see formatChange().
    base::Phrase text;
    /// The joined nodes, if many nodes joined at once. Such a mass join is reported as one change
    /// whose `node` and `text` are empty. makeJoinChange() creates the change for one of these
    /// nodes.
    std::vector<wire::IdentityRef> newcomers{};

    bool operator==(const Change&) const = default;
};
/// Creates the change for a single joined node.
Change makeJoinChange(const wire::Identity& newcomer, base::Instant at,
                      bool isTimeEstimated = false);
/// Returns the text of a change of `node`. If `isTimeEstimated` is set, the text adds that the time
/// is only that of the first observation.
base::Phrase formatChange(std::string_view node, const base::Phrase& detail,
                          bool isTimeEstimated = false);
/// Returns the text of `change` without its node, for a display that already shows the node.
base::Phrase findChangeDetail(const Change& change);
/// Returns the stable name of a change kind for use in scripts, for example "died".
const char* changeName(Change::Kind kind);

}  // namespace swimscope::diagnosis
