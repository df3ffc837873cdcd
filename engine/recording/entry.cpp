#include "engine/recording/entry.h"

#include <type_traits>
#include <utility>

namespace swimscope::recording {

std::optional<events::SessionEvent> toSessionEvent(diagnosis::Input input) {
    return std::visit(
        []<typename Event>(Event& event) -> std::optional<events::SessionEvent> {
            if constexpr (std::is_convertible_v<Event, swim::Event>) {
                return swim::Event(std::move(event));
            } else if constexpr (std::is_convertible_v<Event, poller::PollerEvent> &&
                                 !std::is_same_v<Event, poller::EndpointChecked>) {
                return poller::PollerEvent(std::move(event));
            } else {
                return std::nullopt;
            }
        },
        input);
}

}  // namespace swimscope::recording
