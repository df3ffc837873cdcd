#pragma once

#include "engine/monitor/session/settings/live_settings.h"

namespace swimscope::session {

/// The part of a running session that commands and the cluster can change. LiveSettings documents
/// the fields of the same name.
struct SessionState {
    AccessMode mode = AccessMode::ObserveTcp;
    std::vector<std::string> seeds;
    std::vector<base::Bytes> keys;
    bool verifyIncoming = true;
    bool verifyOutgoing = true;
    app_protocols::Tags tags;
    std::optional<base::Bytes> meta;
    std::optional<base::Bytes> ackPayload;
    events::JoinRiskKinds acceptedRisks;
    std::vector<std::string> acceptedFields;
    base::Duration pollInterval{};
    std::uint64_t rateLimit = 0;
    bool allowAnySubnet = false;
    bool alwaysPing = false;
    /// Has no setting, because a session must poll before it can pause.
    bool isPollingPaused = false;
    /// The addresses of some recent peers of the local node, as "IP:PORT". Has no setting.
    std::vector<std::string> peers;

    /// Makes a session with `settings` start in this state.
    void applyTo(LiveSettings& settings) const {
        settings.mode = mode;
        settings.seeds = seeds;
        settings.keys = keys;
        settings.verifyIncoming = verifyIncoming;
        settings.verifyOutgoing = verifyOutgoing;
        settings.tags = tags;
        settings.meta = meta;
        settings.ackPayload = ackPayload;
        settings.acceptedRisks = acceptedRisks;
        settings.acceptedFields = acceptedFields;
        settings.pollInterval = pollInterval;
        settings.rateLimit = rateLimit;
        settings.allowAnySubnet = allowAnySubnet;
        settings.alwaysPing = alwaysPing;
    }
    bool operator==(const SessionState&) const = default;
};

}  // namespace swimscope::session
