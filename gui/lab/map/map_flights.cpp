#include "gui/lab/map/map_flights.h"

#include <algorithm>
#include <set>

namespace swimscope::gui {

namespace {

constexpr std::size_t kMaxSkipped = 20'000;

double flightProgress(const sim::LabMessage& message, base::Instant now) {
    const double total = base::toMilliseconds(message.arrival - message.sent);
    const double elapsed = base::toMilliseconds(now - message.sent);
    return total <= 0 ? 1 : std::clamp(elapsed / total, 0.0, 1.0);
}

}  // namespace

void MapFlights::clear() {
    m_flights.clear();
    m_visible.clear();
    m_skipped.clear();
    m_omitted = 0;
}

bool MapFlights::involvesPreferredHost(const sim::LabMessage& message) const {
    const auto touches = [&](sim::HostId host) {
        return host != sim::kNoHost && (message.from == host || message.to == host);
    };
    return touches(m_preferred.first) || touches(m_preferred.second);
}

void MapFlights::update(const sim::LabFrame& frame, double wallMs, bool reduceMotion) {
    const bool jumped = frame.branch != m_branch || frame.now < m_now || frame.seekProgress;
    if (jumped || !frame.running || !m_running || reduceMotion != m_reducedMotion) {
        clear();
    }
    const base::Instant since = m_now;
    const bool isContinuous = frame.running && m_running && !jumped;
    m_reducedMotion = reduceMotion;
    m_speed = std::max(0.01, frame.achievedSpeed.value_or(frame.speed));
    m_running = frame.running;
    m_branch = frame.branch;
    m_now = frame.now;
    if (!frame.running) {
        showPausedFrame(frame);
        return;
    }
    // Remove finished message animations first, to make room for new ones.
    advanceTo(wallMs);
    m_capacity =
        isContinuous ? computeCapacity(frame, since, wallMs) : kMaxVisible - kReservedForPreferred;
    m_lastFrameMs = wallMs;
    addNewMessages(frame, isContinuous ? since : frame.now, wallMs);
    m_omittedFromFrame = frame.omittedMessages;
    advanceTo(wallMs);
}

std::size_t MapFlights::computeCapacity(const sim::LabFrame& frame, base::Instant since,
                                        double wallMs) const {
    constexpr std::size_t kAll = kMaxVisible - kReservedForPreferred;
    const auto isNew = [since](const sim::LabMessage& message) { return message.sent > since; };
    const auto newCount =
        static_cast<std::size_t>(std::count_if(frame.recent.begin(), frame.recent.end(), isNew));
    if (newCount <= kAll) {
        return kAll;
    }
    const double fraction = std::clamp((wallMs - m_lastFrameMs) / kMinFlightMs, 0.05, 1.0);
    return std::min(kAll, m_flights.size() + static_cast<std::size_t>(kAll * fraction));
}

void MapFlights::addNewMessages(const sim::LabFrame& frame, base::Instant since, double wallMs) {
    std::set<std::uint64_t> taken;
    for (const sim::LabMessage& message : frame.recent) {
        if (message.sent > since) {
            addFlight(message, wallMs);
            taken.insert(message.serial);
        }
    }
    // `frame.recent` lists the recently sent UDP packets, but not every message to animate. It
    // lacks TCP segments, messages that were already in flight after a seek, and packets beyond its
    // size limit. Take those from `frame.messages`, the messages currently in flight.
    for (const sim::LabMessage& message : frame.messages) {
        if (message.sent > since || (since == frame.now && message.arrival > since)) {
            if (message.serial == 0 || taken.count(message.serial) == 0) {
                addFlight(message, wallMs);
            }
        }
    }
    for (const sim::LabMessage& message : frame.lost) {
        if (message.serial == 0 && message.sent > since) {
            addFlight(message, wallMs, /*lost=*/true);
        } else if (message.serial != 0 && message.arrival > since) {
            markLost(message.serial);
        }
    }
}

/// Marks a message as lost at its destination, because no process was there to receive it.
void MapFlights::markLost(std::uint64_t serial) {
    for (Flight& flight : m_flights) {
        if (flight.message.serial == serial) {
            flight.lost = true;
            flight.stopsAt = 1;
        }
    }
}

void MapFlights::addFlight(const sim::LabMessage& message, double wallMs, bool lost) {
    const double natural = base::toMilliseconds(message.arrival - message.sent) / m_speed;
    Flight flight;
    flight.message = message;
    flight.startMs = wallMs;
    if (m_reducedMotion) {
        flight.durationMs = kStaticFlightMs;
    } else if (natural < kMinFlightMs) {
        flight.durationMs = kMinFlightMs;
    } else {
        flight.durationMs = 0;
    }
    // A stretched request is still on screen when its reply is sent, so the reply waits for it.
    for (const Flight& cause : m_flights) {
        if (cause.message.to == message.from && cause.message.arrival == message.sent &&
            cause.durationMs > 0) {
            flight.startMs = std::max(flight.startMs, cause.startMs + cause.durationMs);
            flight.durationMs = std::max(flight.durationMs, natural);
        }
    }
    flight.lost = lost;
    flight.stopsAt = lost ? kLostAt : 1;
    const std::size_t capacity = involvesPreferredHost(message) ? kMaxVisible : m_capacity;
    if (m_flights.size() < capacity) {
        m_flights.push_back(flight);
    } else if (m_skipped.size() < kMaxSkipped) {
        m_skipped.push_back(wallMs + std::max(natural, kMinFlightMs));
    }
}

void MapFlights::advanceTo(double wallMs) {
    if (!m_running) {
        return;
    }
    std::erase_if(m_flights, [&](const Flight& flight) { return isFinished(flight, wallMs); });
    std::erase_if(m_skipped, [&](double end) { return wallMs >= end; });
    m_omitted = m_skipped.size() + m_omittedFromFrame;
    m_visible.clear();
    for (const Flight& flight : m_flights) {
        if (wallMs >= flight.startMs) {
            m_visible.push_back(toVisibleFlight(flight, wallMs));
        }
    }
}

bool MapFlights::isFinished(const Flight& flight, double wallMs) const {
    if (flight.durationMs == 0) {
        return m_now >= flight.message.arrival;
    }
    const double linger = flight.lost ? kLostLingerMs : 0;
    return wallMs >= flight.startMs + flight.durationMs * flight.stopsAt + linger;
}

VisibleFlight MapFlights::toVisibleFlight(const Flight& flight, double wallMs) const {
    VisibleFlight result{flight.message, flight.stopsAt, 0};
    if (flight.durationMs == 0) {
        result.progress = flightProgress(flight.message, m_now);
        return result;
    }
    const double elapsed = (wallMs - flight.startMs) / flight.durationMs;
    if (!m_reducedMotion) {
        result.progress = std::clamp(elapsed, 0.0, flight.stopsAt);
    }
    if (flight.lost && (m_reducedMotion || elapsed >= flight.stopsAt)) {
        const double since = std::max(0.0, (elapsed - flight.stopsAt) * flight.durationMs);
        result.crossOpacity = std::clamp(1 - since / kLostLingerMs, 0.01, 1.0);
    }
    return result;
}

void MapFlights::showPausedFrame(const sim::LabFrame& frame) {
    m_visible.clear();
    for (int round = 0; round < 2; ++round) {
        for (const sim::LabMessage& message : frame.messages) {
            if (m_visible.size() < kMaxVisible && involvesPreferredHost(message) == (round == 0)) {
                m_visible.push_back({message, flightProgress(message, frame.now), 0});
            }
        }
    }
    m_omitted = frame.messages.size() + frame.omittedMessages - m_visible.size();
}

}  // namespace swimscope::gui
