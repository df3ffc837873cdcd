#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <string_view>

#include "engine/events/event_record.h"

namespace swimscope::cli {

/// A report as JSON lines, one object each with at least "event" and "at". Most reports are one
/// line, a roster is one "member" each; counters are none. `self` is our own name, which events
/// about ourselves carry as "node".
std::string eventJson(const events::EventRecord& report, std::string_view self);
/// The same of many who came at once, one line after the other.
void printJoinsJson(const swim::JoinedBatch& arrived, std::chrono::system_clock::time_point wall,
                    const std::function<void(const std::string&)>& print);

/// An outcome of a line that was no command; its id is 0, which no command has.
std::string inputErrorJson(const std::string& reason, std::chrono::system_clock::time_point wall);
/// Answers "help".
std::string helpJson();

}  // namespace swimscope::cli
