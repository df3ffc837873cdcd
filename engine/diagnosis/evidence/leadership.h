#pragma once

#include <vector>

#include "engine/diagnosis/evidence/pools.h"

namespace swimscope::diagnosis {

/// Decides whether each ServerSet has a leader. Corrects the quorum that was inferred from the
/// number of servers, advances ServerSet::history, and sets ServerSet::api and PoolSummary::raft.
///
/// An *answer* is one server's view of Raft, from the HTTP API. A *departure* is the time at which
/// a server last stopped counting as alive.
///
/// 1. An answer from a server's address belongs to the site of that server, whatever its peers are.
///    An answer from loopback needs a peer that gossip knows, because another cluster's agent may
///    listen there. So does an answer from the user's URL, unless there is only one site.
/// 2. An answer is *outdated* if another leader has announced itself since. A follower keeps naming
///    a lost leader until its heartbeat timeout. An answer from before that time is therefore also
///    outdated if gossip shows the loss of that leader or of the quorum.
/// 3. One answer that names a leader outweighs all that name none, because a server that is cut off
///    has no leader. A leader's answer about itself takes precedence.
/// 4. An answer or an announcement after the departure *confirms* the leader. The quorum is then
///    present until the next departure, or until no answer names a leader.
/// 5. The site is *leaderless* if the answers of 15 seconds name no leader, and they come from most
///    live servers or gossip agrees. This ends with a leader, or after a minute without answers.
/// 6. A leader removes the servers that have left. Such a server has no vote when it returns, until
///    a leader is confirmed or the other servers have a quorum.
void assessLeadership(const Observations& observed, std::vector<Pool>& pools);

}  // namespace swimscope::diagnosis
