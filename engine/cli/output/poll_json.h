#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "engine/base/time.h"
#include "engine/diagnosis/state/view_matrix.h"
#include "engine/events/event_record.h"
#include "engine/poller/event.h"

/// Functions that format poller output as JSON lines. Every line has at least "event" and "at".
namespace swimscope::cli {

/// Returns a "memberList" line and a "member" line per row. The age of each reported state is
/// computed from `views`, which must not include this view yet.
std::string memberViewJson(const poller::MemberView& view, const diagnosis::ViewMatrix& views,
                           base::Instant now, base::WallTime wall);

std::string diagnosisJson(const diagnosis::EndpointDiagnosis& finding, base::WallTime wall);
std::string trafficJson(const events::PollerMetrics& cost, base::WallTime wall);

/// Formats any other poller event as one line. Returns an empty string for member views, endpoint
/// checks, command results and progress within a round.
std::string pollerEventJson(const poller::PollerEvent& event, base::WallTime wall);

}  // namespace swimscope::cli
