#include <utility>

#include "engine/session/engine_session.h"
#include "engine/session/live/live_driver.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

class LiveSession final : public EngineSession<LiveDriver, SessionConfig> {
public:
    using EngineSession::EngineSession;

    recording::RecordingState recordingState() const override {
        return engine().recorder() ? engine().recorder()->state() : recording::RecordingState();
    }
    void configureRecording(const recording::RecordingSettings& settings, bool clear) override {
        if (Recorder* recorder = engine().recorder()) {
            recorder->reconfigure(settings, clear);
        }
    }
};

}  // namespace

base::Result<std::unique_ptr<Session>> startLive(LiveSettings settings,
                                                 std::function<void()> onWake) {
    const SessionLog log("session");
    log.logStep("starting with " + describeSettings(settings));
    auto checked = checkSettings(std::move(settings));
    if (!checked) {
        log.logStartError(checked.error().phrase());
        return base::Error{checked.error()};
    }
    return LiveSession::run<LiveSession>(*std::move(checked), std::move(onWake));
}

}  // namespace swimscope::session
