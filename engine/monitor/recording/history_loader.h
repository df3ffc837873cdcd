#pragma once

#include <optional>
#include <string_view>
#include <utility>

#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/recording/recording_settings.h"

namespace swimscope::recording {

/// Reads the nodes and recent findings from the history that a session continues; see
/// history_lookup.h for the rule. Not thread-safe.
class HistoryLoader {
public:
    explicit HistoryLoader(std::optional<RecordingSettings> settings)
        : m_settings(std::move(settings)) {}

    /// Call it with null whenever an engine starts, and with each view. For null, returns the known
    /// history, with `isUnconfirmed` set and the seeds' requirement of encryption. For the first
    /// view that identifies a cluster, returns the history of that cluster. After that view, always
    /// returns nullopt and no longer blocks on I/O. An unreadable file is ignored, because
    /// SessionWriter reports it.
    std::optional<diagnosis::HistoryRestored> load(const poller::MemberView* view,
                                                   std::string_view localName = {});
    /// Returns true if a view was encrypted or the cluster's history requires encryption.
    bool requiresEncryption() const { return m_requiresEncryption; }

private:
    /// Unset after the cluster has been identified.
    std::optional<RecordingSettings> m_settings;
    bool m_requiresEncryption = false;
};

}  // namespace swimscope::recording
