#pragma once

#include "engine/monitor/diagnosis/status/view_matrix.h"
#include "engine/monitor/events/measurement.h"
#include "engine/programs/cli/output/json_line.h"
#include "engine/programs/cli/output/wall_time.h"

namespace swimscope::cli {

// The JSON objects of measurements, for streams and reports.

/// Takes the age of each reported state from `views`.
JsonLine memberListJson(const poller::MemberView& view, const diagnosis::ViewMatrix& views,
                        const WallAnchor& now);
JsonLine pollFailureJson(const events::PollFailure& failure, base::WallTime wall);
JsonLine pollRoundJson(const events::PollRound& round, base::WallTime wall);
JsonLine pingJson(const events::Ping& ping, base::WallTime wall);
JsonLine linkJson(const events::LinkProbe& link, base::WallTime wall);
JsonLine reverseProbeJson(const events::ReverseProbe& probe, base::WallTime wall);
JsonLine diagnosisJson(const diagnosis::EndpointDiagnosis& finding, base::WallTime wall);
JsonLine trafficJson(const events::PollerMetrics& cost, base::WallTime wall);

}  // namespace swimscope::cli
