#include "engine/events/ping_results.h"

#include <utility>

namespace swimscope::events {

std::optional<diagnosis::PingResult> readPing(base::Instant now, const SessionEvent& event) {
    if (const auto* local = std::get_if<swim::Event>(&event)) {
        return diagnosis::readPing(now, *local);
    }
    const auto* polled = std::get_if<poller::PollerEvent>(&event);
    if (const auto* ping = std::get_if<poller::PingCompleted>(polled)) {
        return diagnosis::readPing(now, *ping);
    }
    return std::nullopt;
}

std::vector<diagnosis::PingResult> classifyPings(diagnosis::PingClassifier& classifier,
                                                 const EventRecord& record) {
    if (auto report = readPing(record.instant, record.event)) {
        classifier.add(*std::move(report));
    }
    return classifier.takeResults(record.instant);
}

}  // namespace swimscope::events
