#pragma once

#include <string>

#include "engine/session/command.h"
#include "engine/session/lab/lab_engine.h"

namespace swimscope::session {

/// Executes one command on a simulated or live lab. Each command gets exactly one result. The
/// result comes from this handler, from the LabRun when the operation finishes, or from the target
/// node.
class LabCommandHandler {
public:
    LabCommandHandler(LabEngine& engine, swim::CommandId id)
        : m_engine(engine), m_run(*engine.m_run), m_id(id) {}

    void execute(const LabCommand& command);
    void execute(const SessionCommand& command);

private:
    void setViewpoint(sim::HostId host);
    void inspectMessage(std::uint64_t serial);
    void applyAction(const sim::LabAction& action);
    /// Applies the fault that `makeFault` creates for the host from which the user views the lab.
    template <typename MakeFault>
    void applyFaultToViewpoint(MakeFault makeFault);
    /// Applies the fault that `makeFault` creates for the named host.
    template <typename MakeFault>
    void applyFaultToNode(const std::string& name, MakeFault makeFault);
    void reportMembers();
    void reportHealth();

    const sim::GroundTruth& truth() const { return m_run.world().truth(); }
    /// Returns the host from which the user views the lab. If the user views all nodes combined,
    /// replies with an error and returns kNoHost.
    sim::HostId requireViewpoint();
    void reply(bool ok, base::LocalizedText text) { m_engine.reply(m_id, ok, std::move(text)); }

    LabEngine& m_engine;
    LabRun& m_run;
    swim::CommandId m_id;
};

}  // namespace swimscope::session
