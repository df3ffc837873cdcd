#include "engine/monitor/session/demo/demo_protocol.h"

#include <algorithm>
#include <utility>

#include "engine/common/json/json.h"
#include "engine/monitor/session/demo/demo_identity.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

void DemoProtocol::handleEvent(base::Instant now, const swim::Event& event,
                               app_protocols::AppOutput& out) {
    PlainProtocol::handleEvent(now, event, out);
    if (!m_relays.isEnabled()) {
        std::erase_if(out.commands, [](const swim::Command& command) {
            return std::holds_alternative<swim::Broadcast>(command);
        });
    }
}

base::Bytes DemoProtocol::localState(bool) {
    json::Value starts{json::Type::Object};
    for (const auto& [node, count] : m_starts) {
        starts.add(node, json::makeNumber(std::to_string(count)));
    }
    json::Value state{json::Type::Object};
    state.add("starts", std::move(starts));
    return base::toBytes(json::write(state));
}

void DemoProtocol::mergeRemoteState(base::BytesView state, bool) {
    if (state.size() > kMaxDemoStateBytes) {
        return;
    }
    const auto remote = json::parse(base::asText(state), /*maxDepth=*/2);
    if (!remote) {
        return;
    }
    for (const DemoIdentity& node : kDemoIdentities) {
        if (const auto count = remote->at("starts").at(node.name).toInteger()) {
            std::int64_t& known = m_starts[node.name];
            known = std::max(known, *count);
        }
    }
}

}  // namespace swimscope::session
