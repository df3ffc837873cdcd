#pragma once

#include <QTimer>
#include <cstdint>

#include "engine/common/base/random.h"
#include "tests/gui/support/simulated_cluster.h"

namespace swimscope::gui::test {

/// Runs a simulated cluster at about ten times the real speed, and applies random faults to it.
class RandomFaults {
public:
    RandomFaults(SimulatedCluster& cluster, std::uint64_t seed);

    /// Starts a session with a new random cluster, whatever the seeds of `settings` are. Sessions
    /// that overlap share the cluster. A demo session keeps the demo's nodes.
    SimulatedCluster::SessionResult startSession(ConnectionSettings settings);

private:
    void tick();
    sim::HostId drawHost();
    sim::Fault drawFault();
    void toggleNetwork();

    SimulatedCluster& m_cluster;
    base::Random m_random;
    bool m_isUnplugged = false;
    QTimer m_timer;
};

}  // namespace swimscope::gui::test
