#include <utility>

#include "engine/session/engine_session.h"
#include "engine/session/lab.h"
#include "engine/session/lab/lab_engine.h"

namespace swimscope::session {

namespace {

class LabSession final : public EngineSession<LabEngine, LabConfig, Lab> {
public:
    using EngineSession::EngineSession;

    swim::CommandId submitLabCommand(LabCommand command) override {
        return post(std::move(command));
    }
    std::shared_ptr<const LabFrame> frame() const override { return engine().frame(); }
};

}  // namespace

base::Result<std::unique_ptr<Lab>> startLab(LabSettings settings, std::function<void()> onWake) {
    SessionLog("lab").logStep(settings.live ? "starting a live lab" : "starting a simulation");
    auto checked = parseLabConfig(std::move(settings));
    if (!checked) {
        return base::Error{checked.error()};
    }
    return LabSession::run<LabSession>(*std::move(checked), std::move(onWake));
}

}  // namespace swimscope::session
