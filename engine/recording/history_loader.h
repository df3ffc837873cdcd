#pragma once

#include <optional>
#include <utility>

#include "engine/diagnosis/input.h"
#include "engine/recording/recording_settings.h"

namespace swimscope::recording {

/// Reads the nodes and unresolved findings from the saved history that a session continues.
class HistoryLoader {
public:
    explicit HistoryLoader(std::optional<RecordingSettings> settings)
        : m_settings(std::move(settings)) {}

    /// Returns the history at most once, as soon as the settings or `view` identify its file.
    /// `view` may be null. Only that call blocks on I/O. An unreadable file yields nullopt, because
    /// the SessionWriter reports the error.
    std::optional<diagnosis::HistoryRestored> load(const poller::MemberView* view);

private:
    /// Unset after the file has been read.
    std::optional<RecordingSettings> m_settings;
};

}  // namespace swimscope::recording
