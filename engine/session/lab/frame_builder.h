#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "engine/session/lab.h"
#include "engine/session/lab/frame_parts.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/tracking/lab_journal.h"

namespace swimscope::session {

/// Builds frames (snapshots for display) from the state of a lab. Unchanged parts are cached and
/// shared between frames.
class LabFrameBuilder {
public:
    /// Builds a frame (a snapshot for display) of the current state. The playback fields are left
    /// for LabRun::fillFrame() to fill in.
    std::shared_ptr<LabFrame> build(const sim::LabWorld& world, const sim::LabJournal& journal,
                                    sim::HostId viewpoint);
    /// Clears the cached state. Call this when the lab's nodes and network are recreated, for
    /// example after a jump to another time.
    void reset() {
        m_reported = {};
        m_keys = {};
    }

private:
    void fillKeys(const sim::LabWorld& world, const sim::LabJournal& journal, LabFrame& frame);
    void updateIdentities(const sim::LabWorld& world);
    void updateReportedStates(const sim::LabJournal& journal, std::size_t hosts);

    std::uint64_t m_number = 0;
    std::shared_ptr<const std::vector<LabIdentity>> m_identities;
    ReportedStateList m_reported;
    std::uint64_t m_stateChanges = 0;
    std::shared_ptr<const sim::LabLinks> m_links;
    std::shared_ptr<const LabOptions> m_options;
    /// Assigns each gossip key a number, which the GUI displays in place of the key. Covers the
    /// keys recorded during the run and the keys introduced by user programs that joined the lab.
    sim::KeyNumbers m_keys;
};

/// Returns the member list of the host from which the user views the lab. For kNoHost, returns all
/// members with the state combined from all member lists.
std::vector<swim::Member> viewpointMembers(const sim::LabWorld& world,
                                           const sim::LabJournal& journal, sim::HostId viewpoint);

}  // namespace swimscope::session
