#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "engine/diagnosis/state/view_matrix.h"
#include "engine/events/event_record.h"
#include "engine/poller/event.h"

/// What a watcher learns as JSON lines, each with at least "event" and "at".
namespace swimscope::cli {

/// One "answer", a "member" for each of its rows, and a "state" when the application's is known to
/// `dialect`. How old its beliefs are follows from `opinions`, as they were before this view.
std::string memberViewJson(const poller::MemberView& view, const diagnosis::ViewMatrix& views,
                           base::Instant now, std::string_view app,
                           std::chrono::system_clock::time_point wall);

std::string diagnosisJson(const diagnosis::EndpointDiagnosis& finding,
                          std::chrono::system_clock::time_point wall);
std::string trafficJson(const events::PollerMetrics& cost,
                        std::chrono::system_clock::time_point wall);

/// The other events of a watcher, one line each. Answers and diagnoses have lines of their own;
/// progress in the middle of a round and outcomes have none.
std::string pollerEventJson(const poller::PollerEvent& event,
                            std::chrono::system_clock::time_point wall);

}  // namespace swimscope::cli
