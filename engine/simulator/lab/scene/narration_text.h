#pragma once

#include "engine/common/base/phrase.h"
#include "engine/simulator/lab/scene/scene.h"
#include "engine/simulator/sim/cluster/cluster.h"

/// The captions of the Narrator that do not depend on the state of a story.
namespace swimscope::lab {

/// Describes the immediate effect of a fault that has just been applied.
base::Phrase describeAction(const sim::Cluster& cluster, const sim::Fault& fault, HostId subject);
/// Returns an update as the picture labels it, such as "n3: dead", or the text of a broadcast.
base::Phrase nameUpdate(const sim::Cluster& cluster, const Spread& spread);
/// Describes how a UDP packet carries an update.
base::Phrase describeTransmission(const sim::Cluster& cluster, const Packet& packet,
                                  const Spread& spread);

}  // namespace swimscope::lab
