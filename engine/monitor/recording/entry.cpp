#include "engine/monitor/recording/entry.h"

#include <type_traits>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::recording {

namespace {

template <typename Input>
std::size_t estimateInputSize(const Input& input) {
    if constexpr (std::is_same_v<Input, poller::FetchSucceeded>) {
        return input.view ? events::estimateSize(poller::PollerEvent(input)) : 0;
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

bool isPastChange(const events::SessionEvent& event) {
    return std::holds_alternative<diagnosis::Change>(event) ||
           std::holds_alternative<diagnosis::FindingEvent>(event);
}

}  // namespace

std::size_t estimateSize(const Entry& entry) {
    std::size_t size = sizeof(Entry);
    if (const auto* input = std::get_if<diagnosis::Input>(&entry.content)) {
        size += std::visit([](const auto& value) { return estimateInputSize(value); }, *input);
    } else if (const auto* event = std::get_if<events::SessionEvent>(&entry.content)) {
        size += events::estimateSize(*event);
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

bool canFollowKeyframe(const Entry& entry) {
    const auto* event = std::get_if<events::SessionEvent>(&entry.content);
    if (event == nullptr) {
        return std::holds_alternative<diagnosis::Input>(entry.content);
    }
    return isPastChange(*event) || std::holds_alternative<events::StatusEvaluated>(*event);
}

Keyframe makeKeyframe(const events::EventDigest& digest) {
    Keyframe keyframe{digest.records()};
    std::erase_if(keyframe.context, [](const events::EventRecord& record) {
        return isPastChange(record.event) ||
               std::holds_alternative<events::JournalEntry>(record.event);
    });
    return keyframe;
}

std::vector<events::EventRecord> listStartEvents(Keyframe keyframe) {
    using diagnosis::FindingEvent;
    std::vector<events::EventRecord> records;
    for (events::EventRecord& record : keyframe.context) {
        if (const auto* updated = std::get_if<events::StatusEvaluated>(&record.event)) {
            for (const diagnosis::Finding& finding : updated->status->findings) {
                records.push_back({record.observer, record.instant, record.wallTime,
                                   FindingEvent{FindingEvent::Kind::Restored, finding}});
            }
        }
        records.push_back(std::move(record));
    }
    return records;
}

}  // namespace swimscope::recording
