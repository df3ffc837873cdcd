#include "engine/simulator/lab/run/pacing.h"

#include <algorithm>

#include "engine/simulator/lab/limits.h"
#include "engine/simulator/lab/scene/packet_decoder.h"

namespace swimscope::lab {

namespace {

/// The real duration of a packet's flight, which is long enough to read a short label.
constexpr double kFlightSeconds = 0.5;
/// Virtual seconds per real second while no followed packet is in flight.
constexpr double kIdleSpeed = 1;
constexpr int kMaxInstants = 5'000;
constexpr base::Instant kLastInstant(kMaxRunTime);

double chooseSpeed(const Run& run, HostId host) {
    double speed = kIdleSpeed;
    for (const Packet& packet : run.recorder().packets()) {
        if (packet.arrival > run.now() && concernsNode(packet, host)) {
            speed = std::min(speed, base::toSeconds(packet.arrival - packet.sent) / kFlightSeconds);
        }
    }
    return speed;
}

bool hasJustDecided(const Run& run) {
    for (HostId host = 1; host <= run.cluster().size(); ++host) {
        const auto& decisions = run.recorder().decisions(host);
        if (!decisions.empty() && decisions.back().at == run.now() && !decisions.back().isRoutine) {
            return true;
        }
    }
    return false;
}

bool isAtMoment(const Run& run) {
    const std::vector<Moment>& moments = run.narrator().moments();
    return !moments.empty() && moments.back().at == run.now();
}

}  // namespace

void advanceInSlowMotion(Run& run, HostId host, base::Duration elapsed) {
    double remaining = base::toSeconds(elapsed);
    for (int i = 0; i < kMaxInstants && remaining > 0; ++i) {
        const double speed = chooseSpeed(run, host);
        const base::Instant start = run.now();
        const base::Instant goal = start + std::chrono::ceil<base::Duration>(
                                               std::chrono::duration<double>(remaining * speed));
        run.advance(std::min({goal, run.nextInstant(), kLastInstant}));
        if (isAtMoment(run)) {
            return;
        }
        remaining -= base::toSeconds(run.now() - start) / speed;
    }
}

void advanceOneStep(Run& run, HostId host) {
    for (int i = 0; i < kMaxInstants; ++i) {
        base::Instant goal = kLastInstant;
        for (const Packet& packet : run.recorder().packets()) {
            if (packet.halfway() > run.now() && concernsNode(packet, host)) {
                goal = std::min(goal, packet.halfway());
            }
        }
        run.advance(std::min(goal, run.nextInstant()));
        if (run.now() == goal || hasJustDecided(run) || isAtMoment(run)) {
            return;
        }
    }
}

void advanceToNextMoment(Run& run) {
    while (run.narrator().isOpen() && run.now() < kLastInstant) {
        run.advance(std::min(run.nextInstant(), kLastInstant));
        if (isAtMoment(run)) {
            return;
        }
    }
}

}  // namespace swimscope::lab
