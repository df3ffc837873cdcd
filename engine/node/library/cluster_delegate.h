#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/node/library/user_broadcasts.h"
#include "engine/node/swim/delegate.h"

namespace swimscope::library {

/// Serves the node from stored bytes, so that the node never waits for the application.
struct ClusterDelegate final : swim::Delegate {
    base::Bytes nodeMeta(std::size_t) override { return base::toBytes(std::string_view(meta)); }
    base::Bytes localState(bool) override { return base::toBytes(std::string_view(state)); }
    void mergeRemoteState(base::BytesView bytes, bool) override {
        remoteState = base::asText(bytes);
    }
    std::optional<base::Bytes> ackPayload() override {
        if (ack.empty()) {
            return std::nullopt;
        }
        return base::toBytes(std::string_view(ack));
    }
    bool hasBroadcasts() const override { return !queue.empty(); }
    void broadcasts(std::size_t overhead, std::size_t limit,
                    std::vector<base::Bytes>& out) override {
        // Gossip also goes to dead members, which would use up all transmissions.
        if (hasPeers) {
            queue.take(overhead, limit, transmitLimit, out);
        }
    }

    std::string meta;
    std::string state;
    std::string ack;
    UserBroadcasts queue;
    /// Number of transmissions of a broadcast at the current cluster size.
    std::uint32_t transmitLimit = 1;
    /// True if another member is alive or suspect.
    bool hasPeers = false;
    /// State of the push/pull that the node's current input has completed. The owner takes it.
    std::string remoteState;
};

}  // namespace swimscope::library
