#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"

namespace swimscope::events {

/// One way in which the local node can affect a cluster.
struct JoinRisk {
    /// Identifies the risk. Accepting one risk accepts no other. Saved consents contain these
    /// numbers, so append new values.
    enum class Kind : std::uint8_t {
        /// The peers list and probe the local node. See session::JoinConfirmation.
        Membership,
        /// Swimscope cannot know how the program treats an additional member. A plan lists each
        /// possible effect. These share one consent, because they vary with the nodes that are up.
        UnknownProgram,
        /// The application is known to reject the local node or to be harmed by it.
        Application,
        /// The name belongs to a Serf agent that may restart.
        NameReuse,
        /// The seeds belong to different clusters.
        Merge,
        /// The peers cannot ping this host.
        InboundUdp,
        /// The program may dial the local node's name.
        AddressName,
        /// The local node lacks a Serf tag in which all peers have an address.
        AddressTags,
        /// The program may fail to parse the metadata.
        MetaFormat,
        /// A metadata field has another type than that of a peer.
        FieldTypes,
        /// The metadata lacks fields of a peer.
        MissingFields,
        /// The program may fail to parse the ack payload.
        AckFormat,
        /// Peers crashed after the previous join or edit.
        Crash,
        /// A tag has a lasting effect, such as an entry in Consul's catalog.
        TagEffect,
        /// Other hosts can reach nodes on loopback through the local node.
        LoopbackExposure,
        /// The cluster may not be the one that the session has joined or observed.
        OtherCluster,
        /// The user has not chosen a name for a node of a Swimscope cluster.
        DefaultName,
    };
    Kind kind = Kind::Membership;
    /// Complete sentences.
    base::Phrase text;
    /// False if the user has already accepted the risk, or is only informed of it.
    bool needsConsent = true;
    /// The tags or metadata fields that the risk concerns, sorted. Untrusted.
    std::vector<std::string> fields = {};

    /// Adds `fields` to `accepted`, without duplicates.
    void addFieldsTo(std::vector<std::string>& accepted) const {
        for (const std::string& field : fields) {
            if (std::ranges::count(accepted, field) == 0) {
                accepted.push_back(field);
            }
        }
    }
    bool operator==(const JoinRisk&) const = default;
};
using JoinRiskKinds = std::set<JoinRisk::Kind>;

/// Returns the risks that arise because Swimscope does not know the cluster's program.
inline const JoinRiskKinds& listProgramRisks() {
    using enum JoinRisk::Kind;
    static const JoinRiskKinds kRisks{UnknownProgram, AddressName,   AddressTags, MetaFormat,
                                      FieldTypes,     MissingFields, AckFormat,   Crash};
    return kRisks;
}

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
    bool hasProgramRisk() const {
        return std::ranges::any_of(listProgramRisks(), [this](auto kind) { return hasRisk(kind); });
    }
    /// Returns true if the join may damage the program's own state, which a leave does not repair.
    bool canDamageProgram() const {
        return hasProgramRisk() || hasRisk(JoinRisk::Kind::Application);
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
