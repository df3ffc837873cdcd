#pragma once

#include <functional>
#include <memory>

#include "engine/common/base/result.h"
#include "engine/monitor/events/feed.h"
#include "engine/monitor/recording/recording_settings.h"
#include "engine/monitor/session/command.h"
#include "engine/monitor/session/settings/live_settings.h"
#include "engine/monitor/session/settings/session_context.h"

namespace swimscope::session {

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
    /// Stores all that has been recorded so far, and returns the resulting state. Retries the file
    /// if an error has moved the recording to memory. Blocks on I/O.
    virtual recording::RecordingState flushRecording() { return {}; }
    /// Continues the recording with other settings, asynchronously. If `clear` is set, the current
    /// database is deleted first. Does nothing without LiveSettings::recording.
    virtual void configureRecording(const recording::RecordingSettings& /*settings*/,
                                    bool /*clear*/) {}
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
