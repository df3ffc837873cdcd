#include "engine/monitor/capture/file/common_hosts.h"

namespace swimscope::capture {

void CommonHosts::add(const base::IpAddress& from, const base::IpAddress& to) {
    if (from == to) {
        return;
    }
    if (!m_hosts) {
        m_hosts = {from, to};
    }
    std::erase_if(*m_hosts,
                  [&](const base::IpAddress& host) { return host != from && host != to; });
}

std::optional<std::string> CommonHosts::findOnlyHost() const {
    if (!m_hosts || m_hosts->size() != 1) {
        return std::nullopt;
    }
    return m_hosts->front().toString();
}

}  // namespace swimscope::capture
