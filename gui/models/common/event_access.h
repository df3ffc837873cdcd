#pragma once

#include <type_traits>
#include <variant>

#include "engine/events/event_record.h"

namespace swimscope::gui {

/// Returns the record's event if it has the type `Event`, and null otherwise. Also finds the events
/// of the local node and of the poller, which are nested variants.
template <typename Event>
const Event* eventAs(const events::EventRecord& record) {
    if constexpr (std::is_constructible_v<swim::Event, std::in_place_type_t<Event>, Event>) {
        return std::get_if<Event>(std::get_if<swim::Event>(&record.event));
    } else if constexpr (std::is_constructible_v<poller::PollerEvent, std::in_place_type_t<Event>,
                                                 Event>) {
        return std::get_if<Event>(std::get_if<poller::PollerEvent>(&record.event));
    } else {
        return std::get_if<Event>(&record.event);
    }
}

}  // namespace swimscope::gui
