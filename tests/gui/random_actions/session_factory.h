#pragma once

#include <chrono>
#include <memory>

#include "engine/base/random.h"
#include "engine/base/time.h"
#include "engine/session/session.h"
#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui::test {

/// Creates sessions that start no process and send nothing beyond loopback, whatever their settings
/// and commands are. A live or remote session connects to a new simulated cluster with random
/// faults, which runs at about ten times the real speed. The nodes of the demo cluster are real,
/// but its session is simulated too.
class SessionFactory {
public:
    using Result = base::Result<std::unique_ptr<session::Session>>;

    explicit SessionFactory(std::uint64_t seed) : m_random(seed) {}

    Result start(ConnectionSettings settings);
    Result startSimulated(session::LiveSettings settings,
                          std::shared_ptr<capture::PacketQueue> packets = {});

private:
    base::Random m_random;
    /// Wall time of the simulated clusters. It never decreases, so that histories continue.
    base::WallTime m_wallTime = std::chrono::system_clock::now() - std::chrono::minutes(2);
};

}  // namespace swimscope::gui::test
