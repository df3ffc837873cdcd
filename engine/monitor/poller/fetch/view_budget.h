#pragma once

#include <atomic>
#include <cstddef>
#include <memory>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

/// The memory budget for all member views of one poller, wherever they are retained.
///
/// A view holds a lease on the bytes of its rows, its application state and the identities that
/// IdentityCache does not store. The lease ends when the last copy of the view is destroyed, which
/// may happen on any thread and after the budget is gone. All other calls belong to the poller's
/// thread.
class ViewBudget {
public:
    using Lease = std::shared_ptr<const void>;

    explicit ViewBudget(std::size_t limit = kMaxViewBytes) : m_limit(limit) {}

    std::size_t availableBytes() const {
        const std::size_t leased = *m_leased;
        return leased < m_limit ? m_limit - leased : 0;
    }
    /// Returns true if an application state of `bytes` may be kept. One state may take only a
    /// fraction of the available bytes, so that large states leave room for rows and small states.
    /// A fetch on demand may use part of that room.
    bool canKeepState(std::size_t bytes, bool isOnDemand = false) const {
        return bytes <= availableBytes() / (isOnDemand ? 2 : 16);
    }

    /// Takes `bytes` from the budget, even if fewer are available.
    Lease lease(std::size_t bytes) {
        *m_leased += bytes;
        return {nullptr, [leased = m_leased, bytes](std::nullptr_t) { *leased -= bytes; }};
    }

private:
    std::size_t m_limit;
    std::shared_ptr<std::atomic<std::size_t>> m_leased =
        std::make_shared<std::atomic<std::size_t>>(0);
};

}  // namespace swimscope::poller
