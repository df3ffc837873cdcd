#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "engine/session/lab.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/tracking/lab_journal.h"

namespace swimscope::session {

/// Makes frames of a lab's world. Keeps what has not changed since the last one, so that frames
/// share it.
class LabFrameBuilder {
public:
    /// Everything that there is to see now; how time stands is its run's to say.
    std::shared_ptr<LabFrame> build(const sim::LabWorld& world, const sim::LabJournal& notes,
                                    sim::HostId viewpoint);
    /// The next frame is of another world.
    void reset() {
        m_states = nullptr;
        m_keys = {};
    }

private:
    void fillKeys(const sim::LabWorld& world, const sim::LabJournal& notes, LabFrame& frame);
    void updateIdentities(const sim::LabWorld& world);
    void updateReportedStates(const sim::LabJournal& notes, std::size_t hosts);

    std::uint64_t m_number = 0;
    std::shared_ptr<const std::vector<LabIdentity>> m_identities;
    std::shared_ptr<const std::vector<LabReportedState>> m_states;
    bool m_statesTruncated = false;
    std::uint64_t m_stateChanges = 0;
    std::shared_ptr<const sim::LabLinks> m_links;
    std::shared_ptr<const LabOptions> m_options;
    /// Those of the notes, and what guests brought.
    sim::KeyNumbers m_keys;
};

/// The table of a host, or the common verdicts about everybody for kNoHost.
std::vector<swim::Member> viewpointMembers(const sim::LabWorld& world, const sim::LabJournal& notes,
                                           sim::HostId viewpoint);

}  // namespace swimscope::session
