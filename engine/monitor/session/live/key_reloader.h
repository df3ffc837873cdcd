#pragma once

#include <optional>
#include <set>

#include "engine/monitor/session/live/mode_machine.h"

namespace swimscope::session {

/// Follows a key rotation by reading the key file again.
///
/// 1. A poll response or a packet for the local node that no key decrypts starts the reads.
/// 2. The reads continue until one yields a new key, because the file may be updated much later.
///    Their interval doubles from kKeyReloadMin to kKeyReloadMax, whatever the rate of failures.
/// 3. A key is new if the session has neither started with it nor read it before. A key that the
///    user or the cluster has removed therefore stays removed.
/// 4. New keys are added. No key is removed, so an empty or damaged file cannot end encryption.
/// 5. A new key becomes the primary key once a node encrypts its member list with it. A rotation
///    installs a key on all nodes before any node uses it, so all nodes then accept it.
class KeyReloader {
public:
    /// All references must outlive the object.
    KeyReloader(CurrentSettings& settings, ClusterMonitor& monitor, ModeMachine& modes,
                EventOutbox& outbox);

    void handlePolls(base::Instant now, const ClusterMonitor::Output& output);
    /// Checks the local node's counters, and reads the keys if that is due.
    void tick(base::Instant now);

private:
    void reload(base::Instant now);
    /// Adds `key` to the poller and the local node, unless they have it.
    void install(base::Instant now, const base::Bytes& key, bool isPrimary);

    CurrentSettings& m_settings;
    ClusterMonitor& m_monitor;
    ModeMachine& m_modes;
    EventOutbox& m_outbox;
    std::set<std::string> m_knownKeys;
    /// New keys that no node has used yet.
    std::vector<base::Bytes> m_unusedKeys;
    std::optional<base::Instant> m_nextRead;
    base::Duration m_interval = kKeyReloadMin;
    std::uint64_t m_undecryptablePackets = 0;
    /// The last read error, which is not reported again.
    base::Phrase m_error;
};

}  // namespace swimscope::session
