#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "engine/monitor/session/demo/relay_policy.h"
#include "engine/node/app_protocols/plain_protocol.h"

namespace swimscope::session {

/// The plain protocol with a small replicated state: the number of starts of each demo node, such
/// as `{"starts":{"db-1":2}}`. Push/pull spreads the state, and a merge keeps the higher number.
class DemoProtocol final : public app_protocols::PlainProtocol {
public:
    /// Relays envelopes only while `relays` is enabled, which must outlive the protocol.
    DemoProtocol(const app_protocols::AppOptions& options, std::int64_t startCount,
                 const RelayPolicy& relays)
        : PlainProtocol(options), m_relays(relays), m_starts{{options.nodeName, startCount}} {}

    void handleEvent(base::Instant now, const swim::Event& event,
                     app_protocols::AppOutput& out) override;
    base::Bytes localState(bool join) override;
    void mergeRemoteState(base::BytesView state, bool join) override;

private:
    const RelayPolicy& m_relays;
    std::map<std::string, std::int64_t> m_starts;
};

}  // namespace swimscope::session
