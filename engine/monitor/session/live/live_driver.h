#pragma once

#include <functional>
#include <optional>

#include "engine/common/net/timer_set.h"
#include "engine/monitor/session/live/live_engine.h"
#include "engine/monitor/session/outbox/recorder.h"

namespace swimscope::session {

/// Runs a LiveEngine on a net::Loop with real sockets, clocks and entropy. Contains no session
/// logic. Use only on the loop's thread, except for bind().
class LiveDriver final : private Environment, private recording::EntrySink {
public:
    using Sink = std::function<void(events::EventRecord)>;

    LiveDriver(net::Loop& loop, SessionConfig config, Sink sink);

    /// Binds all sockets. Call this before the engine thread starts.
    base::Status bind() { return m_engine.bind(); }
    void start();
    void execute(swim::CommandId id, SessionCommand command);
    void restore(const diagnosis::HistoryRestored& history);
    void setPods(const diagnosis::PodsListed& pods);
    /// Ends the session (see LiveEngine::finish()) and then calls `done` once.
    void finish(std::function<void()> done);
    SessionState state() const { return m_engine.state(); }
    /// Sets the source of events::NodeMetrics::dropped.
    void setDroppedEventCounter(std::function<std::uint64_t()> dropped) {
        m_dropped = std::move(dropped);
    }
    /// Returns null if the session is not recorded. Thread-safe.
    Recorder* history() const { return m_recorder.get(); }

private:
    base::Result<std::unique_ptr<Transport>> openTransport(
        std::span<const base::Endpoint> listen) override;
    std::unique_ptr<Transport> openClientTransport(io::StateMachine& machine) override;
    base::Result<std::shared_ptr<PeerTraffic>> startCapture(
        std::vector<base::Endpoint> addresses) override;
    std::vector<base::IpAddress> interfaces() const override;
    std::optional<base::IpAddress> findRoute(const base::IpAddress& peer) const override;
    ClockReading clocksAt(base::Instant now) const override;
    base::Duration cpuTime() const override;
    std::uint64_t drawSeed() override;
    recording::EntrySink* recorder() const override { return m_entrySink; }
    void add(recording::Entry entry) override;

    /// Calls `input` with the current time, delivers the events and arms the timer.
    void run(const std::function<void(base::Instant)>& input);

    net::Loop& m_loop;
    const std::string m_resolvConf;
    const std::shared_ptr<capture::PacketQueue> m_packets;
    Sink m_sink;
    std::function<std::uint64_t()> m_dropped = [] { return std::uint64_t{0}; };
    std::function<void()> m_onFinished;
    const std::unique_ptr<Recorder> m_recorder;
    const std::shared_ptr<recording::EntrySink> m_extraSink;
    /// The only sink, or this object if entries go to both. Null if there is none.
    recording::EntrySink* const m_entrySink;
    LiveEngine m_engine;
    net::TimerSet m_timer;
    std::optional<base::Instant> m_armed;
    bool m_isInEngine = false;
};

}  // namespace swimscope::session
