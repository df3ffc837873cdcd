#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/random.h"
#include "engine/base/time.h"
#include "engine/diagnosis/cause_code.h"
#include "engine/sim/studies/incident.h"
#include "engine/sim/studies/incident_environment.h"

namespace swimscope::sim {

/// The members that Scenario::configure makes different; this one, and the next where it takes two.
inline constexpr HostId kPreparedHost = 2;

/// How a cause of the catalogue is made, and what is then true.
struct Scenario {
    diagnosis::CauseCode cause = diagnosis::CauseCode::Dead;
    /// The lowest contact level at which a byte tells of it.
    AccessMode minMode = AccessMode::ObserveTcp;
    void (*inject)(IncidentEnvironment& env) = nullptr;
    /// Members that it takes.
    std::size_t minNodes = 3;
    /// Where every pair has to be measured, more would take longer than anybody waits.
    std::size_t maxNodes = 60;
    /// What has to be so before the members start.
    void (*configure)(ClusterOptions& options, base::Random& random) = nullptr;
    /// What is done when they have started, before anybody looks.
    void (*setUp)(IncidentEnvironment& env) = nullptr;
    /// It is so from the start; otherwise it strikes at a moment of its own.
    bool presentFromStart = false;
    /// Who comes late cannot know.
    bool needsEarlyPolling = false;
    /// So much longer than a failure takes to be detected does it take to show, where members probe
    /// once a second; as many times longer as they probe more seldom.
    base::Duration extraDelay{};
};

const std::vector<Scenario>& scenarios();
/// Members that are started anew one after the other, which is ordinary life as well.
void rollingRestart(IncidentEnvironment& env);
/// Nothing for a cause that the simulator cannot make.
const Scenario* findScenario(diagnosis::CauseCode cause);

/// The key that a rotation brings, which we know as well as the old one.
base::Bytes rotatedKey();

/// The codes that are as right as the true one because no byte tells the two apart at this level;
/// the true one first.
std::vector<diagnosis::CauseCode> acceptedCauses(diagnosis::CauseCode cause, AccessMode mode);

}  // namespace swimscope::sim
