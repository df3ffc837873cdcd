#include "engine/session/demo/demo_traffic.h"

#include <chrono>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

void DemoTraffic::add(const base::Endpoint& from, const base::Endpoint& to, base::BytesView bytes) {
    const std::lock_guard lock(m_mutex);
    if (m_bytes >= kMaxDemoTrafficBytes) {
        ++m_batch.dropped;
        return;
    }
    m_bytes += sizeof(Datagram) + bytes.size();
    m_batch.datagrams.push_back({std::chrono::system_clock::now(), from, to, base::toBytes(bytes)});
}

DemoTraffic::Batch DemoTraffic::take() {
    const std::lock_guard lock(m_mutex);
    m_bytes = 0;
    return std::exchange(m_batch, {});
}

}  // namespace swimscope::session
