#pragma once

#include <type_traits>
#include <variant>

#include "engine/monitor/events/event_record.h"

namespace swimscope::session {

template <typename Event, typename Variant>
const Event* findNestedEvent(const Variant& variant) {
    return std::visit(
        [](const auto& value) -> const Event* {
            using Value = std::decay_t<decltype(value)>;
            if constexpr (std::is_same_v<Value, Event>) {
                return &value;
            } else if constexpr (std::is_same_v<Value, std::shared_ptr<const Event>>) {
                return value.get();
            } else if constexpr (std::is_same_v<Value, swim::Event> ||
                                 std::is_same_v<Value, app_protocols::AppEvent> ||
                                 std::is_same_v<Value, poller::PollerEvent>) {
                return findNestedEvent<Event>(value);
            } else {
                return nullptr;
            }
        },
        variant);
}

/// Returns the event of this type from a record, searching nested variants. Null if the type
/// differs.
template <typename Event>
const Event* findEvent(const events::EventRecord& report) {
    return findNestedEvent<Event>(report.event);
}

}  // namespace swimscope::session
