#include "engine/monitor/diagnosis/input/input.h"

#include <type_traits>

namespace swimscope::diagnosis {

namespace {

constexpr auto kSelectInput = []<typename Event>(const Event& event) -> std::optional<Input> {
    if constexpr (std::is_convertible_v<Event, Input>) {
        return event;
    } else {
        return std::nullopt;
    }
};

}  // namespace

std::optional<Input> toInput(const poller::PollerEvent& event) {
    return std::visit(kSelectInput, event);
}

std::optional<Input> toInput(const swim::Event& event) {
    return std::visit(kSelectInput, event);
}

SWIMSCOPE_DEFINE_VARIANT(Input);

}  // namespace swimscope::diagnosis
