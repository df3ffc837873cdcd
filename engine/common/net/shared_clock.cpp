#include "engine/common/net/shared_clock.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "engine/common/platform/process.h"

namespace swimscope::net {

namespace {

/// Far more connections than the loops open while one of them waits to be read.
constexpr std::size_t kRecentTcpPorts = 1024;

}  // namespace

SharedClock::SharedClock()
    : m_startTime(std::chrono::system_clock::now()), m_realBase(platform::timeSinceBoot()) {}

base::Instant SharedClock::now() const {
    const std::lock_guard lock(m_mutex);
    return convert(platform::timeSinceBoot());
}

base::Instant SharedClock::convert(base::Duration realTime) const {
    return m_base + std::chrono::duration_cast<base::Duration>((realTime - m_realBase) * m_rate);
}

double SharedClock::rate() const {
    const std::lock_guard lock(m_mutex);
    return m_rate;
}

void SharedClock::setRate(double rate) {
    const std::lock_guard lock(m_mutex);
    if (!hasRecentOutsider()) {
        applyRate(rate);
    }
}

void SharedClock::applyRate(double rate) {
    if (rate == m_rate) {
        return;
    }
    const base::Duration realTime = platform::timeSinceBoot();
    m_base = convert(realTime);
    m_realBase = realTime;
    m_rate = rate;
    for (const auto& [key, listener] : m_listeners) {
        listener();
    }
}

void SharedClock::addListener(const void* key, std::function<void()> listener) {
    const std::lock_guard lock(m_mutex);
    m_listeners[key] = std::move(listener);
}

void SharedClock::removeListener(const void* key) {
    const std::lock_guard lock(m_mutex);
    m_listeners.erase(key);
}

void SharedClock::addUdpPort(std::uint16_t port) {
    const std::lock_guard lock(m_mutex);
    m_udpPorts.insert(port);
}

void SharedClock::addTcpPort(std::uint16_t port) {
    const std::lock_guard lock(m_mutex);
    m_tcpPorts.push_front(port);
    if (m_tcpPorts.size() > kRecentTcpPorts) {
        m_tcpPorts.pop_back();
    }
}

bool SharedClock::hasUdpPort(std::uint16_t port) const {
    const std::lock_guard lock(m_mutex);
    return m_udpPorts.contains(port);
}

void SharedClock::recordPacket(std::uint16_t port) {
    const std::lock_guard lock(m_mutex);
    if (!m_udpPorts.contains(port)) {
        recordOutsider();
    }
}

void SharedClock::recordRequest(std::uint16_t port) {
    const std::lock_guard lock(m_mutex);
    if (std::ranges::find(m_tcpPorts, port) == m_tcpPorts.end()) {
        recordOutsider();
    }
}

void SharedClock::recordOutsider() {
    m_lastOutsiderInput = platform::timeSinceBoot();
    applyRate(1);
}

bool SharedClock::hasOutsider() const {
    const std::lock_guard lock(m_mutex);
    return hasRecentOutsider();
}

bool SharedClock::hasRecentOutsider() const {
    return m_lastOutsiderInput &&
           platform::timeSinceBoot() - *m_lastOutsiderInput < kOutsiderTimeout;
}

}  // namespace swimscope::net
