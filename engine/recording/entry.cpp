#include "engine/recording/entry.h"

#include <algorithm>
#include <iterator>
#include <type_traits>
#include <utility>

#include "engine/events/event_queue.h"

namespace swimscope::recording {

namespace {

template <typename Input>
std::size_t estimateInputSize(const Input& input) {
    if constexpr (std::is_same_v<Input, poller::FetchSucceeded>) {
        return input.view ? events::estimateSize({0, {}, {}, poller::PollerEvent(input)}) : 0;
    } else if constexpr (requires { input.payload.size(); }) {
        return input.payload.size();
    } else if constexpr (requires { input.bytes.size(); }) {
        return input.bytes.size();
    } else if constexpr (requires { input.members.size(); }) {
        return input.members.size() * sizeof(input.members[0]);
    } else {
        return 0;
    }
}

}  // namespace

std::size_t estimateSize(const Entry& entry) {
    std::size_t size = sizeof(Entry);
    if (const auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
        size += std::visit([](const auto& value) { return estimateInputSize(value); }, *input);
    } else if (const auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
        size += events::estimateSize({0, {}, {}, *event});
    } else if (const auto* keyframe = std::get_if<Keyframe>(&entry.content)) {
        size += keyframe->analyzerState.size() + estimateInputSize(keyframe->history);
    }
    return size;
}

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

std::vector<events::SessionEvent> takeAnalyzerEvents(diagnosis::Analyzer& analyzer,
                                                     const diagnosis::ClusterStatus& status,
                                                     bool isFirst) {
    using diagnosis::FindingEvent;
    std::vector<events::SessionEvent> all;
    std::vector<FindingEvent> findingEvents = analyzer.takeFindingEvents();
    for (const diagnosis::Finding& finding : status.findings) {
        const auto introduces = [&](const FindingEvent& event) {
            return event.finding->id == finding.id && event.kind != FindingEvent::Kind::Changed;
        };
        if (isFirst && std::ranges::none_of(findingEvents, introduces)) {
            all.emplace_back(FindingEvent{FindingEvent::Kind::Restored, finding});
        }
    }
    std::ranges::move(analyzer.takeChanges(), std::back_inserter(all));
    std::ranges::move(findingEvents, std::back_inserter(all));
    std::ranges::move(analyzer.takeSuspicionChanges(), std::back_inserter(all));
    return all;
}

}  // namespace swimscope::recording
