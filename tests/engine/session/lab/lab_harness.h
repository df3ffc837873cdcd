#pragma once

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "engine/session/lab.h"

namespace swimscope::session {

/// Runs a lab for a test and records its events. By default the lab has eight nodes, uses the
/// fastest timing and is paused.
class LabHarness {
public:
    static LabSettings small() {
        LabSettings settings;
        settings.nodes = 8;
        settings.seed = 7;
        settings.timing = swim::Timing::Local;
        settings.running = false;
        return settings;
    }

    explicit LabHarness(LabSettings settings = small()) {
        auto started = startLab(std::move(settings), [this] {
            const std::lock_guard lock(m_mutex);
            m_woken = true;
            m_wake.notify_one();
        });
        if (started) {
            lab = *std::move(started);
        } else {
            error = started.error();
        }
    }

    /// Stops the engine thread first, because its callback uses the mutex and condition variable.
    ~LabHarness() { lab.reset(); }

    /// Submits a command and waits for its result.
    swim::CommandResult control(LabCommand command) {
        return await(lab->submitLabCommand(std::move(command)));
    }
    swim::CommandResult execute(SessionCommand command) {
        return await(lab->submit(std::move(command)));
    }

    /// Waits for an event that satisfies `predicate`. Returns null after two minutes.
    template <typename Predicate>
    const events::EventRecord* awaitReport(Predicate predicate) {
        const auto limit = std::chrono::steady_clock::now() + std::chrono::minutes(2);
        for (std::size_t next = 0;;) {
            for (; next < reports.size(); ++next) {
                if (predicate(reports[next])) {
                    return &reports[next];
                }
            }
            std::unique_lock lock(m_mutex);
            if (!m_wake.wait_until(lock, limit, [this] { return m_woken; })) {
                return nullptr;
            }
            m_woken = false;
            lock.unlock();
            collect();
        }
    }
    template <typename Event>
    static const Event* find(const events::EventRecord& report) {
        const auto* event = std::get_if<swim::Event>(&report.event);
        return event ? std::get_if<Event>(event) : nullptr;
    }

    /// Waits until the latest frame satisfies `predicate`. After two minutes, returns the last
    /// frame seen.
    template <typename Predicate>
    std::shared_ptr<const LabFrame> awaitFrame(Predicate predicate) {
        const auto limit = std::chrono::steady_clock::now() + std::chrono::minutes(2);
        auto frame = lab->frame();
        while (!predicate(*frame) && std::chrono::steady_clock::now() < limit) {
            std::this_thread::yield();
            frame = lab->frame();
        }
        return frame;
    }
    /// Waits for a frame at time `when` with no seek in progress.
    std::shared_ptr<const LabFrame> awaitFrameAt(base::Instant when) {
        return awaitFrame(
            [when](const LabFrame& frame) { return frame.now == when && !frame.seekProgress; });
    }

    std::unique_ptr<Lab> lab;
    std::string error;
    std::vector<events::EventRecord> reports;

private:
    swim::CommandResult await(swim::CommandId id) {
        const auto* report = awaitReport([id](const events::EventRecord& candidate) {
            const auto* result = find<swim::CommandResult>(candidate);
            return result && result->id == id && result->final;
        });
        return report
                   ? *find<swim::CommandResult>(*report)
                   : swim::CommandResult{id, true, false, base::verbatim("no result received"), {}};
    }
    void collect() {
        events::EventBatch batch;
        while (lab->takeEvents(batch)) {
            for (events::EventRecord& report : batch.records) {
                reports.push_back(std::move(report));
            }
        }
    }

    std::mutex m_mutex;
    std::condition_variable m_wake;
    bool m_woken = false;
};

inline base::Instant atSecond(double seconds) {
    return base::Instant{
        std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(seconds))};
}

}  // namespace swimscope::session
