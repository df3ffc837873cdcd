#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/base/result.h"
#include "engine/diagnosis/input.h"
#include "engine/events/feed.h"
#include "engine/poller/options.h"
#include "engine/recording/recording_settings.h"
#include "engine/session/command.h"
#include "engine/session/live_settings.h"
#include "engine/swim/options.h"

namespace swimscope::capture {
class PacketQueue;
}
namespace swimscope::events {
struct EventRecord;
}

namespace swimscope::recording {
class EntrySink;
}

namespace swimscope::session {

class PeerTraffic;

/// A connection to a cluster. It runs its own engine thread, accepts commands and produces
/// a feed. Any thread may call its methods, but only one thread may use a given session. Only the
/// destructor blocks.
class Session {
public:
    virtual ~Session() = default;

    /// Submits a command and returns its ID immediately. The result arrives as a record with that
    /// ID.
    virtual swim::CommandId submit(SessionCommand command) = 0;
    /// Moves the records published since the last call into `batch`. Returns false if there are
    /// none.
    virtual bool takeFeed(events::FeedBatch& batch) = 0;

    /// Returns where the session is recorded. The location is empty without
    /// LiveSettings::recording.
    virtual recording::RecordingState recordingState() const { return {}; }
    /// Continues the recording with other settings, asynchronously. If `clear` is set, the current
    /// database is deleted first. Does nothing without LiveSettings::recording.
    virtual void configureRecording(const recording::RecordingSettings& /*settings*/,
                                    bool /*clear*/) {}
};

/// What a session receives from its program, as opposed to the user's settings.
struct SessionContext {
    /// If set, receives the same entries as a recording, on the engine thread.
    std::shared_ptr<recording::EntrySink> entrySink{};
    /// If set, receives the engine's traffic while it is enabled. An attached session has none.
    std::shared_ptr<capture::PacketQueue> packets{};
    /// The packets between other nodes, with which the session lists the transmissions of each
    /// message; see DemoCluster::traffic(). If unset, the session opens LiveSettings::capture.
    std::shared_ptr<PeerTraffic> peerTraffic{};
    /// The nodes and findings that a remote engine restores, because that engine has no recording.
    diagnosis::HistoryRestored history{};
    /// The pods of a KubeSource when a remote engine starts. They replace the seeds.
    diagnosis::PodsListed pods{};
    /// Variables ("NAME=value") that direct the prompts of ssh or kubectl to a program. If there
    /// are any, the command has no access to the terminal.
    std::vector<std::string> askpassEnvironment{};
    /// Hooks with which a test overrides options after the settings are applied. They do not reach
    /// an engine in another process.
    std::function<void(poller::PollerOptions&)> tunePoller{};
    std::function<void(swim::Options&)> tuneNode{};
    /// Hook with which an engine test receives the internal events, on the engine thread.
    std::function<void(const events::EventRecord&)> inspectEvent{};
};

/// Starts a session with a real cluster on its own engine thread. Fails on invalid settings or a
/// port in use. An unreachable seed is not an error; it is retried and reported through notices.
/// `onWake` signals that records are available. It is called on the engine thread, at most once
/// between two calls to takeFeed(), and must only wake the caller's event loop. In Join mode the
/// session's destructor leaves gracefully, which takes at most about 6 s.
base::Result<std::unique_ptr<Session>> startLive(LiveSettings settings,
                                                 std::function<void()> onWake,
                                                 SessionContext context = {});

}  // namespace swimscope::session
