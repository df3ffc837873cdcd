#include "engine/sim/frame/lab_keys.h"

#include <algorithm>

namespace swimscope::sim {

std::uint32_t KeyNumbers::assignNumber(const base::Bytes& key) {
    auto found = std::find(m_keys.begin(), m_keys.end(), key);
    if (found == m_keys.end()) {
        found = m_keys.insert(found, key);
    }
    return static_cast<std::uint32_t>(found - m_keys.begin()) + 1;
}

LabKeys KeyNumbers::assignNumbers(const wire::Keyring& ring) {
    LabKeys result;
    for (const base::Bytes& key : ring.keys()) {
        result.installed.push_back(assignNumber(key));
    }
    if (!result.installed.empty()) {
        result.primary = result.installed.front();
        std::sort(result.installed.begin(), result.installed.end());
    }
    return result;
}

void KeyNumbers::merge(const KeyNumbers& other) {
    for (const base::Bytes& key : other.m_keys) {
        assignNumber(key);
    }
}

}  // namespace swimscope::sim
