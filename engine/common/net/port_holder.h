#pragma once

#include <memory>

#include "engine/common/base/address.h"
#include "engine/common/net/loop.h"

namespace swimscope::net {

/// Reserves a port while no node listens on it, so that the node can listen on the same address
/// later. Connections are refused in the meantime. Best effort: errors are ignored.
/// Use only on the loop's thread.
class PortHolder {
public:
    PortHolder(Loop& loop, const base::Endpoint& at);
    ~PortHolder();

private:
    struct Impl;

    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::net
