#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "engine/app_protocols/plain_protocol.h"

namespace swimscope::session {

/// The plain protocol with a small replicated state: the number of starts of each demo node, such
/// as `{"starts":{"db-1":2}}`. Push/pull spreads the state, and a merge keeps the higher number.
class DemoProtocol final : public app_protocols::PlainProtocol {
public:
    DemoProtocol(const app_protocols::AppOptions& options, std::int64_t startCount)
        : PlainProtocol(options), m_starts{{options.nodeName, startCount}} {}

    base::Bytes localState(bool join) override;
    void mergeRemoteState(base::BytesView state, bool join) override;

private:
    std::map<std::string, std::int64_t> m_starts;
};

}  // namespace swimscope::session
