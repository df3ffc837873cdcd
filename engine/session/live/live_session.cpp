#include <utility>

#include "engine/session/engine_session.h"
#include "engine/session/live/live_driver.h"
#include "engine/session/remote/remote_driver.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

template <typename Driver, typename Settings>
class RecordedSession : public EngineSession<Driver, Settings> {
public:
    using EngineSession<Driver, Settings>::EngineSession;

    recording::RecordingState recordingState() const override {
        const Recorder* recorder = this->engine().history();
        return recorder ? recorder->state() : recording::RecordingState();
    }
    void configureRecording(const recording::RecordingSettings& settings, bool clear) override {
        if (Recorder* recorder = this->engine().history()) {
            recorder->reconfigure(settings, clear);
        }
    }
};

using LiveSession = RecordedSession<LiveDriver, SessionConfig>;
using RemoteSession = RecordedSession<remote::RemoteDriver, LiveSettings>;

/// A session whose recording is a temporary copy of a service's history.
class AttachedSession final : public RemoteSession {
public:
    using RemoteSession::RemoteSession;

    void configureRecording(const recording::RecordingSettings&, bool) override {}
};

}  // namespace

base::Result<std::unique_ptr<Session>> startLive(LiveSettings settings,
                                                 std::function<void()> onWake) {
    const SessionLog log("session");
    log.logStep("starting with " + describeSettings(settings));
    if (settings.recording && settings.recording->seeds.empty()) {
        settings.recording->seeds = settings.seeds;
    }
    auto checked = checkSettings(settings);
    if (!checked) {
        log.logStartError(checked.error().phrase());
        return base::Error{checked.error()};
    }
    if (!settings.remote.isEnabled()) {
        return LiveSession::run<LiveSession>(*std::move(checked), std::move(onWake));
    }
    // The gossip port is free while the application restarts, but must stay available to it.
    if (settings.remote.kube && settings.bind.empty()) {
        settings.bind = ":0";
    }
    // The remote engine checks the original settings again, and fills in the defaults of its host.
    return settings.remote.attach
               ? RemoteSession::run<AttachedSession>(std::move(settings), std::move(onWake))
               : RemoteSession::run<RemoteSession>(std::move(settings), std::move(onWake));
}

}  // namespace swimscope::session
