#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/phrase.h"

namespace swimscope::events {

/// One way in which a join can affect a cluster.
struct JoinRisk {
    /// The unit of consent. Accepting one kind accepts no other.
    enum class Kind : std::uint8_t {
        /// The peers list and probe the local node. See session::JoinConfirmation.
        Membership,
        /// Swimscope cannot know how the program treats an additional member.
        UnknownProgram,
        /// The application is known to reject the local node or to be harmed by it.
        Application,
        /// The name belongs to a Serf agent that may restart.
        NameReuse,
        /// The seeds belong to different clusters.
        Merge,
        /// The peers cannot ping this host.
        InboundUdp,
    };
    Kind kind = Kind::Membership;
    /// Complete sentences.
    base::Phrase text;
    /// False if the user has already accepted the risk, or is only informed of it.
    bool needsConsent = true;

    bool operator==(const JoinRisk&) const = default;
};
using JoinRiskKinds = std::set<JoinRisk::Kind>;

/// How the local node will present itself to a cluster, and what can go wrong.
struct JoinPlan {
    std::string name;
    /// The local node's application protocol: "plain" or "serf".
    std::string app;
    /// Each has at most 512 bytes. `ackPayload` is empty for Serf, which sends a coordinate.
    base::Bytes meta;
    base::Bytes ackPayload;
    std::uint8_t protocolVersion = 0;
    std::uint8_t delegateVersion = 0;
    std::vector<JoinRisk> risks;
    /// A live node of the cluster's program and its metadata, for comparison with `meta`. Both are
    /// empty if no such node has metadata. Untrusted.
    std::string peerName = {};
    base::Bytes peerMeta = {};

    bool needsConsent() const { return std::ranges::any_of(risks, &JoinRisk::needsConsent); }
    bool hasRisk(JoinRisk::Kind kind) const {
        return std::ranges::count(risks, kind, &JoinRisk::kind) > 0;
    }
    /// Returns true if the join may damage the program's own state, which a leave does not repair.
    bool canDamageProgram() const {
        return hasRisk(JoinRisk::Kind::UnknownProgram) || hasRisk(JoinRisk::Kind::Application);
    }
    /// Returns the kinds of the risks that need consent.
    JoinRiskKinds openRisks() const {
        JoinRiskKinds kinds;
        for (const JoinRisk& risk : risks) {
            if (risk.needsConsent) {
                kinds.insert(risk.kind);
            }
        }
        return kinds;
    }
    bool operator==(const JoinPlan&) const = default;
};

}  // namespace swimscope::events
