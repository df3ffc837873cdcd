#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "engine/diagnosis/opinion_table.h"
#include "engine/observe/report.h"
#include "engine/watch/event.h"

/// What a watcher learns as JSON lines, each with at least "event" and "at".
namespace swimscope::headless {

/// One "answer", a "member" for each of its rows, and a "state" when the application's is known to
/// `dialect`. How old its beliefs are follows from `opinions`, as they were before this view.
std::string memberViewJson(const watch::MemberView& view, const diagnosis::ViewMatrix& views,
                           base::Instant now, std::string_view app,
                           std::chrono::system_clock::time_point wall);

std::string diagnosisJson(const diagnosis::EndpointDiagnosis& finding,
                          std::chrono::system_clock::time_point wall);
std::string trafficJson(const observe::PollerMetrics& cost,
                        std::chrono::system_clock::time_point wall);

/// The other events of a watcher, one line each. Answers and diagnoses have lines of their own;
/// progress in the middle of a round and outcomes have none.
std::string pollerEventJson(const watch::PollerEvent& event,
                            std::chrono::system_clock::time_point wall);

}  // namespace swimscope::headless
