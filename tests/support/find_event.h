#pragma once

#include <memory>
#include <type_traits>
#include <variant>

#include "engine/monitor/events/event_record.h"

namespace swimscope::session {

/// Like std::get_if(), but also returns null if the variant has no such alternative. A visitor
/// would be compiled for each pair of a wanted type and an alternative.
template <typename Type, typename... Types>
const Type* findAlternative(const std::variant<Types...>* variant) {
    if constexpr ((std::is_same_v<Type, Types> || ...)) {
        return std::get_if<Type>(variant);
    } else {
        return nullptr;
    }
}

/// Returns the event of this type from a record, searching nested variants. Null if the type
/// differs.
template <typename Event>
const Event* findEvent(const events::EventRecord& report) {
    const events::SessionEvent* event = &report.event;
    if (const auto* shared = findAlternative<std::shared_ptr<const Event>>(event)) {
        return shared->get();
    }
    if (const auto* nested = std::get_if<swim::Event>(event)) {
        return findAlternative<Event>(nested);
    }
    if (const auto* nested = std::get_if<app_protocols::AppEvent>(event)) {
        return findAlternative<Event>(nested);
    }
    if (const auto* nested = std::get_if<poller::PollerEvent>(event)) {
        return findAlternative<Event>(nested);
    }
    return findAlternative<Event>(event);
}

}  // namespace swimscope::session
