#pragma once

#include <optional>
#include <set>
#include <string>

#include "engine/dialect/delivery.h"
#include "engine/session/command.h"
#include "engine/session/live/live_engine.h"

namespace swimscope::session {

/// Does one command on a live engine. What the node does itself it answers itself; the rest is
/// answered here, once. What only a member can do is refused below Join. It is one class because
/// it is the visitor of the Command variant.
class CommandRunner {
public:
    CommandRunner(LiveEngine& engine, swim::CommandId id) : m_engine(engine), m_id(id) {}

    void run(Command command);

    void operator()(const Join& join);
    void operator()(const Leave& leave);
    void operator()(const Members& members);
    void operator()(const Send& send);
    void operator()(const Broadcast& broadcast);
    void operator()(const UserEvent& event);
    void operator()(const Ping& ping);
    void operator()(const SetMeta& set);
    void operator()(const SetTags& set);
    void operator()(const Health& health);
    void operator()(const Keys& keys);
    void operator()(const Verify& verify);
    void operator()(const SetContact& set);
    void operator()(const DemoKill& kill);
    void operator()(const DemoRestart& restart);
    void operator()(const Acknowledge& command);
    void operator()(const FindLost&);
    void operator()(const MeasureLinks& measure);
    void operator()(const watch::Command& command);

private:
    Membership& member() { return *m_engine.m_member; }
    void node(swim::Command command);
    void spread(base::Result<swim::Broadcast> broadcast);
    /// Where no datagram arrives: one of the members hears it over TCP, if they all pass it on.
    void spreadByStream(swim::Broadcast broadcast, const std::vector<swim::Member>& members);
    /// What is new about us.
    void announce();
    /// Returns the application of `recipient`, or by default of every peer that has not left.
    std::set<dialect::Application> findApplications(
        const std::optional<std::string>& recipient = std::nullopt);
    /// Returns the cluster's state format, for dialect::detectApplication().
    std::string_view stateName();
    /// Returns why the local node must not announce `tags`, if there is a reason.
    std::optional<base::Sentence> findTagRefusal(const dialect::Tags& tags);
    void reportProgress(base::Sentence text);
    void answer(bool ok, base::Words text);
    void answer(const base::Status& status, base::Words done);
    dialect::Dialect& dialect();
    /// What was announced by hand is announced again by every later node of this session.
    void keepMetadata(dialect::Tags tags, base::Bytes meta);
    void listKeys();

    LiveEngine& m_engine;
    swim::CommandId m_id;
};

}  // namespace swimscope::session
