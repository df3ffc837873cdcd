#pragma once

#include <chrono>
#include <cstddef>
#include <string>

#include "engine/diagnosis/analyzer.h"

namespace swimscope::test {

/// Length of the layout hash at the start of a saved analyzer state.
inline constexpr std::ptrdiff_t kLayoutHashBytes = 10;

/// Loads an untrusted analyzer state. If the state is accepted, runs the rules on it before and
/// after further inputs about its nodes, and while its data expires.
inline base::Status loadAndExercise(base::BytesView state) {
    using namespace std::chrono_literals;
    diagnosis::Analyzer analyzer;
    if (base::Status loaded = analyzer.loadState(state); !loaded) {
        return loaded;
    }
    // The earliest time returns the saved status, unless an evaluation was pending.
    const diagnosis::ClusterStatusRef saved = analyzer.evaluate(base::Instant{});
    base::Instant now = saved->at;
    for (const diagnosis::MemberStatus& member : saved->members) {
        now = std::max(now, member.lastResponseTime().value_or(now));
    }
    analyzer.evaluate(now += 1s);
    for (std::size_t column = 0; column < saved->matrix.observers().size(); column += 2) {
        auto view = std::make_shared<poller::MemberView>(*saved->matrix.view(column));
        view->requestedAt = view->receivedAt = now;
        analyzer.apply(now, poller::FetchSucceeded{std::move(view)});
    }
    analyzer.evaluate(now += 1s);
    for (std::size_t row = 0; row < saved->members.size(); row += 3) {
        const std::string name(saved->members[row].name());
        const base::Endpoint address = saved->members[row].address();
        analyzer.apply(now, poller::PingCompleted{name, address, std::nullopt, {}});
        analyzer.apply(now, poller::FetchFailed{address, name, {}, poller::FetchError::Refused});
        analyzer.apply(now, diagnosis::NodeAcknowledged{name});
    }
    for (const base::Duration step : {1s, 10s, 100s, 1000s}) {
        analyzer.evaluate(now += step);
    }
    analyzer.takeSuspicionChanges();
    analyzer.saveHistory();
    analyzer.saveState();
    return {};
}

}  // namespace swimscope::test
