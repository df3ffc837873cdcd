#pragma once

#include <string>

#include "engine/session/command.h"
#include "engine/session/lab/lab_engine.h"

namespace swimscope::session {

/// Does one command on a lab, simulated or live. Each is answered once: here, by the run when what
/// it began has ended, or by the node that was asked.
class LabCommandHandler {
public:
    LabCommandHandler(LabEngine& engine, swim::CommandId id)
        : m_engine(engine), m_run(*engine.m_run), m_id(id) {}

    void execute(const LabCommand& command);
    void execute(const SessionCommand& command);

private:
    void setViewpoint(sim::HostId host);
    void inspect(std::uint64_t serial);
    void applyAction(const sim::LabAction& action);
    /// The same at the viewpoint, which `faultOf` is given.
    template <typename MakeFault>
    void applyAtViewpoint(MakeFault makeFault);
    /// To a node by its name.
    template <typename MakeFault>
    void applyAtNode(const std::string& name, MakeFault makeFault);
    void reportMembers();
    void reportHealth();

    const sim::GroundTruth& truth() const { return m_run.world().truth(); }
    /// The viewpoint; says so and gives kNoHost when it is everybody's.
    sim::HostId requireViewpoint();
    sim::HostId requireHost(const std::string& name);
    void reply(bool ok, base::LocalizedText text) { m_engine.reply(m_id, ok, std::move(text)); }

    LabEngine& m_engine;
    LabRun& m_run;
    swim::CommandId m_id;
};

}  // namespace swimscope::session
