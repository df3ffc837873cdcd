#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/net/loop.h"
#include "engine/common/net/resolver.h"
#include "engine/node/library/completion.h"
#include "engine/node/swim/command.h"

namespace swimscope::library {

/// Returns how far the attempt to join a seed got before it failed with `code`. Higher is further.
int rankProgress(base::ErrorCode code);

/// Joins through all addresses of a list of seeds in parallel, up to kMaxSeedDials at a time. A
/// single swim::Join would dial them in turn, so that a silent address delays the others by the TCP
/// timeout. Use only on the loop's thread.
class SeedDialer {
public:
    using Submit = std::function<void(swim::Join, CompletionCallback)>;

    /// `bound` and `advertised` are the addresses of the local node, which is never dialed.
    SeedDialer(net::Loop& loop, base::Endpoint bound, base::Endpoint advertised, Submit submit);

    /// Calls `done` once: with the first success, or with every reason when all addresses have
    /// failed. The remaining addresses are also dialed after a success.
    void join(const std::vector<std::string>& seeds, CompletionCallback done);
    /// Returns true if addresses wait because kMaxSeedDials are in progress.
    bool hasBacklog() const { return !m_waiting.empty(); }

private:
    struct Attempt;
    struct Dial {
        std::shared_ptr<Attempt> attempt;
        base::Endpoint to;
    };

    void resolve(const std::shared_ptr<Attempt>& attempt, const std::string& text);
    void startDials();
    bool isLocalNode(const base::Endpoint& address) const;

    const base::Endpoint m_bound;
    const base::Endpoint m_advertised;
    const Submit m_submit;
    net::Resolver m_resolver;
    std::deque<Dial> m_waiting;
    std::size_t m_active = 0;
};

}  // namespace swimscope::library
