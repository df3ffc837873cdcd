#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <stdexcept>
#include <thread>
#include <utility>

#include "engine/common/net/loop.h"
#include "engine/common/net/shared_clock.h"
#include "engine/common/platform/process.h"
#include "engine/monitor/events/feed_builder.h"
#include "engine/monitor/events/feed_queue.h"
#include "engine/monitor/session/host/descriptors.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/outbox/recorder.h"
#include "engine/monitor/session/session.h"
#include "engine/monitor/session/session_log.h"

namespace swimscope::session {

/// Session implementation that runs an engine on its own thread, assigns command IDs and queues
/// the feed for the caller. `Engine` must provide the same lifecycle, command and history
/// methods as LiveDriver.
template <typename Engine, typename Settings>
class EngineSession : public Session {
public:
    EngineSession(Settings settings, std::function<void()> onWake)
        : m_inspectEvent(settings.context.inspectEvent),
          m_loop(settings.context.clock),
          m_engine(m_loop, std::move(settings),
                   [this](events::EventRecord event) { publish(std::move(event)); }),
          m_queue(kFeedQueueCapacity, kFeedQueueBytes, std::move(onWake)) {
        m_engine.setDroppedEventCounter([this] { return m_queue.droppedCount(); });
    }

    ~EngineSession() override {
        if (!m_thread.joinable()) {
            return;
        }
        m_log.logStep("stopping");
        if (net::SharedClock* clock = m_loop.clock()) {
            clock->setRate(1);
        }
        m_loop.post([this] {
            m_loop.after(kExitTimeout, [this] { m_loop.stop(); });
            m_engine.finish([this] { m_loop.stop(); });
        });
        m_thread.join();
        m_log.logStep("stopped");
    }

    swim::CommandId submit(SessionCommand command) override {
        const swim::CommandId id = ++m_lastId;
        m_loop.post([this, id, command = std::move(command)]() mutable {
            // Scrolling would otherwise fill the log.
            if (!std::holds_alternative<WatchCommand>(command)) {
                m_log.logCommand(id, command);
            }
            m_engine.execute(id, std::move(command));
        });
        return id;
    }

    bool takeFeed(events::FeedBatch& batch) override { return m_queue.take(batch); }

    recording::RecordingState recordingState() const override {
        const Recorder* recorder = m_engine.history();
        return recorder ? recorder->state() : recording::RecordingState();
    }
    recording::RecordingState flushRecording() override {
        Recorder* recorder = m_engine.history();
        return recorder ? recorder->flush() : recording::RecordingState();
    }
    void configureRecording(const recording::RecordingSettings& settings, bool clear) override {
        if (Recorder* recorder = m_engine.history()) {
            recorder->reconfigure(settings, clear);
        }
    }

    /// Creates a session of type `Self`, binds its sockets and starts its thread. Fails if an
    /// address cannot be bound or the system lacks file descriptors, threads or entropy.
    template <typename Self = EngineSession>
    static base::Result<std::unique_ptr<Session>> run(Settings settings,
                                                      std::function<void()> onWake) {
        try {
            auto session = std::make_unique<Self>(std::move(settings), std::move(onWake));
            if (const base::Status status = session->start(); !status) {
                return status.error();
            }
            return std::unique_ptr<Session>(std::move(session));
        } catch (const std::runtime_error& error) {
            return base::Error{
                base::phrase("Cannot start the session: {0}", std::string(error.what()))};
        }
    }

private:
    /// Number of spare file descriptors required to start. A session that cannot open connections
    /// would report healthy nodes as unreachable.
    static constexpr std::size_t kSpareDescriptors = 12;

    base::Status start() {
        base::Status status = m_engine.bind();
        if (status) {
            status = checkFreeFileDescriptors(kSpareDescriptors);
        }
        if (status) {
            // A write to a closed pipe must fail instead of raising SIGPIPE.
            m_thread = platform::startThreadWithoutSignals([this] {
                m_engine.start();
                m_loop.run();
            });
        } else {
            m_log.logStartError(status.error().phrase());
        }
        return status;
    }

    void publish(events::EventRecord event) {
        if (m_inspectEvent) {
            m_inspectEvent(event);
        }
        std::vector<events::FeedRecord> feed;
        m_builder.add(std::move(event), feed);
        for (events::FeedRecord& record : feed) {
            m_log.logRecord(record);
            m_queue.put(std::move(record));
        }
    }

    const std::function<void(const events::EventRecord&)> m_inspectEvent;
    events::FeedBuilder m_builder;
    SessionLog m_log;
    net::Loop m_loop;
    Engine m_engine;
    events::FeedQueue m_queue;
    std::atomic<swim::CommandId> m_lastId{0};
    std::thread m_thread;
};

}  // namespace swimscope::session
