#pragma once

#include <string>
#include <string_view>

#include "engine/common/base/address.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/finding.h"

/// The display label of a node is its name, or its address if the name is a generated ID. Such an
/// ID, as in Alertmanager, does not identify a host. Text for people uses labels. Commands, filters
/// and fields such as Finding::nodes use names. All functions are thread-safe.
namespace swimscope::diagnosis {

class ClusterSnapshot;

/// Returns true for a ULID, a UUID or at least 32 hexadecimal digits. Docker's short container ID
/// does not count, because it is the argument of "docker restart".
bool isGeneratedName(std::string_view name);

/// Returns the unescaped label. `address` may be empty.
std::string labelNode(std::string_view name, const base::Endpoint& address);

/// Replaces the arguments of `text` that are node names with labels. A name stays if its address
/// would be ambiguous: `text` contains that address or another node with it, or the node was
/// replaced.
base::Phrase labelNodes(const base::Phrase& text, const ClusterStatus& status);
/// Labels the nodes in all texts of `finding`, unless the fault is in their names or addresses.
void labelNodes(Finding& finding, const ClusterSnapshot& snapshot);

/// Returns the label that the title of `finding` uses for its only culprit. This needs no status,
/// so it also works for a recorded finding.
std::string labelCulprit(const Finding& finding);

}  // namespace swimscope::diagnosis
