#pragma once

#include <optional>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Returns an explanation if these members form a Nomad server cluster or a Consul WAN pool, which
/// only servers of that product can join. Returns nullopt for any other cluster.
std::optional<base::Phrase> describeJoinRestriction(const std::vector<poller::ViewRow>& members);

/// Returns the lasting effects of a join if this push/pull state comes from Alertmanager or Grafana
/// (protocol.md 9). Returns nullopt for any other application.
std::optional<base::Phrase> describeJoinHarm(base::BytesView userState);

}  // namespace swimscope::diagnosis
