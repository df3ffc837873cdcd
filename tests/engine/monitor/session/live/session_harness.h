#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/session/session.h"
#include "tests/support/find_event.h"
#include "tests/support/loopback_address.h"

namespace swimscope::session {

/// Runs a session for a test and records its events.
class SessionHarness {
public:
    explicit SessionHarness(LiveSettings settings, SessionContext context = {}) {
        // The poller's default spacing would defeat the rates of observerSettings().
        if (settings.pingRate > 0) {
            context.tunePoller = [](poller::PollerOptions& options) {
                options.minInterval = std::chrono::milliseconds(50);
                options.sampleSpacing = {};
            };
        }
        context.inspectEvent = [this](const events::EventRecord& record) {
            const std::lock_guard lock(m_mutex);
            m_arrived.push_back(record);
            m_wake.notify_one();
        };
        auto started = startLive(std::move(settings), [] {}, std::move(context));
        if (started) {
            m_session = *std::move(started);
        } else {
            error = started.error().text;
        }
    }

    Session& operator*() { return *m_session; }
    Session* operator->() { return m_session.get(); }
    void end() { m_session.reset(); }

    /// Waits until a past or new event satisfies `predicate`. Returns null after two minutes.
    template <typename Predicate>
    const events::EventRecord* await(Predicate predicate) {
        const auto limit = std::chrono::steady_clock::now() + std::chrono::minutes(2);
        std::size_t next = 0;
        while (true) {
            for (; next < reports.size(); ++next) {
                if (predicate(reports[next])) {
                    return &reports[next];
                }
            }
            if (!collect(limit)) {
                return nullptr;
            }
        }
    }

    /// Waits for the first event of this type that satisfies `predicate`.
    template <typename Event, typename Predicate>
    const Event* awaitEvent(Predicate predicate) {
        const events::EventRecord* report = await([&](const events::EventRecord& candidate) {
            const Event* event = findEvent<Event>(candidate);
            return event && predicate(*event);
        });
        return report ? findEvent<Event>(*report) : nullptr;
    }
    template <typename Event>
    const Event* awaitEvent() {
        return awaitEvent<Event>([](const Event&) { return true; });
    }
    /// Waits until the most recent event of this type satisfies `predicate`.
    template <typename Event, typename Predicate>
    bool awaitLast(Predicate predicate) {
        const auto limit = std::chrono::steady_clock::now() + std::chrono::minutes(2);
        const Event* last = nullptr;
        std::size_t next = 0;
        do {
            for (; next < reports.size(); ++next) {
                const Event* event = findEvent<Event>(reports[next]);
                last = event ? event : last;
            }
        } while (!(last && predicate(*last)) && collect(limit));
        return last && predicate(*last);
    }
    template <typename Event>
    bool awaitNode(const std::string& name) {
        return awaitEvent<Event>([&](const Event& event) { return event.member.name() == name; });
    }
    /// Submits a command. execute() also waits for its final result.
    void submit(SessionCommand command) { m_session->submit(std::move(command)); }
    swim::CommandResult execute(SessionCommand command) {
        const swim::CommandId id = m_session->submit(std::move(command));
        const auto* result =
            awaitEvent<swim::CommandResult>([&](const swim::CommandResult& candidate) {
                return candidate.id == id && candidate.final;
            });
        return result ? *result
                      : swim::CommandResult{
                            id, true, false, base::verbatim("no result before the timeout"), {}};
    }
    /// Discards the recorded events, so that the next wait matches only new ones.
    void clearEvents() {
        const std::lock_guard lock(m_mutex);
        m_arrived.clear();
        reports.clear();
    }

    /// Returns all that a front end has received so far.
    const std::vector<events::FeedRecord>& feed() {
        events::FeedBatch batch;
        m_session->takeFeed(batch);
        m_feed.insert(m_feed.end(), batch.records.begin(), batch.records.end());
        return m_feed;
    }

    std::string error;
    /// A deque, so that references to earlier events stay valid.
    std::deque<events::EventRecord> reports;

private:
    bool collect(std::chrono::steady_clock::time_point limit) {
        std::unique_lock lock(m_mutex);
        if (!m_wake.wait_until(lock, limit, [this] { return !m_arrived.empty(); })) {
            return false;
        }
        for (events::EventRecord& report : std::exchange(m_arrived, {})) {
            reports.push_back(std::move(report));
        }
        return true;
    }

    std::mutex m_mutex;
    std::condition_variable m_wake;
    std::vector<events::EventRecord> m_arrived;
    std::vector<events::FeedRecord> m_feed;
    std::unique_ptr<Session> m_session;
};

/// Returns Join mode settings with fast timing and an ephemeral loopback port.
inline LiveSettings memberSettings(const std::string& name) {
    LiveSettings settings;
    settings.mode = AccessMode::Join;
    settings.name = name;
    settings.bind = test::anyPort();
    settings.timing = swim::Timing::Local;
    return settings;
}

/// Removes the app_protocols::ClusterRole of a node that poses as another program.
inline SessionContext withoutClusterRole() {
    SessionContext context;
    context.tuneNode = [](swim::Options& options) { options.versions = swim::Options().versions; };
    return context;
}

inline std::string addressOf(SessionHarness& session) {
    const auto* started = session.awaitEvent<events::SessionStarted>();
    return started ? started->address.toString() : "";
}

/// Returns settings that poll `seed` at short intervals without joining.
inline LiveSettings observerSettings(const std::string& seed) {
    LiveSettings settings;
    settings.seeds = {seed};
    settings.bind = test::anyPort();
    settings.pollInterval = std::chrono::milliseconds(100);
    settings.pingRate = 50;
    return settings;
}

}  // namespace swimscope::session
