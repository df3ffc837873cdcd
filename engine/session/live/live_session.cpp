#include <utility>

#include "engine/session/engine_session.h"
#include "engine/session/live/live_driver.h"
#include "engine/session/settings.h"

namespace swimscope::session {

base::Result<std::unique_ptr<Session>> startLive(LiveSettings settings,
                                                 std::function<void()> onWake) {
    const SessionLog log("session");
    log.logStep("starting with " + describeSettings(settings));
    auto checked = checkSettings(std::move(settings));
    if (!checked) {
        log.logStartError(checked.error().phrase());
        return base::Error{checked.error()};
    }
    return EngineSession<LiveDriver, SessionConfig>::run(*std::move(checked), std::move(onWake));
}

}  // namespace swimscope::session
